public import Checking
import GraphNodes
public import LabEngine
public import ProgressGraph

extension LabSession {
  /// What may happen next at the present step: work first, the background activity of logs behind it.
  public var nextActions: [EnabledAction] { present.nextActions }
  /// What can come from outside: triggers, firings of timers, signals.
  public var inputs: [EnabledAction] { present.inputs }
}

extension LabSession {
  /// Faults that are not injected yet and can be withdrawn, by their position among those of the branch.
  public var pendingFaults: [(position: Int, fault: Fault)] {
    present.execution.pendingFaults.map { ($0, present.execution.faults[$0]) }
  }

  /// Faults that were arranged at the start and wait for their message.
  public var armedFaults: [Fault] { present.execution.faults.filter(\.liesInWait) }

  /// The faults that have broken something by now.
  public var injectedFaults: [Fault] {
    let missed = present.execution.unstruck
    return present.execution.faults.filter { !missed.contains($0) }
  }

  /// True behind the last step of a run that has come to rest.
  public var isOver: Bool { moment.step == branches[point.branch].tip && !branches[point.branch].isCut }

  /// How often an effect has been applied by now.
  public func applications(of effect: String) -> Int {
    present.tally.nodes.prefix(graph.nodes.count).flatMap(\.effects).filter { deployment.graph[$0.name] == effect }
      .reduce(0) { $0 + $1.count }
  }

  /// The nodes, channels, machines and steps that a fault names.
  public func names(in fault: Fault) -> [String] { FaultText(graph: deployment.graph).names(in: fault) }
}

extension LabSession {
  /// The present branch as `compare` tells it.
  public var comparedRun: ComparedRun { ComparedRun(branches[point.branch]) }
}
