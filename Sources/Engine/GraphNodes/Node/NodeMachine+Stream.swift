import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// A stream job: records are processed one after another, and become done together at the next checkpoint.
///
/// A checkpoint is one commit of keyed state, input offsets and the messages of the transactional sink. Whatever ends
/// the job's session, a crash, a failing record or a lease that ran out, takes it back to the last one; what it did
/// outside meanwhile stays done.
///
/// A table's job is the same with one difference: its checkpoints go to the log of the table's snapshots, where readers
/// find them.
extension NodeMachine {
  public var isStream: Bool { node.kind == .stream }

  /// How many checkpoints it has made.
  public var checkpoints: UInt64 { database.checkpoints }

  /// Records that are processed and not yet part of a checkpoint.
  public var uncommittedRecords: Int { job.epoch.records.count + (job.committing?.records.count ?? 0) }

  // MARK: Taking records

  /// Whether a delivery is dealt with: it was processed, is in hand, or belongs to a session that is over.
  func recognises(
    _ position: RecordPosition, _ delivery: Delivery, into out: inout LabOutbox
  ) -> Bool {
    // Without a session nothing is taken in; the subscription to come brings it again.
    if phase == .restarting { giveBack(Unit.Lease(channel: position.channel, number: delivery.lease), into: &out) }
    if phase != .serving { return true }
    // A delivery to an earlier session would overtake the records that are to be replayed.
    if deployment.rules > .release5, delivery.session < job.session.number { return true }
    if delivery.endsSession {
      rewind(into: &out)
      subscribe(into: &out)
      return true
    }
    let broker = deployment.broker(of: position.channel)
    if database.offsets.contains(position) {
      out.send(.acknowledge(channel: position.channel, lease: delivery.lease), to: broker)
    } else if let known = job.epoch.records.firstIndex(where: { $0.position == position }) {
      job.epoch.records[known].lease = delivery.lease
      out.send(.processed(channel: position.channel, lease: delivery.lease), to: broker)
    } else if let known = job.committing?.records.firstIndex(where: { $0.position == position }) {
      job.committing?.records[known].lease = delivery.lease
      out.send(.processed(channel: position.channel, lease: delivery.lease), to: broker)
    } else if let unit = units.first(where: { $0.trigger.origin == position }) {
      // A broker that came up again has forgotten that it is here.
      if units[unit].trigger.lease != nil { units[unit].trigger.lease?.number = delivery.lease }
    } else if deployment.rules > .release5, let waiting = inbox.arrivals.firstIndex(where: { $0.origin == position }) {
      inbox.renewLease(at: waiting, as: delivery.lease)
    } else {
      return false
    }
    return true
  }

  /// Everything is done with a record but making it last.
  func process(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let origin = units[unit].trigger.origin else {
      preconditionFailure("a stream job takes records of topics alone")
    }
    if job.epoch.isEmpty { out.arm(.checkpoint, after: .exactly(node.checkpointInterval)) }
    let lease = units[unit].trigger.lease
    job.epoch.take(
      units[unit].buffer ?? Unit.Buffer(step: nil),
      of: Epoch.Processed(work: units[unit].work, position: origin, lease: lease?.number))
    if let lease {
      out.send(.processed(channel: lease.channel, lease: lease.number), to: deployment.broker(of: lease.channel))
    }
  }

  // MARK: State that is kept

  /// Makes writes take effect now, without the offsets that would stop a restart from repeating them.
  func keep(_ change: Unit.Buffer, into out: inout LabOutbox) {
    commit(.transaction(keys: change.keys, rows: change.rows, messages: []), into: &out)
    persist(change.writes, into: &out)
    for effect in change.effects { out.observe(.effect(effect)) }
  }

