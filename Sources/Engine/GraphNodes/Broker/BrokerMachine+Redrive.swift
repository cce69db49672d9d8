import LogContract
import MachineContract
public import Primitives
import ProgressGraph

/// A record that a broker has parked.
struct DeadLetter: Equatable, Sendable, Indexed {
  enum Column: Int, CaseIterable { case id }

  /// Its id in the dead-letter queue.
  let id: UInt64
  /// As it was in the channel.
  let message: ChannelMessage
  let consumer: NodeID

  func key(_ column: Column) -> UInt64? { id }
}

/// Takes dead letters back into their channel.
///
/// A record returns under its own id, with no delivery counted. In a topic, only the group that parked it gets it. The
/// dead-letter queue deletes its letter last, so that a crash in between loses nothing.
extension BrokerMachine {
  /// The consumers that have dead letters, by their oldest one.
  public var consumersWithDeadLetters: [NodeID] { deadLetters.map(\.consumer).withoutRepeats }

  public var deadLetterCount: Int { deadLetters.count }

  public func deliversBatches(to consumer: NodeID) -> Bool {
    consumers.firstIndex(of: consumer).map { rows[$0].reader.batch > 1 && !consumerStates[$0].takesSingleRecords }
      ?? false
  }

  /// The ids of the records that this consumer has parked, oldest first.
  public func parkedMessages(of consumer: NodeID) -> [UInt64] {
    deadLetters.compactMap { $0.consumer == consumer ? $0.message.id : nil }
  }

  func redrive(to consumer: NodeID, only messages: Set<UInt64>? = nil, singly: Bool, into out: inout LabOutbox) {
    guard let position = consumers.firstIndex(of: consumer) else { return }
    // Any consumer of a queue may get a letter.
    for other in consumers.indices where singly && (other == position || settings.kind == .queue) {
      consumerStates[other].takesSingleRecords = true
    }
    guard let queue = row(of: consumer).reader.deadLetters else { return }
    for letter in deadLetters where letter.consumer == consumer && messages?.contains(letter.message.id) != false {
      out.send(.instant(.redrive(.requested, letter: letter.id)), to: deployment.broker(of: queue))
    }
  }

  func take(_ stage: Notice.RedriveStage, of letter: UInt64, from sender: MachineID, into out: inout LabOutbox) {
    // A consumer of dead letters raises an alert, which leaves the operator a copy to send back.
    let isUnread = settings.kind == .queue && consumers.isEmpty
    switch stage {
    case .requested:
      guard isUnread ? entry(.message, letter) != nil : known.contains(letter) else { return }
      out.send(.instant(.redrive(.granted, letter: letter)), to: sender)
    case .granted:
      guard let parked = deadLetters.firstIndex(.id, letter).map({ deadLetters[$0] }) else { return }
      log.append(.redriven(message: parked.message.id, consumer: parked.consumer), into: &out)
    case .stored:
      if isUnread, let (lane, entry) = entry(.message, letter) { _ = remove(lane, entry, into: &out) }
    }
  }

  func redriven(_ message: UInt64, for consumer: NodeID, into out: inout LabOutbox) {
    let letter = parkedID(of: message, by: consumer)
    for lane in restoreDeadLetter(message, for: consumer, into: &out) {
      // Its retention begins anew.
      out.disarm(.age(lane: lane, message: message))
      keep(lane, lanes[lane].entries.count - 1, into: &out)
    }
    guard let queue = row(of: consumer).reader.deadLetters else { return }
    out.send(.instant(.redrive(.stored, letter: letter)), to: deployment.broker(of: queue))
  }

  /// Returns the lanes that got the record: none if the log has this redrive twice.
  @discardableResult
  func restoreDeadLetter(_ id: UInt64, for consumer: NodeID, into out: inout LabOutbox) -> SmallList<Int> {
    guard let position = deadLetters.firstIndex(.id, parkedID(of: id, by: consumer)) else { return [] }
    var message = deadLetters.remove(at: position).message
    // The sender's `delay` has passed.
    message.effect = nil
    let first = firstParkedID(of: id, by: consumer)
    redrives.set(RowVersion(row: first, version: (redrives[first] ?? 0) + 1))
    out.observe(.recovery(.redriven(trigger(message, consumer: consumer))))
    return enqueue(message, for: consumer)
  }
}
