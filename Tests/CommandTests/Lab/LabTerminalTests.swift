import Foundation
import Glibc
import LabTesting
import Testing

/// The lab as the real program on a real (pseudo) terminal.
@Suite(.serialized) struct LabTerminalTests {
  // MARK: Use

  /// Method: the shortest session a person would have, with each screen waited for by a text that only it has.
  @Test func stepsForwardAndBackResizesAndQuits() throws {
    let bench = try LabFolder()
    let terminal = try bench.open()
    try terminal.wait(for: "step 0/")
    #expect(terminal.isInKeyMode)
    #expect(terminal.screen.isAlternate)
    terminal.type("...")
    try terminal.wait(for: "step 3/")
    try terminal.settleWholly()
    let third = terminal.screen.text
    terminal.type(">")
    try terminal.wait(until: "leaves step 3") { !terminal.screen.text.contains("step 3/") }
    terminal.type("g...")
    try terminal.wait(for: "step 3/")
    #expect(terminal.screen.text == third)
    terminal.resize(columns: 40, rows: 10)
    try terminal.wait(for: "└─shop")
    try terminal.wait(for: "step 3/")
    #expect(terminal.screen.lines.allSatisfy { $0.count <= 40 })
    terminal.resize(columns: 160, rows: 48)
    try terminal.press("5", until: "7 Properties")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    expectRestored(terminal)
  }

