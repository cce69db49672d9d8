import MachineContract
import Primitives
import ProgressGraph

/// One atomic commit of a node's own database: writes, inbox row and outbox; and the relay of the outbox.
extension NodeMachine {
  func beginTransaction(_ step: StepID?, _ unit: UnitHandle, into out: inout LabOutbox) {
    let row = inboxRow(step, unit)
    if let row, remembers(row) {
      note(answer: storedAnswer(of: row), unit)
      return skipTransaction(step, unit, hasStopped: remembers(~row), into: &out)
    }
    if isStream {
      // Everything that a stream job does to its own state waits for the checkpoint: a `tx` adds the memory of its id.
      if step == nil { units[unit].buffer = Unit.Buffer(step: nil) }
      if let row, let transaction = transaction(of: unit) {
        units[transaction].buffer?.keys.append(row)
      } else if let row {
        job.epoch.keys.append(row)
      }
    } else {
      units[unit].buffer = Unit.Buffer(step: step)
    }
    units[unit].position += 1
    advance(unit, into: &out)
  }

  /// The inbox row is there: the work was committed before, and a second insert would fail.
  ///
  /// - Parameter hasStopped: the committed attempt came to a `stop`, and so this one leaves by the commit of a `stop`.
  private func skipTransaction(
    _ step: StepID?, _ unit: UnitHandle, hasStopped: Bool, into out: inout LabOutbox
  ) {
    let rest = deployment.programs[units[unit].work.handler.index].instructions[units[unit].position...]
    guard let commit = hasStopped ? rest.firstIndex(of: .commit(step)) : rest.lastIndex(of: .commit(step))
    else { preconditionFailure("every begin has its commit") }
    for case .perform(let inner) in rest[..<commit] where !isInBranch(inner, of: step) {
      out.observe(.deduplicated(units[unit].work, inner))
    }
    units[unit].position = commit
    units[unit].next = commit + 1
    completeStep(unit, into: &out)
  }

  /// True for a step of which nobody can tell whether the committed attempt came to it.
  private func isInBranch(_ step: StepID, of transaction: StepID?) -> Bool {
    if graph[step].row?.otherwise != nil { return true }
    var ancestor = graph[step].parent
    while let around = ancestor, around != transaction {
      if case .choose = graph[around].verb { return true }
      if graph[around].verb.isBlock, graph[around].verb.onError != .fail { return true }
      if graph[around].row != nil || deployment[around].hasArms { return true }
      ancestor = graph[around].parent
    }
    return false
  }

  func commitTransaction(_ step: StepID?, _ unit: UnitHandle, into out: inout LabOutbox) {
    if isStream {
      if node.state == .kept, step == nil || node.work != .transactional { keepState(of: unit, into: &out) }
      return completeStep(unit, into: &out)
    }
    guard let buffer = units[unit].buffer else { preconditionFailure("a commit follows its begin") }
    // The cancellation may have come between the write and its commit.
    if let refused = buffer.effects.first(where: { isCancelled($0.step, for: $0.unit.lineage) }) {
      return failStep(refused.step, unit, .cancelled, into: &out)
    }
    let inboxRow = inboxRow(step, unit).map { DedupKey($0) }
    let isRepeat = inboxRow.map(database.remembers) ?? false
    if !isRepeat, !buffer.snapshot.isEmpty, !serializes(buffer, unit, into: &out) { return }
    closeTransaction(of: unit, into: &out)
    if hasNamedAnswer(unit) {
      if let inboxRow, !isRepeat { store(answer: buffer.answer, of: inboxRow.value, into: &out) }
      note(answer: inboxRow.map { storedAnswer(of: $0.value) } ?? buffer.answer, unit)
    }
    if isRepeat { return abort(buffer, unit, into: &out) }
    var keys = buffer.keys
    if let inboxRow { keys += buffer.isStopped ? [inboxRow.value, ~inboxRow.value] : [inboxRow.value] }
    let isForgotten = inboxRow.map { database.hasForgotten($0) } ?? false
    // What each effect is, seen before the commit: afterwards its own row would be there.
    var stored: [DedupKey] = []
    let told = buffer.effects.map { observation(of: $0, unit, isForgotten: isForgotten, besides: &stored) }
    let rows = buffer.effects.compactMap { row(of: $0.step, for: $0.unit.lineage) }
      .filter { precedence(of: $0) == .newer }
    commit(.transaction(keys: keys, rows: rows, messages: buffer.messages), into: &out)
    for observation in told {
      if case .effect(let effect) = observation { announce(effect, unit, into: &out) } else { out.observe(observation) }
    }
    let isLost = step.map { losesResult(of: $0, unit, into: &out) } ?? false
    if buffer.answersAtCommit, !isLost, let top = top(of: unit) { answer(top, nil, into: &out) }
    // A relay that is under way goes on by itself, and sending its message again might store it twice.
    if database.outbox.count == buffer.messages.count { relayOutbox(into: &out) }
    guard isLost, let step else { return completeStep(unit, into: &out) }
    units[unit].position = self[programOf: unit].begin(of: step, before: units[unit].position)
    failStep(step, unit, .timedOut, into: &out)
  }

