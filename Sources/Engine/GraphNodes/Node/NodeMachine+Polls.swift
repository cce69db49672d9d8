import MachineContract
import Primitives
import ProgressGraph

/// A consumer whose reader has `on_error`: what follows a failed record, and when a poll is acknowledged.
extension NodeMachine {
  /// As `report`, for a record of a poll. A single record is a poll of one.
  ///
  /// - Returns: the next record of the poll.
  @inline(never)
  func report(
    _ unit: UnitHandle, in poll: consuming Batch, of reader: Reader, hasFailed: Bool, isKilled: Bool,
    into out: inout LabOutbox
  ) -> Arrival? {
    let (lease, work) = (units[unit].trigger.lease, units[unit].work)
    if hasFailed, !isKilled {
      handleError(of: work, lease: lease, in: &poll, of: reader, into: &out)
    } else if let lease {
      poll.done.append(lease)
    }
    if isKilled, node.acknowledgement == .poll {
      // The positions were stored when the work began.
      poll = Batch(channel: poll.channel, rest: [], done: poll.leases)
    } else if isKilled {
      // No code catches this, so all that is unacknowledged comes back. Under `retry` the first stands for the rest.
      let leases = reader.onError == .retry ? Array(poll.leases.prefix(1)) : poll.leases
      poll = Batch(channel: poll.channel, rest: [], failed: leases)
    }
    if poll.rest.isEmpty || reader.commit == .record {
      for lease in exchange(&poll.done, with: []) { acknowledge(lease, for: work.handler, into: &out) }
    }
    guard var next = poll.rest.popLast() else {
      forgetPositions(poll.failed)
      for lease in poll.failed { giveUp(lease, into: &out) }
      if fetchesBetweenPolls(reader) { out.send(.instant(.available), to: deployment.broker(of: poll.channel)) }
      return nil
    }
    if node.acknowledgement == .before { next.lease = nil }
    next.batch = poll
    return next
  }

  private func handleError(
    of work: WorkUnit, lease: Unit.Lease?, in poll: inout Batch, of reader: Reader, into out: inout LabOutbox
  ) {
    if let lease, reader.skipsFailures {
      out.observe(.client(.skipped(StoredTrigger(of: work, in: poll.channel))))
      poll.done.append(lease)
    } else if let lease {
      poll.failed.append(lease)
      // The broker takes the rest back with the failed record, so that the network cannot reorder them.
      if reader.onError == .retry { forgetPositions(exchange(&poll.rest, with: []).compactMap(\.lease)) }
    }
    guard reader.onError == .skipRest else { return }
    while let next = poll.rest.popLast() {
      out.observe(.client(.skippedUnprocessed(StoredTrigger(of: next.work, in: poll.channel))))
      if node.acknowledgement != .before, let lease = next.lease { poll.done.append(lease) }
    }
  }

  /// Under `ack: poll`, keeps records that are to come again out of the next commit.
  private func forgetPositions(_ leases: [Unit.Lease]) {
    if node.acknowledgement == .poll, !leases.isEmpty { uncommitted.removeAll(where: leases.contains) }
  }

  /// True while this instance works on a poll, and will ask for the next one afterwards.
  func isBusyWithPoll(of reader: Reader) -> Bool {
    fetchesBetweenPolls(reader) && units.contains { $0.trigger.lease?.channel == reader.channel }
  }

  /// False where a refused poll would count as a delivery, or asking for the next one would reset the offset.
  private func fetchesBetweenPolls(_ reader: Reader) -> Bool {
    reader.polls && node.acknowledgement != .before && reader.resume == .stored
      && graph[reader.channel].counts != .calls
  }
}

extension StoredTrigger {
  /// The record that has started this work.
  init(of work: WorkUnit, in channel: ChannelID) {
    self.init(channel: channel, message: work.trigger, root: work.root, path: work.path, consumer: work.node)
  }
}

extension Node {
  /// A durable node acknowledges each record once the start of its run is journaled, unless it has `ack: end`.
  var splitsBatches: Bool { @inline(__always) get { work == .durable && acknowledgement != .end } }
}
