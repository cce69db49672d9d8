import MachineContract
public import Primitives
import ProgressGraph

/// A lock in a node's database, which all its instances see.
public struct StoredLock: Equatable, Sendable, Fingerprintable {
  /// What is locked: a value of the node's `serial` field, or the key of a database row.
  let key: UInt64
  let holder: UInt64
  /// The holder's instance; for a declared row, its machine.
  let instance: Int
  /// The work that holds this lock under a lease; nil for a lock that is released when its instance crashes.
  let leasedTo: WorkUnit?
  /// The request that holds the lock of `serial`. Not fed, since `holder` tells it.
  var root: UInt64 = 0
  var mode = LockMode.exclusive

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(key)
    fingerprinter.feed(mode == .shared ? ~holder : holder)
  }
}

enum LockMode: Sendable {
  /// Several transactions can hold it at once. Only MySQL has it.
  case shared
  case exclusive
}

/// Stored locks: the lock of `serial`, and the release of all locks in the node's own database.
///
/// A lease expires even if its holder is dead or paused, so every instance keeps a durable timer for it.
extension NodeMachine {
  // MARK: The lock of `serial`

  /// True if `serial` needs a database lock, because routing by key lets a second instance run while one is paused.
  var storesLock: Bool {
    node.isSerial && (node.lockLease != nil || (node.hasOneLock || deployment.hasRows) && machineCount > 1)
  }

  /// False for a handler that `serial` does not apply to.
  func takesLock(_ handler: HandlerID) -> Bool {
    !deployment.waits.completesOwnWait(handler) && !deployment.rows.handlers[handler.index].skipsLock
  }

  func isLockedOut(_ arrival: Arrival) -> Bool {
    let key = serialKey(of: arrival.work)
    return database.locks.contains { $0.key == key && (node.work != .durable || $0.holder != arrival.identity) }
  }

  func lock(_ unit: UnitHandle, into out: inout LabOutbox) {
    let (work, holder) = (units[unit].work, lockHolder(unit))
    // A durable workflow may already hold the lock, if it crashed after locking but before its start was journaled.
    guard takesLock(work.handler), !database.locks.contains(where: { $0.holder == holder })
    else { return }
    let lock = StoredLock(
      key: serialKey(of: work), holder: holder, instance: instance, leasedTo: node.lockLease == nil ? nil : work,
      root: work.root)
    commit(.locks(database.locks + [lock]), into: &out)
    guard node.lockLease != nil else { return }
    out.observe(.lock(work, .taken))
    timeLease(of: lock, into: &out)
    tellPeers(.locksChanged(released: nil), into: &out)
  }

  func lockHolder(_ unit: UnitHandle) -> UInt64 { node.work == .durable ? units[unit].identity : attemptID(of: unit) }

  func expireLock(of holder: UInt64, into out: inout LabOutbox) {
    out.disarm(.lockLease(holder: holder))
    unlock(holder: holder, .expired, into: &out)
    resumeLockedScans(into: &out)
    admitWaiting(into: &out)
  }

  /// The request whose stored lock refuses this work. Without a lease, a lock by a field is the affair of one instance.
  func lockOwner(against arrival: Arrival) -> UInt64? {
    database.locks.first { $0.key == serialKey(of: arrival.work) && ($0.leasedTo != nil || node.hasOneLock) }?.root
  }

  func serialKey(of work: WorkUnit) -> UInt64 {
    node.hasOneLock ? 0 : deployment.value(of: node.serial, for: work.lineage).packed
  }

  private func timeLease(of lock: StoredLock, into out: inout LabOutbox) {
    guard lock.leasedTo != nil, let lease = node.lockLease?.finite else { return }
    out.armDurably(.lockLease(holder: lock.holder), after: .exactly(lease))
  }

  // MARK: Releasing

  /// Releases the holder's lock; does nothing if its lease has already expired.
  func unlock(holder: UInt64, _ change: LockChange, into out: inout LabOutbox) {
    guard let lock = database.locks.first(where: { $0.holder == holder }) else { return }
    commit(.locks(database.locks.filter { $0.holder != holder }), into: &out)
    if let work = lock.leasedTo {
      out.disarm(.lockLease(holder: holder))
      out.observe(.lock(work, change))
    }
    tellPeers(.locksChanged(released: holder), into: &out)
  }

  /// Releases a crashed instance's locks without a lease, as a database does when a connection closes.
  func unlock(heldBy crashed: Int, into out: inout LabOutbox) {
    for lock in database.locks where lock.instance == crashed && lock.leasedTo == nil {
      unlock(holder: lock.holder, .released, into: &out)
    }
  }

  var noticesForLocks: [(message: NodeMessage, receiver: MachineID)] {
    var notices: [(message: NodeMessage, receiver: MachineID)] = []
    if hasSharedLocks, let database = deployment.database { notices = [(.instant(.database(.disconnected)), database)] }
    guard database.locks.contains(where: { $0.instance == instance && $0.leasedTo == nil }) else { return notices }
    return notices + deployment.machines(of: id).map { (PeerNotice.Content.crashed(instance: instance).message, $0) }
  }

  /// Times the leases of all stored locks and wakes blocked work, after another instance took or released a lock.
  func reviewLocks(into out: inout LabOutbox) {
    for lock in database.locks { timeLease(of: lock, into: &out) }
    wakeBlocked(into: &out)
    resumeLockedScans(into: &out)
    admitWaiting(into: &out)
  }

  public func catchUpAfterPause() -> NodeTimer? {
    let waitsForOthers = deployment.database != nil && units.contains { $0.phase == .blocked }
    return waitsForOthers || machineCount > 1 && (storesLock || deployment.hasRows) ? .reviewLocks : nil
  }

  /// An id that is unique to each attempt of this node, across restarts.
  func attemptID(of unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(life)
    fingerprinter.feed(UInt64(units[unit].serial))
    fingerprinter.feed(units[unit].trigger.work.trigger)
    return fingerprinter.value
  }
}
