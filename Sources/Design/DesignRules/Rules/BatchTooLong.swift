import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW113: the platform kills a consumer before it finishes a full batch.
enum BatchTooLong: Rule {
  static let guide = RuleGuide(
    code: "HW113", title: "batch longer than the runtime limit", grade: .error,
    what: """
      A consumer's worst-case time (M8) for a full `batch` of several records, its own or its product's default, \
      reaches its `max_runtime`. Where that time has no bound, its `latency` counts. Durable nodes and stream jobs are \
      exempt.
      """,
    why: """
      Batches are small while traffic is light, so every test passes. A backlog fills them. Then each attempt is \
      killed, its records come back, and the backlog keeps the next batch full.
      """,
    failing: example(maxRuntime: "10s"), passing: example(maxRuntime: "30s"),
    fix: "make `max_runtime` longer than a full batch takes, or the `batch` smaller",
    references: [
      "AWS Lambda, Using Lambda with Amazon SQS: https://docs.aws.amazon.com/lambda/latest/dg/with-sqs.html"
    ],
    anomalies: [.parked], remedies: [.runtime, .batch])

  static func findings(in design: Design) -> [Finding] {
    design.graph.nodeIDs.compactMap { id in
      let node = design.graph[id]
      guard let limit = node.maxRuntime, node.work != .durable, node.kind != .stream else { return nil }
      for handler in node.handlers {
        let each = design.coupling.slowest.work[handler.index] ?? node.latency.typical
        for channel in design.graph[handler].channels {
          let batch = design.graph.reader(handler, of: channel).batch
          guard batch > 1, each * Int64(batch) >= limit else { continue }
          let source = design.graph[channel].name
          return Finding(
            node.name,
            "`\(node.name)` can be killed at its `max_runtime` before it finishes a batch of \(batch) from `\(source)`",
            at: .node(id, key: "max_runtime"), names: [source])
        }
      }
      return nil
    }
  }

  private static func example(maxRuntime: String) -> String {
    """
    name: thumbnails
    channels:
      uploads: {product: sqs, lease: 5m, dlq: true, redrive: media}
    nodes:
      web: {kind: client, do: [{send: uploads}]}
      resizer:
        kind: function
        trigger: uploads
        latency: 2s
        max_runtime: \(maxRuntime)
        do: [{write: thumbnail, key: image_id}]
    expect: {once: [thumbnail]}
    """
  }
}
