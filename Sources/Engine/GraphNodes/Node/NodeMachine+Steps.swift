import MachineContract
import Primitives
import ProgressGraph

/// A unit's way through its program, one step boundary at a time.
extension NodeMachine {
  // MARK: Between steps

  /// Goes on to the next instruction that takes an action of its own, and announces it.
  func advance(_ unit: UnitHandle, into out: inout LabOutbox) {
    if let blackBox = units[unit].trigger.blackBox { return applyOutside(blackBox, unit, into: &out) }
    while true {
      let position = units[unit].position
      switch self[programOf: unit].instructions[position] {
      case .jump(let target):
        units[unit].position = target
      case .skipUnless(let event, let target):
        units[unit].position = units[unit].trigger.event == event ? position + 1 : target
      case .perform(let step), .begin(let step?):
        if !skipRecorded(step, unit, into: &out) { return beginStep(step, unit, into: &out) }
      case .begin(nil), .commit:
        return getReady(unit, into: &out)
      case .choose(let step):
        units[unit].beginTurn(of: step)
        restoreTurn(of: step, unit)
        if !skipRecorded(step, unit, into: &out) { return beginStep(step, unit, into: &out) }
      case .enterLoop(let step):
        units[unit].enter(step)
        units[unit].position = position + 1
      case .endTurn(let step, let again):
        let isLast = units[unit].turn(of: step) >= self[programOf: unit].decision(of: step).turns
        units[unit].position = isLast ? position + 1 : again
      case .leaveLoop(let step):
        units[unit].leave(step)
        units[unit].position = position + 1
      case .fork(let step):
        if !skipRecorded(step, unit, into: &out) { return beginStep(step, unit, into: &out) }
        leaveBehind(step, unit, into: &out)
      case .endStrand:
        return endStrand(unit, nil, into: &out)
      case .block(let step):
        if hasRecordedEnd(unit), !graph[step].verb.isActivity { return runBody(of: step, unit, into: &out) }
        if !skipRecorded(step, unit, into: &out) { return beginStep(step, unit, into: &out) }
      case .endBody(let isStop):
        return endBody(unit, isStop: isStop, into: &out)
      case .endUndo:
        units[unit].compensation.undos.removeFirst()
        return compensate(unit, into: &out)
      case .end:
        return finish(unit, into: &out)
      }
      if units[unit].phase == .lost { return }
    }
  }

  subscript(programOf unit: UnitHandle) -> Program {
    @inline(__always) _read { yield deployment.programs[units[unit].trigger.work.handler.index] }
  }

