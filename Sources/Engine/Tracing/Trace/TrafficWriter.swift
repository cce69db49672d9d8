package import ClusterModel
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// Follows every message between places through the events of a run.
package struct TrafficWriter: Sendable {
  private(set) var traffic = Traffic()

  let deployment: Deployment
  private let branchesOnReplies: Bool
  /// By envelope: the position of its passage, while it is under way.
  package private(set) var underWay: [EnvelopeID: Int] = [:]
  /// By the call's number: the position of its passage. An answer names its call alone.
  private var calls: [UInt64: Int] = [:]
  /// By lease and channel: the position of the delivery's passage.
  private var deliveries: [Lease: Int] = [:]
  private var downSince: [Edge.End: Int] = [:]

  private struct Lease: Hashable {
    let channel: ChannelID
    let number: UInt64
  }

  init(_ deployment: Deployment) {
    self.deployment = deployment
    branchesOnReplies = deployment.graph.steps.contains { $0.verb.callee != nil && !$0.verb.arms.isEmpty }
  }

  /// - Parameter cluster: as the action left it.
  mutating func record(
    _ action: Action<LabMachine>, _ events: [Event<LabMachine>], in cluster: Cluster<LabMachine>, _ step: RunStep
  ) {
    for event in events {
      switch event {
      case .sent(let id):
        var isDuplicate = false
        if case .duplicate = action { isDuplicate = true }
        if let envelope = cluster[id] { begin(envelope, isDuplicate: isDuplicate, step) }
      case .delivered(let envelope), .refused(let envelope): end(envelope, .arrived(step), step)
      case .lost(let envelope, let reason): end(envelope, .lost(step, Passage.Loss(reason)), step)
      case .crashed(let machine, _, _), .paused(let machine): if isOut(machine, in: cluster) { stop(machine, step) }
      case .restarted(let machine), .resumed(let machine): goOn(machine, step)
      case .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
        .writeAbandoned, .refusing, .accepting, .severed, .healed, .observed:
        break
      }
    }
  }

  // Inlined, these two would be compiled several times over.
  @inline(never)
  private mutating func begin(_ envelope: Envelope<LabMachine>, isDuplicate: Bool, _ step: RunStep) {
    guard underWay[envelope.id] == nil, let passage = passage(of: envelope, isDuplicate: isDuplicate, step)
    else { return }
    underWay[envelope.id] = traffic.passages.count
    if case .node(let message) = envelope.message { remember(message) }
    traffic.passages.append(passage)
  }

  @inline(never)
  private mutating func end(_ envelope: Envelope<LabMachine>, _ fate: Passage.Fate, _ step: RunStep) {
    // One that is lost as it is sent was never seen in flight.
    if underWay[envelope.id] == nil { begin(envelope, isDuplicate: false, step) }
    guard let position = underWay.removeValue(forKey: envelope.id) else { return }
    traffic.passages[position].fate = fate
  }

  private func isOut(_ machine: MachineID, in cluster: Cluster<LabMachine>) -> Bool {
    !cluster.instances(of: machine).contains { cluster[$0].isRunning }
  }

  private mutating func stop(_ machine: MachineID, _ step: RunStep) {
    guard let place = deployment.place(of: machine), downSince[place] == nil else { return }
    downSince[place] = traffic.outages.count
    traffic.outages.append(Outage(place: place, from: step.number))
  }

  private mutating func goOn(_ machine: MachineID, _ step: RunStep) {
    guard let place = deployment.place(of: machine), let position = downSince.removeValue(forKey: place) else { return }
    traffic.outages[position].to = step.number
  }

  // MARK: Messages

  private func passage(of envelope: Envelope<LabMachine>, isDuplicate: Bool, _ step: RunStep) -> Passage? {
    guard case .node(let message) = envelope.message, let content = content(of: message),
      let from = deployment.place(of: envelope.from), let to = deployment.place(of: envelope.to), from != to
    else { return nil }
    return Passage(
      from: from, to: to, content: content, about: about(message), isDuplicate: isDuplicate, sent: step,
      answer: answer(in: message))
  }

  /// A reply carries its name only where a caller tests it.
  private func answer(in message: NodeMessage) -> String? {
    guard branchesOnReplies, case .reply(let reply) = message, reply.failure == nil else { return nil }
    return reply.text.map { deployment.graph[$0] } ?? "reply"
  }

  private mutating func remember(_ message: NodeMessage) {
    let position = traffic.passages.count
    switch message {
    case .request(let request): calls[request.id] = position
    case .deliver(let delivery):
      deliveries[Lease(channel: delivery.message.channel, number: delivery.lease)] = position
    case .reply, .put, .stored, .subscribe, .subscribed, .acknowledge, .processed, .acknowledged, .leaseOver, .gaveUp,
      .signal, .log, .instant:
      break
    }
  }

  /// Nil for what keeps sessions up.
  private func content(of message: NodeMessage) -> Passage.Content? {
    switch message {
    case .request: .call
    case .reply(let reply): reply.failure == nil ? .ok : .failed
    case .put: .record
    case .stored: .stored
    case .deliver: .delivery
    case .acknowledge: .ack
    case .signal: .signal
    case .processed, .acknowledged, .leaseOver, .gaveUp: .notice
    case .subscribe, .subscribed, .log, .instant: nil
    }
  }

  private func about(_ message: NodeMessage) -> String {
    switch message {
    case .request(let request): label(request.root)
    case .put(let record): label(record.root)
    case .deliver(let delivery):
      label(delivery.message.root) + (delivery.others.isEmpty ? "" : " +\(delivery.others.count)")
    case .signal(let signal): deployment.graph[signal.name]
    case .reply(let reply): label(ofPassage: calls[reply.request])
    case .acknowledge(let channel, let lease), .processed(let channel, let lease),
      .acknowledged(let channel, let lease), .leaseOver(let channel, let lease), .gaveUp(let channel, let lease, _):
      label(ofPassage: deliveries[Lease(channel: channel, number: lease)])
    case .stored, .subscribe, .subscribed, .log, .instant: ""
    }
  }

  private func label(ofPassage position: Int?) -> String { position.map { traffic.passages[$0].about } ?? "" }

  private func label(_ root: UInt64) -> String {
    deployment.graph.label(ofRoot: root)
  }

}

extension Passage.Loss {
  init(_ reason: LossReason) {
    self =
      switch reason {
      case .dropped: .dropped
      case .linkSevered: .partitioned
      case .receiverCrashed: .receiverDown
      }
  }
}
