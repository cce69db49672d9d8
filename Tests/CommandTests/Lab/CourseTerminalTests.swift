import Foundation
import Glibc
import LabTesting
import Testing

/// Lessons of the course in the real lab, by keystrokes alone: what a learner does who takes the hints at their word.
@Suite struct CourseTerminalTests {
  /// What is typed in one step of a lesson, in order.
  private enum Deed {
    case keys(String)
    /// Keys that make a branch; the title tells when it is there.
    case breaking(String)
    /// The editor opens, and changes the design as the lesson wants it next.
    case editing
    case answer(String)
    /// Every single fault; the list of what it found lies over the lesson.
    case check
    /// The lesson's search on the log bench.
    case search
  }

  private static let crash = Deed.breaking("fc")

  @Test func seeTheGraph() throws {
    try play(
      "01-see-the-graph",
      [
        [.keys("Tllj"), .answer("orders")], [.keys("TG"), .answer("mailer")], [.keys("T"), Self.crash, .keys("G")],
        [.keys("Tk"), Self.crash, .keys("G"), .answer("shop, stock, pay")],
      ])
  }

  @Test func workThatMayBeRepeated() throws {
    try play(
      "04-progressable-work",
      edits: ["s/none/idempotent/", "s/after/before/", "s/before/after/; s/effect: .*/{&, key: order_id}/"],
      [
        [.keys("T>>s"), Self.crash, .keys("G")], [.keys("T"), .editing, .keys(">>"), Self.crash, .keys("G")],
        [.keys("T"), .editing, .keys(">>"), Self.crash, .answer("0")], [.keys("T"), .editing, .check],
      ])
  }

  @Test func orchestrateDurably() throws {
    try play(
      "09-orchestrate-durably",
      [
        [.keys("Ts"), Self.crash, .keys("G"), .answer("pay.charge")],
        [.keys("Tssss"), .breaking("fx"), .keys("G"), .answer("charge")],
        [.keys("Tsss"), Self.crash, .keys("G"), .answer("2")],
        [.keys("Tsss"), .breaking("fp"), .keys("G"), .answer("3")],
        [.keys("Tsss"), .breaking("fp"), .keys("G"), .answer("refund")], [.keys("TG"), .answer("refund")],
        [.keys("TG"), .answer("0")],
      ])
  }

  @Test func oneLogManyCopies() throws {
    try play(
      "13-one-log-many-copies",
      [
        [.keys("T4..........."), .answer("13")], [.keys("TG"), .answer("3")],
        [.keys("T.........."), .breaking("f2"), .keys("G"), .answer("1")], [.search, .answer("S2")],
      ])
  }

  @Test func theClientIsTheLeader() throws {
    try play(
      "16-the-client-is-the-leader",
      [
        [.keys("T"), .breaking("f2"), .keys("G"), .answer("b4")],
        [.keys("T"), .breaking("f6"), .keys("G"), .answer("L2")], [.keys("TG"), .answer("0")],
        [.search, .answer("b3")],
      ])
  }

  // MARK: Playing

  /// - Parameter edits: what the editor does to the design, one after the other, as `sed` has it.
  private func play(_ lesson: String, edits: [String] = [], _ steps: [[Deed]]) throws {
    let root = URL(fileURLWithPath: Repository.root)
    let folder = try Folder()
    try folder.write("edits", edits.joined(separator: "\n") + "\n")
    let editor = try folder.write(
      "editor.sh", "cd '\(folder.url.path)'; sed -i \"$(head -n 1 edits)\" \"$2\"; sed -i 1d edits\n")
    let terminal = try PseudoTerminal(
      ["learn", root.appendingPathComponent("Tutorials/\(lesson)").standardized.path], in: folder.url,
      environment: ["XDG_STATE_HOME": folder.url.path + "/state", "EDITOR": "sh \(editor)"])
    for (position, deeds) in steps.enumerated() {
      try terminal.wait(for: "step \(position + 1) of \(steps.count)")
      for deed in deeds { try perform(deed, on: terminal) }
      let isLast = position == steps.count - 1
      try terminal.wait(for: isLast ? "the lesson is done" : "go on to the next step")
      terminal.type(isLast ? "l" : "n")
    }
    #expect(try terminal.waitForExit() == 0)
    #expect(try folder.text("state/headway/learn.json").contains("\"done\": true"))
  }

  private func perform(_ deed: Deed, on terminal: PseudoTerminal) throws {
    switch deed {
    case .keys(let keys): terminal.type(keys)
    case .breaking(let keys):
      try terminal.wait(until: "closed the card") { !terminal.screen.text.contains("opens this again") }
      // The keys before these change the title too.
      try terminal.settle()
      let before = terminal.screen.lines[0]
      terminal.type(keys)
      try terminal.wait(until: "shows the new branch") { terminal.screen.lines[0] != before }
      // On a busy machine the branch is made beside the screen, and would undo the next move.
      try terminal.settleWholly()
    case .editing:
      terminal.type("E")
      try terminal.wait(for: "this is your design now")
    case .check:
      terminal.type("v")
      try terminal.wait(for: "What the check found")
      terminal.type("\u{1B}")
    case .answer(let answer):
      try terminal.wait(for: "your answer")
      terminal.type("\(answer)\r")
    case .search:
      terminal.type("s")
      try terminal.wait(for: "What the search found")
      terminal.type("\u{1B}")
    }
  }
}