  /// Method: two keys from the graph break a node; the branch has another tip; undo shows the old run to its end.
  @Test func aFaultMakesABranchAndUndoLeavesIt() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(["--focus", "pay", "--step", "12"])
    try terminal.wait(for: "step 12/")
    let before = tip(terminal)
    terminal.type("fc")
    try terminal.wait(for: "crash-pay")
    #expect(tip(terminal) != before)
    try terminal.wait(for: "1. pay crashes")
    terminal.type(".2")
    try terminal.wait(for: "CRASHED")
    terminal.type("u")
    try terminal.wait(for: "run calm")
    try terminal.wait(for: "step 12/")
    #expect(tip(terminal) == before)
    terminal.type("B")
    try terminal.wait(for: "r rename")
    terminal.type("j")
    try terminal.wait(for: "From calm at step 12")
    terminal.type("qq")
    #expect(try terminal.waitForExit() == 0)
  }

  /// The number behind the stroke of `step 12/178`.
  private func tip(_ terminal: PseudoTerminal) -> Substring? {
    terminal.screen.text.components(separatedBy: "step 12/").last?.prefix { $0.isNumber }
  }

  /// Method: `Q` must leave the frame as text on the main screen, and play must reach the tip by itself.
  @Test func playsToTheTipAndLeavesTheLastScreen() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(["--no-anim"])
    try terminal.wait(for: "step 0/")
    terminal.type("}}}}} ")
    try terminal.wait(for: "AT END")
    terminal.type("Q")
    #expect(try terminal.waitForExit() == 0)
    expectRestored(terminal)
    let left = try #require(terminal.text.components(separatedBy: "\u{1B}[?1049l").last)
    #expect(left.contains("AT END"))
  }

  /// Method: a saved run is opened by its option and by its name; both show the run that was saved, at its start.
  @Test(arguments: [true, false])
  func aSavedRunIsOpened(byOption: Bool) throws {
    let bench = try LabFolder()
    let run = bench.folder.url.path + "/crash.json"
    let saving = ["run", bench.graph, "--seed", "7", "--fault", "{crash: pay, after: work}", "--save", run]
    _ = try Program.run(saving)
    let terminal = try PseudoTerminal(["lab"] + (byOption ? ["--run", run] : [run]), columns: 100)
    try terminal.wait(for: "step 0/")
    #expect(terminal.screen.text.contains("seed 7"))
    #expect(terminal.screen.text.contains("  faults"))
    terminal.type("G")
    try terminal.wait(for: "broken at step")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  // MARK: Terminals and environments

  /// Method: every byte of a session with menus in it is below 0x80, under several terminal types.
  @Test(arguments: Sweep.table(["xterm-256color", "screen-256color", "tmux-256color", "linux", "vt100"]))
  func anAsciiLocaleGetsAsciiBytes(type: String) throws {
    let bench = try LabFolder()
    let terminal = try bench.open(environment: ["TERM": type, "LC_ALL": "C"])
    try terminal.wait(for: "step 0/")
    terminal.type(">>>")
    try terminal.wait(until: "moved") { !terminal.screen.text.contains("step 0/") }
    terminal.type("?")
    try terminal.wait(for: "Keys that work now")
    terminal.type("qaq")
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.output.allSatisfy { $0 < 0x80 })
    #expect(terminal.hasModesOfBefore)
  }

  /// Method: the parameters of every SGR sequence; without NO_COLOR there is colour, so the search can find some.
  @Test func noColorMeansNoColour() throws {
    let bench = try LabFolder()
    for (environment, isColoured) in [([:], true), (["NO_COLOR": "1"], false)] {
      let terminal = try bench.open(environment: environment)
      try terminal.wait(for: "step 0/")
      terminal.type("f")
      try terminal.wait(for: "Break web")
      terminal.type("qq")
      #expect(try terminal.waitForExit() == 0)
      let colours = terminal.screen.renditions.joined().filter {
        (30...38).contains($0) || (40...48).contains($0) || (90...107).contains($0)
      }
      #expect(colours.isEmpty != isColoured)
      #expect(terminal.screen.renditions.contains { $0.contains(1) }, "bold stays")
    }
  }

  /// Method: the smallest screen there is still steps, grows and quits.
  @Test func oneCellIsEnough() throws {
    let bench = try LabFolder()
    let terminal = try bench.open(columns: 1, rows: 1)
    try terminal.wait(for: "0")
    terminal.type(".")
    try terminal.wait(for: "1")
    terminal.resize(columns: 80, rows: 24)
    try terminal.wait(for: "step 1/")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    expectRestored(terminal)
  }

  /// Method: names that terminfo does not have; the status line says what was used instead.
  @Test(
    arguments: [("ghostty", "xterm-256color"), ("tmux-unheard-of", "screen-256color"), ("xyzzy", "vt100")])
  func anUnknownTerminalFallsBack(type: String, substitute: String) throws {
    let bench = try LabFolder()
    let terminal = try bench.open(environment: ["TERM": type, "TERMINFO": "/nonexistent"])
    try terminal.wait(for: "drawing as \(substitute)")
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.hasModesOfBefore)
  }

  /// Method: TERM=dumb on a terminal, and no terminal at all: exit 2, the way out named, no escape sequence.
  @Test func withoutAScreenItNamesTheWayOut() throws {
    let bench = try LabFolder()
    let dumb = try bench.open(environment: ["TERM": "dumb"])
    #expect(try dumb.waitForExit() == 2)
    #expect(dumb.text.contains("headway run"))
    #expect(!dumb.output.contains(27))
    let piped = try Program.run(["lab", bench.graph], environment: ["TERM": "xterm"])
    #expect(piped.status == 2)
    #expect(piped.messages.contains("headway run"))
    #expect(piped.output.isEmpty)
  }

  /// Method: broken input never opens a screen.
  @Test func mistakesAreToldBeforeTheScreenOpens() throws {
    let bench = try LabFolder()
    let cases: [([String], Int32, String)] = [
      ([bench.folder.url.path + "/absent.yaml"], 2, "absent.yaml"),
      ([try bench.folder.write("broken.yaml", "nodes: [")], 2, "error"),
      ([bench.graph, "--focus", "pya"], 64, "did you mean `pay`"),
      ([bench.graph, "--scenario", "none"], 64, "none"),
      ([bench.graph, "--fault", "{crash: nobody}"], 2, "nobody"),
    ]
    for (arguments, status, message) in cases {
      let terminal = try PseudoTerminal(["lab"] + arguments)
      #expect(try terminal.waitForExit() == status, "\(arguments)")
      #expect(terminal.text.contains(message), "\(terminal.text)")
      #expect(!terminal.text.contains("?1049h"))
    }
  }
}
