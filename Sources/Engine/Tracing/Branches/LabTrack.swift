package import ClusterModel
package import GraphNodes
package import LabEngine
package import Primitives
package import Results
import Simulation

/// A run in progress with everything that is told about it: a state that can be copied and gone on from.
package struct LabTrack: Sendable {
  @Boxed package private(set) var execution: Execution
  package private(set) var trace: TraceRecorder
  /// Those of the last action; the branch has the earlier ones.
  package private(set) var latestEvents: [TraceEvent] = []
  package private(set) var tally: WorkTally
  package private(set) var commits: CommitTally
  package private(set) var traffic: TrafficWriter
  package private(set) var troubles = TroubleTally()
  private(set) var crashed = CrashedMachines()
  /// Nil at the start.
  package private(set) var lastAction: Action<LabMachine>?

  /// After this many steps, only faults and recoveries are traced, and no messages are followed.
  package let tracedSteps: Int

  init(_ deployment: Deployment, _ plan: RunPlan, _ options: RunOptions, tracedSteps: Int) {
    self.tracedSteps = tracedSteps
    let execution = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: options.seed)
    self.execution = execution
    trace = TraceRecorder(execution.deployment)
    tally = WorkTally(deployment)
    commits = CommitTally(deployment)
    traffic = TrafficWriter(deployment)
  }

  package var step: Int { execution.simulator.steps }

  package var isTraced: Bool { step <= tracedSteps }

  /// Does one action; false once nothing is left to do.
  ///
  /// - Parameter owners: names the attempts of the action's events.
  package mutating func advance(owners: (Execution) -> [TraceEvent.Owner?] = { _ in [] }) -> Bool {
    guard let action = execution.advance() else { return false }
    lastAction = action
    tally.record(execution.simulator.events)
    crashed.record(execution.simulator.events, in: execution.simulator.cluster)
    commits.record(execution.simulator.events)
    if isTraced { record(action, owners: owners(execution)) } else { recordFaults(of: action) }
    return true
  }

  private mutating func record(_ action: Action<LabMachine>, owners: [TraceEvent.Owner?]) {
    let simulator = execution.simulator
    trace.record(
      action, simulator.events, simulator.interferences, owners: owners, step: simulator.steps,
      at: simulator.now)
    latestEvents = trace.takeEvents()
    troubles.record(latestEvents)
    traffic.record(action, simulator.events, in: simulator.cluster, RunStep(simulator.steps, at: simulator.now))
  }

  private mutating func recordFaults(of action: Action<LabMachine>) {
    if step == tracedSteps + 1 {
      trace.keepOnlyFaults()
      troubles = TroubleTally()
      traffic = TrafficWriter(execution.deployment)
    }
    latestEvents = []
    guard !action.isRoutine || !execution.simulator.interferences.isEmpty else { return }
    let simulator = execution.simulator
    trace.record(action, simulator.events, simulator.interferences, owners: [], step: step, at: simulator.now)
    latestEvents = trace.takeEvents()
  }

  /// False, with nothing changed, where it has no meaning here.
  package mutating func apply(_ intervention: Intervention) -> Bool {
    execution.carryOut(intervention)
  }
}

extension Action<LabMachine> {
  /// True if it can be neither a fault nor the end of one.
  fileprivate var isRoutine: Bool {
    switch self {
    case .deliver, .fire, .choose, .completeWrite, .invoke(_, .trigger), .invoke(_, .tick): true
    case .drop, .duplicate, .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke: false
    }
  }
}
