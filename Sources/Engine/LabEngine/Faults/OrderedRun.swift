import GraphNodes
import LabWorld
import Primitives
package import ProgressGraph
package import Results
import Simulation

/// A run that records its `AccessOrder`. A copy is a snapshot, from which it can continue under further holds.
package struct OrderedRun: Sendable {
  package private(set) var execution: Execution
  package private(set) var order: AccessOrder

  /// - Parameter start: a run that has not begun.
  package init(_ start: Execution) {
    execution = start
    order = AccessOrder(start.deployment)
    execution.decide { $0.countArrivals(where: FaultPlanner.bringsWork) }
  }

  /// Runs to the end, or until step `last`.
  package mutating func finish(atStep last: Int = .max, pace: () -> Pace) {
    while execution.simulator.steps < last, let action = execution.advance(pace: pace) {
      order.read(action, execution.simulator)
    }
  }

  /// The latest snapshot in which none of the holds would have begun, with them added as if planned from the start.
  ///
  /// - Parameters:
  ///   - snapshots: of one run, in order, beginning with its start.
  ///   - holds: each at an `AccessOrder.Gate`.
  package static func resuming(_ snapshots: [OrderedRun], under holds: [Fault]) -> OrderedRun {
    let planner = FaultPlanner(deployment: snapshots[0].execution.deployment)
    let plans = holds.compactMap { fault in planner.plan(fault).map { (fault, $0) } }
    let usable = snapshots.indices.prefix { position in
      plans.allSatisfy { snapshots[position].matches(of: $0, $1) < $0.nth }
    }
    var run = snapshots[usable.upperBound - 1]
    for (fault, planned) in plans { run.execution.include(fault, planned, matched: run.matches(of: fault, planned)) }
    return run
  }

  private func matches(of fault: Fault, _ planned: PlannedFault<LabMachine>) -> Int {
    guard case .hold(let hold) = planned.trigger else { preconditionFailure("\(fault.text) is no hold") }
    return fault.point == .at(.start) ? execution.simulator.arrivalCount(for: hold) : order.passes(of: fault.point)
  }
}
