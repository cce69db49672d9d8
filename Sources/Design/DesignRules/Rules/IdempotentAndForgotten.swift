import Primitives
import ProgressGraph

/// HW207: ready to be asked again, by nobody.
enum IdempotentAndForgotten: Rule {
  static let guide = RuleGuide(
    code: "HW207", title: "idempotent but never retried", grade: .warning,
    what: """
      A node has `work: idempotent` and a handler with two effects or calls, but nothing retries any of its handlers.
      """,
    why: """
      Idempotency makes a retry harmless, but does not cause one. After a crash in the middle, the first half of the \
      work is done and nothing triggers the second half.
      """,
    failing: """
      name: sign-up
      nodes:
        web: {kind: client, do: [{call: accounts}]}
        accounts: {work: idempotent, do: [{write: account}, {effect: welcome}]}
      expect: {once: [welcome]}
      """,
    passing: """
      name: sign-up
      nodes:
        web: {kind: client, do: [{call: accounts, retry: 5}]}
        accounts: {work: idempotent, do: [{write: account}, {effect: welcome}]}
      expect: {once: [welcome]}
      """,
    fix: "add a source of retries: `retry` at the caller, a queue in between, or `work: durable`",
    references: [
      "AWS Builders' Library, Timeouts, retries, and backoff with jitter: "
        + "https://aws.amazon.com/builders-library/timeouts-retries-and-backoff-with-jitter/"
    ],
    cause: .splitWork,
    anomalies: [.partial], remedies: [.retry, .queue, .durable])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.nodeIDs.compactMap { id in
      let node = graph[id]
      guard node.work == .idempotent, node.kind != .stream,
        node.handlers.allSatisfy({ design.repetitions[$0.index] == nil })
      else { return nil }
      for handler in node.handlers {
        let work = design.index.forwardSteps(of: handler).filter { design.bearsWork($0) }
        // The arms of one wait are alternatives, so each may be a single step.
        let waits = work.map { step in graph.nesting(of: step).dropFirst().last { !graph[$0].verb.arms.isEmpty } }
        let areAlternatives = !waits.contains(nil) && zip(work, work.dropFirst()).allSatisfy(design.index.excludes)
        guard work.count > 1, !areAlternatives else { continue }
        return Finding(
          node.name, "`\(node.name)` is idempotent but never retried: a crash leaves its work half done",
          at: .node(id, key: "work"), related: [.init(.step(work[1]), "a crash can skip this step")])
      }
      return nil
    }
  }
}
