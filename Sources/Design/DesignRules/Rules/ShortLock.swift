import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW213: a lock that expires while its holder is still working.
enum ShortLock: Rule {
  static let guide = RuleGuide(
    code: "HW213", title: "lock shorter than the work", grade: .error,
    what: """
      A handler's worst-case time (M8), or a function's `max_runtime` where it is written, is longer than the `lease` \
      of its node's `serial`. This is a warning unless the lock is all that prevents a race on a row (HW212). A \
      handler that protects its rows with `if: unchanged` is exempt.
      """,
    why: """
      The holder is not notified when its lease expires. The next attempt acquires the lock and runs concurrently, as \
      if there were no lock. This happens when the system is slow and has a backlog.
      """,
    failing: example(lease: "30s"), passing: example(lease: "5m"),
    fix: "make the `lease` longer than the slowest run, and write with `if: unchanged` in case it expires anyway",
    references: [
      "David Rice, Pessimistic Offline Lock: https://martinfowler.com/eaaCatalog/pessimisticOfflineLock.html"
    ],
    cause: .slowWork,
    anomalies: [.stale, .dup], remedies: [.lockLease, .conditionalWrite])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.nodeIDs.compactMap { id in
      let node = graph[id]
      guard let lease = node.lockLease else { return nil }
      let slow = node.handlers.filter {
        node.statedRuntime ?? design.coupling.slowest.work[$0.index] ?? .forever > lease
      }
      let race = slow.flatMap(design.races).first
      let unfenced = slow.first { handler in
        !design.index.steps(of: handler).contains { graph[$0].row?.isGuarded == true && !graph.usesMemory($0) }
      }
      guard let handler = race.map({ graph[$0.write].handler }) ?? unfenced else { return nil }
      let overlap = node.serial.map { "work on one `\(graph[$0])`" } ?? "overlap"
      return Finding(
        node.name, "`\(node.name)` can outlast the lease of its lock, so two attempts can \(overlap)",
        at: .path(["nodes", node.name, "serial", "lease"]),
        names: design.index.steps(of: handler).compactMap(design.effectName),
        related: race.map { [.init(.step($0.write), "both attempts write here")] } ?? [],
        grade: race == nil ? .warning : nil)
    }
  }

  private static func example(lease: String) -> String {
    """
    name: balances
    channels: {bookings: {kind: queue, lease: 10m, dlq: true, redrive: accounting}}
    nodes:
      web: {kind: client, do: [{send: bookings}]}
      ledger:
        trigger: bookings
        concurrency: 4
        serial: {by: account_id, lease: \(lease)}
        do:
          - {read: balance, row: account_id}
          - {compute: interest, takes: 1m}
          - {write: balance, row: account_id, key: booking_id}
    expect: {once: [balance]}
    """
  }
}
