import ClusterModel
import GraphNodes
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Simulation

/// Something that a person can do to the run at the step that is looked at, told in words.
public struct Offer: Equatable, Sendable {
  /// What a list of offers is about.
  public enum Subject: Equatable, Sendable {
    /// What may happen next: deliveries, timers, writes, decisions.
    case next
    /// What can come from outside: triggers, firings of timers, signals.
    case inputs
    /// What is broken, and what will break.
    case faults
  }
  public var text: String
  /// When it is due, or what follows from it; may be empty.
  public var detail: String
  public var intervention: Intervention?
  /// Why it cannot be chosen; nil if it can.
  public var refusal: String?

  init(_ text: String, detail: String = "", _ intervention: Intervention?, refusal: String? = nil) {
    self.text = text
    self.detail = detail
    self.intervention = intervention
    self.refusal = refusal
  }
}

/// Reads from the state of a run what can be done to it.
struct OfferReader {
  /// More than anybody reads; each costs a try.
  private static let limit = 200

  let deployment: Deployment
  let track: LabTrack
  private var graph: Graph { deployment.graph }
  private var simulator: Simulator<LabMachine> { track.execution.simulator }

  func offers(_ subject: Offer.Subject) -> [Offer] {
    switch subject {
    case .next: next
    case .inputs: inputs
    case .faults: faults
    }
  }

  // MARK: What may happen next

  /// Work first; heartbeats and other background activity of the logs behind it.
  private var next: [Offer] {
    let upcoming = simulator.upcoming
    let work = upcoming.filter { $0.purpose == .work }
    var told: Set<String> = []
    return (work + upcoming.filter { $0.purpose == .background }).prefix(Self.limit).compactMap { upcoming in
      let text = words(for: upcoming.action)
      let code = ActionCode.text(of: upcoming.action, in: simulator.cluster)
      let wait = upcoming.instant - simulator.now
      let due = wait > .zero ? "due in \(FaultText(graph: graph).duration(wait))" : "due now"
      let kind = upcoming.purpose == .background ? "background of a log, " : ""
      // Replicas have several timers that nobody needs to tell apart: the first one stands for them.
      if upcoming.purpose == .background, !told.insert(text).inserted { return nil }
      return Offer(text, detail: kind + due, .next(code, text: text))
    }
  }

  /// What an action is, and the first thing that follows from it: found by trying it on a copy.
  private func words(for action: Action<LabMachine>) -> String {
    var cluster = simulator.cluster
    var scratch = Cluster<LabMachine>.Scratch()
    var writer = track.trace.withoutLines
    let plain = plainWords(for: action)
    guard cluster.apply(action, into: &scratch) else { return plain }
    writer.record(action, scratch.events, step: track.step + 1, at: simulator.now)
    guard let line = writer.lines.first else { return plain }
    switch action {
    case .deliver: return "\(plain) and \(line.text)"
    case .fire, .choose, .completeWrite, .drop, .duplicate, .crash, .restart, .pause, .resume, .refuse, .accept,
      .sever, .heal, .invoke:
      return "\(line.actor) \(line.text)"
    }
  }

  private func plainWords(for action: Action<LabMachine>) -> String {
    switch action {
    case .deliver(let id): return simulator.cluster[id].map { "\(name($0.to)) gets \(words(for: $0))" } ?? "a message"
    case .drop(let id), .duplicate(let id): return simulator.cluster[id].map(words) ?? "a message"
    case .fire(let machine, .node(let timer)):
      if case .unit = timer { return "\(name(machine)) goes on with its work" }
      if case .memory = timer { return "\(name(machine)) forgets a key" }
      return "a timer of \(name(machine)) goes off"
    case .fire(let machine, _): return "a timer of \(name(machine)) goes off"
    case .choose(let machine, _, let option): return "\(name(machine)) takes option \(option + 1)"
    case .completeWrite(let machine): return "\(name(machine)) has its oldest write on disk"
    case .crash(let machine, _): return "\(name(machine)) crashes"
    case .restart(let machine): return "\(name(machine)) comes up again"
    case .pause(let machine), .refuse(let machine): return "\(name(machine)) stops"
    case .resume(let machine), .accept(let machine): return "\(name(machine)) goes on"
    case .sever(let from, let to): return "the link from \(name(from)) to \(name(to)) breaks"
    case .heal(let from, let to): return "the link from \(name(from)) to \(name(to)) works again"
    case .invoke(let machine, _): return "something comes to \(name(machine)) from outside"
    }
  }

  private func words(for envelope: Envelope<LabMachine>) -> String {
    var what = "a message of the log"
    if case .node(let message) = envelope.message { what = track.trace.description(of: message) ?? "a message" }
    return "\(what) from \(name(envelope.from))"
  }

  private func name(_ machine: MachineID) -> String { deployment.name(of: machine) }

  // MARK: What can come from outside

  private var inputs: [Offer] { triggers + timers + signals }

  private var triggers: [Offer] {
    guard let start = graph.workflow.start, graph.isStartedByLoad(start) else { return [] }
    let root = RootNumber.load(number).root
    let text = "\(graph[start].name) starts \(label(root))"
    return [offer(text, .trigger(root: root), at: start)]
  }

