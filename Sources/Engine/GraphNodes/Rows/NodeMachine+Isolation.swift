import MachineContract
import Primitives
import ProgressGraph

/// What keeps transactions apart: row locks, snapshots, and the aborts of a database (docs/rows.md#isolation).
extension NodeMachine {
  // MARK: Locks

  /// Locks the row until the commit; outside a transaction, for no time. Returns false if the unit waits or has failed.
  func acquire(_ row: StoredRow, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    let transaction = transaction(of: unit)
    guard isCurrent(row, at: step, unit, into: &out) else { return false }
    if graph[step].readsRow, let holder = holder(of: row.key, besides: transaction) {
      wait(for: holder, at: step, unit, into: &out)
      return false
    }
    hold(.exclusive, on: row, at: step, unit, into: &out)
    return true
  }

  /// Gives the lock to the unit's transaction, if it has one. Precondition: no other holds a conflicting lock.
  func hold(_ mode: LockMode, on row: StoredRow, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let transaction = transaction(of: unit) else { return }
    let (holder, isDeclared) = (rowLockHolder(transaction), row.declared != nil)
    let owner = isDeclared ? deployment.machines(of: id)[instance].index : instance
    let lock = StoredLock(key: row.key, holder: holder, instance: owner, leasedTo: nil, mode: mode)
    if !rowLocks.contains(lock) {
      commit(isDeclared ? .rows(.locks(database.rows.locks + [lock])) : .locks(database.locks + [lock]), into: &out)
    }
    observe(.locked, row.state, step, unit, into: &out)
  }

  /// Blocks the unit until a lock is released, or fails its transaction if waiting could last forever.
  func wait(for holder: UInt64, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if let transaction = transaction(of: unit), hasRowLocks(transaction) {
      let wait = LockWait(waiter: rowLockHolder(transaction), holder: holder)
      // Where only conditional writes lock, none waits with a lock in hand.
      let waits = deployment[step].row?.isLockedByWrites == true
      guard waits, !database.rows.closesCycle(wait) else {
        observe(waits ? .deadlocked : .blocked, .found, step, unit, into: &out)
        return failInConflict(step, unit, into: &out)
      }
      if !database.rows.waits.contains(wait) { commit(.rows(.waits(database.rows.waits + [wait])), into: &out) }
    }
    units[unit].phase = .blocked
    observe(.blocked, .found, step, unit, into: &out)
  }

  func holder(of row: UInt64, besides transaction: UnitHandle?, blocking mode: LockMode = .exclusive) -> UInt64? {
    let own = transaction.map(rowLockHolder)
    return rowLocks.first { $0.key == row && $0.holder != own && (mode == .exclusive || $0.mode == .exclusive) }?.holder
  }

  func hasRowLocks(_ transaction: UnitHandle) -> Bool {
    let (locks, holder) = (rowLocks, rowLockHolder(transaction))
    return locks.contains { $0.holder == holder }
  }

  /// True if a transaction of this instance has locked a declared row.
  var hasSharedLocks: Bool {
    database.rows.locks.contains { $0.instance == deployment.machines(of: id)[instance].index }
  }

  func unlockRows(of transaction: UnitHandle, into out: inout LabOutbox) {
    guard hasRowLocks(transaction) else { return }
    let holder = rowLockHolder(transaction)
    let isShared = database.rows.locks.contains { $0.holder == holder }
    for write in database.rows.releases(of: [holder]) { commit(.rows(write), into: &out) }
    unlock(holder: holder, .released, into: &out)
    wakeBlocked(into: &out)
    if isShared { tellDatabase(.unlocked, into: &out) }
  }

  func wakeBlocked(into out: inout LabOutbox) {
    for unit in units.handles(where: { $0.phase == .blocked }) {
      units[unit].phase = .ready
      endPhaseNext(unit, into: &out)
    }
  }

  private var rowLocks: [StoredLock] { database.locks + database.rows.locks }

  private func rowLockHolder(_ transaction: UnitHandle) -> UInt64 { ~attemptID(of: transaction) &+ UInt64(id.raw) }

  // MARK: Snapshots

  /// Above read committed, the first statement that uses the snapshot fixes what the transaction sees of all rows.
  func takeSnapshot(at step: StepID, _ unit: UnitHandle) {
    guard usesSnapshot(step, unit), let transaction = transaction(of: unit), let isolation = isolation(of: transaction),
      isolation != .readCommitted, units[transaction].buffer?.snapshot.isEmpty == true
    else { return }
    let rows = self[programOf: unit].rowSteps.map { committedRow(at: $0, for: units[unit].work.lineage) }
    units[transaction].buffer?.snapshot = rows
  }

  /// In MySQL, a statement that locks sees the last commit instead.
  func usesSnapshot(_ step: StepID, _ unit: UnitHandle) -> Bool { !isMySQL || !locksInMySQL(step, unit) }

  /// False, after failing the transaction, if the row was written since its snapshot: the first committer wins.
  func isCurrent(_ row: StoredRow, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard row.writes != database.rows[row.key]?.writes ?? 0 else { return true }
    observe(.unserializable, row.state, step, unit, into: &out)
    failInConflict(step, unit, into: &out)
    return false
  }

  func noteRead(of row: StoredRow, _ unit: UnitHandle) {
    guard !isMySQL, let transaction = transaction(of: unit), isolation(of: transaction) == .serializable,
      units[transaction].buffer?.readRows.contains(row.key) == false
    else { return }
    units[transaction].buffer?.readRows.append(row.key)
  }

  /// Decides whether a serializable transaction may commit, and if so records what it has read and written.
  ///
  /// It fails if others have committed a write of a row that it read, and a read of a row that it writes.
  /// - Returns: false if it has failed.
  func serializes(_ buffer: Unit.Buffer, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard isolation(of: unit) == .serializable, let transaction = buffer.step else { return true }
    let writes = buffer.effects.filter { graph[$0.step].row != nil }
    let written = writes.map { committedRow(at: $0.step, for: $0.unit.lineage).key }
    let rows = buffer.snapshot.map { (then: $0, now: database.rows[$0.key] ?? $0) }
    let isOverwritten = rows.contains {
      buffer.readRows.contains($0.key) && $0.serializableWrites != $1.serializableWrites
    }
    let overwrites = rows.contains { written.contains($0.key) && $0.serializableReads != $1.serializableReads }
    if isOverwritten, overwrites {
      observe(.unserializable, .found, writes[0].step, unit, into: &out)
      failInConflict(transaction, unit, into: &out)
      return false
    }
    for key in (buffer.readRows + written).withoutRepeats {
      guard var row = rows.first(where: { $0.then.key == key })?.now else { continue }
      if buffer.readRows.contains(key) { row.serializableReads += 1 }
      if written.contains(key) { row.serializableWrites += 1 }
      commit(.rows(deployment.sharedRows.write(row)), into: &out)
    }
    return true
  }

  func isolation(of transaction: UnitHandle) -> Isolation? {
    units[transaction].buffer?.step.flatMap { graph[$0].isolation } ?? graph.database?.defaultIsolation
  }
}
