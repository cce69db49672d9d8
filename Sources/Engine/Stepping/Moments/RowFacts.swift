import Explaining
import Primitives
import ProgressGraph
import Results
import Text

/// One node's database rows and locks, for display. They are rebuilt from the trace, as the database has only hashes.
struct RowFacts {
  private struct Row {
    let event: TraceEvent
    var writes = 0
  }

  /// The longest trace, in events, that is scanned for rows, because a watch expression rescans it at every step.
  static let longestTrace = 5_000
  static let mostNamed = 4

  /// The database rows that the node has accessed, with the most recently used last.
  private var rows: [Row] = []
  /// The trace events that took the node's leased locks that are still held. `blockedWrites` wait for a row lock.
  private var leases: [TraceEvent] = []
  private var blockedWrites: [TraceEvent] = []

  init(of node: NodeID, in trace: ArraySlice<TraceEvent>) {
    for event in trace where event.place == .node(node) {
      if event.attempt != nil { access(event) }
      if event.verb == .locked { leases.append(event) }
      if event.verb == .unlocked || event.verb == .lockExpired { leases.removeAll { $0.subject == event.subject } }
      if event.verb == .failed { blockedWrites.removeAll { $0.root == event.root } }
      if event.verb == .crashed { blockedWrites.removeAll { $0.lane == event.lane } }
      if event.verb == .wiped { (rows, leases, blockedWrites) = ([], [], []) }
    }
  }

  private mutating func access(_ event: TraceEvent) {
    var row = rows.lastIndex { $0.event.isAbout(sameAs: event) }.map { rows.remove(at: $0) } ?? Row(event: event)
    if event.verb == .wrote { row.writes += 1 }
    rows.append(row)
    blockedWrites.removeAll { $0.attempt == event.attempt }
    if event.verb == .blockedOnRow { blockedWrites.append(event) }
  }

  /// The node's locks that are held under a lease, each with the locked key and the trigger that holds it.
  var leased: [(value: String, holder: String)] { leases.map { ($0.subjectName ?? "", $0.key ?? "") } }

  /// The writes that wait for another transaction to commit, each with its trigger and row.
  var waitingWrites: [(root: UInt64, row: String)] {
    blockedWrites.compactMap { event in event.root.map { ($0, event.subjectName ?? "") } }
  }

  var written: [String] {
    rows.reversed().filter { !$0.event.isRowShared }.map { row in
      let writes = row.writes == 0 ? "missing" : "\(counted(row.writes, "write"))"
      return "\(row.event.subjectName ?? "") for \(row.event.key ?? ""): \(writes)"
    }
  }

  /// One inspector line that lists the first few items and counts the rest; no line for an empty list.
  static func fact(_ key: Fact.Key, _ items: [String]) -> [Fact] {
    let more = items.count > mostNamed ? ["\(items.count - mostNamed) more"] : []
    return items.isEmpty
      ? [] : [Fact(key, (items.prefix(mostNamed) + more).joined(separator: "; "), count: items.count)]
  }
}
