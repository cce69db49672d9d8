import MachineContract
import Primitives
import ProgressGraph

/// The locks that MySQL's InnoDB takes for a statement on one primary key (docs/rows.md#isolation).
///
/// A gap lock is a shared lock on the missing row: several transactions can hold it, and it blocks an insert.
extension NodeMachine {
  var isMySQL: Bool { graph.database == .mysql }

  /// False only for a plain read outside a serializable transaction.
  func locksInMySQL(_ step: StepID, _ unit: UnitHandle) -> Bool {
    graph[step].writesRow || graph[step].row?.locks == true
      || transaction(of: unit).flatMap(isolation) == .serializable
  }

  /// Returns false if the unit waits or has failed.
  func lockForReadInMySQL(_ row: StoredRow, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard locksInMySQL(step, unit) else { return true }
    let mode: LockMode = graph[step].row?.locks == true && row.state != .missing ? .exclusive : .shared
    if let holder = holder(of: row.key, besides: transaction(of: unit), blocking: mode) {
      wait(for: holder, at: step, unit, into: &out)
      return false
    }
    if row.state != .missing || locksUnmatchedRows(unit) { hold(mode, on: row, at: step, unit, into: &out) }
    return true
  }

  /// Shared for an update that finds no row, and for an insert that finds a duplicate.
  func lockModeInMySQL(ofWrite step: StepID, _ row: StoredRow, _ unit: UnitHandle) -> LockMode {
    guard row.state == .missing else { return isDuplicateInsert(step, row, unit) ? .shared : .exclusive }
    return graph[step].row?.accepts(.missing, age: .zero) == true ? .exclusive : .shared
  }

  func keepLockInMySQL(afterRefusalOf step: StepID, _ row: StoredRow, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard locksUnmatchedRows(unit) || isDuplicateInsert(step, row, unit) else { return }
    let mode = row.state == .missing ? .shared : lockModeInMySQL(ofWrite: step, row, unit)
    hold(mode, on: row, at: step, unit, into: &out)
  }

  private func locksUnmatchedRows(_ unit: UnitHandle) -> Bool {
    transaction(of: unit).flatMap(isolation) != .readCommitted
  }

  /// `if: unchanged` is an insert if the attempt has read the row before anybody created it.
  private func isDuplicateInsert(_ step: StepID, _ row: StoredRow, _ unit: UnitHandle) -> Bool {
    guard row.state != .missing, let access = graph[step].row else { return false }
    return access.states == [.missing]
      || access.isConditional && row.writes > 0 && deployment[step].row?.initial == .missing
        && units[unit].reads.contains(RowVersion(row: row.key, version: 0))
  }
}
