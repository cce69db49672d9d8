import ClusterModel
public import MachineContract
public import Primitives

/// The disk of a machine that acknowledges records before they are synced.
struct LazyDisk<M: Machine>: Sendable {
  let machine: MachineID
  /// The time from the first unsynced write to the next sync; nil for no periodic sync.
  let interval: SimDuration?
  let isDeferred: @Sendable (M.Write) -> Bool
  /// The scheduling class of each write that awaits a sync, oldest first. These writes do not count as work in flight.
  var unsynced: [TimerPurpose] = []
  var isSyncScheduled = false
}

/// Writes that stay pending until a periodic sync, so that a crash can lose minutes of them.
///
/// If a machine or an outgoing message waits for a write, that write syncs all earlier writes, as `fsync` does.
extension Simulator {
  /// Makes a machine sync its disk only periodically. `isDeferred` selects the writes that it does not wait for.
  public mutating func deferSyncs(
    of machine: MachineID, by interval: SimDuration?, where isDeferred: @escaping @Sendable (M.Write) -> Bool
  ) {
    lazyDisks.append(LazyDisk(machine: machine, interval: interval, isDeferred: isDeferred))
  }

  mutating func startWrite(at machine: MachineID, _ purpose: TimerPurpose) {
    guard let disk = lazyDisk(of: machine) else { return scheduleWrite(at: machine, purpose) }
    lazyDisks[disk].unsynced.append(purpose)
    guard cluster[machine].newestPendingWrite.map(lazyDisks[disk].isDeferred) ?? false else { return sync(disk) }
    guard let interval = lazyDisks[disk].interval, !lazyDisks[disk].isSyncScheduled else { return }
    lazyDisks[disk].isSyncScheduled = true
    count(.expiry, 1)
    schedule(.sync(disk: disk), at: now + interval, .expiry)
  }

  mutating func syncForHeldMessages() {
    for disk in lazyDisks.indices
    where !lazyDisks[disk].unsynced.isEmpty && cluster[lazyDisks[disk].machine].isHoldingMessages {
      sync(disk)
    }
  }

  mutating func intervalEnded(of disk: Int) {
    lazyDisks[disk].isSyncScheduled = false
    count(.expiry, -1)
    sync(disk)
  }

  /// Drops a crashed machine's unsynced writes. The crash subtracted them from the count of work in flight, to which
  /// they were never added, so add them back.
  mutating func forgetUnsynced(at machine: MachineID) {
    guard let disk = lazyDisk(of: machine) else { return }
    count(.work, lazyDisks[disk].unsynced.count { $0 == .work })
    lazyDisks[disk].unsynced = []
  }

  @inline(__always)
  private func lazyDisk(of machine: MachineID) -> Int? { lazyDisks.indices.first { lazyDisks[$0].machine == machine } }

  /// Schedules the completion of all unsynced writes.
  private mutating func sync(_ disk: Int) {
    for purpose in lazyDisks[disk].unsynced { scheduleWrite(at: lazyDisks[disk].machine, purpose) }
    lazyDisks[disk].unsynced.removeAll(keepingCapacity: true)
  }
}
