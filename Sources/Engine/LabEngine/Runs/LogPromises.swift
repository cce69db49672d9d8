package import ClusterModel
package import GraphNodes
import LabWorld
package import MachineContract
import Primitives

/// What somebody was told to be in a log: stored messages and accepted durable runs.
///
/// Compared with what the logs hold, it tells what a log has lost; whose fault that was it does not know.
package struct LogPromises: Sendable, Fingerprintable {

  package init() {
  }
  private struct Promise: Sendable {
    var id: UInt64
    /// Nil for a run, which is in its node's journal.
    var channel: ChannelID?
  }

  /// In the order in which they were made; a broker that comes up again makes some of them once more.
  private var promises: [Promise] = []

  /// May not see the observations with `isRoutine`.
  @inline(__always)
  package mutating func observe(_ observation: WorkObservation) {
    switch observation {
    case .stored(let trigger): promises.append(Promise(id: trigger.message, channel: trigger.channel))
    case .accepted(let unit): promises.append(Promise(id: unit.trigger))
    case .arrived, .attached, .began, .performed, .ended, .replayed, .chose, .finished, .checkpointed, .rewound,
      .failed, .strandFailed, .aborted, .retrying, .compensating, .effect, .deduplicated, .outdated, .read, .called,
      .answered, .callFailed, .replied, .replyIgnored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped,
      .expired, .started, .due, .missed, .suspended, .checkpointStored, .outputAborted, .storedAgain, .passedOver,
      .client,
      .waiting, .timedOut, .signalled, .signalTaken, .row, .rowUpdated, .lock, .recovery, .control, .secondStart:
      break
    }
  }

  /// A sum over the ids, each once: their order decides nothing.
  func feed(into fingerprinter: inout Fingerprinter) {
    var sum: UInt64 = 0
    var seen = LookupTable<UInt64, Bool>()
    for promise in promises where seen.updateValue(true, forKey: promise.id) == nil { sum &+= promise.id.fingerprint }
    fingerprinter.feed(sum)
  }

  /// The promised ids that nobody will ever hear of again. Look-up only.
  ///
  /// No replica of any log holds them, in memory or on its disk; or the channel's broker has read its log anew, and
  /// they were not in it. A replica that was cut off may still hold such a record, at a place where the others have
  /// another.
  package func missing(in cluster: Cluster<LabMachine>) -> Set<UInt64> {
    var missing = Set(promises.map(\.id))
    var brokers: [ChannelID: BrokerMachine] = [:]
    for slot in cluster.slots {
      if let broker = slot.machine.broker, slot.status == .up { brokers[broker.channel] = broker }
      guard !missing.isEmpty else { continue }
      missing.subtract(slot.machine.node?.storedStarts ?? [])
      for record in slot.heldRecords {
        if let id = record.heldID { missing.remove(id) }
      }
    }
    for promise in promises {
      if let channel = promise.channel, let broker = brokers[channel], broker.lacks(promise.id) {
        missing.insert(promise.id)
      }
    }
    return missing
  }
}

extension Record {
  /// The message or run that exists because of this record; nil for one that only tells of it.
  fileprivate var heldID: UInt64? {
    switch self {
    case .message(let message), .repeated(let message): message.id
    case .runStarted(let start): start.unit.trigger
    case .acknowledged, .delivery, .retired, .redriven, .snapshot, .stepDone, .waiting, .signalled, .compensating,
      .runEnded,
      .group:
      nil
    }
  }
}
