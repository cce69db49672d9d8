import ClusterModel
import Exploration
import GraphNodes
import LabEngine
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Simulation

/// What may come next in a graph, when every interleaving is explored: deliveries, writes and boundaries between steps
/// in any order, time only when none of these is left, and what the budgets of faults allow.
struct GraphRules: Model {
  typealias M = LabMachine

  /// How many faults a path may have.
  struct Budgets: Equatable, Sendable {
    /// Crashes of nodes, each with a restart after a second.
    var crashes = 0
    /// Timers that fire before their turn; nil for any number.
    var early: Int? = 0
  }

  struct Environment: Fingerprintable, Equatable, Sendable {
    var clock: PatientClock<LabMachine>
    var budgets: Budgets
    var sweeps: Sweeps?

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(clock)
      fingerprinter.feed(budgets.crashes)
      fingerprinter.feed(budgets.early ?? -1)
      if let sweeps { fingerprinter.feed(sweeps) }
    }
  }

  enum Cost: Fingerprintable, Equatable, Sendable {
    case crash
    case time(PatientClock<LabMachine>.Turn, isEarly: Bool)

    func feed(into fingerprinter: inout Fingerprinter) {
      guard case .time(let turn, let isEarly) = self else { return }
      fingerprinter.feed(turn)
      fingerprinter.feed(isEarly)
    }
  }

  let reductions = SearchReductions()
  let deployment: Deployment
  private let menu: FaultMenu
  private let load: Load
  private let isUntimed: Bool
  private let sweeps: Sweeps?

  /// - Parameter same: the fields that the triggers share; nil for those of the usual load.
  init(_ deployment: Deployment, same: [NameID]? = nil, starts: [Int] = [], isUntimed: Bool = false) {
    (load, self.isUntimed) = (deployment.graph.usualLoad(sharing: same, starts: starts), isUntimed)
    self.deployment = deployment.sharing(load.same)
    menu = FaultMenu(self.deployment)
    sweeps = Sweeps(self.deployment.pollers(under: load), in: self.deployment)
  }

  /// The design before anything has come from outside.
  func start(_ budgets: Budgets) -> Path<GraphRules> {
    var cluster = Cluster<LabMachine>(deployment)
    var scratch = Cluster<LabMachine>.Scratch()
    cluster.start(into: &scratch)
    var clock = PatientClock<LabMachine>(arrivals: arrivals(load), isUntimed: isUntimed)
    clock.note(scratch.events)
    let history = WorkHistory(WorkJudge(graph: deployment.graph, same: load.same))
    return Path(self, from: cluster, Environment(clock: clock, budgets: budgets, sweeps: sweeps), history)
  }

  /// The load, and the firings of timers.
  private func arrivals(_ load: Load) -> [(SimDuration, MachineID, NodeOperation)] {
    let planned = Execution.actions(of: load, in: deployment)
    return planned.instants.enumerated().compactMap { position, instant in
      guard case .invoke(let machine, let operation) = planned.action(position) else { return nil }
      return (instant - .start, machine, operation)
    }
  }

  func enabled(in cluster: Cluster<M>, _ environment: Environment) -> [Enabled<M, Cost>] {
    let agenda = environment.clock.agenda(cluster)
    // Nothing is left to be broken once the system is at rest.
    guard !agenda.isAtRest else { return nextSweep(environment).map { [.action($0, nil)] } ?? [] }
    var enabled: [Enabled<M, Cost>] = [.deliveries]
    for (action, turn) in agenda.patient {
      let cost = turn.map { Cost.time($0, isEarly: false) }
      enabled.append(.action(action, cost))
      // Instances race for a row only if triggers reach more than the first one.
      guard deployment.hasRows, case .invoke(let first, let operation) = action, let node = deployment.node(at: first)
      else { continue }
      for machine in deployment.machines(of: node) where machine != first && cluster[machine].isRunning {
        enabled.append(.action(.invoke(machine, operation), cost))
      }
    }
    if environment.budgets.crashes > 0 {
      for node in deployment.graph.nodeIDs where menu.isWorker[node.index] {
        for machine in deployment.machines(of: node) where cluster[machine].status == .up {
          enabled.append(.action(.crash(machine, .keepPending), .crash))
        }
      }
    }
    if environment.budgets.early != 0 { enabled += agenda.hasty.map { .action($0, .time($1, isEarly: true)) } }
    return enabled
  }

  /// Beyond those of the load, timers fire only at rest, one after the other.
  private func nextSweep(_ environment: Environment) -> Action<M>? {
    guard let sweeps = environment.sweeps, let handler = sweeps.dueAtRest.first,
      let firing = deployment.graph.firing(sweeps.firings(of: handler) + 1, of: handler)
    else { return nil }
    return .invoke(deployment.machine(of: firing.node), .tick(firing))
  }

  func advance(_ environment: inout Environment, paying cost: Cost?, _ events: [Event<M>]) {
    if cost == .crash { environment.budgets.crashes -= 1 }
    if case .time(let turn, let isEarly) = cost {
      environment.clock.take(turn)
      if isEarly { environment.budgets.early? -= 1 }
    }
    environment.clock.note(events)
    guard sweeps != nil else { return }
    for event in events {
      if case .observed(_, .work(let observation)) = event { environment.sweeps?.observe(observation) }
      if case .restarted = event { environment.sweeps?.renew() }
    }
  }

  func record(_ events: [Event<M>], paying cost: Cost?, _ cluster: Cluster<M>, in history: inout WorkHistory) {
    history.record(events, in: deployment)
  }

  func marks(of history: WorkHistory) -> StateMarks { history.hasNews ? [.notable, .notableAtRest] : .notableAtRest }

  // MARK: What is read

  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter) {
    PatientClock.feedRead(of: slot, isUntimed: isUntimed, into: &view)
  }

  /// No machine is ever paused, so the clock asks only whether any message is in flight.
  func classes(of envelope: Envelope<M>) -> UInt64 { 1 }

  func environmentReads(_ event: Event<M>) -> Bool {
    if case .observed(_, .work(let observation)) = event { return sweeps != nil && Sweeps.reads(observation) }
    return PatientClock.reads(event)
  }
  func historyReads(_ event: Event<M>) -> Bool { WorkHistory.reads(event) }
  var recordsMachines: Bool { false }
  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter) {}
}