  /// The same for all that a transaction has written, together with its inbox row.
  func keepState(of unit: UnitHandle, into out: inout LabOutbox) {
    guard let transaction = transaction(of: unit), let buffer = units[transaction].buffer else { return }
    units[transaction].buffer = Unit.Buffer(step: buffer.step, messages: buffer.messages)
    keep(buffer, into: &out)
  }

  // MARK: Checkpoints

  /// True while output waits for a checkpoint.
  var hasOpenTransaction: Bool {
    !job.epoch.messages.isEmpty || units.contains { $0.buffer?.messages.isEmpty == false }
  }

  func checkpoint(into out: inout LabOutbox) {
    guard job.committing == nil else { return out.arm(.checkpoint, after: .exactly(node.checkpointInterval)) }
    let done = job.epoch
    job.epoch = Epoch()
    if let limit = node.openTransactionLimit, !done.messages.isEmpty {
      out.disarm(.transactionTimeout)
      if hasOpenTransaction { out.arm(.transactionTimeout, after: .exactly(limit)) }
    }
    guard journal == nil else {
      job.committing = done
      var offsets = database.offsets
      offsets.formUnion(done.offsets)
      let snapshot = Snapshot(
        number: database.checkpoints + 1, offsets: offsets, rows: done.effects, works: done.records.map(\.work))
      journal?.append(.snapshot(snapshot), into: &out)
      return
    }
    commit(
      .checkpoint(keys: done.keys, rows: done.rows, messages: done.messages, offsets: done.offsets), into: &out)
    persist(done.writes, into: &out)
    if hasWindows { checkpointClock(after: done, into: &out) }
    tell(done, into: &out)
  }

  /// The table's snapshot is in its log.
  func committed(into out: inout LabOutbox) {
    guard let done = job.committing else { preconditionFailure("a snapshot that nobody committed") }
    job.committing = nil
    database.absorb(.checkpoint(keys: done.keys, rows: done.rows, messages: done.messages, offsets: done.offsets))
    tell(done, into: &out)
  }

  /// What was done since the last checkpoint is true from here on. The channels are told how far the job has come for
  /// their own sake: where it goes on after a crash is in the checkpoint.
  private func tell(_ done: Epoch, into out: inout LabOutbox) {
    job.restarts = 0
    for effect in done.effects { out.observe(.effect(effect)) }
    for record in done.records {
      out.observe(.checkpointed(record.work, number: database.checkpoints))
      guard let lease = record.lease else { continue }
      let channel = record.position.channel
      out.send(.acknowledge(channel: channel, lease: lease), to: deployment.broker(of: channel))
    }
    out.observe(.checkpointStored(id))
    guard let timeout = node.transactionTimeout, !done.messages.isEmpty else { return relayOutbox(into: &out) }
    // Two phases, so that a crash fits between them. The broker's clock runs on meanwhile.
    commit(.prepared(messages: done.messages.count), into: &out)
    out.armDurably(.transactionTimeout, after: .exactly(timeout))
    out.arm(.commitOutput, after: .immediately)
  }

  func endTransaction(isCommitted: Bool, into out: inout LabOutbox) {
    out.disarm(.commitOutput)
    out.disarm(.outputCommitted)
    out.disarm(.transactionTimeout)
    commit(.resolved(isCommitted: isCommitted), into: &out)
    if isCommitted { relayOutbox(into: &out) } else { out.observe(.outputAborted(id)) }
  }

  /// Whether the state has this id, or will have it with the checkpoint to come.
  func remembers(_ key: UInt64) -> Bool {
    database.applied.contains(key) || job.epoch.keys.contains(key) || job.committing?.keys.contains(key) == true
  }

  // MARK: Going back

