package import ClusterModel
package import GraphNodes
import LabEngine
import Primitives
import Simulation

/// All messages to or from log replicas on one timeline of an interactive run.
package struct LogTraffic: Sendable {
  package struct Entry: Sendable {
    package let envelope: Envelope<LabMachine>
    package fileprivate(set) var journey: Journey
  }

  /// The messages of each replicated log, in the order in which they were sent. For lookup only.
  private var entries: [Deployment.LogOwner: [Entry]] = [:]
  private var underWay: [EnvelopeID: Int] = [:]

  /// More than fit on a screen, although most are heartbeats.
  private static let mostRead = 600

  /// Records the log messages that were sent, delivered or lost in the action that `run` has just executed.
  mutating func record(_ run: Execution) {
    for event in run.simulator.events {
      if case .sent(let id) = event, let envelope = run.simulator.cluster[id] { _ = place(of: envelope, in: run) }
      if case .delivered(let envelope) = event { end(envelope, nil, in: run) }
      if case .lost(let envelope, let reason) = event { end(envelope, Passage.Loss(reason), in: run) }
    }
  }

  /// A copy of the recorded log messages as of this step, for a new timeline that forks there.
  func prefix(through step: Int, in deployment: Deployment) -> LogTraffic {
    var shared = LogTraffic()
    for log in deployment.placements.map(\.owner) {
      var sent = Array(entries[log, default: []].prefix { $0.journey.sent <= step })
      for position in sent.indices where sent[position].journey.ended ?? .max > step {
        sent[position].journey = Journey(sent: sent[position].journey.sent)
        shared.underWay[sent[position].envelope.id] = position
      }
      shared.entries[log] = sent
    }
    return shared
  }

  /// The latest messages to or from one log's replicas that were sent up to this step, oldest first.
  package func messages(of log: Deployment.LogOwner, upTo step: Int) -> ArraySlice<Entry> {
    entries[log, default: []].prefix { $0.journey.sent <= step }.suffix(Self.mostRead)
  }

  private mutating func end(_ envelope: Envelope<LabMachine>, _ loss: Passage.Loss?, in run: Execution) {
    guard let (log, position) = place(of: envelope, in: run) else { return }
    underWay[envelope.id] = nil
    entries[log]?[position].journey.ended = run.simulator.steps
    entries[log]?[position].journey.loss = loss
  }

  /// Returns a message's replicated log and its index there, adding the message if new; nil if no replica is involved.
  private mutating func place(of envelope: Envelope<LabMachine>, in run: Execution) -> (Deployment.LogOwner, Int)? {
    let replica = max(envelope.from, envelope.to)
    guard replica.index >= run.deployment.firstReplica, let log = run.deployment.placement(at: replica)?.owner
    else { return nil }
    if let known = underWay[envelope.id] { return (log, known) }
    let position = entries[log]?.count ?? 0
    underWay[envelope.id] = position
    entries[log, default: []].append(Entry(envelope: envelope, journey: Journey(sent: run.simulator.steps)))
    return (log, position)
  }
}
