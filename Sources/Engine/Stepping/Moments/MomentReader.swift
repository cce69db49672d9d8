import ClusterModel
import GraphNodes
import LabEngine
import LogBench
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Text
import Tracing

/// Reads what there is to see from a state of a branch.
///
/// Facts and logs are read when somebody looks at them. A class, because each place of a moment refers to it.
final class MomentReader: Sendable {
  /// As the file has it: without what the deployment adds.
  let graph: Graph
  let deployment: Deployment
  let branch: LabBranch
  let directory: PlaceDirectory

  init(graph: Graph, deployment: Deployment, branch: LabBranch, directory: PlaceDirectory) {
    (self.graph, self.deployment, self.branch, self.directory) = (graph, deployment, branch, directory)
  }

  /// A step of the branch, beyond its ends the nearest one, and what there is to see.
  ///
  /// - Parameter nearby: a state of this branch to go on from where it is near.
  func look(at step: Int, from nearby: LabTrack?) -> (LabTrack, LabMoment) {
    let step = min(max(0, step), branch.tip)
    guard step > 0 else {
      let track = branch.track(at: 0, from: nil)
      return (track, moment(track, before: nil))
    }
    // One step earlier first: what changed is told relative to it, whichever way the step was reached.
    var track = branch.track(at: step - 1, from: nearby)
    let before = TrackSurvey(track)
    track = branch.track(at: step, from: track)
    return (track, moment(track, before: before))
  }

  /// - Parameter before: one step earlier; nil at the first step.
  private func moment(_ track: LabTrack, before: TrackSurvey?) -> LabMoment {
    let now = TrackSurvey(track)
    let cluster = track.execution.simulator.cluster
    func status(_ place: Edge.End, _ machine: MachineID?, _ note: String) -> PlaceStatus {
      var status = PlaceStatus(
        health: machine.map { health(of: $0, in: track) } ?? .up, note: note,
        lines: OnDemand { [self] in marked(facts(of: place, in: now), before: before.map { facts(of: place, in: $0) })
        })
      describe(&status, of: place, in: track)
      if case .node = place, let machine { status.inbox = now.inboxes[machine] ?? 0 }
      status.hasRestarted = machine.map { cluster[$0].incarnation > 0 && cluster[$0].isRunning } ?? false
      if branch.load != nil { status.pressure = track.execution.meter?.pressure(on: place) }
      if case .node = place, let waiting = status.pressure?.waiting, waiting > 0 {
        status.note += ", \(waiting) queued"
      }
      return status
    }
    var moment = LabMoment(
      step: track.step, time: track.execution.simulator.now,
      nodes: graph.nodeIDs.map {
        status(.node($0), representative(of: $0, in: track), note(track.tally.nodes[$0.index]))
      },
      channels: graph.channelIDs.map { status(.channel($0), deployment.brokers[$0.index], note(of: $0, in: track)) },
      logs: logs(now, before: before), inFlight: flights(track),
      activeFaults: track.execution.activeFaults, cuts: cuts(cluster), properties: properties(at: track.step))
    moment.workflows = OnDemand { [self] in
      now.track.execution.judge.progress()
        .reports(in: deployment.graph) {
          now.track.isTraced ? RequestProgress(of: $0, in: now.track, branch.attempts) : nil
        }
        .describingRows(in: graph)
    }
    moment.anomalies = branch.anomalyMap.anomalies(at: track.step)
    moment.faults = FaultHistory(of: branch, through: track.step, in: deployment.graph, directory).marks
    if track.isTraced { moment.requests = MomentRequests(attempts: branch.attempts, survey: now) }
    if !graph.rows.isEmpty, track.isTraced, branch.trace.count <= RowFacts.longestTrace {
      moment.rowPictures = OnDemand { [self] in
        graph.rows.indices.map { pictures(ofRow: $0, in: now.track) }
      }
    }
    if track.isTraced, branch.trace.count <= RowFacts.longestTrace {
      moment.skippedRepeats = OnDemand { [self] in
        SkippedRepeats.steps(in: branch.trace.prefix { $0.step <= now.track.step })
      }
    }
    moment.fingerprint = OnDemand { now.track.execution.stateHash }
    moment.lost = track.execution.simulator.events.compactMap { event in
      if case .lost(let envelope, _) = event { flight(envelope) } else { nil }
    }
    return moment
  }

