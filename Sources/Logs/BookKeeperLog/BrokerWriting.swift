import LogContract
import MachineContract
import Primitives
import Quorums

// The normal path: entry ids, adds, acknowledgements in order, LAC.
extension Broker {
  /// Entries of a ledger before its writer rolls by itself, in a group that runs itself.
  static var entriesPerLedger: Int { 1_000 }

  mutating func onAppend(_ append: TakenAppend, into out: inout Out) {
    switch role {
    case .writing(var writer):
      // A client that heard nothing repeats its request: it is on its way already.
      guard !writer.holds(append) else { return }
      writer.waiting.append(append)
      role = .writing(writer)
      push(into: &out)
    case .opening(let record, let ensemble, let carried):
      guard !carried.contains(append) else { return }
      role = .opening(record, ensemble, carried: carried + [append])
    case .standby, .acquiring, .recovering, .recovered, .retired:
      turnAway(append.request, client: append.client, into: &out)
    }
  }

  /// Sends what waits, as far as the window reaches.
  mutating func push(into out: inout Out) {
    guard case .writing(var writer) = role, !writer.isChanging else { return }
    while writer.pending.count < rules.inflight, !writer.waiting.isEmpty {
      writer.pending.append(PendingAdd(append: writer.waiting.removeFirst()))
      sendAdd(writer.lastPushed, of: writer, to: writeSet(of: writer.lastPushed, writer), into: &out)
    }
    role = .writing(writer)
  }

  /// Every pending entry belongs to the last fragment.
  func writeSet(of entry: EntryID, _ writer: LedgerWriter) -> ServerSet {
    group.writeSet(of: entry, in: writer.metadata.lastFragment)
  }

  mutating func sendAdd(
    _ entry: EntryID, of writer: LedgerWriter, to bookies: ServerSet, into out: inout Out
  ) {
    let add = LedgerAdd(
      ledger: writer.ledger, entry: entry, lac: writer.lac,
      payload: writer.pending[entry - writer.lac - 1].append.payload, isRecovery: false)
    send(.add(add), to: bookies, into: &out)
  }

  mutating func onAdded(
    _ ledger: LedgerID, _ entry: EntryID, isFenced: Bool, from sender: MachineID, into out: inout Out
  ) {
    guard let bookie = group.position(ofBookie: sender) else { return }
    switch role {
    case .writing(var writer):
      guard writer.ledger == ledger else { return }
      if isFenced {
        // Somebody recovers the ledger. Whether it finds what is pending is unknown, and another bookie would not help.
        retire(into: &out)
        return
      }
      let place = entry - writer.lac - 1
      guard writer.pending.indices.contains(place), writeSet(of: entry, writer).contains(bookie) else { return }
      guard !writer.pending[place].acks.contains(bookie) else { return }
      writer.pending[place].acks.insert(bookie)
      role = .writing(writer)
      confirm(into: &out)
    case .recovering(let recovery):
      if recovery.ledger == ledger, !isFenced { onWrittenBack(entry, by: bookie, recovery, into: &out) }
    case .standby, .acquiring, .recovered, .opening, .retired: break
    }
  }

  /// Advances the LAC over everything that has an ack quorum, and answers.
  mutating func confirm(into out: inout Out) {
    guard case .writing(var writer) = role, !writer.isChanging else { return }
    while let first = writer.pending.first, first.acks.count >= rules.ackQuorum {
      writer.pending.removeFirst()
      writer.lac += 1
      if !first.isAnswered { answer(first.append, as: writer.lac, of: writer.ledger, into: &out) }
    }
    if !rules.ackInOrder {
      for place in writer.pending.indices where writer.pending[place].acks.count >= rules.ackQuorum {
        guard !writer.pending[place].isAnswered else { continue }
        writer.pending[place].isAnswered = true
        answer(writer.pending[place].append, as: writer.lac + 1 + place, of: writer.ledger, into: &out)
      }
    }
    role = .writing(writer)
    push(into: &out)
    if group.runsItself, writer.lac + 1 >= Self.entriesPerLedger { roll(into: &out) }
  }

  private func answer(
    _ append: TakenAppend, as entry: EntryID, of ledger: LedgerID, into out: inout Out
  ) {
    let index = observedIndex(ledger, entry)
    lazy var fingerprint = append.payload.fingerprint
    out.observe(detail: .committed(index: index, epoch: UInt64(ledger), entry: fingerprint))
    out.observe(detail: .acknowledged(request: append.request, index: index, entry: fingerprint))
    guard let client = append.client else { return }
    let position = chain.entries(before: ledger) + UInt64(entry) + 1
    out.send(.client(.appended(request: append.request, index: position)), to: client)
  }
}
