import MachineContract
import Primitives
import ProgressGraph

/// The output of open transactions, which only readers with `isolation: read_uncommitted` get.
///
/// A job sends such a record twice: when it publishes it, and when it commits. Both have one id, and each reader gets
/// one of them. An abort needs no message, since the second is then never sent.
extension BrokerMachine {
  /// Gives uncommitted output in the log its id, and announces it. Nil for a repeat that the topic recognises.
  func register(uncommitted sent: ChannelMessage, into out: inout LabOutbox) -> ChannelMessage? {
    guard var id = sent.effect?.record, recent.insert(sent.id), !known.contains(id) else { return nil }
    // A job that derives its ids uses the same one again after an abort, but the record is at a new offset.
    while uncommittedPartitions[id] != nil { id = id.fingerprint }
    var record = sent
    record.id = id
    out.observe(.client(.storedUncommitted(trigger(record, consumer: nil))))
    return record
  }

  /// The only readers that get this record; nil if all do.
  @inline(__always)
  func audience(of message: ChannelMessage) -> Reader.Isolation? {
    // A redriven record has no effect, and goes to the reader that parked it.
    guard !uncommittedPartitions.isEmpty, message.effect != nil, uncommittedPartitions[message.id] != nil else {
      return nil
    }
    return message.isUncommitted ? .readUncommitted : .readCommitted
  }
}
