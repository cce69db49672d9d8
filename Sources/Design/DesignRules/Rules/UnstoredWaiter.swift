import Primitives
import ProgressGraph

/// HW407: an answer that finds nobody waiting for it.
enum UnstoredWaiter: Rule {
  static let guide = RuleGuide(
    code: "HW407", title: "asynchronous reply without a stored waiter", grade: .error,
    what: """
      A node that is neither durable nor a client waits for a signal or sends with `reply_to`, without first storing \
      anything to match the reply to. Also reported: a `wait` for a signal with no `timeout` and no `within` around \
      it, except in a client. A wait `from: outside` needs no time limit, because the design assumes that a person \
      answers.
      """,
    onPlatform: .init(
      what: """
        Only state machines are checked. It is an error if a state waits for a task token or an activity, and neither \
        the state nor the machine has a timeout.
        """,
      why:
        "If the token is lost, or its worker dies, the execution stays `RUNNING` for up to a year and raises no error.",
      fix: "Give the state `TimeoutSeconds` or `HeartbeatSeconds`, and a `Catch` of `States.Timeout`."),
    why: """
      The reply comes minutes or days later. By then the process that sent the request has been replaced, and the new \
      one has no record of it. Without a timeout, a reply that never comes leaves the run waiting forever.
      """,
    failing: """
      name: loan
      nodes:
        web: {kind: client, do: [{call: loan.apply, timeout: 4d}]}
        loan:
          handlers:
            apply: [{call: officer, await: false}, {wait: approval, timeout: 3d}, {effect: paid, key: loan_id}]
            approve: [{signal: approval, key: loan_id}]
        officer: {do: [{call: loan.approve}]}
      expect: {once: [paid]}
      """,
    passing: """
      name: loan
      nodes:
        web: {kind: client, do: [{call: loan.apply, timeout: 4d}]}
        loan:
          work: durable
          handlers:
            apply: [{call: officer, await: false}, {wait: approval, timeout: 3d}, {effect: paid, key: loan_id}]
            approve: [{signal: approval, key: loan_id}]
        officer: {do: [{call: loan.approve}]}
      expect: {once: [paid]}
      """,
    fix: "wait in a `work: durable` node, or `write` the request before sending it; give each wait a `timeout`",
    references: [
      "Enterprise Integration Patterns, Correlation Identifier: "
        + "https://www.enterpriseintegrationpatterns.com/patterns/messaging/CorrelationIdentifier.html"
    ],
    anomalies: [.orphan, .lost, .partial, .stuck], remedies: [.timeouts, .durable])

  static func findings(in design: Design) -> [Finding] {
    design.graph.handlerIDs.flatMap { handler -> [Finding] in
      let node = design.node(of: handler)
      // A person who waits is not a process that is replaced.
      guard node.kind != .client else { return [] }
      var isStored = node.work == .durable
      return design.index.steps(of: handler).compactMap { step in
        if design.isWrite(step) { isStored = true }
        guard let timeout = question(step, design.graph) else { return nil }
        if !isStored {
          isStored = true
          if design.graph[step].verb.waitsForOutside {
            return Finding(
              node.name, "a restart of `\(node.name)` forgets the open question, so its answer finds no run",
              at: .step(step),
              fix: "wait in a `work: durable` node, or `write` the question before the wait")
          }
          return Finding(
            node.name, "after a restart, `\(node.name)` cannot match the reply to its request", at: .step(step)
          )
        }
        guard timeout == .missing else { return nil }
        return Finding(
          node.name, "`\(node.name)` waits forever if no reply comes", at: .step(step),
          fix: "give the wait a `timeout`, with an `else` for what happens then")
      }
    }
  }

  /// The importer reports this variant, because the graph does not distinguish an activity from other calls.
  static func findings(onPlatform imported: ImportedDesign) -> [Finding] { [] }

  private enum Timeout {
    case set, missing, none
  }

  /// Nil for a step that waits for no answer.
  private static func question(_ step: StepID, _ graph: Graph) -> Timeout? {
    if case .send(let send) = graph[step].verb { return send.replyTo == nil ? nil : Timeout.none }
    guard case .wait(let wait) = graph[step].verb, !wait.isTimer else { return nil }
    if wait.isFromOutside { return Timeout.none }
    return graph.timeLimit(ofWait: step) == nil ? .missing : .set
  }
}
