import LogContract
import MachineContract
import Primitives
import Quorums

// What a broker does as time passes, in a group that runs itself: sessions, repeats, suspicion.
extension Broker {
  mutating func onTimer(_ timer: BookKeeperTimer, into out: inout Out) {
    switch timer {
    case .heartbeat: beat(into: &out)
    case .retry:
      retryPurpose = nil
      onRetry(into: &out)
    case .session, .audit: break
    }
  }

  func beat(into out: inout Out) {
    ask(.heartbeat(isServing: isServing), into: &out)
    out.arm(.heartbeat, after: BookKeeperTimer.heartbeatInterval, purpose: .background)
  }

  /// The metadata store tells who owns the topic. Nobody: try to become it.
  mutating func onSession(_ owner: MachineID?, _ bookies: ServerSet, into out: inout Out) {
    self.owner = owner
    registered = bookies
    switch owner {
    case nil: takeOver(into: &out)
    case id?: break
    case _?:
      // Somebody else has it, or will. Going on would be safe, and in vain.
      switch role {
      case .standby, .retired, .acquiring: break
      case .recovering, .recovered, .opening, .writing: retire(into: &out)
      }
    }
  }

  mutating func heard(_ bookie: Int) {
    silent.remove(bookie)
    overdue.remove(bookie)
    suspects.remove(bookie)
  }

  /// Whoever is suspected may have come back, and any answer shows it: no ledger is called 0.
  func askSuspects(into out: inout Out) {
    for bookie in 0..<rules.bookies where suspects.contains(bookie) {
      out.send(.readEntry(LedgerRead(ledger: 0, entry: 0, fences: false, attempt: 0)), to: group.bookie(bookie))
    }
  }

  func isUsable(_ bookie: Int) -> Bool { registered.contains(bookie) && !suspects.contains(bookie) }

  /// Bookies in service that an ensemble does not have, beginning behind its last one, so that the load moves on.
  func spares(beside ensemble: Ensemble) -> [Int] {
    let start = (ensemble.bookies.max() ?? 0) + 1
    let turn = (0..<rules.bookies).map { (start + $0) % rules.bookies }
    return turn.filter { isUsable($0) && !ensemble.contains($0) }
  }

  // MARK: Repeats

  private var waitsForAnswers: Bool {
    switch role {
    case .standby, .retired: false
    case .acquiring, .recovering, .recovered, .opening: true
    case .writing(let writer):
      !writer.pending.isEmpty || !silent.isEmpty || writer.isChanging || writer.next != nil || reader != nil
    }
  }

  /// Whether somebody outside waits for what this broker waits for.
  private var isWork: Bool {
    switch role {
    case .standby, .retired: false
    case .acquiring, .recovering, .recovered: isAwaited
    case .opening(_, _, let carried): isAwaited || !carried.isEmpty
    case .writing(let writer): !writer.pending.isEmpty || !writer.waiting.isEmpty || reader != nil
    }
  }

  /// As work where somebody waits: a system that only keeps itself alive may be skipped over.
  mutating func armRetry(into out: inout Out) {
    guard waitsForAnswers else { return }
    let purpose: TimerPurpose = isWork ? .work : .background
    guard retryPurpose == nil || (retryPurpose == .background && purpose == .work) else { return }
    retryPurpose = purpose
    out.arm(.retry, after: BookKeeperTimer.retryInterval, purpose: purpose)
  }

  /// A client asked in vain. Where nobody has the topic it must not depend on heartbeats that somebody takes it.
  mutating func noteClient(into out: inout Out) {
    guard group.runsItself else { return }
    if isServing { isAwaited = true } else { ask(.heartbeat(isServing: false), into: &out) }
  }

  /// Asks again whatever was not answered. Every question can be asked twice.
  private mutating func onRetry(into out: inout Out) {
    let failed = (0..<rules.bookies).filter { overdue.contains($0) && silent.contains($0) }
    overdue = silent
    switch role {
    case .standby, .retired, .recovered: break
    case .acquiring: ask(.takeOwnership, into: &out)
    case .recovering(let recovery): repeatRecovery(recovery, failed, into: &out)
    case .opening(nil, let ensemble, _): create(like: ensemble, into: &out)
    case .opening(let record?, _, _): list(record, into: &out)
    case .writing(let writer): repeatWriting(writer, failed, into: &out)
    }
    if reader != nil {
      reader?.attempts += 1
      readOn(into: &out)
    }
  }

  private mutating func repeatWriting(_ writer: LedgerWriter, _ failed: [Int], into out: inout Out) {
    switch writer.next {
    case nil, .listed: break
    case .creating: create(like: writer.ensemble, into: &out)
    case .listing(let record): list(record, into: &out)
    }
    if let update = writer.update {
      ask(.writeLedger(LedgerRecord(writer.ledger, update.metadata)), into: &out)
      return
    }
    for (place, add) in writer.pending.enumerated() {
      let entry = writer.lac + 1 + place
      let lacking = writeSet(of: entry, writer).subtracting(add.acks, rules.bookies)
      sendAdd(entry, of: writer, to: lacking, into: &out)
    }
    suspect(failed.filter { writer.ensemble.contains($0) }, in: writer.ensemble, into: &out)
  }

  private mutating func repeatRecovery(
    _ recovery: LedgerRecovery, _ failed: [Int], into out: inout Out
  ) {
    switch recovery.phase {
    case .marking, .publishing, .closing:
      ask(.writeLedger(LedgerRecord(recovery.ledger, recovery.metadata)), into: &out)
    case .fencing: sendFences(recovery, into: &out)
    case .reading(let tally):
      let lacking = readSet(of: tally.entry, recovery).subtracting(tally.answered, rules.bookies)
      sendReads(of: tally.entry, recovery, to: lacking, into: &out)
    case .writingBack(let writeBack):
      let lacking = writeBackSet(of: writeBack.entry, recovery).subtracting(writeBack.acks, rules.bookies)
      sendWriteBack(writeBack, recovery, to: lacking, into: &out)
      // With a spare for everybody who is silent, or else patience: giving up would help nobody.
      let ensemble = recovery.metadata.lastFragment.ensemble
      let missing = failed.filter { ensemble.contains($0) }
      if spares(beside: ensemble).count >= missing.count { suspect(missing, in: ensemble, into: &out) }
    }
  }

  /// - Parameter failed: bookies of the ensemble that were silent for a whole interval at least.
  private mutating func suspect(_ failed: [Int], in ensemble: Ensemble, into out: inout Out) {
    guard !failed.isEmpty else { return }
    for bookie in failed {
      suspects.insert(bookie)
      silent.remove(bookie)
      overdue.remove(bookie)
    }
    let spares = spares(beside: ensemble)
    replace(failed, by: spares.count >= failed.count ? Array(spares.prefix(failed.count)) : nil, into: &out)
  }
}
