import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
public import Primitives
import ProgressGraph
import Properties
public import Results
import Simulation

/// A simulator action that the user of an interactive session can choose to execute next.
public struct EnabledAction: Equatable, Sendable {
  public enum Kind: Hashable, Sendable {
    case receive(TraceEvent.Message)
    case work, forgetKey, timer, sync
    case choose(option: Int)
    /// An action that the load or a planned fault has scheduled, rather than one of the design's own.
    case planned
    // A new trigger of the workflow, started by the user. `key` is the trigger's display name.
    case trigger(key: String)
    case tick
    case signal(String, key: String)
  }

  public let kind: Kind
  /// The name of the machine that performs this action.
  public let actor: String
  /// This action encoded as `ActionCode` text, which is how a user's intervention refers to it.
  public let code: String
  public var isRunning = true
  /// True for a heartbeat or other background activity of a replicated log.
  public var isBackground = false
  public var dueIn = SimDuration.zero
  /// The first trace event that executing this action would produce.
  public var outcome: TraceEvent?
}

extension LabTrack {
  private var deployment: Deployment { execution.deployment }
  private var graph: Graph { deployment.graph }
  private var cluster: Cluster<LabMachine> { execution.simulator.cluster }

  package var nextActions: [EnabledAction] {
    let all = execution.simulator.upcoming
    var actions: [EnabledAction] = []
    // List at most 200 actions, because previewing each one copies the cluster and the user reads far fewer.
    for upcoming in (all.filter { $0.purpose == .work } + all.filter { $0.purpose == .background }).prefix(200) {
      guard let (kind, machine) = kind(of: upcoming.action) else { continue }
      var action = enabled(upcoming.action, kind, at: machine)
      action.isBackground = upcoming.purpose == .background
      action.dueIn = upcoming.instant - execution.simulator.now
      action.outcome = outcome(of: upcoming.action)
      // A log replica has several background timers that look alike to the user: list only the first.
      let isListed = actions.contains {
        $0.isBackground && ($0.kind, $0.actor, $0.outcome) == (kind, action.actor, action.outcome)
      }
      if !isListed { actions.append(action) }
    }
    return actions
  }

  private func kind(of action: Action<LabMachine>) -> (EnabledAction.Kind, MachineID)? {
    switch action {
    case .deliver(let id): cluster[id].map { (.receive(trace.translator.message($0)), $0.to) }
    case .drop(let id), .duplicate(let id): cluster[id].map { (.planned, $0.to) }
    case .fire(let machine, .node(.unit)): (.work, machine)
    case .fire(let machine, .node(.memory)): (.forgetKey, machine)
    case .fire(let machine, _): (.timer, machine)
    case .choose(let machine, _, let option): (.choose(option: option), machine)
    case .completeWrite(let machine): (.sync, machine)
    case .crash(let machine, _), .restart(let machine), .pause(let machine), .refuse(let machine), .resume(let machine),
      .accept(let machine), .sever(let machine, _), .heal(let machine, _), .invoke(let machine, _):
      (.planned, machine)
    }
  }

  /// The action's first event, found by applying it to a copy of the cluster.
  func outcome(of action: Action<LabMachine>) -> TraceEvent? {
    var (cluster, scratch, translator) = (cluster, Cluster<LabMachine>.Scratch(), trace.translator)
    guard cluster.execute(action, into: &scratch) else { return nil }
    let events = scratch.events.compactMap { translator.event(for: $0) }
    return translator.event(for: action) ?? events.first
  }

  private func enabled(_ action: Action<LabMachine>, _ kind: EnabledAction.Kind, at machine: MachineID) -> EnabledAction
  {
    EnabledAction(
      kind: kind, actor: deployment.name(of: machine), code: ActionCode.text(of: action, in: cluster),
      isRunning: cluster[machine].isRunning)
  }

  // MARK: External inputs

  package var inputs: [EnabledAction] { triggers + timers + signals }

  private var triggers: [EnabledAction] {
    guard let start = graph.workflow.start, graph.isStartedByLoad(start) else { return [] }
    let root = RootNumber.load(execution.nextInputNumber).root
    return [input(.trigger(key: graph.label(ofRoot: root)), .trigger(root: root), at: start)]
  }

  private var timers: [EnabledAction] {
    graph.handlerIDs.compactMap(execution.nextFiring).map { input(.tick, .tick($0), at: $0.node) }
  }

  /// The signals that the user can send to running workflows, even before one is awaited, to test early signals.
  private var signals: [EnabledAction] {
    let routes = SignalRoutes(graph)
    let running = execution.judge.progress().filter { !$0.isComplete }.map(\.root)
    var seen: Set<NameID> = []
    let awaited = graph.steps.flatMap { step in step.verb.awaitedSignals.map { ($0, graph[step.handler].node) } }
    return awaited.flatMap { name, node -> [EnabledAction] in
      guard seen.insert(name).inserted, let target = routes.target(of: name, from: node) else { return [] }
      return running.prefix(20).map { root in
        let signal = Signal(fromOutside: name, root: root, id: UInt64(execution.nextInputNumber))
        return input(.signal(graph[name], key: graph.label(ofRoot: root)), .signal(signal), at: target)
      }
    }
  }

  private func input(_ kind: EnabledAction.Kind, _ operation: NodeOperation, at node: NodeID) -> EnabledAction {
    let machine = deployment.machine(of: node)
    return enabled(.invoke(machine, operation), kind, at: machine)
  }
}
