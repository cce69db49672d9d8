import GraphNodes
import MachineContract
import Primitives
import ProgressGraph

/// Extra firings of periodic timers, beyond the regular ones that `TimerSchedule` plans.
extension Execution {
  /// An unused number for a new trigger or timer firing: higher than those of the load and of all earlier inputs.
  var nextInputNumber: Int {
    let timers = deployment.graph.handlers.map { $0.triggers.count(where: \.isTimer) }.max() ?? 1
    return (load.isEven ? load.count : 2 * Load.mostTriggers) * max(1, timers) + inputs + 1
  }

  /// An extra, unscheduled firing of the handler's periodic timer; nil if the handler has no such timer.
  func nextFiring(of id: HandlerID) -> TimerFiring? {
    let handler = deployment.graph[id]
    guard let timer = handler.triggers.first(where: \.isTimer), nextInputNumber <= RootNumber.mostTicks else {
      return nil
    }
    let isDurable = if case .every = timer { true } else { false }
    return TimerFiring(
      node: handler.node, handler: id, root: RootNumber.tick(id, nextInputNumber).root, isDurable: isDurable)
  }
}

extension Graph {
  /// The timer-triggered handlers that check rows written by other work, like a job that completes abandoned orders. A
  /// handler that checks only the rows it writes itself is excluded: its next firing may concern another day's row.
  var sweeps: [HandlerID] {
    let timed = handlerIDs.filter { self[$0].triggers.contains(where: \.isTimer) }
    guard !timed.isEmpty else { return [] }
    let flow = GraphIndex(self).flow()
    return timed.filter { timer in
      let reached = Set(flow.reached(from: [timer.index]))
      return steps.contains { read in
        read.readsRow && read.row?.branches.isEmpty == false && reached.contains(read.handler.index)
          && steps.contains { write in
            write.writesRow && write.rowName == read.rowName && !reached.contains(write.handler.index)
              && self[write.handler].node == self[read.handler].node
          }
      }
    }
  }
}
