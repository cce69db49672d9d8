import MachineContract
import Primitives
import ProgressGraph

/// The clock of a stream job, in the record numbers of `AppendTimes`.
struct JobClock: Equatable, Fingerprintable, Sendable {
  /// The latest record that the job has begun.
  var latest: UInt64 = 0
  /// The job has stopped waiting for the records before this one. One that still comes is late.
  var firstOnTime: UInt64 = 0

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(latest)
    fingerprinter.feed(firstOnTime)
  }
}

/// A stream job whose rows expire. It takes records in the order of their appends, so catching up closes no window.
extension NodeMachine {
  var hasWindows: Bool { deployment[id].hasWindows }

  // MARK: Taking records in order

  func awaitsOlderRecord(than arrival: Arrival) -> Bool {
    hasWindows && number(of: arrival) > max(job.clock.latest + 1, job.clock.firstOnTime)
  }

  func advanceClock(to unit: UnitHandle, into out: inout LabOutbox) {
    job.clock.latest = max(job.clock.latest, number(of: units[unit].trigger))
    out.disarm(.idleInput)
  }

  /// Limits the wait for an older record, which may be parked, deleted or at a broker that is down.
  func limitWaitForOlderRecord(into out: inout LabOutbox) {
    guard units.slotCount == 0, !inbox.isEmpty else { return }
    let oneWay = graph.networkLatency.typical
    out.arm(.idleInput, after: .exactly(.seconds(1) + oneWay + oneWay))
  }

  func stopWaitingForOlderRecord(into out: inout LabOutbox) {
    guard let oldest = inbox.arrivals.map(number(of:)).min() else { return }
    job.clock.firstOnTime = max(job.clock.firstOnTime, oldest)
    admitWaiting(into: &out)
  }

  // MARK: Time

  /// The job's time for this work. A later record that merely runs beside it does not count.
  func time(of unit: UnitHandle) -> UInt64 {
    guard hasWindows, let top = top(of: unit) else { return job.clock.latest }
    let own = number(of: units[top].trigger)
    return own < job.clock.firstOnTime ? job.clock.latest : own
  }

  func isExpired(_ row: StoredRow, at time: UInt64) -> Bool {
    guard row.writtenAt > 0, let declared = row.declared, row.state != graph.rows[declared].initial else {
      return false
    }
    return row.writtenAt <= database.rows.appendTimes[.agedBefore(time, row: declared)]
  }

  private func number(of arrival: Arrival) -> UInt64 { arrival.origin.map { number(of: arrival.work, at: $0) } ?? 0 }

  private func number(of work: WorkUnit, at position: RecordPosition) -> UInt64 {
    database.rows.appendTimes[.number(of: AppendedRecord(job: id, position: position, message: work.trigger))]
  }

  // MARK: Checkpoints

  var checkpointedClock: JobClock {
    JobClock(
      latest: UInt64(stored(.latestRecord, of: 0) ?? 0), firstOnTime: UInt64(stored(.firstRecordOnTime, of: 0) ?? 0))
  }

  /// Records that are still in progress are no part of the checkpoint, nor of its clock.
  func checkpointClock(after epoch: Epoch, into out: inout LabOutbox) {
    let latest = epoch.records.map { number(of: $0.work, at: $0.position) }.reduce(checkpointedClock.latest, max)
    store(Int(latest), as: .latestRecord, of: 0, into: &out)
    store(Int(min(latest, job.clock.firstOnTime)), as: .firstRecordOnTime, of: 0, into: &out)
  }
}
