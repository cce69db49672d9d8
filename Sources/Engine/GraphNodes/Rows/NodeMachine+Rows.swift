import MachineContract
import Primitives
import ProgressGraph

/// Reads and writes of rows. A row's version is its count of writes; each attempt keeps the versions it saw.
extension NodeMachine {
  /// What the guards of a write decide.
  enum Condition: Equatable {
    case passed, refused
    /// It depends on the outcome of the transaction that holds this lock.
    case undecided(holder: UInt64)
  }

  /// Nil for a step that uses no row.
  @inline(__always)
  func storage(at step: StepID) -> RowStorage? { deployment.hasRows ? deployment[step].row?.storage : nil }

  // MARK: Reading

  func performRead(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let access = graph[step].row else {
      // Any plain read fixes MySQL's snapshot, and a lock that is taken later does not renew it.
      if isMySQL { takeSnapshot(at: step, unit) }
      return completeStep(unit, into: &out)
    }
    if access.visit != nil { return scan(step, unit, into: &out) }
    let state: RowState
    if storage(at: step) == .job {
      state = readJobRow(at: step, unit, into: &out)
    } else {
      guard let row = rowToRead(at: step, unit, into: &out) else { return }
      note(RowVersion(row: row.key, version: row.writes), unit)
      state = row.state
    }
    observe(state == .missing ? .missing : .found, state, step, unit, into: &out)
    if let target = self[programOf: unit].target(ofBranch: access.branch(for: state), of: step) {
      units[unit].next = target
    }
    completeStep(unit, into: &out)
  }

