import MachineContract
import Primitives
import ProgressGraph

/// The broker's side of a reader with `on_error`: what a failed record blocks, and polls that end as a whole.
extension BrokerMachine {
  // MARK: Failed records

  /// True for a failed record that later ones may overtake (`on_error: later`).
  @inline(__always)
  func isSetAside(_ lane: Int, _ entry: Int) -> Bool {
    guard lanes[lane].entries[entry].lease.end == .failed, let (_, consumer) = lanes[lane].entries[entry].holder else {
      return false
    }
    return row(of: consumer).reader.onError == .later
  }

  /// True if the records that wait for `on_error: retry` leave the consumer no slot. In an ordered channel they block
  /// their partition or key instead.
  @inline(never)
  func isFullOfRetries(_ consumer: Int, in lane: Int) -> Bool {
    guard order(of: lane) == .none else { return false }
    let retries = lanes[lane].all(.returned).count { entry in
      lanes[lane].entries[entry].lease.end == .failed
        && lanes[lane].entries[entry].holder?.consumer == consumers[consumer]
    }
    return retries >= rows[consumer].places || consumerStates[consumer].busy + retries >= rows[consumer].capacity
  }

  // MARK: Polls

  /// The batch of a delivered record, if its consumer works through it as a poll.
  @inline(__always)
  private func poll(of lane: Int, _ entry: Int) -> (batch: UInt64, onError: Reader.ErrorResponse)? {
    guard let batch = lanes[lane].entries[entry].lease.batch, let (_, consumer) = lanes[lane].entries[entry].holder,
      let onError = row(of: consumer).reader.onError, !isFilling(lane, entry),
      !deployment.graph[consumer].splitsBatches
    else { return nil }
    return (batch, onError)
  }

  private func heldRecords(of batch: UInt64, in lane: Int) -> [Int] {
    lanes[lane].all(.held).filter { lanes[lane].entries[$0].lease.batch == batch }
  }

  /// Under `on_error: retry`, takes back the records of a poll that come after a failed one. They have not begun.
  func putBackRestOfPoll(_ lane: Int, after failed: Int, into out: inout LabOutbox) {
    guard case (let batch, .retry)? = poll(of: lane, failed) else { return }
    for entry in heldRecords(of: batch, in: lane) where entry > failed {
      markUntaken(lane, entry, into: &out)
      revoke(lane, entry, into: &out)
    }
  }

  /// Ends the other deliveries of a poll that has exceeded `max_hold`. By their own timers, a later record could still
  /// be acknowledged while an earlier one comes again.
  func expireRestOfPoll(_ lane: Int, beside overdue: Int, of consumer: NodeID, into out: inout LabOutbox) {
    guard let (batch, _) = poll(of: lane, overdue) else { return }
    for entry in heldRecords(of: batch, in: lane) where entry != overdue {
      out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: consumer)))
      lanes[lane].entries[entry].lease.end = .overdue
      revoke(lane, entry, into: &out)
    }
  }

  /// The earlier records of an ordered poll for which the report about this one stands too, as an offset does. So a
  /// lost report brings no record back behind its successors.
  ///
  /// - Parameter isOpen: whether the broker still waits for such a report about a record.
  @inline(__always)
  func recordsCovered(by entry: Int, in lane: Int, isOpen: (LaneEntry) -> Bool) -> SmallList<Int> {
    guard let (batch, onError) = poll(of: lane, entry), onError != .later, order(of: lane) != .none else { return [] }
    var covered = SmallList<Int>()
    for earlier in 0..<entry where lanes[lane].entries[earlier].lease.batch == batch {
      if isOpen(lanes[lane].entries[earlier]) { covered.append(earlier) }
    }
    return covered
  }
}
