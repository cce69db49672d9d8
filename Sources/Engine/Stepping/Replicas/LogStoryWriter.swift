import ClusterModel
import GraphNodes
import LabEngine
import LogBench
import LogContract
import LogStories
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation
import Text
import Tracing

/// Shows each step of a branch to the narrators of its logs, and adds what they cannot see: faults and clients.
struct LogStoryWriter: Sendable {
  private(set) var moments: [LogStory.Moment] = []
  private(set) var outages: [LogStory.Outage] = []
  private let deployment: Deployment
  private let narrations: [LogNarration?]
  private var step = RunStep(0, at: .start)
  /// The first entry whose acknowledgement ends the last outage.
  private var entryAfterOutage = 0
  /// The partition that the last moment tells of, which takes a step for each link.
  private var cut: (from: MachineID, to: [MachineID])?
  /// Healing takes a step for each link too.
  private var healedAt: SimInstant?

  init(_ branch: LabBranch, in deployment: Deployment) {
    (self.deployment, narrations) = (deployment, deployment.placements.map(deployment.narration))
    var before: Cluster<LabMachine>?
    branch.walk { track in
      step = RunStep(track.step, at: track.execution.simulator.now)
      if let before, let action = track.lastAction { tell(action, in: track.execution, after: before) }
      before = track.execution.simulator.cluster
      if let violation = branch.violation, violation.step == track.step {
        add(.violation, at: MachineID(0), Self.sentence(for: violation))
      }
      return track.step < LogStory.stepLimit ? .goOn : .stop
    }
  }

  private mutating func tell(_ action: Action<LabMachine>, in run: Execution, after before: Cluster<LabMachine>) {
    func replica(_ id: MachineID) -> Replica? {
      if case .replica(let replica) = before[id].machine { replica } else { nil }
    }
    if case .invoke(let machine, .log(let operation)) = action {
      narrate(.invoke(operation), replica(machine), machine)
    }
    if case .completeWrite(let machine) = action, case .replica(let write)? = before[machine].pendingWrites.first {
      narrate(.persisted(write), replica(machine), machine)
    }
    for event in run.simulator.events {
      if case .delivered(let envelope) = event, let receiver = replica(envelope.to) {
        narrate(.message(envelope.message.forReplica, from: envelope.from), receiver, envelope.to)
      } else if case .fired(let machine, let armed) = event, case .replica(let timer) = armed.timer {
        narrate(.timer(timer), replica(machine), machine)
      } else if case .restarted(let machine) = event, let old = replica(machine),
        case .replica(let store) = before[machine].store
      {
        add(.restart, at: machine, "\(name(machine)) restarts.")
        let start = Input<Replica>.start(incarnation: run.simulator.cluster[machine].incarnation)
        narrate(start, Replica.restart(from: store, previous: old), machine, crashed: old)
      } else if case .observed(let machine, .log(.acknowledged(let request, _, _))) = event, run.bench != nil {
        acknowledge(request, at: machine)
      } else {
        tellFault(event, nextEntry: run.bench.flatMap { $0.script == nil ? $0.nextEntry : nil })
      }
    }
  }

  private mutating func narrate(_ input: Input<Replica>, _ replica: Replica?, _ id: MachineID, crashed: Replica? = nil)
  {
    guard let replica, let log = log(of: id) else { return }
    for event in narrations[log]?.events(of: input, to: replica, at: id, crashed: crashed) ?? [] { add(event) }
  }

  private mutating func acknowledge(_ request: UInt64, at machine: MachineID) {
    guard let entry = BenchRun.entry(ofRequest: request) else { return }
    if let last = outages.indices.last, outages[last].ended == nil, request >= entryAfterOutage {
      outages[last].ended = step
    }
    add(.acknowledgement, at: machine, "\(name(machine)) acknowledges [\(entry)] to the client.")
  }

  // MARK: Faults

  /// - Parameter nextEntry: nil in a design or a counterexample, which have no client that keeps trying.
  private mutating func tellFault(_ event: Event<LabMachine>, nextEntry: Int?) {
    var isOutage = false
    if case .crashed(let machine, let fate, let lost) = event {
      let loss = fate == .losePending && lost > 0 ? " and loses \(counted(lost, "unsynced write"))" : ""
      add(.fault, at: machine, "\(name(machine)) crashes\(fate == .wipeDisk ? " and loses its disk" : loss).")
      isOutage = true
    } else if case .paused(let machine) = event {
      add(.fault, at: machine, "\(name(machine)) is paused.")
      isOutage = true
    } else if case .resumed(let machine) = event {
      add(.restart, at: machine, "\(name(machine)) resumes, unaware of its pause.")
    } else if case .severed(let from, let to) = event {
      sever(from, to)
      isOutage = true
    } else if case .healed(let from, _) = event, healedAt != step.time {
      healedAt = step.time
      add(.restart, at: from, "The partition heals.")
    } else if case .lost(let envelope, .dropped) = event, case let machine = max(envelope.from, envelope.to),
      let label = log(of: machine).flatMap({ narrations[$0] })?.label(of: envelope.message.forReplica)
    {
      add(
        .fault, at: machine, "The network drops \"\(label.text)\" from \(name(envelope.from)) to \(name(envelope.to)).")
    }
    guard isOutage, let nextEntry, outages.last.map({ $0.ended != nil }) ?? true else { return }
    outages.append(LogStory.Outage(step: step.number, time: step.time))
    entryAfterOutage = nextEntry
  }

  private static let repairs: Set<LogEvent.Kind> = [.suspicion, .leadership, .membership, .recovery, .restart]

  private mutating func sever(_ from: MachineID, _ to: MachineID) {
    guard log(of: max(from, to)) != nil else { return }
    var links = (from: from, to: [to])
    if let cut, moments.last?.time == step.time, cut.from == from || cut.from == to {
      guard cut.from == from else { return }
      links.to = cut.to + [to]
      moments.removeLast()
    }
    add(.fault, at: max(from, to), "\(name(from)) is cut off from \(enumerated(links.to.map(name), limit: 5)).")
    cut = links
  }

  private static func sentence(for violation: BenchRun.Violation) -> String {
    let lost = violation.lost
    let loss = lost.isEmpty ? "" : " [\(lost.joined(separator: ", "))] \(lost.count == 1 ? "is" : "are") lost."
    let excuse = violation.isWithinTolerance ? "" : " The protocol does not claim to survive these faults."
    return "\(violation.law.id) \(violation.law.name) is broken: \(violation.law.message).\(loss)\(excuse)"
  }

  // MARK: Moments

  private func log(of machine: MachineID) -> Int? {
    guard let placement = deployment.placement(at: machine), !placement.isIdeal else { return nil }
    return deployment.placements.firstIndex { $0.owner == placement.owner }
  }

  private func name(_ machine: MachineID) -> String {
    guard let log = deployment.placement(at: machine) else { return "the client" }
    return log.specification.layout.names[machine.index - log.replicas[0].index]
  }

  private mutating func add(_ kind: LogEvent.Kind, at machine: MachineID, _ sentence: String) {
    add(LogEvent(kind, at: machine, sentence))
  }

  private mutating func add(_ event: LogEvent) {
    guard let log = log(of: event.machine) else { return }
    if let last = outages.indices.last, outages[last].ended == nil, Self.repairs.contains(event.kind) {
      outages[last].hasRecovery = true
    }
    cut = nil
    // A machine that is refused keeps trying.
    guard moments.last?.event != event || event.kind != .fence else { return }
    moments.append(LogStory.Moment(step: step.number, time: step.time, log: log, event: event))
  }
}
