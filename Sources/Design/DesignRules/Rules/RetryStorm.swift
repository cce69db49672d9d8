import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW304: three attempts on each of four floors are eighty-one at the bottom.
enum RetryStorm: Rule {
  private static let most = 10.0

  static let guide = RuleGuide(
    code: "HW304", title: "retry amplification", grade: .warning,
    what: """
      Limited retries along a chain of awaited calls can turn one request into more than \(Int(most)) at the last node \
      (M9). The `retry` of a block multiplies those of its calls. A chain ends at a `reply`, and at a durable node.
      """,
    why: """
      Retries at each level multiply. The last service is already overloaded when it receives ten times its usual \
      load, and cannot recover until all callers have given up.
      """,
    failing: """
      name: storm
      nodes:
        web: {kind: client, do: [{call: a, timeout: 60s, retry: 2, key: order_id}]}
        a: {do: [{call: b, timeout: 15s, retry: 2, key: order_id}]}
        b: {do: [{call: c, timeout: 4s, retry: 2, key: order_id}]}
        c: {do: [{write: row, key: order_id}]}
      expect: {once: [row]}
      """,
    passing: """
      name: storm
      nodes:
        web: {kind: client, do: [{call: a, timeout: 60s, retry: 2, key: order_id}]}
        a: {do: [{call: b, timeout: 15s, key: order_id}]}
        b: {do: [{call: c, timeout: 4s, key: order_id}]}
        c: {do: [{write: row, key: order_id}]}
      expect: {once: [row]}
      """,
    fix: "retry at one level only, preferably the one that knows whether a retry is useful",
    references: [
      "AWS Builders' Library, Timeouts, retries, and backoff with jitter: "
        + "https://aws.amazon.com/builders-library/timeouts-retries-and-backoff-with-jitter/"
    ],
    remedies: [.fewerRetries])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    let retries = design.coupling.retries
    // What never ends is the subject of HW305.
    guard let target = retries.target, retries.largest > most, retries.largest.isFinite else { return [] }
    let waiting = graph.stepIDs.filter(design.isWaiting)
    func retrying(_ call: StepID) -> [StepID] { (design.isRetried(call) ? [call] : []) + graph.blocks(repeating: call) }
    let calls = waiting.filter { graph[$0].verb.callee.map { graph[$0].node } == target }.compactMap {
      retrying($0).first
    }
    let multipliers = eachOnce(waiting.flatMap(retrying)).filter { !calls.contains($0) }
    guard let last = calls.first ?? multipliers.last else { return [] }
    return [
      Finding(
        graph[target].name, "one request can become \(decimal(retries.largest, places: 0)) at `\(graph[target].name)`",
        at: .step(last, key: "retry"),
        related: multipliers.filter { $0 != last }.prefix(3).map {
          .init(.step($0, key: "retry"), "multiplied by these retries")
        })
    ]
  }
}
