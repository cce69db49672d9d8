public import Checking
import GraphNodes
import LabEngine
public import ProgressGraph
public import Tracing

extension LabSession {
  /// The simulator actions that can run next: work first, then the background activity of replicated logs.
  public var nextActions: [EnabledAction] { present.nextActions }
  /// The available external inputs: triggers, timer firings and signals.
  public var inputs: [EnabledAction] { present.inputs }
}

extension LabSession {
  /// The planned faults that are not injected yet and can be withdrawn, each with its index in the run's fault list.
  public var pendingFaults: [(position: Int, fault: Fault)] {
    present.execution.pendingFaults.map { ($0, present.execution.faults[$0]) }
  }

  /// The faults that were set up at the start of the run and cannot be withdrawn: poison and duplicated records.
  public var armedFaults: [Fault] { present.execution.faults.filter(\.liesInWait) }

  /// The faults that have been injected so far.
  public var injectedFaults: [Fault] {
    let missed = present.execution.unstruck
    return present.execution.faults.filter { !missed.contains($0) }
  }

  /// True if the session is at the last step of a run that ended by itself rather than at a limit.
  public var isOver: Bool { moment.step == branches[point.branch].tip && !branches[point.branch].isCut }

  /// The number of times that an effect has been applied so far.
  public func applications(of effect: String) -> Int {
    present.tally.nodes.prefix(graph.nodes.count).flatMap(\.effects).filter { deployment.graph[$0.name] == effect }
      .reduce(0) { $0 + $1.count }
  }

  /// The nodes, channels, machines and steps that a fault names.
  public func names(in fault: Fault) -> [String] { FaultText(graph: deployment.graph).names(in: fault) }
}

extension LabSession {
  /// The session's current timeline (branch), summarised in the form that `headway compare` reports.
  public var comparedRun: ComparedRun { ComparedRun(branches[point.branch]) }
}
