import Primitives
import ProgressGraph

/// The writes that a crash would undo: those in memory, and those that a stream job has not committed.
///
/// Machines report nothing when they lose these, so the trace keeps its own account.
struct VolatileRows: Sendable {
  struct Row: Hashable, Sendable {
    /// A position in `Graph.rows`.
    let position: Int
    /// The value of its field: `order-1`.
    let key: String
  }

  private struct Write: Sendable {
    let row: Row
    let state: RowState
    /// The work that has staged it; nil in memory.
    var work: UInt64?
  }

  /// By machine, oldest first. For lookup only.
  private var writes: [MachineID: [Write]] = [:]
  /// For lookup only.
  private var committed: [Row: RowState] = [:]

  mutating func setInMemory(_ row: Row, to state: RowState, on machine: MachineID) {
    writes[machine, default: []].append(Write(row: row, state: state))
  }

  mutating func stage(_ row: Row, as state: RowState, by work: UInt64, on machine: MachineID) {
    writes[machine, default: []].append(Write(row: row, state: state, work: work))
  }

  mutating func commit(_ row: Row, as state: RowState, by work: UInt64, on machine: MachineID) {
    committed[row] = state
    guard let own = writes[machine]?.firstIndex(where: { $0.row == row && $0.work == work }) else { return }
    // Earlier writes of the row that are still here belong to a transaction that has failed.
    let others = writes[machine, default: []][..<own].filter { $0.row != row }
    writes[machine]?.replaceSubrange(...own, with: others)
  }

  /// Forgets the writes of a machine. Returns the rows that this changes, each with the state that it is back at.
  mutating func discard(on machine: MachineID, in graph: Graph) -> [(row: Row, state: RowState)] {
    let latest = (writes.removeValue(forKey: machine) ?? []).grouped(by: \.row).compactMap(\.last)
    return latest.compactMap { write in
      let restored = committed[write.row] ?? graph.rows[write.row.position].initial
      return restored == write.state ? nil : (write.row, restored)
    }
  }
}