  /// Forgets everything since the last checkpoint.
  private func rewind(into out: inout LabOutbox) {
    for unit in units.all {
      for timer in [NodeTimer.unit(unit.serial), .timeout(unit.serial), .resend(unit.serial), .runtime(unit.serial)] {
        out.disarm(timer)
      }
    }
    units = UnitTable()
    while !inbox.isEmpty { _ = inbox.remove(at: 0, into: &out) }
    job.epoch = Epoch()
    if !memory.isEmpty { memory = RowTable() }
    if hasWindows {
      job.clock = checkpointedClock
      out.disarm(.idleInput)
    }
    out.disarm(.checkpoint)
    if node.openTransactionLimit != nil { out.disarm(.transactionTimeout) }
    out.observe(.rewound(id))
  }

  /// Ends the session if the job still has this record, so that it does not commit what its broker has parked.
  func endSession(holding lease: Unit.Lease, into out: inout LabOutbox) {
    let isRunning = units.contains { $0.trigger.lease == lease }
    let isProcessed = job.epoch.records.contains { $0.position.channel == lease.channel && $0.lease == lease.number }
    guard isRunning || isProcessed || inbox.arrivals.contains(where: { $0.lease == lease }) else { return }
    rewind(into: &out)
    subscribe(into: &out)
  }

  /// A record failed: the job goes down as a whole and comes up again, later each time until a checkpoint succeeds.
  func restartJob(into out: inout LabOutbox) {
    for lease in inbox.arrivals.compactMap(\.lease) { giveBack(lease, into: &out) }
    rewind(into: &out)
    phase = .restarting
    out.arm(.restartJob, after: .exactly(.seconds(1 << Int64(min(job.restarts, 5)))))
    job.restarts += 1
  }

  /// Returns a record that the job has not begun, so that the failure of another uses up none of its deliveries.
  private func giveBack(_ lease: Unit.Lease, into out: inout LabOutbox) {
    guard deployment.rules > .release5 else { return }
    out.send(
      .gaveUp(channel: lease.channel, lease: lease.number, wasRefused: true), to: deployment.broker(of: lease.channel))
  }

  func jobRestarted(into out: inout LabOutbox) {
    phase = .serving
    subscribe(into: &out)
  }

  /// A table's job comes up where the last snapshot ends. A crash may have swallowed the news of it, so that it is told
  /// once more; observers know its rows by where their records lie.
  func recoverTable(from records: [Record], into out: inout LabOutbox) {
    phase = .serving
    if case .snapshot(let snapshot)? = records.last {
      database.checkpoints = snapshot.number
      database.offsets = snapshot.offsets
      for row in snapshot.rows { out.observe(.effect(row)) }
      for work in snapshot.works { out.observe(.checkpointed(work, number: snapshot.number)) }
    }
    subscribe(into: &out)
  }
}

// MARK: - Reading tables

extension NodeMachine {
  /// Reads the latest snapshot where it lies. Files that many share need no server of theirs: whether the table's own
  /// job is up does not matter.
  func read(
    _ table: ChannelID, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    // A table without a source has no job and no log: there is nothing to wait for.
    guard let log = deployment.logFronts(of: .table(table)).first else {
      out.observe(.read(units[unit].work, step, table: table, snapshot: 0))
      return completeStep(unit, into: &out)
    }
    if units[unit].attempts.awaited == 0 { units.setAwaited(derivedID(step, unit), at: unit) }
    units[unit].phase = .reading
    out.send(.log(.read(request: units[unit].attempts.awaited, from: 1)), to: log)
    repeatLater(unit, into: &out)
  }

  func takeSnapshot(_ message: LogMessage<Record>, into out: inout LabOutbox) {
    guard case .entries(let request, _, let records) = message,
      let unit = units.first(where: { $0.phase == .reading && $0.attempts.awaited == request }),
      let step = currentStep(of: unit), case .read(_, let table?, _) = graph[step].verb
    else { return }
    out.disarm(.resend(units[unit].serial))
    var snapshot: UInt64 = 0
    if case .snapshot(let latest)? = records.last?.members.last { snapshot = latest.number }
    out.observe(.read(units[unit].work, step, table: table, snapshot: snapshot))
    completeStep(unit, into: &out)
  }
}
