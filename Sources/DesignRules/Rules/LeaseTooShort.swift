import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW106: a message that is given to somebody else while its work is still going on.
enum LeaseTooShort: Rule {
  static let guide = RuleGuide(
    code: "HW106", title: "lease shorter than the work", grade: .error,
    what: """
      A queue's `lease` is shorter than its consumer's worst-case time (M8). Durable nodes are exempt, because they \
      accept a record at once.
      """,
    why: """
      The queue cannot tell a slow worker from a dead one. When the lease ends it gives the message to the next worker, \
      and both finish. It happens on every slow day, which is when nobody needs twice the load.
      """,
    failing: """
      name: exports
      channels: {exports: {kind: queue, lease: 30s, dlq: true, redrive: reports}}
      nodes:
        web: {kind: client, do: [{send: exports}]}
        exporter: {trigger: exports, latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    passing: """
      name: exports
      channels: {exports: {kind: queue, lease: 3m, dlq: true, redrive: reports}}
      nodes:
        web: {kind: client, do: [{send: exports}]}
        exporter: {trigger: exports, latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    fix: "make the `lease` longer than the slowest run, split the work, or accept it into a `work: durable` node",
    references: [
      "Amazon SQS, Visibility timeout: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html"
    ],
    anomalies: [.dup])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      let channel = graph[id]
      guard channel.kind == .queue else { return nil }
      let slow = design.index.consumers(of: id).first { handler in
        design.node(of: handler).work != .durable
          && design.coupling.slowest.work[handler.index].map { $0 > channel.lease } ?? true
      }
      guard let slow else { return nil }
      let node = design.node(of: slow).name
      return Finding(
        channel.name, "`\(node)` can need longer than the lease of `\(channel.name)`, and then a second one begins",
        at: .channel(id, key: "lease"), names: [node],
        related: [.init(.node(graph[slow].node), "still at work by then")])
    }
  }
}
