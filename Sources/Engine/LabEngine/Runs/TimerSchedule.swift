import ClusterModel
import GraphNodes
package import MachineContract
package import Primitives
package import ProgressGraph

/// The firings of the timers that trigger handlers: of each as many as the load has root triggers, the first one after
/// its interval.
///
/// A timer has no end of its own. Tied to the load, a run stays finite, a calm run shows each timer once, and whoever
/// wants to see more firings raises the load. Under a load that is not even, timers fire for as long as it lasts.
package struct TimerSchedule: Sendable {
  /// By instant; at one instant in the order of the file.
  package private(set) var firings: [(instant: SimInstant, firing: TimerFiring)] = []

  package init(_ graph: Graph, load: Load) {
    for handler in graph.handlerIDs { add(handler, of: graph, load) }
    firings.sort { $0.instant < $1.instant }
  }

  private mutating func add(_ handler: HandlerID, of graph: Graph, _ load: Load) {
    let timers = graph[handler].triggers.compactMap { trigger -> (isDurable: Bool, interval: SimDuration)? in
      switch trigger {
      case .every(let interval): (true, interval)
      case .cron(let interval): (false, interval)
      case .rpc, .channel, .start, .boot, .scan: nil
      }
    }
    for (position, timer) in timers.enumerated() {
      let within = max(1, Int(load.end.microseconds / timer.interval.microseconds))
      for round in 0..<(load.isEven ? load.count : min(within, Load.mostTriggers)) {
        let number = round * timers.count + position + 1
        guard number <= RootNumber.mostFirings else { break }
        let firing = TimerFiring(
          node: graph[handler].node, handler: handler, root: RootNumber.tick(handler, number).root,
          isDurable: timer.isDurable)
        firings.append((.start + timer.interval * Int64(round + 1), firing))
      }
    }
  }

  func actions(in deployment: Deployment) -> [(SimInstant, Action<LabMachine>)] {
    firings.map { ($0.instant, .invoke(deployment.machine(of: $0.firing.node), .tick($0.firing))) }
  }
}
