import Foundation
import Glibc
import LabTesting
import Testing

/// Lessons of the course in the real lab, by keystrokes alone: what a learner does who takes the hints at their word.
@Suite struct CourseTerminalTests {
  /// What is typed in one step of a lesson, in order.
  private enum Action {
    case keys(String)
    /// Keys that make a branch; the title tells when it is there.
    case breaking(String)
    /// The step's edit, by its key.
    case applying
    /// The numbered answer with this text.
    case answer(String)
    /// Text that has to be on the screen.
    case seeing(String)
    /// The lesson's search on the log bench.
    case search
  }

  private static let crash = Action.breaking("fc")

  /// Checks the design, and writes the fix of the first of its problems.
  private static func fixFirstProblem(problems count: Int) -> [Action] {
    [
      .keys("v"), .seeing("Problems (\(count))"), .keys("1"), .seeing("try the fix"), .keys("\r"), .seeing("write it"),
      .keys("\r"), .seeing("wrote"),
    ]
  }

  @Test func `the course is listed by position, and a position or an old number opens its lesson`() throws {
    let folder = try Folder()
    func learn(_ arguments: String...) throws -> String {
      try Program.run(["learn"] + arguments, in: folder.url, environment: ["XDG_STATE_HOME": folder.url.path]).output
    }
    let positions = try learn().matches(of: /(?m)^(\d)\.(\d+)\s/).map { [Int($0.1) ?? 0, Int($0.2) ?? 0] }
    #expect(positions.count > 40 && positions == positions.sorted { $0.lexicographicallyPrecedes($1) })
    let named = try learn("two-at-once", "--solution")
    #expect(try !named.isEmpty && learn("1.6", "--solution") == named && learn("22", "--solution") == named)
  }

  @Test func seeTheGraph() throws {
    try play(
      "01-see-the-graph", next: "Lesson, step 1 of 5",
      [
        [.keys("ssss"), .answer("the topic orders")], [.keys("G"), .answer("mailer")],
        [Self.crash, .keys("G"), .answer("a reply and the email")],
        [Self.crash, .keys("G"), .answer("shop, stock and pay")],
      ])
  }

  /// Raft's run ends before the second compute of Multi-Paxos starts.
  @Test func `a guess about two logs is judged when both have played`() throws {
    let folder = try Folder()
    let terminal = try PseudoTerminal(
      ["learn", "25"], in: folder.url, columns: 160, rows: 48, environment: ["XDG_STATE_HOME": folder.url.path])
    try terminal.wait(for: "Guess first")
    terminal.type("2}}}}} ")
    try terminal.wait(for: "You guessed right")
    try terminal.wait(for: "Compute 2 acknowledges")
  }

  @Test func workThatMayBeRepeated() throws {
    try play(
      "04-progressable-work",
      [
        [.keys(">>"), Self.crash, .keys("G"), .seeing("Why was charge done twice?")],
        [.seeing("+ work: idempotent"), .applying, .keys(">>"), Self.crash, .keys("G")],
        [.applying, .keys(">>"), Self.crash, .answer("no parcel")],
        [2, 1, 1].flatMap(Self.fixFirstProblem) + [.keys("v")],
      ])
  }

  @Test func orchestrateDurably() throws {
    try play(
      "09-orchestrate-durably",
      [
        [Self.crash, .keys("G"), .answer("pay.charge")],
        [.breaking("fx"), .keys("G"), .answer("the charge")],
        [Self.crash, .keys("G"), .answer("twice")],
        [.breaking("fp"), .keys("G"), .answer("three times")],
        [.breaking("fp"), .keys("G"), .answer("a refund")], [.keys("G"), .answer("the refund")],
        [.keys("G"), .answer("never")],
      ])
  }

  @Test func oneLogManyCopies() throws {
    try play(
      "13-one-log-many-copies",
      [
        [.seeing("follower"), .keys("..........."), .answer("step 13")], [.keys("G"), .answer("position 3")],
        [.keys(".........."), Self.crash, .keys("G"), .answer("one meal")], [.search, .answer("S2")],
      ])
  }

  @Test func theClientIsTheLeader() throws {
    try play(
      "16-the-client-is-the-leader",
      [
        [Self.crash, .keys("G"), .answer("b4")],
        [Self.crash, .keys("G"), .answer("ledger 2")],
        [.keys("G"), .answer("none")], [.search, .answer("b3")],
      ])
  }

  /// The second step names the run `lost-reply`, which has to outlast the fix.
  @Test func makeItHold() throws {
    try play(
      "21-make-it-hold",
      [
        [.keys("G"), .answer("keys")],
        [.keys("e"), .seeing("2 edits"), .keys("ja\r"), .seeing("this is your design now"), .keys("G")],
      ])
  }

  // MARK: Playing

  /// - Parameter next: what the next lesson shows, if the learner goes on to it.
  private func play(_ lesson: String, next: String? = nil, _ steps: [[Action]]) throws {
    let folder = try Folder()
    let terminal = try PseudoTerminal(
      ["learn", Repository.path("Tutorials/\(lesson)")], in: folder.url, columns: 120, rows: 35,
      environment: ["XDG_STATE_HOME": folder.url.path + "/state"])
    for (position, actions) in steps.enumerated() {
      try terminal.wait(for: "step \(position + 1) of \(steps.count)")
      for action in actions { try perform(action, on: terminal) }
      let isLast = position == steps.count - 1
      try terminal.wait(until: "has finished the step") { terminal.screen.text.contains(/Enter next|Right\.|Done\./) }
      try terminal.settle()
      for _ in 0..<8 where terminal.screen.text.contains("Enter read on") {
        terminal.type("\r")
        try terminal.settleWholly()
      }
      terminal.type(isLast && next == nil ? "Tl" : "\r")
    }
    if let next {
      try terminal.wait(for: next)
      terminal.type("q")
    }
    #expect(try terminal.waitForExit() == 0)
    #expect(try folder.text("state/headway/learn.json").contains("\"done\": true"))
  }

  private func perform(_ action: Action, on terminal: PseudoTerminal) throws {
    switch action {
    case .keys(let keys): terminal.type(keys)
    case .breaking(let keys):
      // The keys before these change the title too.
      try terminal.settle()
      let before = terminal.screen.lines[0]
      terminal.type(keys)
      try terminal.wait(until: "shows the new branch") { terminal.screen.lines[0] != before }
      // On a busy machine the branch is made beside the screen, and would undo the next move.
      try terminal.settleWholly()
    case .applying:
      terminal.type("A")
      try terminal.wait(for: "this is your design now")
    case .seeing(let text): try terminal.wait(for: text)
    case .answer(let answer):
      try terminal.wait(until: "asks") { terminal.screen.text.contains(/1-\d answer/) }
      try terminal.settle()
      let choices = terminal.screen.text.matches(of: /(?m)^│  (\d)  (.*?) *│/)
      terminal.type(String(try #require(choices.first { $0.2 == answer }, "\(terminal.screen.text)").1))
    case .search:
      terminal.type("Ts")
      try terminal.wait(for: "Why the invariant is broken")
    }
  }
}
