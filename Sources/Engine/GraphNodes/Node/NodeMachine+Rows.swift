import MachineContract
import Primitives
import ProgressGraph

/// Reads and writes of database rows. A row's version is its count of writes; each attempt keeps the versions it read.
extension NodeMachine {
  /// The result of testing `if: unchanged`.
  enum Condition {
    case passed, changed
    /// The write's condition cannot be decided yet, because another transaction has an uncommitted write to the row.
    case undecided
  }

  // MARK: Reading

  func readRow(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let root = units[unit].work.root
    guard let row = rowKey(of: step, root: root) else { return }
    let count = database.versions[row] ?? 0
    let uncommitted = transaction(of: unit).flatMap { units[$0].buffer?.effects } ?? []
    let isFound = count > 0 || uncommitted.contains { rowKey(of: $0.step, root: root) == row }
    note(RowVersion(row: row, version: count), isRead: true, unit)
    observe(isFound ? .found : .missing, step, unit, into: &out)
    if let target = self[programOf: unit].target(ofBranch: isFound ? 0 : 1, of: step) { units[unit].next = target }
  }

  /// Notes a row's version in a unit of work and its parents, so that a parallel branch's reads outlive the branch.
  private func note(_ row: RowVersion, isRead: Bool, _ unit: UnitHandle) {
    var next: UnitHandle? = unit
    while let unit = next {
      if let known = units[unit].reads.firstIndex(where: { $0.row == row.row }) {
        units[unit].reads[known] = row
      } else if isRead {
        units[unit].reads.append(row)
      }
      next = units[unit].strand.flatMap { $0.isDetached ? nil : units.handle(of: $0.parent) }
    }
  }

  private func isOutdated(_ read: RowVersion) -> Bool { database.versions[read.row] ?? 0 != read.version }

  // MARK: Writing

  /// Tests a conditional write (`if: unchanged`). Returns false if the work does not go on to write.
  func passesCondition(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard graph[step].row?.isConditional == true else { return true }
    let (condition, transaction) = (test(step, unit), transaction(of: unit))
    if condition == .passed {
      // As in a database, the row stays locked from the statement to the commit.
      guard let transaction, let row = rowKey(of: step, root: units[unit].work.root) else { return true }
      lockRow(row, for: transaction, into: &out)
      observe(.locked, step, unit, into: &out)
      return true
    }
    if condition == .changed {
      refuse(step, unit, into: &out)
    } else if transaction.map(hasRowLocks) == true {
      // Fail the transaction, as a database would: waiting for a row while holding other row locks could deadlock.
      observe(.blocked, step, unit, into: &out)
      failInConflict(step, unit, into: &out)
    } else {
      units[unit].phase = .blocked
      observe(.blocked, step, unit, into: &out)
    }
    return false
  }

  /// Evaluates a write's `if: unchanged`. A write that is dropped as a duplicate or as outdated always passes.
  func test(_ step: StepID, _ unit: UnitHandle) -> Condition {
    guard graph[step].row?.isConditional == true, let name = graph[step].rowName else { return .passed }
    if let version = row(of: step, root: units[unit].work.root) {
      if precedence(of: version) != .newer { return .passed }
    } else if let key = dedupKey(of: name, key: graph[step].verb.key, step, unit), database.remembers(DedupKey(key)) {
      return .passed
    }
    if units[unit].reads.contains(where: isOutdated) { return .changed }
    return units[unit].reads.contains { isLocked($0.row, against: transaction(of: unit)) } ? .undecided : .passed
  }

  private func refuse(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    observe(.refused, step, unit, into: &out)
    guard let target = self[programOf: unit].target(ofBranch: 0, of: step) else {
      return failInConflict(step, unit, into: &out)
    }
    units[unit].next = target
    completeStep(unit, into: &out)
  }

  private func failInConflict(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard node.work == .durable else { return failUnit(unit, step, .conflict, into: &out) }
    // A durable workflow retries only the failed step (or transaction), and reuses the reads in its journal.
    guard let transaction = units[unit].buffer?.step else { return failStep(step, unit, .conflict, into: &out) }
    closeTransaction(of: unit, into: &out)
    units[unit].position = self[programOf: unit].begin(of: transaction, before: units[unit].position)
    failStep(transaction, unit, .conflict, into: &out)
  }

  /// Reports an applied effect, and increments the write count of its row, if any.
  func announce(_ effect: AppliedEffect, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard deployment.hasRows, let row = rowKey(of: effect.step, root: effect.unit.root) else {
      return out.observe(.effect(effect))
    }
    // A conditional write is never stale: its condition was tested, and its row lock holds back later writes.
    let isStale =
      graph[effect.step].row?.isConditional == false && units[unit].reads.contains { $0.row == row && isOutdated($0) }
    let written = RowVersion(row: row, version: (database.versions[row] ?? 0) + 1)
    commit(.versioned(written), into: &out)
    note(written, isRead: false, unit)
    observe(.wrote, effect.step, unit, into: &out)
    out.observe(.effect(effect))
    if isStale { observe(.stale, effect.step, unit, into: &out) }
  }

  // MARK: After a crash

  /// Saves the row versions that an attempt read, so that an attempt resumed from this step after a crash has them.
  func storeReads(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let rows = units[unit].reads.map { RowVersion(row: storedRead(of: $0.row, at: step, unit), version: $0.version) }
    if !rows.isEmpty { commit(.transaction(keys: [], rows: rows, messages: []), into: &out) }
  }

  func restoreReads(at step: StepID, _ unit: UnitHandle) {
    let root = units[unit].work.root
    for read in self[programOf: unit].rowReads {
      guard let row = rowKey(of: read, root: root), let count = database.versions[storedRead(of: row, at: step, unit)]
      else { continue }
      note(RowVersion(row: row, version: count), isRead: true, unit)
    }
  }

  private func storedRead(of row: UInt64, at step: StepID, _ unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    feed(step, unit, into: &fingerprinter)
    fingerprinter.feed(row)
    return fingerprinter.value
  }

  // MARK: Names

  /// A hash that identifies the database row that a step accesses for this trigger; nil for a step without `row`.
  private func rowKey(of step: StepID, root: UInt64) -> UInt64? {
    guard let (name, field, _, _) = deployment[step].row else { return nil }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: "row")
    fingerprinter.feed(name)
    fingerprinter.feed(deployment.value(of: field, root: root).packed)
    return fingerprinter.value
  }

  func observe(_ outcome: RowEvent.Outcome, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    // Give a durable workflow one attempt id for its whole life, because it resumes rather than restarts.
    let attempt = node.work == .durable ? units[unit].identity &+ (units[unit].path.last ?? 0) : attemptID(of: unit)
    out.observe(
      .row(RowEvent(outcome, unit: units[unit].work, step: step, attempt: UInt32(truncatingIfNeeded: attempt))))
  }
}