  private var timers: [Offer] {
    graph.handlerIDs.compactMap { handler in
      let node = graph[handler].node
      let kinds = graph[handler].triggers.compactMap { trigger -> Bool? in
        switch trigger {
        case .every: true
        case .cron: false
        case .rpc, .channel, .start: nil
        }
      }
      guard let isDurable = kinds.first, number <= RootNumber.mostTicks else { return nil }
      let firing = TimerFiring(
        node: node, handler: handler, root: RootNumber.tick(handler, number).root, isDurable: isDurable)
      return offer("the timer of \(graph[node].name) goes off once more", .tick(firing), at: node)
    }
  }

  /// A signal for each workflow that is under way, whether or not somebody waits for it yet: one that comes too early
  /// is what designs forget.
  private var signals: [Offer] {
    let routes = SignalRoutes(graph)
    let running = track.execution.judge.progress().filter { !$0.isComplete }.map(\.root)
    var seen: Set<NameID> = []
    return graph.steps.flatMap { step -> [Offer] in
      guard case .wait(let wait) = step.verb, case .signal(let name) = wait.subject, seen.insert(name).inserted,
        let target = routes.target(of: name, from: graph[step.handler].node)
      else { return [] }
      return running.prefix(20).map { root in
        let signal = Signal(fromOutside: name, root: root, id: UInt64(number))
        return offer("\(graph[name]) for \(label(root)) reaches \(graph[target].name)", .signal(signal), at: target)
      }
    }
  }

  private func offer(_ text: String, _ operation: NodeOperation, at node: NodeID) -> Offer {
    let machine = deployment.machine(of: node)
    let code = ActionCode.text(of: .invoke(machine, operation), in: simulator.cluster)
    let isUp = simulator.cluster[machine].isRunning
    return Offer(
      text, detail: "now, before anything else happens", .input(code, text: text),
      refusal: isUp ? nil : "\(graph[node].name) does not run")
  }

  /// Behind every number that the load has used, and every input before this one.
  private var number: Int { track.execution.load.count * max(1, mostTimers) + track.execution.inputs + 1 }
  private var mostTimers: Int {
    graph.handlers.map { handler in handler.triggers.count { $0.isTimer } }.max() ?? 1
  }

  private func label(_ root: UInt64) -> String { graph.label(ofKey: KeyValue(field: nil, root: root).packed) }

  // MARK: What is broken, and what will be

  private var faults: [Offer] {
    let broken = links + machines
    let waiting = track.execution.pendingFaults
    // Behind the last step nothing can strike any more.
    let pending = isOver ? [] : waiting
    let missed = (isOver ? waiting : []).map { position in
      Offer("\(track.execution.faults[position].text) never struck", nil, refusal: "the run is over")
    }
    let planned = pending.map { position in
      let fault = track.execution.faults[position]
      return Offer(
        "\(fault.text) is yet to strike", detail: "Enter takes it back", .withdraw(position, text: "no \(fault.text)"))
    }
    let lying = track.execution.faults.filter(\.liesInWait).map { fault -> Offer in
      Offer("\(fault.text) lies in wait", nil, refusal: "it is part of a message, not of a machine")
    }
    let nothing = broken.isEmpty ? "nothing is broken" : nil
    return [
      Offer("heal everything", detail: "what is yet to strike still strikes", .healAll, refusal: nothing),
      Offer(
        "quiet: heal everything, and nothing new breaks", detail: "shows whether the system recovers by itself",
        .quiet, refusal: pending.isEmpty ? nothing : nil),
    ] + broken + planned + missed + lying
  }

  private var isOver: Bool {
    var execution = track.execution
    return execution.advance() == nil
  }

  private var machines: [Offer] {
    simulator.cluster.machineIDs.compactMap { machine in
      let slot = simulator.cluster[machine]
      let slowness = simulator.slowness(of: machine)
      let state: String? =
        if slot.status == .crashed { "is crashed" } else if slot.isPaused { "is paused" } else if slot.isRefusing {
          "refuses all work"
        } else if slowness > .zero { "is slow by \(length(slowness))" } else { nil }
      let jump = clockError(of: machine).map { "has a clock that is wrong by \(length($0))" }
      guard let state = state ?? jump else { return nil }
      let end = end { deed in Execution.Reach(name(machine), in: deployment).covers(deed) }
      return Offer("\(name(machine)) \(state)", detail: end, .heal(name(machine)))
    }
  }

  private var links: [Offer] {
    simulator.cluster.severedLinks.map { link in
      let place = "\(name(link.from)) -> \(name(link.to))"
      let end = end { deed in if case .act(.heal(link.from, link.to)) = deed { true } else { false } }
      return Offer("\(name(link.from)) cannot reach \(name(link.to))", detail: end, .heal(place))
    }
  }

  private func clockError(of machine: MachineID) -> SimDuration? {
    for strike in simulator.scheduledInjections where simulator.injector.hasInjected(strike.fault) {
      if case .jump(machine, let back) = strike.operation { return .zero - back }
    }
    return nil
  }

  private func end(_ isMeant: (Execution.Operation) -> Bool) -> String {
    let end = simulator.scheduledInjections.first { simulator.injector.hasInjected($0.fault) && isMeant($0.operation) }
    return end.map { "ends by itself in \(length($0.instant - simulator.now)); Enter ends it now" }
      ?? "does not end by itself; Enter ends it"
  }

  private func length(_ duration: SimDuration) -> String { FaultText(graph: graph).duration(duration) }
}

extension Trigger {
  fileprivate var isTimer: Bool {
    switch self {
    case .every, .cron: true
    case .rpc, .channel, .start: false
    }
  }
}
