import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import LogBench
import LogContract
import LogDescriptors
import LogPictures
import LogStories
import MachineContract
import Primitives
import ProgressGraph
import Simulation
import Tracing

extension MomentReader {
  func logs(_ now: TrackSurvey, before: TrackSurvey?) -> [LogStatus] {
    deployment.placements.enumerated().map { position, log in
      let details = LogStatus.Details(
        picture: OnDemand { [self] in picture(of: position, in: now.track) },
        before: OnDemand { [self] in before.map { picture(of: position, in: $0.track) } },
        consumers: OnDemand { [self, owner = log.owner] in
          guard case .channel(let channel) = owner, channel.index < graph.channels.count else { return [] }
          return consumers(of: channel, in: now.track)
        },
        machines: OnDemand { [self] in machines(ofLog: position, in: now.track) },
        messages: OnDemand { [self] in messages(of: deployment.placements[position], upTo: now.track.step) })
      // A run that has come to rest may leave messages of its logs on the wire.
      let isOver = now.track.step == branch.tip && !branch.isCut
      return LogStatus(
        place: deployment.place(of: log.owner), name: deployment.name(of: log.owner), runs: log.runs.rawValue,
        position: position, isReplicating: !isOver && now.busyLogs.contains(log.owner), details: details)
    }
  }

  private func picture(of log: Int, in track: LabTrack) -> LogPicture {
    track.execution.bench?.picture
      ?? track.execution.simulator.cluster.picture(
        of: deployment.placements[log], committed: track.commits.histories[log], word: deployment.graph.word)
  }

  // MARK: Machines

  private func machines(ofLog position: Int, in track: LabTrack) -> [LogStatus.Machine] {
    let log = deployment.placements[position]
    let (simulator, narration) = (track.execution.simulator, deployment.narration(of: log))
    let (upcoming, requests) = (simulator.upcoming, track.execution.bench?.requests ?? [])
    return zip(log.replicas, log.specification.layout.names).map { id, name in
      var machine = LogStatus.Machine(
        id: id, name: name, health: health(of: id, in: track), target: deployment.target(ofReplica: id))
      guard let narration, case .replica(let replica) = simulator.cluster[id].machine else { return machine }
      (machine.part, machine.state) = (narration.part(of: replica), narration.state(of: replica))
      // The leader of a host still leads after a swap, but no longer orders the entries of this log.
      if machine.state?.isHost == true, machine.isOrderer,
        picture(of: position, in: track).segments.last?.isHosted != true
      {
        machine.state?.isOrderer = false
      }
      let cut = simulator.cluster.severedLinks.filter { $0.from == id }.map(\.to)
      machine.isCutOff = !cut.isEmpty
      machine.isIsolated = machine.isCutOff && log.replicas.allSatisfy { $0 == id || cut.contains($0) }
      machine.isolation = .input(Intervention.code(isolating: id), text: "isolate \(name)")
      for next in upcoming {
        guard case .fire(id, .replica(let timer)) = next.action, let words = narration.timeout(timer, of: replica)
        else { continue }
        let code = ActionCode.text(of: next.action, in: simulator.cluster)
        machine.timeouts.append(
          LogStatus.Timeout(
            name: words, dueIn: max(.zero, next.instant - simulator.now),
            forcing: .input(code, text: "timeout \(name): \(words)")))
      }
      machine.requests = requests.filter { $0.machine == id }.map {
        LogStatus.Request(
          words: $0.label, isAppend: $0.kind == .append, asking: .input($0.code, text: "\(name): \($0.label)"))
      }
      return machine
    }
  }

  // MARK: Messages

  /// Routine messages, and those that repeat the previous one of their link, are listed only while they are in flight.
  private func messages(of log: Deployment.LogPlacement, upTo step: Int) -> [ReplicaMessage] {
    let narration = deployment.narration(of: log)
    var previous: [[MachineID]: MessageLabel] = [:]
    return branch.logTraffic.messages(of: log.owner, upTo: step).compactMap { entry in
      let envelope = entry.envelope
      var label = narration?.label(of: envelope.message.forReplica) ?? MessageLabel(.data, envelope.message.caseWords)
      let isWork = envelope.purpose == .work || label.plane == .control
      if label.plane != .routine, previous.updateValue(label, forKey: [envelope.from, envelope.to]) == label, !isWork {
        label = MessageLabel(.routine, label.text)
      }
      let isInFlight = entry.journey.ended ?? .max > step
      guard label.plane != .routine || isInFlight || entry.journey.ended == step || entry.journey.loss == .dropped
      else {
        return nil
      }
      return ReplicaMessage(
        from: log.replicas.contains(envelope.from) ? envelope.from : nil,
        to: log.replicas.contains(envelope.to) ? envelope.to : nil, label: label, journey: entry.journey,
        code: isInFlight ? ActionCode.text(of: envelope.id) : nil)
    }
  }
}

extension LabMessage {
  /// For the ideal log, which has no narrator.
  fileprivate var caseWords: String {
    guard case .node(.log(let message)) = self else { return "" }
    return caseName(of: message)
  }
}

extension Deployment {
  /// Nil for an ideal log.
  func narration(of log: LogPlacement) -> LogNarration? {
    let (names, first) = (log.specification.layout.names, log.replicas[0].index)
    return LogNarration(
      log.runs,
      names: LogNames(
        machine: { names.indices.contains($0.index - first) ? names[$0.index - first] : "the client" },
        entry: { [self] in $0.holds(Record.self) ? graph.word(for: $0[as: Record.self]) : $0.description }))
  }
}
