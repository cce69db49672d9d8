import ClusterModel
import GraphNodes
package import MachineContract
package import Primitives
import ProgressGraph
import Simulation

/// Extra firings of periodic timers, beyond the regular ones that `TimerSchedule` plans.
extension Execution {
  /// An unused number for a new trigger or timer firing: higher than those of the load and of all earlier inputs.
  package var nextInputNumber: Int {
    let timers = deployment.graph.handlers.map { $0.triggers.count(where: \.isTimer) }.max() ?? 1
    return (load.isEven ? load.count : 2 * Load.mostTriggers) * max(1, timers) + inputs + 1
  }

  /// An extra, unscheduled firing of the handler's periodic timer; nil if the handler has no such timer.
  package func nextFiring(of handler: HandlerID) -> TimerFiring? {
    deployment.graph.firing(nextInputNumber, of: handler)
  }

  /// Schedules the next regular firing of each sweep that may find work.
  ///
  /// - Returns: whether it has scheduled any.
  @inline(never) @discardableResult
  mutating func continueSweeps(isAtRest: Bool) -> Bool {
    let (now, endOfFaults) = (simulator.now, simulator.endOfFaults)
    guard isAtRest || sweeps?.wrappedValue.hasWork(at: now, endOfFaults: endOfFaults) == true,
      var schedule = sweeps.take()
    else { return false }
    defer { sweeps = schedule }
    // A fault that a person has ended may have been planned to last longer.
    if schedule.wrappedValue.needsRenewal(at: isAtRest ? endOfFaults : now, endOfFaults: endOfFaults) {
      schedule.wrappedValue.renewedAt = endOfFaults
      schedule.wrappedValue.policy.renew()
    }
    var start = now
    if isAtRest, schedule.wrappedValue.policy.dueAtRest.isEmpty {
      start = now + (schedule.wrappedValue.policy.outwaitMemory() ?? .zero)
    }
    let before = inputs
    for handler in isAtRest ? schedule.wrappedValue.policy.dueAtRest : schedule.wrappedValue.policy.due {
      guard let period = deployment.graph[handler].triggers.compactMap(\.period).first,
        case let fired = schedule.wrappedValue.policy.firings(of: handler),
        fired >= schedule.wrappedValue.scheduled[handler.index], let firing = nextFiring(of: handler)
      else { continue }
      let instant = SimInstant.start + period * ((start - .start).microseconds / period.microseconds + 1)
      schedule.wrappedValue.scheduled[handler.index] = fired + 1
      countInput()
      horizon.postpone(until: instant)
      simulator.plan(.invoke(deployment.machine(of: firing.node), .tick(firing)), at: instant)
    }
    return inputs > before
  }
}

/// `Sweeps` on the clock of one run.
struct SweepSchedule: Sendable {
  var policy: Sweeps
  /// Indexed by handler: how many firings have been scheduled. The next waits for them, also at a paused node.
  var scheduled: [Int]
  /// The end of faults for which the budgets were last renewed.
  var renewedAt = SimInstant.start

  /// Asked after every action, so it allocates nothing.
  func hasWork(at now: SimInstant, endOfFaults: SimInstant) -> Bool {
    needsRenewal(at: now, endOfFaults: endOfFaults) || policy.hasDue(beyond: scheduled)
  }

  func needsRenewal(at now: SimInstant, endOfFaults: SimInstant) -> Bool {
    now >= endOfFaults && renewedAt != endOfFaults
  }

  init?(_ deployment: Deployment, load: Load) {
    guard let policy = Sweeps(deployment.pollers(under: load), in: deployment) else { return nil }
    self.policy = policy
    scheduled = Array(repeating: 0, count: deployment.graph.handlers.count)
    for (_, firing) in TimerSchedule(deployment.graph, load: load).firings { scheduled[firing.handler.index] += 1 }
  }
}

extension Graph {
  /// A firing of the handler's first timer; nil if it has none, or the number is too high.
  package func firing(_ number: Int, of handler: HandlerID) -> TimerFiring? {
    guard let timer = self[handler].triggers.first(where: \.isTimer), number <= RootNumber.mostFirings else {
      return nil
    }
    let isDurable = if case .every = timer { true } else { false }
    return TimerFiring(
      node: self[handler].node, handler: handler, root: RootNumber.tick(handler, number).root, isDurable: isDurable)
  }
}
