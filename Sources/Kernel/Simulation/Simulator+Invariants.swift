import ClusterModel
import MachineContract
import Primitives

extension Simulator {
  /// The first invariant of the simulator or its cluster that does not hold; nil if all do. For tests, between actions.
  ///
  /// The counts decide when a run has settled. One that is too low would have unfinished work judged too early.
  public var brokenInvariant: String? {
    if let broken = cluster.brokenInvariant { return broken }
    let (inFlight, dues) = (cluster.countInFlight(.work), work.inOrder.map { $0.content })
    let unsynced = lazyDisks.reduce(0) { $0 + $1.unsynced.count { $0 == .work } }
    guard workInFlight == inFlight.timers + inFlight.others - unsynced else { return "`workInFlight` counts the work" }
    let expiries = cluster.countInFlight(.expiry).timers
    guard expiriesInFlight == expiries + lazyDisks.count(where: { $0.isSyncScheduled }) else {
      return "`expiriesInFlight` counts expiry timers and periodic syncs"
    }
    let lateInputs = holds.count { $0.plan.isLate && $0.held?.content.comesFromOutside == true }
    guard outstanding == dues.count(where: { $0.comesFromOutside }) + lateInputs else {
      return "`outstanding` counts the scheduled inputs and faults, and the late requests"
    }
    guard lazyDisks.allSatisfy({ $0.unsynced.isEmpty || !cluster[$0.machine].isHoldingMessages }) else {
      return "a message does not wait for a periodic sync"
    }
    let waiting = dues + deferred.joined() + frozen.map { $0.content } + holds.compactMap { $0.held?.content }
    let scheduled = waiting.count {
      if case .fire(let id) = $0, let armed = cluster[id] { armed.purpose != .background } else { false }
    }
    return scheduled == inFlight.timers + expiries ? nil : "each armed timer is scheduled once"
  }
}
