import Documents
import Foundation
import Glibc
import LabEngine
import Primitives
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

@testable import headway

/// Sessions of the lab outlast the program, however it ends.
@Suite(.serialized) struct SessionTests {
  /// A design and a state folder of their own.
  private struct Bench {
    let folder: Folder
    let graph: String
    var state: String { folder.url.path + "/state" }
    var sessions: String { state + "/headway/sessions" }

    init() throws {
      folder = try Folder()
      graph = try folder.write("naive.yaml", Designs.naive)
    }

    func open(_ arguments: [String], state: String? = nil) throws -> PseudoTerminal {
      try PseudoTerminal(PseudoTerminal.labAtStart(arguments), environment: ["XDG_STATE_HOME": state ?? self.state])
    }

    func files() -> [String] {
      ((try? FileManager.default.contentsOfDirectory(atPath: sessions)) ?? []).filter { $0.hasSuffix(".json") }.sorted()
    }
  }

  private func quit(_ terminal: PseudoTerminal) throws {
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  /// The screen without its last line, which says that it is an old session.
  private func body(_ terminal: PseudoTerminal) throws -> [String] {
    // The list of problems fills in the background.
    try terminal.settleWholly()
    return Array(terminal.screen.lines.dropLast())
  }

  /// Method: a fault, a bookmark and steps on the new branch; the program is killed at once after the last frame.
  /// Opened again it shows the same cells. Undo still works, and the file is still the only one.
  @Test func killedInTheMiddleItGoesOnWhereItWas() throws {
    let bench = try Bench()
    let first = try bench.open([bench.graph, "--focus", "pay", "--step", "12"])
    try first.wait(for: "step 12/")
    first.type("fc")
    try first.wait(for: "crash-pay")
    first.type("..b.5")
    try first.wait(for: "step 16/")
    first.type("j")
    try first.wait(until: "moved on") { !first.screen.text.contains("step 16/") }
    first.type("z")
    try first.wait(for: "crash-pay")
    first.type("z")
    try first.wait(for: "Inspector")
    let left = try body(first)
    first.send(SIGKILL)
    #expect(try first.waitForExit() == -SIGKILL)

    let second = try bench.open([bench.graph])
    try second.wait(for: "as you left it")
    #expect(try body(second) == left)
    second.type("'")
    try second.wait(for: "step 15 of crash-pay")
    second.type("\u{1B}")
    try second.wait(for: "Inspector")
    second.type("uu")
    try second.wait(for: "step 12/")
    try second.wait(for: "run calm")
    try quit(second)
    #expect(bench.files().count == 1)

    let third = try bench.open(["--resume"])
    try third.wait(for: "step 12/")
    try quit(third)
    let fourth = try bench.open([bench.graph, "--fresh"])
    try fourth.wait(for: "step 0/")
    #expect(!fourth.screen.text.contains("run calm"))
    fourth.type(".")
    try fourth.wait(for: "step 1/")
    try quit(fourth)
    #expect(bench.files().count == 2)
  }

  /// Method: a branch and a bookmark; then, while no lab is open, a comment is added, and then a node. A file of the
  /// same name in another folder is another design.
  @Test func aSessionOutlivesChangesOfItsDesign() throws {
    let bench = try Bench()
    let first = try bench.open([bench.graph, "--focus", "pay", "--step", "12"])
    try first.wait(for: "step 12/")
    first.type("fc")
    try first.wait(for: "crash-pay")
    first.type("b")
    try quit(first)
    let name = try #require(bench.files().first)
    let kept = try bench.folder.text("state/headway/sessions/" + name)

    try bench.folder.write("naive.yaml", "# A comment.\n" + Designs.naive)
    let commented = try bench.open([bench.graph])
    try commented.wait(for: "back at step 13 of crash-pay, as you left it")
    try quit(commented)

    let grown = Designs.naive.replacing("nodes:\n", with: "nodes:\n  audit: {do: [{write: entry}]}\n")
    let stranger = try bench.open([try bench.folder.write("other/naive.yaml", grown)])
    try stranger.wait(for: "step 0/")
    try quit(stranger)

    try bench.folder.write("naive.yaml", grown)
    let changed = try bench.open([bench.graph])
    try changed.wait(for: "on the changed design, this run")
    changed.type("'")
    try changed.wait(for: "step 13 of crash-pay")
    #expect(try bench.folder.text("state/headway/sessions/" + name) == kept)
    try bench.open([bench.sessions + "/" + name]).wait(for: "step 13/")
  }

  /// Method: the file is cut off, and then made one of a version in which its run ended otherwise.
  @Test func whatIsNotAsItWasLeftIsKeptAndTold() throws {
    let bench = try Bench()
    let first = try bench.open([bench.graph])
    try first.wait(for: "step 0/")
    first.type("...")
    try quit(first)
    let path = "state/headway/sessions/" + (try #require(bench.files().first))
    let kept = try bench.folder.text(path)

    try bench.folder.write(path, String(kept.dropLast(40)))
    let damaged = try bench.open([bench.graph])
    try damaged.wait(for: "cannot resume the last session; its file is kept")
    #expect(damaged.screen.text.contains("step 0/"))
    try quit(damaged)
    #expect(try bench.folder.text(path) == kept.dropLast(40))

    let older = kept.replacing(RunFile.engineVersion, with: "0.0.1").replacing("\"clean\"", with: "\"LOST order\"")
    try bench.folder.write(path, older)
    let upgraded = try bench.open([bench.graph])
    try upgraded.wait(for: "was LOST order, now clean")
    #expect(try bench.folder.text("\(path).v0.0.1") == older)
    #expect(try bench.folder.text(path).contains("LOST order"))
  }

  /// Method: a file stands where the state folder should be, and is taken away while the lab is open.
  @Test func troubleIsToldUntilItIsOver() throws {
    let bench = try Bench()
    try bench.folder.write("state", "")
    let terminal = try bench.open([bench.graph])
    try terminal.wait(for: "this session is not being saved")
    try FileManager.default.removeItem(atPath: bench.state)
    // A resize wakes the lab. A key would also clear the notice, if the lab had saved already.
    terminal.resize(columns: 100, rows: 30)
    try terminal.wait(for: "saving works again")
    try quit(terminal)
    #expect(bench.files().count == 1 && !terminal.text.contains("warning:"))
  }

  /// Method: a file stands where only the drafts should be, so the session has nothing to report.
  @Test(arguments: [false, true]) func `edits that cannot be kept are reported`(isRepaired: Bool) throws {
    let bench = try Bench()
    let obstacle = try bench.folder.write("state/headway/drafts", "")
    let terminal = try editedLab(bench)
    try terminal.wait(for: "your edits are not being saved")
    if isRepaired {
      try FileManager.default.removeItem(atPath: obstacle)
      terminal.resize(columns: 100, rows: 30)
      try terminal.wait(for: "saving works again")
    }
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
    #expect(terminal.text.contains("warning: your edits are not being saved") == !isRepaired)
    if isRepaired { try bench.open([bench.graph]).wait(for: "+1 edit") }
  }

  @Test func `without a home folder, the loss of edits is reported`() throws {
    let bench = try Bench()
    let terminal = try editedLab(bench, state: "")
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130 && terminal.text.contains("warning: no home folder is known"))
  }

  private func editedLab(_ bench: Bench, state: String? = nil) throws -> PseudoTerminal {
    let terminal = try bench.open([bench.graph, "--focus", "pay"], state: state)
    try terminal.wait(for: "step 0/")
    terminal.type("Wk\r")
    try terminal.wait(for: "+1 edit")
    return terminal
  }

  /// Method: two labs on one design at the same time; each keeps a session of its own.
  @Test func twoLabsDoNotShareASession() throws {
    let bench = try Bench()
    let first = try bench.open([bench.graph])
    try first.wait(for: "step 0/")
    first.type("..")
    try first.wait(for: "step 2/")
    let second = try bench.open([bench.graph])
    try second.wait(for: "another lab has the session")
    second.type(".....")
    try second.wait(for: "step 5/")
    try quit(second)
    try quit(first)
    #expect(bench.files().count == 2)
  }

  /// Method: a state folder that is a file, and a file system without any room: the lab works, and says that nothing is
  /// kept.
  @Test(arguments: ["/dev/null", "/dev/full"]) func nowhereToWriteIsTold(state: String) throws {
    let bench = try Bench()
    let terminal = try bench.open([bench.graph], state: state)
    try terminal.wait(for: "this session is not being saved")
    terminal.type(".")
    try terminal.wait(for: "step 1/")
    try terminal.wait(for: "this session is not being saved")
    try quit(terminal)
    #expect(terminal.text.contains("warning: this session is not being saved"))
  }

  /// Method: a session with everything that it can hold is written and read again.
  @Test func sessionsReadBack() throws {
    let point = LabPoint(branch: 0, step: 12)
    let anchor = Anchor(landmark: "pay crashes", nth: 2, delay: .seconds(1), actions: 3, instant: .distantFuture)
    let done = SavedIntervention(code: "next sync 3: it", action: "sync pay #1", anchor: anchor)
    var session = SavedSession(
      file: "a.yaml", graphText: "name: a\n\"x\"", seed: .max, logs: .ideal,
      branches: [
        SavedSession.Branch(
          name: "calm", isDeleted: true,
          beginning: .run(
            NamedLoad(count: 3, every: .milliseconds(1), same: ["id"]), faults: ["fault - {}"], choices: .none),
          tip: 40, stateHash: 1),
        SavedSession.Branch(
          name: "é \u{1B}", isDeleted: false, beginning: .fork(point, done), tip: 50,
          stateHash: .max),
      ], point: point, stateHash: 7, bookmarks: ["0:3"], done: ["0:12", "0:3 name 1 x"], undone: ["1:1"],
      screen: ["focus=5", "list"])
    (session.designPaths, session.moments) = (["/a.yaml"], [SavedSession.Moment(point: point, anchor: anchor)])
    session.branches[1].outcome = "clean"
    session.branches[1].earlier = [
      RunOutcome(engine: version, outcome: nil, steps: 1), RunOutcome(codes: ["DUP charge"], steps: 2),
    ]
    let bytes = SessionFileJSON.bytes(of: session)
    #expect(SessionFileJSON.recognises(bytes))
    #expect(try SessionFileJSON.read(bytes) == session)
    for end in stride(from: 0, to: bytes.count - 2, by: 7) {
      #expect(throws: JSONError.self) { try SessionFileJSON.read(Array(bytes[..<end])) }
    }
  }
}
