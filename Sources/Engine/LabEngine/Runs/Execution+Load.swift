import ClusterModel
package import GraphNodes
import Primitives
package import ProgressGraph
package import Simulation

/// The actions that a load and the timers of a design start.
extension Execution {
  /// The firings of every timer, and a load that is even.
  package static func actions(of load: Load, in deployment: Deployment) -> PlannedActions<LabMachine> {
    let timers = TimerSchedule(deployment.graph, load: load).actions(in: deployment)
    guard load.starts.isEmpty else { return PlannedActions(triggers(atStartsOf: load, in: deployment) + timers) }
    guard load.isEven, let trigger = trigger(in: deployment) else { return PlannedActions(timers) }
    return PlannedActions(triggersAt: Array(Arrivals(of: load, seed: 0)), trigger, then: PlannedActions(timers))
  }

  private static func triggers(atStartsOf load: Load, in deployment: Deployment) -> [(SimInstant, Action<LabMachine>)] {
    Arrivals(of: load, seed: 0).enumerated().compactMap { turn, instant in
      let position = load.starts[turn % load.starts.count]
      let trigger = NodeOperation.trigger(root: RootNumber.entry(position, turn + 1).root)
      return switch deployment.graph.workflow.entryPoints[position].source {
      case .handler(let handler): (instant, .invoke(deployment.machine(of: deployment.graph[handler].node), trigger))
      case .channel(let channel, _): (instant, .invoke(deployment.broker(of: channel), trigger))
      case .timer: nil
      }
    }
  }

  /// Makes the triggers of the load, from 1; nil where the load starts nothing.
  static func trigger(in deployment: Deployment) -> (@Sendable (Int) -> Action<LabMachine>)? {
    guard let start = deployment.graph.workflow.start, deployment.graph.isStartedByLoad(start) else { return nil }
    let machine = deployment.machine(of: start)
    return { .invoke(machine, .trigger(root: RootNumber.load($0).root)) }
  }
}