  /// Commit or rollback: its row locks end, and what it has not committed is gone.
  func closeTransaction(of unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].isInTransaction { units[unit].buffer = nil }
    if deployment.hasRows { unlockRows(of: unit, into: &out) }
  }

  /// Another attempt has committed meanwhile: its inbox row is there, and a second insert fails.
  private func abort(_ buffer: Unit.Buffer, _ unit: UnitHandle, into out: inout LabOutbox) {
    for effect in buffer.effects + buffer.messages.compactMap(\.effect) {
      out.observe(.deduplicated(units[unit].work, effect.step))
    }
    if buffer.answersAtCommit, let top = top(of: unit) { answer(top, nil, into: &out) }
    completeStep(unit, into: &out)
  }

  /// - Parameters:
  ///   - isForgotten: the whole transaction was committed once, and nothing of it is remembered.
  ///   - stored: keys of the same commit. Two strands that write one row write it once.
  private func observation(
    of effect: AppliedEffect, _ unit: UnitHandle, isForgotten: Bool, besides stored: inout [DedupKey]
  ) -> WorkObservation {
    guard let row = row(of: effect.step, for: effect.unit.lineage) else {
      let key = rememberedKey(of: effect.step, for: effect.unit.lineage)
      if let key {
        if database.remembers(key) || stored.contains(key) { return .deduplicated(units[unit].work, effect.step) }
        stored.append(key)
      }
      var effect = effect
      effect.isForgotten = isForgotten || key.map { database.hasForgotten($0) } ?? false
      return .effect(effect)
    }
    switch precedence(of: row) {
    case .newer: return .effect(effect)
    case .same: return .deduplicated(units[unit].work, effect.step)
    case .older: return .outdated(units[unit].work, effect.step)
    }
  }

  /// The row that stops a second commit for the same trigger; nil with `dedup: false`.
  private func inboxRow(_ step: StepID?, _ unit: UnitHandle) -> UInt64? {
    if let step, case .transaction(_, let dedup) = graph[step].verb, !dedup { return nil }
    if step == nil, node.work != .transactional { return nil }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].work.handler)
    fingerprinter.feed(step)
    fingerprinter.feed(units[unit].identity)
    let occurrence = step.map { self.occurrence(of: $0, unit) } ?? 0
    if occurrence != 0 { fingerprinter.feed(occurrence) }
    return fingerprinter.value
  }

  // MARK: Outbox

  /// Sends the oldest committed message, and again, ever later, until its channel confirms it.
  func relayOutbox(into out: inout LabOutbox) {
    guard let head = database.outbox.dropLast(database.uncommittedOutput).first else { return out.disarm(.relay) }
    send(head, into: &out)
    out.arm(.relay, after: .exactly(resendInterval(after: relayRepeats)))
  }

  func relayAgain(into out: inout LabOutbox) {
    relayRepeats += 1
    relayOutbox(into: &out)
  }

  func relayed(_ message: UInt64, into out: inout LabOutbox) {
    guard database.outbox.first?.id == message else { return }
    relayRepeats = 0
    commit(.relayed(message: message), into: &out)
    relayOutbox(into: &out)
  }
}
