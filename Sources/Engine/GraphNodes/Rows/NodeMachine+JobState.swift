import MachineContract
import Primitives
import ProgressGraph

/// A write of a stream job's row that only the job sees so far.
struct StagedWrite: Equatable, Fingerprintable, Sendable {
  let row: StoredRow
  /// What observers are told when it lasts.
  let event: RowEvent
  /// What the row had until it expired, if this is the first write since.
  let expiredState: RowState?

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(row)
    fingerprinter.feed(event.unit)
    fingerprinter.feed(event.step)
    fingerprinter.feed(expiredState)
  }
}

/// The rows of a stream job. A write goes from its record's buffer to the epoch, and from there to the checkpoint.
extension NodeMachine {
  /// True while the record has to wait for an older one, or for another with the same rows.
  @inline(never)
  func awaitsOtherRecord(_ arrival: Arrival) -> Bool {
    if awaitsOlderRecord(than: arrival) { return true }
    return graph.rows.contains { row in
      guard row.owner == id else { return false }
      let value = deployment.value(of: row.field, for: arrival.work.lineage)
      return units.contains { !$0.isStrand && deployment.value(of: row.field, for: $0.trigger.work.lineage) == value }
    }
  }

  /// The row as the job sees it, and what it had if it has expired since its last write.
  func jobRow(at step: StepID, _ unit: UnitHandle) -> (row: StoredRow, expiredState: RowState?) {
    let stored = committedRow(at: step, for: units[unit].work.lineage)
    let own = transaction(of: unit).flatMap { units[$0].buffer?.writes.last { $0.row.key == stored.key } }
    var row = own?.row ?? job.epoch.state[stored.key] ?? stored
    guard isExpired(row, at: time(of: unit)), let initial = deployment[step].row?.initial else { return (row, nil) }
    let expiredState = row.state
    row.state = initial
    return (row, expiredState)
  }

  func reportExpiry(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if let state = jobRow(at: step, unit).expiredState { observe(.expired, state, step, unit, into: &out) }
  }

  func stagedWrite(_ access: RowAccess, at step: StepID, _ unit: UnitHandle) -> StagedWrite {
    var (row, expiredState) = jobRow(at: step, unit)
    row.apply(access, for: units[unit].work.lineage, in: graph)
    row.writtenAt = max(row.writtenAt, time(of: unit))
    return StagedWrite(row: row, event: rowEvent(.wrote, row.state, step, unit), expiredState: expiredState)
  }

  func persist(_ writes: [StagedWrite], into out: inout LabOutbox) {
    for write in writes {
      commit(.rows(deployment.sharedRows.write(write.row)), into: &out)
      if let state = write.expiredState { out.observe(.rowUpdated(write.row.expiry(from: state, in: graph))) }
      out.observe(.row(write.event))
    }
  }

  // MARK: Repeats

  /// What a read of the job's row finds. A record that the job recognises finds what it found the first time, so that
  /// it comes to no other write.
  func readJobRow(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> RowState {
    if let state = recalledState(at: step, unit) { return state }
    reportExpiry(at: step, unit, into: &out)
    let state = jobRow(at: step, unit).row.state
    remember(state, at: step, unit)
    return state
  }

  /// The state that refuses a write of the job's row, or has refused it for this record before; nil if none does.
  func stateRefusingWrite(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> RowState? {
    if let state = recalledState(at: step, unit) { return state }
    if isSkipped(step, unit) { return nil }
    reportExpiry(at: step, unit, into: &out)
    let state = jobRow(at: step, unit).row.state
    guard graph[step].row?.accepts(state, age: .zero) == false else { return nil }
    remember(state, at: step, unit)
    return state
  }

  private func recalledState(at step: StepID, _ unit: UnitHandle) -> RowState? {
    let key = keyOfState(at: step, unit)
    guard isIdempotent, remembers(key) else { return nil }
    return latestVersion(of: key).map { RowState(raw: Int32(truncatingIfNeeded: $0)) }
  }

  private func remember(_ state: RowState, at step: StepID, _ unit: UnitHandle) {
    guard isIdempotent, let transaction = transaction(of: unit) else { return }
    let key = keyOfState(at: step, unit)
    units[transaction].buffer?.keys.append(key)
    units[transaction].buffer?.rows.append(RowVersion(row: key, version: UInt64(truncatingIfNeeded: state.raw)))
  }

  /// Differs from the key by which the step's write is recognised.
  private func keyOfState(at step: StepID, _ unit: UnitHandle) -> UInt64 { ~execution(of: step, unit) }
}
