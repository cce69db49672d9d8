import Foundation
import LabEngine
import Reporting
import Stepping
import Testing

/// What a released program stored opens, whole. The files lie in `Tests/Fixtures/stored`, as that program wrote them.
///
/// Method: each is opened in a copy, by the command that a person would type.
@Suite struct StoredFileTests {
  private let folder: Folder
  private let root: URL
  private var environment: [String: String] {
    ["XDG_STATE_HOME": root.path + "/state", "XDG_CONFIG_HOME": root.path + "/config"]
  }

  init() throws {
    folder = try Folder()
    root = folder.url.appendingPathComponent("0.1.0")
    let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    try FileManager.default.copyItem(at: tests.appendingPathComponent("Fixtures/stored/0.1.0"), to: root)
  }

  @Test(arguments: [
    ("replay run.json", 0, "The same run: 70 steps, 2 state hashes equal."),
    ("show run.json --step 37 --pane inspector", 0, "effects   charge 2  (was charge 1)"),
    ("export run.json --to mermaid", 0, "second time"),
    ("replay logruns/raft-persist_vote-R-I7.json", 0, "The same run: R-I7 is broken at step 7."),
    ("show logruns/raft-persist_vote-R-I7.json --step 5", 0, "down t2"),
    ("check try.yaml --faults 0", 1, "order-events-PARTIAL-shop.json still shows PARTIAL"),
    ("lint try.yaml --baseline baseline.json", 0, "0 findings, 0 waived, 1 known"),
    ("config show", 0, "step_forward = [\".\", \"n\"]"),
    // A corrected result: its outbox sends again, and its consumer goes by the id of the record.
    ("check proj --faults 0", 1, "scenario shop-dies shows DUP"),
    ("learn 3 --plain", 0, "as you left it; --fresh begins anew\n\nStep 2 of 4"),
  ])
  func aCommandOpensIt(command: String, status: Int, expected: String) throws {
    let result = try Program.run(command.split(separator: " ").map(String.init), in: root, environment: environment)
    #expect(Int(result.status) == status && result.output.contains(expected), "\(result.output)\(result.messages)")
  }

  /// A debug build is slow to explore its states again: `Scripts/test-release` runs this.
  @Test(.enabled(if: Program.isRelease)) func aSearchGoesOn() throws {
    let command = "log raft --exhaustive --elections 2 --budget 30000 --checkpoint raft.search"
    let result = try Program.run(command.split(separator: " ").map(String.init), in: root)
    #expect(result.status == 3 && result.output.contains("30000 distinct states, 41908 steps"))
  }

  @Test func aTokenReplaysAndOneOfALaterFormatIsNamed() throws {
    let token = String(try folder.text("0.1.0/token.txt").dropLast())
    #expect(try Program.run(["replay", token]).output.contains("The same run: 48 steps"))
    #expect(try Program.run(["replay", "hw2" + token.dropFirst(3)]).messages.contains("a later version"))
  }

  /// Method: the lab migrates the session. What it wrote then gets another version's name, so that this program is the
  /// third to open it.
  @Test(arguments: [
    "state/headway/sessions/shop-42da31c9e9280391.json", "state/headway/sessions/order-mail-b9632d34ec1291f2.json",
    "every-intervention.json",
  ])
  func aSessionPassesFromVersionToVersion(path: String) throws {
    let original = try folder.text("0.1.0/" + path)
    let first = try SessionFileJSON.read(Array(original.utf8))
    for _ in ["second", "third"] {
      let lab = try PseudoTerminal(["lab", path], in: root, columns: 120, environment: environment)
      try lab.wait(
        for: "back at step \(first.point.step) of \(first.branches[first.point.branch].name), as you left it")
      lab.type("q")
      #expect(try lab.waitForExit() == 0)
      let text = try folder.text("0.1.0/" + path)
      let next = try SessionFileJSON.read(Array(text.utf8))
      #expect(next.engine == RunFile.engineVersion && !next.moments.isEmpty)
      #expect(next.branches.map(essence) == first.branches.map(essence))
      #expect([next.bookmarks, next.done, next.undone] == [first.bookmarks, first.done, first.undone])
      // That one stands at a retry, whose number is part of the state since late replies no longer count.
      #expect(next.stateHash == first.stateHash || path == "every-intervention.json")
      #expect(first.screen.allSatisfy(next.screen.contains))
      try folder.write("0.1.0/" + path, text.replacing("\"\(RunFile.engineVersion)\"", with: "\"0.1.5\""))
    }
    #expect(try folder.text("0.1.0/\(path).v0.1.0") == original)
  }

  private func essence(of branch: SavedSession.Branch) -> String {
    let beginning = if case .fork(let point, let done) = branch.beginning { "\(point) \(done.code)" } else { "" }
    return "\(branch.name) \(branch.isDeleted) \(branch.tip) \(branch.stateHash) \(beginning)"
  }

  @Test func aMessageOfAnOldSessionIsFoundByItsWay() throws {
    let text = try folder.text("0.1.0/every-intervention.json")
    #expect(text.contains("drop 0 3:"))
    let saved = try SessionFileJSON.read(Array(text.replacing("drop 0 3:", with: "drop 7 9:").utf8))
    #expect(try LabSession(resuming: saved, of: #require(saved.design.graph)).changes(since: saved).isEmpty)
  }

  @Test func twoCheckoutsKeepTheSessionThatTheyShare() throws {
    let text = try folder.text("0.1.0/shop.yaml")
    for (step, (path, comment)) in zip(3..., [("a/shop.yaml", ""), ("b/shop.yaml", ""), ("a/shop.yaml", "# Mine.\n")]) {
      let lab = try PseudoTerminal(["lab", folder.write(path, comment + text)], environment: environment)
      try lab.wait(for: "back at step \(step) of crash-web")
      lab.type(".q")
      #expect(try lab.waitForExit() == 0)
    }
  }

  @Test(arguments: ["", "# A comment.\n"]) func aDesignFindsItsSession(comment: String) throws {
    try folder.write("0.1.0/shop.yaml", comment + folder.text("0.1.0/shop.yaml"))
    let lab = try PseudoTerminal(["lab", "shop.yaml"], in: root, environment: environment)
    try lab.wait(for: "back at step 3 of crash-web, as you left it")
  }
}