  private func describe(_ status: inout PlaceStatus, of place: Edge.End, in track: LabTrack) {
    status.isGuessed = directory.sources?.guesses[place] != nil
    switch place {
    case .node(let node):
      status.inHand = track.tally.nodes[node.index].running
      status.finished = track.tally.nodes[node.index].finished
      if graph[node].machineCount > 1 {
        status.instances = deployment.machines(of: node).map { health(of: $0, in: track) }
      }
    case .channel(let channel):
      status.inHand = deployment.brokers[channel.index].flatMap(track.backlog) ?? 0
      status.deadLetters = track.tally.channels[channel.index].parked
      let broker = deployment.brokers[channel.index].flatMap { track.execution.simulator.cluster[$0].machine.broker }
      if let broker, !broker.isRecovering {
        status.contents = OnDemand { [self, lanes = broker.lanes] in
          ChannelContents(lanes, isOrdered: graph[channel].isOrdered)
        }
      }
    }
  }

  private func facts(of place: Edge.End, in survey: TrackSurvey) -> [Fact] {
    switch place {
    case .node(let node): facts(of: node, in: survey)
    case .channel(let channel): facts(of: channel, in: survey.track, survey.waits)
    }
  }

  /// A watched value at every step of the branch at which it changes.
  func watch(_ expression: WatchExpression) -> Watch {
    var watch = Watch(expression: expression.text, changes: [])
    // The work in hand is looked through only where somebody asks who waits.
    let asksWhoWaits = expression.terms.contains { [.waitsOn, .blocks, .locks, .blocked].contains($0.fact.key) }
    branch.walk { track in
      let survey = TrackSurvey(track, findsWaits: asksWhoWaits)
      let value = expression.value(in: graph) { facts(of: $0, in: survey) }
      if watch.changes.last?.value != value.words {
        watch.changes.append(Watch.Change(step: track.step, value: value.words, count: value.count))
      }
      guard track.step >= Self.longestWatch, branch.tip > track.step else { return .goOn }
      watch.end = track.step
      return .stop
    }
    return watch
  }

  /// About a second's worth of steps.
  private static let longestWatch = 10_000
  private static let mostOfOneCode = 100

  private func marked(_ facts: [Fact], before: [Fact]?) -> [Fact] {
    guard let before else { return facts }
    return facts.map { fact in
      var marked = fact
      let old = before.first { $0.key == fact.key && (fact.key != nil || $0.label == fact.label) }
      if old != fact { marked.before = old?.reading ?? "" }
      return marked
    }
  }

  // MARK: Messages, faults, properties

  /// Messages among places. Those of replicas stay inside their log.
  private func flights(_ track: LabTrack) -> [Flight] {
    let envelopes = track.execution.simulator.cluster.inFlight
    let serials = envelopes.map(\.id.serial)
    // By fingerprint: comparing thousands of messages each with each would take seconds.
    var seen: [UInt64: [LabMessage]] = [:]
    return envelopes.indices.sorted { serials[$0] < serials[$1] }.compactMap { position in
      guard var flight = flight(envelopes[position]) else { return nil }
      if let passage = track.traffic.underWay[envelopes[position].id] {
        flight.journey = Journey(branch.traffic.passages[passage])
      }
      let message = envelopes[position].message
      let fingerprint = message.fingerprint
      flight.isDuplicate = seen[fingerprint]?.contains(message) ?? false
      if !flight.isDuplicate { seen[fingerprint, default: []].append(message) }
      return flight
    }
  }

  /// Nil for what is no message of the graph.
  private func flight(_ envelope: Envelope<LabMachine>) -> Flight? {
    guard case .node(let message) = envelope.message, let from = deployment.place(of: envelope.from),
      let to = deployment.place(of: envelope.to), from != to, let isReply = isReply(message)
    else { return nil }
    return Flight(from: from, to: to, isReply: isReply, code: ActionCode.text(of: envelope.id))
  }

