import LogContract
import MachineContract
import Primitives
import Quorums

// The managed ledger: a topic is a list of ledgers, of which one is written. Taking over, opening, rolling.
extension Broker {
  /// The owner of a settled group.
  mutating func own(_ record: LedgerRecord, in chain: LedgerChain) {
    self.chain = chain
    owner = id
    role = .writing(LedgerWriter(record))
  }

  // MARK: Taking over

  mutating func takeOver(into out: inout Out) {
    guard !isServing else { return }
    role = .acquiring
    ask(.takeOwnership, into: &out)
  }

  mutating func onOwned(_ chain: LedgerChain, _ last: [LedgerRecord], into out: inout Out) {
    guard case .acquiring = role else { return }
    self.chain = chain
    owner = id
    let ensemble = last.last?.metadata.lastFragment.ensemble ?? group.firstEnsemble
    recover(rules.chainCloseFirst ? Array(last.suffix(rules.fenceLastN)) : [], ensemble, into: &out)
  }

  /// Recovers what is not closed of these ledgers, oldest first.
  ///
  /// - Parameter ensemble: of the last ledger.
  mutating func recover(_ records: [LedgerRecord], _ ensemble: Ensemble, into out: inout Out) {
    var rest = records
    while let record = rest.first {
      rest.removeFirst()
      guard record.metadata.status == .closed else {
        mark(record, rest: rest, into: &out)
        return
      }
      chain.note(record.ledger, lastEntry: record.metadata.lastEntry)
    }
    role = .recovered(ensemble)
    if group.runsItself { open(like: ensemble, carrying: [], into: &out) }
  }

  // MARK: Opening a ledger

  mutating func open(like ensemble: Ensemble, carrying carried: [TakenAppend], into out: inout Out) {
    role = .opening(nil, ensemble, carried: carried)
    create(like: ensemble, into: &out)
  }

  /// Asks for a ledger on the bookies of the last one; where some of them are out of service, on others. Waits where
  /// too few are in service.
  mutating func create(like ensemble: Ensemble, into out: inout Out) {
    var new = ensemble
    for failed in ensemble.bookies where !isUsable(failed) {
      guard let spare = spares(beside: new).first else {
        askSuspects(into: &out)
        return
      }
      new.replace(failed, by: spare)
    }
    ask(.createLedger(new), into: &out)
  }

  mutating func onLedgerCreated(_ record: LedgerRecord, into out: inout Out) {
    guard !chain.contains(record.ledger) else { return }
    switch role {
    case .opening(nil, let ensemble, let carried):
      role = .opening(record, ensemble, carried: carried)
      list(record, into: &out)
    case .writing(var writer):
      guard case .creating = writer.next else { return }
      writer.next = .listing(record)
      role = .writing(writer)
      list(record, into: &out)
    case .opening, .standby, .acquiring, .recovering, .recovered, .retired: break
    }
  }

  func list(_ record: LedgerRecord, into out: inout Out) { ask(.writeChain(chain(with: record.ledger)), into: &out) }

  private func chain(with ledger: LedgerID) -> LedgerChain {
    var next = chain
    next.links.append(LedgerChain.Link(ledger))
    next.version += 1
    return next
  }

  mutating func onChainWritten(_ written: LedgerChain, into out: inout Out) {
    guard let record = recordBeingListed, written.version == chain.version + 1, written.last == record.ledger
    else { return }
    finishListing(into: &out)
  }

  /// Somebody else changed the list, or this broker did and never heard of it.
  mutating func onChainConflict(_ current: LedgerChain, into out: inout Out) {
    guard let record = recordBeingListed, current.version > chain.version else { return }
    if current.last == record.ledger { finishListing(into: &out) } else { retire(into: &out) }
  }

  private var recordBeingListed: LedgerRecord? {
    switch role {
    case .opening(let record, _, _): record
    case .writing(let writer):
      switch writer.next {
      case .listing(let record): record
      case nil, .creating, .listed: nil
      }
    case .standby, .acquiring, .recovering, .recovered, .retired: nil
    }
  }

  /// The ledger is part of the topic. Only now may it be written.
  private mutating func finishListing(into out: inout Out) {
    guard let record = recordBeingListed else { return }
    chain = chain(with: record.ledger)
    switch role {
    case .opening(_, _, let carried): write(record, carrying: carried, into: &out)
    case .writing(var writer):
      writer.next = .listed(record)
      role = .writing(writer)
      closeIfNextIsListed(into: &out)
    case .standby, .acquiring, .recovering, .recovered, .retired: break
    }
  }

  mutating func write(_ record: LedgerRecord, carrying carried: [TakenAppend], into out: inout Out) {
    role = .writing(LedgerWriter(record, waiting: carried))
    isAwaited = false
    out.observe(.becameLeader(epoch: UInt64(record.ledger)))
    push(into: &out)
  }

  // MARK: Rolling

  /// Goes on in a new ledger: closes this one at its LAC, and appends what was not confirmed to the next one. With
  /// `pre_append` the next one is listed first.
  mutating func roll(into out: inout Out) {
    guard case .writing(var writer) = role, !writer.isChanging, writer.next == nil else { return }
    guard rules.preAppend else {
      close(into: &out)
      return
    }
    writer.next = .creating
    role = .writing(writer)
    create(like: writer.ensemble, into: &out)
  }

  mutating func closeIfNextIsListed(into out: inout Out) {
    guard case .writing(let writer) = role, !writer.isChanging, case .listed = writer.next else { return }
    close(into: &out)
  }

  /// The writer's ledger is closed.
  mutating func goOn(after writer: LedgerWriter, into out: inout Out) {
    chain.note(writer.ledger, lastEntry: writer.lac)
    out.observe(.sealed(epoch: UInt64(writer.ledger)))
    let carried = writer.pending.filter { !$0.isAnswered }.map(\.append) + writer.waiting
    switch writer.next {
    case .listed(let record): write(record, carrying: carried, into: &out)
    case .listing(let record):
      role = .opening(record, writer.ensemble, carried: carried)
    case .creating: role = .opening(nil, writer.ensemble, carried: carried)
    case nil: open(like: writer.ensemble, carrying: carried, into: &out)
    }
  }
}
