import FoundationEssentials
import Glibc
import Testing

/// Lessons in the real lab, by the keys that a learner presses.
@Suite struct LessonTerminalTests {
  /// Method: a whole lesson by keystrokes, on a full screen and on the smallest: a crash at the right moment, a wrong
  /// and a right answer, a change of the design in an editor.
  @Test(arguments: [(160, 48), (40, 10)]) func aLessonIsDoneByKeysAlone(columns: Int, rows: Int) throws {
    let fixture = try LessonFixture()
    let terminal = try fixture.open(columns: columns, rows: rows, edit: "s/pay: {/pay: {work: idempotent, /")
    try crashShop(on: terminal)
    terminal.type("G")
    try terminal.wait(for: columns < 80 ? "Answer the question" : "Who writes the order now?")
    terminal.type("Twthe mailer\r")
    try terminal.wait(for: "No, it is not")
    terminal.type("wNobody\r")
    try terminal.wait(for: "Right.")
    terminal.type("\r")
    try terminal.wait(for: "Make pay idempotent")
    terminal.type("E")
    try terminal.wait(for: "The lesson is done.")
    #expect(try fixture.folder.text(fixture.copy).contains("idempotent"))
    terminal.type("Tl")
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.hasModesOfBefore)
    #expect(try fixture.folder.text("state/headway/learn.json").contains("\"done\": true"))
  }

  /// Method: the file is saved from outside, first with a weaker goal. Then the lab's own editor solves the challenge.
  @Test func `a challenge judges each save and each pending edit, and keeps the score`() throws {
    let folder = try Folder()
    let (environment, copy) = (["XDG_STATE_HOME": folder.url.path], "headway/lessons/charge-once/charge-once.yaml")
    let terminal = try PseudoTerminal(
      ["learn", "charge-once"], in: folder.url, columns: 160, rows: 48, environment: environment)
    try terminal.wait(for: "Not yet")
    let design = try folder.text(copy)
    try folder.write(copy, design.replacing("once: [charge]", with: "once: []"))
    try terminal.wait(for: "Refused: expect")
    try folder.write(copy, design)
    try terminal.wait(for: "Not yet")
    for key in ["W", "\u{1B}OC", "\u{1B}OC", "k", "\r"] {
      terminal.type(key)
      try terminal.settleWholly()
    }
    try terminal.wait(for: "Solved with 1 edit: par")
    terminal.type("\u{3}")
    _ = try terminal.waitForExit()
    try PseudoTerminal(["learn", "charge-once"], in: folder.url, environment: environment).wait(
      for: "Solved with 1 edit")
    let list = try Program.run(["learn", "--list", "--format", "json"], in: folder.url, environment: environment).output
    #expect(list.contains(/"par": 1,\s+"budget": 4,\s+"score": 1/))
  }

  /// Method: in the second case, a folder stands where the backup should be.
  @Test(arguments: [true, false])
  func `the solution keeps pending edits as a backup, or says that it cannot`(hasRoom: Bool) throws {
    let folder = try Folder()
    let copy = "headway/lessons/charge-once/charge-once.yaml"
    if !hasRoom { try folder.write(copy + ".before/obstacle", "") }
    let terminal = try PseudoTerminal(
      ["learn", "charge-once"], in: folder.url, columns: 160, rows: 48, environment: ["XDG_STATE_HOME": folder.url.path]
    )
    try terminal.wait(for: "Not yet")
    for keys in ["W", "\u{1B}OC", "t", "\u{15}7s\r", "\u{1B}", "T", "p"] {
      terminal.type(keys)
      try terminal.settleWholly()
    }
    guard hasRoom else { return try terminal.wait(for: "this lesson is no longer being saved") }
    try terminal.wait(for: "Solved with 1 edit")
    #expect(try folder.text(copy + ".before").contains("timeout: 7s"))
    #expect(try !folder.text(copy).contains("timeout: 7s"))
  }

  private func crashShop(on terminal: PseudoTerminal) throws {
    try terminal.wait(for: "Crash shop for good")
    terminal.type(">>s")
    try terminal.settleWholly()
    let before = terminal.screen.lines[0]
    terminal.type("fn")
    try terminal.wait(until: "shows the new branch") { terminal.screen.lines[0] != before }
    try terminal.settleWholly()
  }

  /// Method: the goal is reached by one of several keys that are there at once. The others still reach the lab.
  @Test func aQuestionLeavesTheKeysToTheLab() throws {
    let fixture = try LessonFixture()
    let terminal = try fixture.open()
    try crashShop(on: terminal)
    terminal.type("Gg")
    try terminal.wait(for: "Who writes the order now?")
    try terminal.wait(for: "step 0/")
    #expect(!terminal.screen.text.contains("your answer"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  /// Method: the learner has left a mistake in their copy of the design. It is told with its place, and stays.
  @Test func aBrokenDesignIsToldAndStays() throws {
    let fixture = try LessonFixture()
    func learn() throws -> Program {
      try Program.run(["learn", fixture.lesson], in: fixture.folder.url, environment: fixture.environment)
    }
    #expect(try learn().status == 0)
    try fixture.folder.write(fixture.copy, "nodes: [\n")
    let second = try learn()
    #expect(second.status == 2)
    #expect(second.messages.contains("your design has an error") && second.messages.contains("shop.yaml:"))
    #expect(try fixture.folder.text(fixture.copy) == "nodes: [\n")
  }

  /// A mistake in the design, and the same line as before: the lab has no reason to begin anew, and keeps the branches.
  @Test func aMistakeThatIsTakenBackCostsNothing() throws {
    let fixture = try LessonFixture()
    // The first time it breaks the file, the second time it mends it.
    let terminal = try fixture.open(edit: "/^nodes:/{s/nodes:/nods:/;b};s/^nods:/nodes:/")
    try terminal.wait(for: "step 1 of 2")
    terminal.type("fz")
    try terminal.wait(for: "run pause-web")
    terminal.type("E")
    try terminal.wait(for: "keeping the last good design")
    terminal.type("E")
    try terminal.wait(for: "the file has not changed")
    #expect(terminal.screen.text.contains("run pause-web"))
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
  }

  @Test(arguments: [("charge-once", "charge ×2"), ("calm-the-storm", "██")])
  func `a challenge opens on its failing run`(challenge: String, mark: String) throws {
    try PseudoTerminal(["learn", challenge], columns: 120, rows: 35).wait(for: mark)
  }
}