  /// Nil for what is no message of the graph.
  private func isReply(_ message: NodeMessage) -> Bool? {
    switch message {
    case .request, .put, .deliver, .signal: false
    case .reply, .stored, .acknowledge, .processed, .acknowledged, .leaseOver, .gaveUp: true
    case .subscribe, .subscribed, .log, .instant: nil
    }
  }

  private func cuts(_ cluster: Cluster<LabMachine>) -> [Cut] {
    cluster.severedLinks.compactMap { link in
      guard let from = deployment.place(of: link.from), let to = deployment.place(of: link.to) else { return nil }
      return Cut(from: from, to: to)
    }
  }

  /// The judgement of the whole branch, as far as it can be known at this step.
  private func properties(at step: Int) -> [PropertyStatus] {
    let isOver = step == branch.tip
    if graph.logAlone != nil {
      guard let broken = branch.violation, broken.step <= step else {
        return [PropertyStatus("the protocol's invariants", .holds)]
      }
      return [
        PropertyStatus("\(broken.law.id) \(broken.law.name)", .violated, detail: broken.law.message, step: broken.step)
      ]
    }
    let untested = isOver ? branch.untested : [:]
    var properties = branch.judgement.expectations.map { result in
      let steps = result.violatedBy.map(branch.anomalyClock.step)
      let name = result.expectation.name(in: deployment.graph)
      guard let first = steps.min(), first <= step else {
        if let reason = untested[result.expectation] { return PropertyStatus(name, .notJudged, detail: reason) }
        return PropertyStatus(name, isOver ? .holds : .open)
      }
      return PropertyStatus(name, .violated, detail: detail(of: result), step: first)
    }
    let violating = Dictionary(grouping: branch.judgement.violations.map(\.cause), by: \.step)
    var listed: [AnomalyCode: Int] = [:]
    for anomaly in branch.judgement.anomalies {
      let first = branch.anomalyClock.step(of: .anomaly(anomaly))
      guard first <= step else { continue }
      listed[anomaly.code, default: 0] += 1
      if listed[anomaly.code, default: 0] > Self.mostOfOneCode { continue }
      guard !violating[anomaly.step, default: []].contains(.anomaly(anomaly)) else { continue }
      let report = anomaly.report(in: deployment.graph)
      let standing = anomaly.tolerance == nil ? "no failure" : "known"
      properties.append(
        PropertyStatus(
          "\(report.code.rawValue) \(report.subject)", .observed, detail: "\(report.key), \(standing)",
          step: first))
    }
    return properties + (isOver ? unfinishedRequests : [])
  }

  private var unfinishedRequests: [PropertyStatus] {
    let requests = branch.judgement.requests.filter { $0.outcome.result != .done }
    return requests.grouped { [$0.outcome.result.rawValue, $0.outcome.told.rawValue] }.map { alike in
      let detail = "\(counted(alike.reduce(0) { $0 + $1.count }, "request")), told \(alike[0].outcome.told.rawValue)"
      return PropertyStatus("result \(alike[0].outcome.result.rawValue)", .observed, detail: detail, step: branch.tip)
    }
  }

  private func detail(of result: ExpectationResult) -> String {
    guard result.expectation == .settles, let steps = branch.endlessAfter else { return causes(of: result) }
    return "the run never settles, still busy after \(steps) steps: \(causes(of: result))"
  }

  private func causes(of result: ExpectationResult) -> String {
    // By what went wrong: the first trigger that it happened to, and how many others.
    var causes: [(text: String, first: String, others: Int)] = []
    var positions: [String: Int] = [:]
    for cause in result.violatedBy {
      let report = cause.anomaly?.report(in: deployment.graph)
      let text =
        report.map { "\($0.code.rawValue) \($0.subject)" } ?? cause.failure?.result?.rawValue ?? cause.code.rawValue
      if let known = positions[text] {
        causes[known].others += 1
      } else {
        positions[text] = causes.count
        causes.append((text, report?.key ?? "", 0))
      }
    }
    return causes.map { cause in
      let key = cause.first.isEmpty ? "" : " for \(cause.first)"
      return cause.text + key + (cause.others > 0 ? " and \(cause.others) more" : "")
    }.joined(separator: ", ")
  }
}
