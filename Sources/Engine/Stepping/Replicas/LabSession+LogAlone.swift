import ClusterModel
import GraphNodes
public import LabEngine
import LogBench
import Primitives
import ProgressGraph
import Simulation
import Tracing

extension LabSession {
  /// The machine that orders when the run starts; nil in a design. The object log has no leader, and loses a broker.
  private var firstLeader: FaultTarget? {
    guard graph.logAlone != nil else { return nil }
    let isLeaderless = deployment.placements[0].runs == .objectLog
    // The sequencer of a virtual log takes its role with the first append.
    let machines = (0...min(1, history.branches[0].tip)).flatMap {
      moment(at: LabPoint(branch: 0, step: $0)).logs[0].machines
    }
    return machines.first { isLeaderless ? $0.requests.contains(where: \.isAppend) : $0.isOrderer }?.target
  }

  /// A run in which the leader of a log alone crashes for good, once the first entries are written. Nil in a design,
  /// and for a counterexample, which has its own schedule.
  public var planLosingLeader: RunPlan? {
    guard present.execution.bench?.script == nil, let leader = firstLeader else { return nil }
    let crash = Fault(kind: .crash(leader, restart: nil, disk: .keep), point: .at(.start + .seconds(1)), text: "")
    return plan("lose-leader", [crash])
  }

  /// True if the present branch has no fault, and nobody has intervened in it.
  public var isUndisturbed: Bool {
    let recipe = recipe(of: point.branch)
    return recipe.plan.faults.isEmpty && recipe.deeds.isEmpty
  }

  /// Two protocols have no machine in common, but each has a leader.
  mutating func mirror(leaderOf other: LabSession) throws(FaultMistake) {
    let recipe = other.recipe(of: other.point.branch)
    let obstacle = FaultMistake(message: "only crashes and pauses of the first leader apply to another protocol")
    guard other.planLosingLeader != nil, let leader = firstLeader else { throw obstacle }
    var faults: [Fault] = []
    for intervention in recipe.plan.faults.map(Intervention.fault) + recipe.deeds.map(\.intervention) {
      guard case .fault(var fault) = intervention else { throw obstacle }
      if case .crash(other.firstLeader, let restart, let disk) = fault.kind {
        fault.kind = .crash(leader, restart: restart, disk: disk)
      } else if case .pause(other.firstLeader, let length) = fault.kind {
        fault.kind = .pause(leader, for: length)
      } else {
        throw obstacle
      }
      faults.append(fault)
    }
    start(plan(other.branches[other.point.branch].name, faults))
    go(to: 0)
  }

  private func plan(_ name: String, _ faults: [Fault]) -> RunPlan {
    let texts = FaultText(graph: graph)
    let written = faults.map { Fault(kind: $0.kind, point: $0.point, text: texts.text(of: $0)) }
    return RunPlan(name: name, load: graph.usualLoad, faults: written, outcome: nil)
  }
}

extension LabTrack {
  /// True if the last action was a timeout of a log's machine, a request to one, or the loss of one of its messages.
  var hasActedInLog: Bool {
    if case .fire(_, .replica)? = lastAction { return true }
    if case .invoke(_, .log)? = lastAction { return true }
    return execution.simulator.events.contains {
      if case .lost(let envelope, .dropped) = $0 { envelope.message.kind == .log } else { false }
    }
  }
}