  /// Nil if the read waits for a lock, or has failed.
  private func rowToRead(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> StoredRow? {
    guard storage(at: step) == .database else { return visibleRow(at: step, unit) }
    takeSnapshot(at: step, unit)
    let row = visibleRow(at: step, unit)
    if isMySQL {
      guard lockForReadInMySQL(row, at: step, unit, into: &out) else { return nil }
    } else if graph[step].row?.locks == true, row.state != .missing {
      // In PostgreSQL, `FOR UPDATE` finds nothing to lock in a row that is missing.
      guard acquire(row, at: step, unit, into: &out) else { return nil }
    }
    noteRead(of: row, unit)
    return row
  }

  private func storedRow(_ key: UInt64) -> StoredRow? { database.rows[key] ?? memory[key] }

  func committedRow(at step: StepID, for lineage: Lineage) -> StoredRow {
    guard let row = deployment[step].row else { preconditionFailure("\(graph[step].label) has no row") }
    let key = deployment.rowKey(row.name, by: row.field, for: lineage)
    return storedRow(key) ?? StoredRow(key: key, declared: row.declared, state: row.initial)
  }

  /// The row as this statement sees it: in the transaction's snapshot if it has one, and with its own writes.
  private func visibleRow(at step: StepID, _ unit: UnitHandle) -> StoredRow {
    var row = committedRow(at: step, for: units[unit].work.lineage)
    guard storage(at: step) == .database, let buffer = transaction(of: unit).flatMap({ units[$0].buffer }) else {
      return row
    }
    let ownWrites = buffer.effects.filter { write in
      graph[write.step].rowName == graph[step].rowName
        && committedRow(at: write.step, for: write.unit.lineage).key == row.key
        && (row.declared == nil || !isSkipped(write.step, unit))
    }.map(\.step)
    // An insert finds the key free, even if the snapshot still has a deleted row.
    let inserts = graph[step].writesRow && row.state == .missing && graph[step].row?.inserts == true
    // MySQL applied the transaction's own writes to the last commit, and shows it the result.
    if !inserts, usesSnapshot(step, unit), !isMySQL || ownWrites.isEmpty {
      row = buffer.snapshot.first { $0.key == row.key } ?? row
    }
    for access in ownWrites.compactMap({ graph[$0].row }) {
      (row.state, row.age) = (access.state(after: row.state), .zero)
    }
    return row
  }

  /// Notes a row's version in a unit of work and its parents, so that a parallel branch's reads outlive the branch.
  ///
  /// - Parameter isWrite: the attempt has made this version itself. Unless it has read the row, that counts only for
  ///   a declared row, as a fencing token.
  private func note(_ row: RowVersion, isWrite: Bool = false, isDeclared: Bool = false, _ unit: UnitHandle) {
    var next: UnitHandle? = unit
    while let unit = next {
      let known = units[unit].reads.firstIndex { $0.row == row.row }
      let isToken = isWrite && known.map { units[unit].reads[$0].isToken } ?? true
      if let known {
        units[unit].reads[known] = isToken ? row.asToken : row
      } else if !isWrite || isDeclared {
        units[unit].reads.append(isToken ? row.asToken : row)
      }
      next = parent(of: unit)
    }
  }

  private func isOutdated(_ seen: RowVersion) -> Bool { storedRow(seen.row)?.writes ?? 0 != seen.writes }

  // MARK: Writing

  /// Tests the guards of a write, and takes its lock. Returns false if the work does not go on to write.
  func passesGuards(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let row = deployment[step].row else { return true }
    guard row.storage == .database else { return passesGuardsWithoutLock(of: step, unit, into: &out) }
    guard row.isConditional || row.isLockedByWrites else { return true }
    takeSnapshot(at: step, unit)
    let visible = visibleRow(at: step, unit)
    switch test(step, unit) {
    case .passed: return isSkipped(step, unit) && row.isLockedByWrites || acquire(visible, at: step, unit, into: &out)
    case .undecided(let holder): wait(for: holder, at: step, unit, into: &out)
    case .refused:
      if isMySQL {
        keepLockInMySQL(afterRefusalOf: step, visible, unit, into: &out)
      } else if graph[step].row?.states != [.missing] {
        noteRead(of: visible, unit)
      } else if !isCurrent(visible, at: step, unit, into: &out) {
        // An insert meets the current row, whatever the snapshot has.
        return false
      }
      refuse(step, visible.state, unit, into: &out)
    }
    return false
  }

  private func passesGuardsWithoutLock(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    if storage(at: step) == .job {
      guard let state = stateRefusingWrite(at: step, unit, into: &out) else { return true }
      refuse(step, state, unit, into: &out)
    } else {
      guard test(step, unit) == .refused else { return true }
      refuse(step, visibleRow(at: step, unit).state, unit, into: &out)
    }
    return false
  }

  /// Evaluates `from`, `older` and `if`. A write that is dropped as a duplicate or as outdated always passes.
  func test(_ step: StepID, _ unit: UnitHandle) -> Condition {
    guard let access = graph[step].row, !isSkipped(step, unit) else { return .passed }
    let (row, transaction) = (visibleRow(at: step, unit), transaction(of: unit))
    let mode = isMySQL ? lockModeInMySQL(ofWrite: step, row, unit) : .exclusive
    let isLocking = deployment[step].row?.isLockedByWrites == true
    let holder = isLocking ? holder(of: row.key, besides: transaction, blocking: mode) : nil
    // MySQL takes the lock before it looks at the row.
    if isMySQL, let holder { return .undecided(holder: holder) }
    guard access.accepts(row.state, age: row.age) else {
      // An update does not wait for a row that it does not match, but an insert waits for the fate of its rival.
      return if let holder, access.states == [.missing] { .undecided(holder: holder) } else { .refused }
    }
    guard access.isConditional else { return holder.map { .undecided(holder: $0) } ?? .passed }
    if units[unit].reads.contains(where: { $0.row == row.key && $0.writes != row.writes }) { return .refused }
    guard storage(at: step) == .database else { return .passed }
    // A database tests only the row that it writes.
    let others = graph.isolation(around: step) == nil ? units[unit].reads.filter { !$0.isToken } : []
    if others.contains(where: isOutdated) { return .refused }
    let rival = holder ?? others.lazy.compactMap { [self] in self.holder(of: $0.row, besides: transaction) }.first
    return rival.map { .undecided(holder: $0) } ?? .passed
  }

  /// True for a write that its `key` or `version` drops.
  func isSkipped(_ step: StepID, _ unit: UnitHandle) -> Bool {
    if let version = row(of: step, for: units[unit].work.lineage) { return precedence(of: version) != .newer }
    guard let name = graph[step].rowName, graph[step].verb.key.map(isFresh) != true else { return false }
    guard let key = dedupKey(of: name, key: graph[step].verb.key, step, unit) else { return false }
    guard isStream else { return database.remembers(DedupKey(key)) || memory.keys.contains(key) }
    return remembers(key) || transaction(of: unit).flatMap { units[$0].buffer?.keys.contains(key) } == true
  }

  private func refuse(_ step: StepID, _ state: RowState, _ unit: UnitHandle, into out: inout LabOutbox) {
    observe(.refused, state, step, unit, into: &out)
    guard let target = self[programOf: unit].target(ofBranch: 0, of: step) else {
      return failInConflict(step, unit, into: &out)
    }
    units[unit].next = target
    completeStep(unit, into: &out)
  }

  func failInConflict(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard node.work == .durable else { return failUnit(unit, step, .conflict, into: &out) }
    // A durable workflow retries only the failed step (or transaction), and reuses the reads in its journal.
    guard let transaction = units[unit].buffer?.step else { return failStep(step, unit, .conflict, into: &out) }
    closeTransaction(of: unit, into: &out)
    units[unit].position = self[programOf: unit].begin(of: transaction, before: units[unit].position)
    failStep(transaction, unit, .conflict, into: &out)
  }

  /// Reports an applied effect, and commits the new version of its row, if it has one.
  func announce(_ effect: AppliedEffect, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard deployment.hasRows else { return out.observe(.effect(effect)) }
    let (step, lineage) = (effect.step, effect.unit.lineage)
    if deployment.sharedRows.stepsWithSharedKey.contains(step), let key = rememberedKey(of: step, for: lineage) {
      commit(.rows(.key(key.value)), into: &out)
    }
    guard let access = graph[step].row else { return out.observe(.effect(effect)) }
    var row = committedRow(at: step, for: lineage)
    // An atomic write is never stale: its guard was tested, and its row lock holds back later writes.
    // Nor is the delete of a missing row, which overwrites nothing.
    let canBeStale = !access.isAtomic && (row.state != .missing || access.change != .set(.missing))
    let isStale = canBeStale && units[unit].reads.contains { $0.row == row.key && !$0.isToken && isOutdated($0) }
    row.apply(access, for: lineage, in: graph)
    if storage(at: step) == .memory { storeInMemory(row, into: &out) } else { commit(row, into: &out) }
    note(RowVersion(row: row.key, version: row.writes), isWrite: true, isDeclared: row.declared != nil, unit)
    observe(.wrote, row.state, step, unit, items: lineage.items, into: &out)
    if access.change == nil { out.observe(.effect(effect)) }
    if isStale { observe(.stale, row.state, step, unit, into: &out) }
  }

  private func commit(_ row: StoredRow, into out: inout LabOutbox) {
    commit(.rows(deployment.sharedRows.write(row)), into: &out)
    if let declared = row.declared, deployment.sharedRows.isAgeTested(declared) {
      tellDatabase(.written(key: row.key), into: &out)
    }
  }

  func tellDatabase(_ notice: DatabaseNotice, into out: inout LabOutbox) {
    if let database = deployment.database { out.send(.instant(.database(notice)), to: database) }
  }

  // MARK: After a crash

  /// Saves the row versions that an attempt read, so that an attempt resumed from this step after a crash has them.
  func storeReads(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let rows = units[unit].reads.map { RowVersion(row: storedRead(of: $0.row, at: step, unit), version: $0.version) }
    if !rows.isEmpty { commit(.transaction(keys: [], rows: rows, messages: []), into: &out) }
  }

  func restoreReads(at step: StepID, _ unit: UnitHandle) {
    // The versions of rows in memory begin anew after a crash.
    for access in self[programOf: unit].rowSteps where storage(at: access) != .memory {
      let row = committedRow(at: access, for: units[unit].work.lineage).key
      guard let version = database.versions[storedRead(of: row, at: step, unit)] else { continue }
      note(RowVersion(row: row, version: version), unit)
    }
  }

  private func storedRead(of row: UInt64, at step: StepID, _ unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    feed(step, unit, into: &fingerprinter)
    fingerprinter.feed(row)
    return fingerprinter.value
  }

  /// - Parameter items: those of a write, if the transaction that commits it is around their `each` or loop.
  func observe(
    _ outcome: RowEvent.Outcome, _ state: RowState, _ step: StepID, _ unit: UnitHandle, items: ItemPath? = nil,
    into out: inout LabOutbox
  ) {
    var event = rowEvent(outcome, state, step, unit)
    event.unit.items = items ?? event.unit.items
    out.observe(.row(event))
  }

  func rowEvent(_ outcome: RowEvent.Outcome, _ state: RowState, _ step: StepID, _ unit: UnitHandle) -> RowEvent {
    // Give a durable workflow one attempt id for its whole life, because it resumes rather than restarts.
    let owner = attemptOwner(of: unit)
    let resumes = node.work == .durable && !deployment[step].isInActivity
    let attempt = resumes ? units[owner].identity &+ (units[owner].path.last ?? 0) : attemptID(of: owner)
    let number = UInt32(truncatingIfNeeded: attempt &+ UInt64(id.raw))
    return RowEvent(outcome, unit: units[unit].work, step: step, attempt: number, state: state.raw)
  }
}

extension RowVersion {
  /// Marks the version of a row that the attempt has written without reading it.
  private static var tokenBit: UInt64 { 1 << 63 }

  fileprivate var isToken: Bool { version & Self.tokenBit != 0 }
  fileprivate var asToken: RowVersion { RowVersion(row: row, version: version | Self.tokenBit) }
  fileprivate var writes: UInt64 { version & ~Self.tokenBit }
}
