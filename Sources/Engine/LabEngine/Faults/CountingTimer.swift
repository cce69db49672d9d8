import GraphNodes
import MachineContract
import Primitives
import ProgressGraph

/// Recognizes a timer that only moves a counter on through values that behave alike (`CounterClasses`).
///
/// Each of its firings conflicts with every other, so their races would grow with a power of the counter's range.
struct CountingTimer: Sendable {
  private(set) var hasSkipped = false
  /// How often each kind of event has occurred, and each kind of access by a timer to an ordinary value.
  private var kinds = LookupTable<UInt64, Int>()
  private var ordinaryAccesses = LookupTable<UInt64, Int>()
  private var current: (row: Int, timer: NodeID)?

  /// The values of a class that stand for the others.
  private static let representatives = 2

  /// - Parameter timer: the node whose firing or scan makes the access, if any.
  mutating func follow(_ event: RowEvent, kind: UInt64, of timer: NodeID?, in deployment: Deployment) {
    guard event.outcome != .scanned else { return }
    let row = deployment[event.step].row?.declared
    if let row, let timer, deployment.sharedRows.counters.isOrdinary(RowState(raw: event.state), ofRow: row) {
      current = ordinaryAccesses.increment(kind) > Self.representatives ? (row, timer) : nil
    } else if row == current?.row {
      current = nil
    } else if current != nil, kinds[kind] ?? 0 < AccessOrder.rounds {
      // After something new at another row, the next firings can have other races.
      current = nil
      ordinaryAccesses = LookupTable()
    }
  }

  /// Counts an event, and returns true if the counting timer has had enough of its kind.
  mutating func skips(_ kind: UInt64, of timer: NodeID?) -> Bool {
    guard kinds.increment(kind) > AccessOrder.rounds, let timer, timer == current?.timer else { return false }
    hasSkipped = true
    return true
  }
}
