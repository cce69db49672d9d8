import ClusterModel
import GraphNodes
public import Primitives
public import Results
import Simulation

/// A fault that is in effect at one step of a run.
public struct ActiveFault: Equatable, Sendable {
  public enum Condition: Equatable, Sendable {
    case crashed, paused, down
    case slow(by: SimDuration)
    case skewed(by: SimDuration)
    case cutOff(from: String)
  }

  public let machine: TraceEvent.Lane
  public let condition: Condition
  /// The machine or network link that must be healed to end this fault.
  public let scope: HealScope
  /// The time until this fault ends; nil if the fault does not end by itself.
  public let endsIn: SimDuration?
}

extension Execution {
  /// The faults in effect at the run's current step: those on machines first, then those on network links.
  package var activeFaults: [ActiveFault] {
    let cluster = simulator.cluster
    let ends = faults.isEmpty ? [] : simulator.scheduledInjections.filter { simulator.injector.hasInjected($0.fault) }
    func fault(_ machine: MachineID, _ condition: ActiveFault.Condition, _ scope: HealScope, _ reach: Reach)
      -> ActiveFault
    {
      let end = ends.first { reach.covers($0.operation) }
      return ActiveFault(
        machine: deployment.lane(of: machine), condition: condition, scope: scope,
        endsIn: end.map { $0.instant - simulator.now })
    }
    let machines = cluster.machineIDs.compactMap { machine in
      condition(of: machine, ends.map(\.operation)).map {
        fault(machine, $0, .machine(deployment.address(of: machine)), Reach(machines: [machine]))
      }
    }
    return machines
      + cluster.severedLinks.map { link in
        let scope = HealScope.link(deployment.address(of: link.from), deployment.address(of: link.to))
        return fault(link.from, .cutOff(from: deployment.name(of: link.to)), scope, Reach(link: [link.from, link.to]))
      }
  }

  /// The machine's fault; nil if it is healthy. Clock skew is ignored.
  package func condition(of machine: MachineID) -> ActiveFault.Condition? { condition(of: machine, []) }

  private func condition(of machine: MachineID, _ ends: [Operation]) -> ActiveFault.Condition? {
    // Read field by field: binding the machine's state to a variable would copy it.
    if simulator.cluster[machine].status == .crashed { return .crashed }
    if simulator.cluster[machine].isPaused { return .paused }
    if simulator.cluster[machine].isRefusing { return .down }
    if simulator.slowness(of: machine) > .zero { return .slow(by: simulator.slowness(of: machine)) }
    for case .jump(machine, let back) in ends { return .skewed(by: .zero - back) }
    return nil
  }
}
