import LabEngine
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// The user plays the model and the person of a small agent.
@Suite struct DecisionTests {
  private static let arms = [
    "approved: [{effect: refund, key: call_id}]", "rejected: [{effect: letter, key: call_id}]",
  ]

  private func design(arms: [String] = Self.arms) -> LoadedGraph {
    let text = """
      nodes:
        desk: {kind: client, do: [{call: bot, key: ticket_id}]}
        bot:
          kind: agent
          work: durable
          do:
            - {reply: started}
            - loop: 2
              by: call_id
              choose:
                pay: [{wait: {\(arms.joined(separator: ", "))}, from: outside, timeout: 1d, else: [{compute: note}]}]
                search: [{compute: look}]
      """
    return Lab.load(Array(text.utf8), file: "bot.yaml")
  }

  private func session(of loaded: LoadedGraph, picking names: [String] = []) throws -> LabSession {
    let graph = try #require(loaded.graph, "\(loaded.diagnostics)")
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    for (position, name) in names.enumerated() { try pick(name, at: position, in: &session) }
    return session
  }

  private func pick(_ name: String, at position: Int, in session: inout LabSession) throws {
    let decision = try #require(session.history.decisions.dropFirst(position).first)
    let isTaken = session.take(try #require(decision.options.first { $0.name == name }), at: decision)
    #expect(isTaken && session.history.decisions[position].taken.name == name)
  }

  @Test(arguments: [
    ("approved", "the person answers approved; bot performs refund", 1),
    ("rejected", "the person answers rejected; bot performs letter", 0),
    ("no answer", "nobody answers within 1d", 0), ("approved too late", "nobody answers within 1d", 0),
  ])
  func `the story tells what follows from an answer`(answer: String, line: String, refunds: Int) throws {
    let session = try session(of: design(), picking: ["pay", answer, "exit the loop"])
    #expect(session.isOver && session.applications(of: "refund") == refunds)
    let lines = Story(session.explainRun()).lines.map(\.text)
    let turns = ["turn 1: bot decides on pay and asks a person", line, "turn 2: bot decides to exit the loop"]
    #expect(lines.filter(turns.contains) == turns, "\(lines)")
    #expect(lines.contains("the person answers approved too late") == answer.hasSuffix("late"), "\(lines)")
  }

  @Test func `a second pick replaces the first, and can be undone`() throws {
    var session = try session(of: design(), picking: ["pay", "approved"])
    let (approved, count) = (session.point, session.history.branches.count)
    try pick("rejected", at: 1, in: &session)
    #expect(session.moment.step == session.history.decisions[2].step)
    #expect(session.applications(of: "refund") == 0 && session.applications(of: "letter") == 1)
    session.undo()
    #expect(session.point == approved)
    try pick("rejected", at: 1, in: &session)
    #expect(session.history.branches.count == count + 1)
    session.undo()
    #expect(session.point == approved)
  }

  @Test func `answers survive a saved session, and an edit that reorders them`() throws {
    let picks = ["pay", "rejected", "pay", "no answer"]
    let played = try session(of: design(), picking: picks)
    let resumed = try LabSession(resuming: played.saved(of: design()), of: played.graph)
    #expect(resumed.history == played.history)
    var edited = try session(of: design(arms: Self.arms.reversed()))
    _ = edited.takeOver(played)
    #expect(edited.history.decisions.map(\.taken.name) == picks)
  }
}