  func beginStep(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].attempts.awaited != 0 { units.setAwaited(0, at: unit) }
    units[unit].resetAttempts()
    if node.work == .durable, units[unit].isStrand, leavesEndedBlock(at: step, unit, into: &out) { return }
    if deployment[step].hasDeadline, !armDeadline(of: step, unit, into: &out) { return }
    if node.attemptKeeper == .server, deployment[step].serverTimeout != nil, !wasSuspended(at: step, unit) {
      return beginAttempts(at: step, unit, into: &out)
    }
    out.observe(.began(units[unit].work, step))
    getReady(unit, into: &out)
  }

  private func getReady(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .ready
    endPhaseNext(unit, into: &out)
  }

  /// The step in hand; nil between the first begin of a whole handler's transaction and its first step.
  @inline(never)
  func currentStep(of unit: UnitHandle) -> StepID? {
    switch self[programOf: unit].instructions[units[unit].position] {
    case .perform(let step), .choose(let step), .fork(let step), .block(let step): step
    case .begin(let step), .commit(let step): step
    case .jump, .skipUnless, .enterLoop, .endTurn, .leaveLoop, .endStrand, .endBody, .endUndo, .end: nil
    }
  }

  func performInstruction(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].next = units[unit].position + 1
    switch self[programOf: unit].instructions[units[unit].position] {
    case .perform(let step), .choose(let step), .block(let step):
      if deployment[step].undo != nil { registerUndo(of: step, unit, into: &out) }
      perform(step, unit, into: &out)
    case .fork(let step):
      units[unit].next = self[programOf: unit].fan(of: step).end
      perform(step, unit, into: &out)
    case .begin(let step):
      beginTransaction(step, unit, into: &out)
    case .commit(let step):
      commitTransaction(step, unit, into: &out)
    case .jump, .skipUnless, .enterLoop, .endTurn, .leaveLoop, .endStrand, .endBody, .endUndo, .end:
      preconditionFailure("jumps take no action of their own")
    }
  }

  // MARK: One step

  private func perform(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if node.work == .durable, wasSuspended(at: step, unit) { return suspend(unit, into: &out) }
    if deployment[step].isTask, skipsTask(step, unit, into: &out) { return }
    if !database.poisons.isEmpty, isPoisoned(step, unit, into: &out) {
      // An earlier attempt may still be waiting for its answer.
      out.disarm(.timeout(units[unit].serial))
      out.disarm(.resend(units[unit].serial))
      return failStep(step, unit, .poisoned, into: &out)
    }
    if let call = deployment[step].call { return performCall(call, step, unit, into: &out) }
    switch graph.steps[step.index].verb {
    // An attempt that the server times has spent its `takes` by now.
    case .compute(let takes) where takes == .immediately || units[unit].attempts.execution != 0:
      completeStep(unit, into: &out)
    case .compute(let takes):
      units[unit].phase = .computing
      spend(takes, unit, into: &out)
    case .send(let send):
      put(on: send.channel, step, unit, into: &out)
    case .publish(let publish):
      put(on: publish.channel, step, unit, into: &out)
    case .write(let effect, let key, _):
      perform(effect, key: key, step, unit, outside: false, into: &out)
    case .effect(let effect, let key):
      perform(effect, key: key, step, unit, outside: true, into: &out)
    case .read(_, let table?, _):
      read(table, step, unit, into: &out)
    case .read:
      if deployment.hasRows { performRead(step, unit, into: &out) } else { completeStep(unit, into: &out) }
    case .stop:
      units[unit].buffer?.isStopped = true
      completeStep(unit, into: &out)
    case .reply(let text):
      reply(text, unit, into: &out)
    case .wait:
      performWait(step, unit, into: &out)
    case .signal(let name, let key):
      performSignal(name, key: key, step, unit, into: &out)
    case .fail(_, isRetryable: true):
      forgetWaits(around: step, unit, into: &out)
      failStep(step, unit, .failed, into: &out)
    case .block:
      runBody(of: step, unit, into: &out)
    case .fail(let reason, isRetryable: false):
      note(error: reason, of: units[unit].work, into: &out)
      failStep(step, unit, .terminal, into: &out)
    case .choose:
      choose(step, unit, into: &out)
    case .parallel, .each:
      fork(step, unit, isJoined: false, into: &out)
    case .checkpoint:
      passCheckpoint(step, unit, into: &out)
    case .call, .transaction:
      preconditionFailure("a call has its row, and a transaction is laid out as its begin and its commit")
    }
  }

  /// The step's effect is there; a durable node records it next.
  func completeStep(_ unit: UnitHandle, into out: inout LabOutbox) {
    let step = currentStep(of: unit)
    if let step { out.observe(.performed(units[unit].work, step)) }
    let isTask = node.work == .durable && step.map { deployment[$0].isTask } == true
    guard isTask || isRecorded(step, unit) else { return end(step, unit, into: &out) }
    if deployment.hasRows, let step { storeReads(at: step, unit, into: &out) }
    units[unit].phase = .performed
    endPhaseNext(unit, into: &out)
  }

  /// The step is done and, where there is a record, recorded.
  func endStep(_ unit: UnitHandle, into out: inout LabOutbox) { end(currentStep(of: unit), unit, into: &out) }

  private func end(_ step: StepID?, _ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].attempts.execution != 0 { closeAttempts(of: unit, into: &out) }
    if let step {
      out.observe(.ended(units[unit].work, step))
      if deployment[step].isWait { closeWait(unit, step, into: &out) }
      if deployment[step].hasDeadline { disarmDeadline(of: step, unit, into: &out) }
    }
    // A decision made anew says nothing about the step behind it.
    if units[unit].replay.isResumed, node.work != .durable || isJournaled(step, unit) {
      units[unit].replay.isResumed = false
    }
    units[unit].position = units[unit].next
    replayIfDue(after: step, unit)
    advance(unit, into: &out)
  }

  private func reply(_ text: NameID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let top = top(of: unit)
    note(answer: text, unit)
    let isAsked = top.map { units[$0].trigger.replyTo != nil } ?? false
    if let transaction = transaction(of: unit) {
      // The answer must not overtake the commit that makes it true. A reply to a message then waits for the end.
      units[transaction].buffer?.answersAtCommit = !isAsked
    } else if isAsked {
      return sendReply(unit, into: &out)
    } else if let top {
      answer(top, nil, into: &out)
    }
    completeStep(unit, into: &out)
  }

  // MARK: Effects

  private func perform(
    _ effect: NameID, key: NameID?, _ step: StepID, _ unit: UnitHandle, outside: Bool, into out: inout LabOutbox
  ) {
    if isCancelled(step, for: units[unit].work.lineage) { return failStep(step, unit, .cancelled, into: &out) }
    if storage(at: step) == .journal { return writeJournalRow(effect, key: key, step, unit, into: &out) }
    if deployment.hasRows, !passesGuards(of: step, unit, into: &out) { return }
    apply(effect, key: key, step, unit, outside: outside, into: &out)
    if losesResult(of: step, unit, into: &out) { return failStep(step, unit, .timedOut, into: &out) }
    completeStep(unit, into: &out)
  }

  /// A write to the node's database, or an effect outside.
  func apply(
    _ effect: NameID, key: NameID?, _ step: StepID, _ unit: UnitHandle, outside: Bool, into out: inout LabOutbox
  ) {
    var applied = AppliedEffect(
      unit: units[unit].work, step: step, name: effect, key: countedKey(key, unit),
      isCompensation: units[unit].isUndoing)
    let row = row(of: step, for: units[unit].work.lineage)
    let seen = row == nil ? dedupKey(of: effect, key: key, step, unit) : nil
    let dedupKey = seen.map { DedupKey($0, isOutside: outside) }
    if storage(at: step) == .memory {
      writeMemoryRow(applied, key: dedupKey, unit, into: &out)
    } else if !outside, isStream {
      applyToState(applied, row, writeKey: storage(at: step) == .job ? seen : nil, unit, into: &out)
    } else if !outside, let transaction = transaction(of: unit) {
      units[transaction].buffer?.effects.append(applied)
      if let dedupKey { units[transaction].buffer?.keys.append(dedupKey.value) }
    } else if let row {
      applyVersion(row, applied, unit, into: &out)
    } else if let dedupKey, database.remembers(dedupKey) {
      out.observe(.deduplicated(units[unit].work, step))
    } else {
      if let dedupKey { applied.isForgotten = remember(dedupKey, into: &out) }
      announce(applied, unit, into: &out)
    }
  }

  /// A write to a stream job's keyed state. Its key names the row and recognises nothing: only `work: idempotent` makes
  /// the state remember which records it has taken in.
  ///
  /// - Parameter writeKey: what recognises a repeated write of a declared row, which its `by` names already.
  private func applyToState(
    _ effect: AppliedEffect, _ row: RowVersion?, writeKey: UInt64?, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    let key = writeKey ?? (isIdempotent ? execution(of: effect.step, unit) : nil)
    let precedence: Precedence = row.map { self.precedence(of: $0) } ?? .newer
    if let key, remembers(key) || writeKey != nil && isSkipped(effect.step, unit) {
      return out.observe(.deduplicated(effect.unit, effect.step))
    }
    switch precedence {
    case .same: return out.observe(.deduplicated(effect.unit, effect.step))
    case .older: return out.observe(.outdated(effect.unit, effect.step))
    case .newer: break
    }
    var effect = effect
    effect.isForgotten = key.map { database.hasForgotten(DedupKey($0)) } ?? false
    if journal != nil { effect.record = rowOfTable(effect.step, unit) }
    var change = Unit.Buffer(step: nil)
    change.effects = graph[effect.step].isTransition ? [] : [effect]
    change.writes = graph[effect.step].row.map { [stagedWrite($0, at: effect.step, unit)] } ?? []
    change.keys = key.map { [$0] } ?? []
    change.rows = row.map { [$0] } ?? []
    if node.state == .kept, node.work != .transactional, !graph.isInTransaction(effect.step) {
      // What the record has read lasts with the write that rests on it.
      if !change.writes.isEmpty { keepState(of: unit, into: &out) }
      return keep(change, into: &out)
    }
    for write in change.writes { observe(.staged, write.row.state, effect.step, unit, into: &out) }
    if let transaction = transaction(of: unit) {
      units[transaction].buffer?.take(change)
    } else {
      // A strand that outlived its record.
      job.epoch.take(change)
    }
  }

  /// How observers know a table's row, told once or again. An upsert of the same message leaves the same row, wherever
  /// in the topic the message stands; without a key each record is a row of its own.
  private func rowOfTable(_ step: StepID, _ unit: UnitHandle) -> UInt64? {
    guard case .write(_, _?, _) = graph[step].verb else { return units[unit].trigger.origin?.fingerprint }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(step)
    fingerprinter.feed(units[unit].identity)
    return fingerprinter.value
  }

  /// A call to an external without steps.
  private func applyOutside(_ box: Unit.BlackBox, _ unit: UnitHandle, into out: inout LabOutbox) {
    let key = node.acceptsKeys && box.key != nil ? DedupKey(units[unit].identity) : nil
    if let key, database.remembers(key) {
      out.observe(.deduplicated(units[unit].work, box.step))
    } else {
      var applied = AppliedEffect(
        unit: units[unit].work, step: box.step, name: box.effect, key: box.countedKey,
        isCompensation: units[unit].trigger.isCompensation)
      if let key { applied.isForgotten = remember(key, into: &out) }
      out.observe(.effect(applied))
    }
    finish(unit, into: &out)
  }

  // MARK: Keys

  /// What the checkers count by: the key's value, or the root. A key made afresh for every attempt counts as none.
  func countedKey(_ key: NameID?, _ unit: UnitHandle) -> UInt64 {
    let field = key.flatMap { isFresh($0) ? nil : $0 }
    return deployment.value(of: field, for: units[unit].work.lineage).packed
  }

  /// What the receiver deduplicates by: the step's own key, else an idempotent node's trigger; nil where nothing does.
  func dedupKey(of effect: NameID, key: NameID?, _ step: StepID, _ unit: UnitHandle) -> UInt64? {
    var fingerprinter = Fingerprinter()
    if let key {
      if isFresh(key) { return freshID() }
      fingerprinter.feed(effect)
      fingerprinter.feed(deployment.value(of: key, for: units[unit].work.lineage).packed)
    } else if isIdempotent {
      feed(step, unit, into: &fingerprinter)
    } else {
      return nil
    }
    return fingerprinter.value
  }

  var isIdempotent: Bool { node.work == .idempotent || (node.kind == .external && node.acceptsKeys) }

  /// A key that differs on every attempt, so that no receiver ever recognises it (HW203).
  func isFresh(_ key: NameID) -> Bool { deployment.rows.isFresh[key.index] }

  /// The id of what this step sends: the same on every attempt where the work has a control, else a new one.
  func derivedID(_ step: StepID, _ unit: UnitHandle) -> UInt64 {
    guard node.work != .none || node.kind == .client, deployment[step].isRecorded else { return freshID() }
    return execution(of: step, unit)
  }

  /// Names one execution of a step: the same on every attempt at it, and another in every strand and turn.
  func feed(_ step: StepID, _ unit: UnitHandle, into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(step)
    fingerprinter.feed(units[unit].identity)
    let occurrence = occurrence(of: step, unit)
    if occurrence != 0 { fingerprinter.feed(occurrence) }
  }

  func execution(of step: StepID, _ unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    feed(step, unit, into: &fingerprinter)
    return fingerprinter.value
  }

  func pathBelow(_ step: StepID, _ unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].work.path)
    let occurrence = occurrence(of: step, unit)
    if occurrence != 0 { fingerprinter.feed(occurrence) }
    fingerprinter.feed(step)
    return fingerprinter.value
  }

  func channelName(_ channel: ChannelID) -> NameID { deployment.channelNames[channel.index] }

  // MARK: Poison

  /// Whether this trigger can never get past the step. The first attempt of the poisoned trigger binds the poison to
  /// it, and to the item that it is in.
  func isPoisoned(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let position = database.poisons.firstIndex(where: { $0.step == step && !$0.isOver }) else { return false }
    let (root, items) = (units[unit].work.root, units[unit].work.items.positions)
    if let bound = database.poisons[position].root { return bound == root && database.poisons[position].items == items }
    guard database.poisons[position].passed.insert(root) else { return false }
    if database.poisons[position].triggersBefore == 0 {
      database.poisons[position].root = root
      database.poisons[position].items = items
    } else {
      database.poisons[position].triggersBefore -= 1
    }
    out.commit(.poisons(database.poisons))
    return database.poisons[position].root == root
  }
}
