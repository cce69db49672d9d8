public import MachineContract
import Primitives

/// What holds between any two actions. Tests check it; the cost is proportional to the cluster.
extension Cluster {
  /// The first invariant that does not hold; nil for a sound cluster.
  public var brokenInvariant: String? {
    guard envelopes.isConsistent else { return "each envelope slot is either used or free" }
    guard coming == replacing(slots, severedLinks: [], inFlight: inFlight).coming else {
      return "`coming` counts the work in flight to each instance"
    }
    for machine in machineIDs {
      if let broken = self[machine].brokenInvariant { return "machine \(machine.raw): \(broken)" }
    }
    return nil
  }

  /// How many messages, writes, choices and timers with this purpose have not ended.
  public func countInFlight(_ purpose: TimerPurpose) -> (timers: Int, others: Int) {
    var count = (timers: 0, others: inFlight.count { $0.purpose == purpose })
    for machine in machineIDs {
      count.timers += self[machine].timers.count { $0.purpose == purpose }
      count.others += self[machine].pending.count { $0.purpose == purpose }
      count.others += self[machine].openChoices.count { $0.purpose == purpose }
    }
    return count
  }
}

extension Slot {
  fileprivate var brokenInvariant: String? {
    guard timerTable.isConsistent else { return "each timer is found by its value, and each other row is free" }
    guard ripe.allSatisfy({ timerTable.slot(of: $0.timer) == nil }) else {
      return "a timer that has fired is not armed"
    }
    let lastWrite = writesCompleted &+ UInt32(pending.count)
    guard held.allSatisfy({ $0.writesNeeded > writesCompleted && $0.writesNeeded <= lastWrite }) else {
      return "a held message waits for a pending write"
    }
    guard status == .up || pending.isEmpty && openChoices.isEmpty && timers.allSatisfy({ $0.isDurable }) else {
      return "only durable timers survive a crash"
    }
    return machine.brokenInvariant
  }
}
