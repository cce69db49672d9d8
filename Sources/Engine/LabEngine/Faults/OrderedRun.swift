import ClusterModel
import GraphNodes
package import Primitives
package import ProgressGraph
package import Results
import Simulation

/// A run that records its `AccessOrder`. A copy is a snapshot, from which it can continue under further holds.
package struct OrderedRun: Sendable {
  package private(set) var execution: Execution
  @Boxed package private(set) var order: AccessOrder

  /// - Parameters:
  ///   - start: a run that has not begun.
  ///   - thinsCounters: whether the values of one of the `CounterClasses` stand for each other.
  package init(_ start: Execution, thinsCounters: Bool = false) {
    execution = start
    order = AccessOrder(start.deployment, thinsCounters: thinsCounters)
    execution.decide { $0.countArrivals() }
  }

  /// Runs to the end, or until step `last`.
  package mutating func finish(atStep last: Int = .max, pace: () -> Pace) {
    run(while: { $0.steps < last }, pace: pace)
  }

  /// A copy of a run whose last hold has no end, in which that hold ends as `fault` says. This run first advances for
  /// as long as the two cannot differ.
  ///
  /// - Returns: nil if this run is already past that end.
  package mutating func fork(endingLastHoldLike fault: Fault, pace: () -> Pace) -> OrderedRun? {
    guard case .hold(_, let until, let times, _) = fault.kind,
      case .hold(let plan)? = FaultPlanner(deployment: execution.deployment).plan(fault)?.trigger
    else { preconditionFailure("\(fault.text) is no hold") }
    run(while: { $0.passesOfLastHold(by: until).map { $0 < times - 1 } ?? true }, pace: pace)
    guard execution.simulator.passesOfLastHold(by: until) ?? 0 < times else { return nil }
    var fork = self
    fork.execution.simulator.replaceEndOfLastHold(withThatOf: plan)
    return fork
  }

  @inline(__always)
  private mutating func run(while goesOn: (borrowing Simulator<LabMachine>) -> Bool, pace: () -> Pace) {
    while goesOn(execution.simulator), execution.hurry(keepsCause: true, pace: pace) {
      let (now, holds) = (execution.simulator.now, execution.simulator.begunHolds)
      _order.wrappedValue.read(execution.simulator.record, at: now, holds: holds) {
        execution.simulator.cluster[$0].isRunning
      }
    }
    execution.simulator.slowDown()
  }

  /// The latest snapshot in which none of the holds would have begun, with them added as if planned from the start.
  /// The result cannot serve as a snapshot itself.
  ///
  /// - Parameters:
  ///   - snapshots: of one run, in order, beginning with its start.
  ///   - holds: each at an `AccessOrder.Gate`.
  package static func resuming(_ snapshots: [OrderedRun], under holds: [Fault]) -> OrderedRun {
    let planner = FaultPlanner(deployment: snapshots[0].execution.deployment)
    let plans = holds.compactMap { fault in planner.plan(fault).map { (fault, $0) } }
    // The counts only grow, so the usable snapshots come first.
    var (usable, unusable) = (0, snapshots.count)
    while unusable - usable > 1 {
      let middle = (usable + unusable) / 2
      if plans.allSatisfy({ snapshots[middle].matches(of: $0, $1) < $0.nth }) {
        usable = middle
      } else {
        unusable = middle
      }
    }
    var run = snapshots[usable]
    for (fault, planned) in plans { run.execution.include(fault, planned, matched: run.matches(of: fault, planned)) }
    run.execution.simulator.stopCountingArrivals()
    return run
  }

  @inline(__always)
  private func matches(of fault: Fault, _ planned: PlannedFault<LabMachine>) -> Int {
    guard case .hold(let hold) = planned.trigger else { preconditionFailure("\(fault.text) is no hold") }
    return fault.point == .at(.start) ? execution.simulator.arrivalCount(for: hold) : order.passes(of: fault.point)
  }
}
