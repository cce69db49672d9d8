import Primitives
import ProgressGraph

/// HW114: a lock that never expires, and so stays locked after its holder crashes.
enum EndlessLock: Rule {
  static let guide = RuleGuide(
    code: "HW114", title: "lock that never expires", grade: .warning,
    what: """
      A node's `serial` has `lease: forever`. Durable nodes are exempt, because the run that holds the lock survives \
      a crash.
      """,
    why: """
      A holder that is killed cannot release the lock. All later work with that value waits, without an error, until \
      a person deletes it.
      """,
    failing: example(lease: "forever"), passing: example(lease: "2m"),
    fix:
      "give the lock a `lease` that is longer than the slowest run, or use one that a crash releases: `serial: FIELD`",
    references: [
      "David Rice, Pessimistic Offline Lock: https://martinfowler.com/eaaCatalog/pessimisticOfflineLock.html"
    ],
    cause: .failure,
    anomalies: [.stuck], remedies: [.lockLease])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.nodes.compactMap { node in
      guard node.lockLease == .forever, node.work != .durable else { return nil }
      let work = node.serial.map { "work for that `\(graph[$0])`" } ?? "all its work"
      return Finding(
        node.name, "if `\(node.name)` crashes holding its lock, \(work) is blocked forever",
        at: .path(["nodes", node.name, "serial", "lease"]))
    }
  }

  private static func example(lease: String) -> String {
    """
    name: reports
    channels: {jobs: {kind: queue, lease: 10m, dlq: true, redrive: reporting}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker:
        trigger: jobs
        serial: {by: job_class, lease: \(lease)}
        do: [{compute: run, takes: 10s}, {effect: report, key: job_id}]
    expect: {eventually: [report]}
    """
  }
}
