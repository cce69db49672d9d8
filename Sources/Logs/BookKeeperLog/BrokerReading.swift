import LogContract
import MachineContract
import Primitives
import Quorums

/// A client's read on its way through the ledgers of the list, entry by entry.
struct ChainReader: Equatable, Sendable {
  let ticket: ReadTicket
  /// Ledgers still to be read, the current one first, with what each has to give. None is empty.
  var stretches: [Stretch]
  /// Of the current ledger; nil until it is known.
  var metadata: LedgerMetadata?
  /// Entries of the current window, sorted; those before are in `done`.
  var found: [BookieLedger.Entry] = []
  var done: [Payload] = []
  /// How often the window was asked for: each time the next bookie of a write set.
  var attempts = 0

  struct Stretch: Equatable, Sendable {
    let ledger: LedgerID
    var entries: ClosedRange<EntryID>
  }

  /// Entries asked for at a time.
  static var windowSize: Int { 64 }

  var window: ClosedRange<EntryID>? {
    guard let entries = stretches.first?.entries else { return nil }
    return entries.lowerBound...min(entries.upperBound, entries.lowerBound + Self.windowSize - 1)
  }
}

extension ChainReader: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(ticket)
    fingerprinter.feed(stretches.count)
    for stretch in stretches {
      fingerprinter.feed(UInt64(stretch.ledger))
      fingerprinter.feed(stretch.entries.lowerBound)
      fingerprinter.feed(stretch.entries.upperBound)
    }
    fingerprinter.feed(metadata)
    fingerprinter.feed(found)
    fingerprinter.feed(done)
    fingerprinter.feed(attempts)
  }
}

// Reads: the tail from the owner, the entries from any bookie of their write sets.
extension Broker {
  /// An owner may have lost the topic without knowing, so it asks whether its ledger is still the last before it tells
  /// where the topic ends. Nobody acknowledges anything beyond a ledger before a later one is listed.
  mutating func onReadRequest(_ ticket: ReadTicket, into out: inout Out) {
    guard writer != nil else {
      turnAway(ticket.request, client: ticket.client, into: &out)
      return
    }
    if !reads.contains(ticket) { reads.append(ticket) }
    ask(.readChain(ticket), into: &out)
  }

  mutating func onChainRead(_ current: LedgerChain, _ ticket: ReadTicket, into out: inout Out) {
    guard let writer, let place = reads.firstIndex(of: ticket) else { return }
    if current.version < chain.version {
      // Read before this broker listed its ledger.
      ask(.readChain(ticket), into: &out)
      return
    }
    let isOurs: Bool =
      switch writer.next {
      case .listing(let record), .listed(let record): current.last == writer.ledger || current.last == record.ledger
      case nil, .creating: current.last == writer.ledger
      }
    reads.remove(at: place)
    guard isOurs else {
      retire(into: &out)
      turnAway(ticket.request, client: ticket.client, into: &out)
      return
    }
    out.observe(.readAnswered(request: ticket.request, tail: observedIndex(writer.ledger, writer.lac)))
    guard ticket.client != nil else { return }
    // One at a time; a client whose read was passed over asks again.
    guard reader == nil || reader?.ticket.client == ticket.client else { return }
    beginReading(ticket, through: writer, into: &out)
  }

  private mutating func beginReading(
    _ ticket: ReadTicket, through writer: LedgerWriter, into out: inout Out
  ) {
    var stretches: [ChainReader.Stretch] = []
    var before = 0
    for link in chain.links {
      let isOwn = link.ledger == writer.ledger
      let count = isOwn ? writer.lac + 1 : link.entries ?? 0
      let first = max(0, Int(clamping: ticket.from) - 1 - before)
      if first < count { stretches.append(.init(ledger: link.ledger, entries: first...(count - 1))) }
      before += count
      if isOwn { break }
    }
    reader = ChainReader(ticket: ticket, stretches: stretches)
    readOn(into: &out)
  }

  /// Asks for the current window, or for the metadata that tells whom to ask; answers the client once all is there.
  mutating func readOn(into out: inout Out) {
    guard var reader, let client = reader.ticket.client else { return }
    guard let stretch = reader.stretches.first, let window = reader.window else {
      self.reader = nil
      let ticket = reader.ticket
      out.send(.client(.entries(request: ticket.request, from: ticket.from, reader.done)), to: client)
      return
    }
    if reader.metadata == nil, let writer, writer.ledger == stretch.ledger { reader.metadata = writer.metadata }
    self.reader = reader
    guard let metadata = reader.metadata else {
      ask(.readLedger(stretch.ledger), into: &out)
      return
    }
    for entry in window where !reader.found.contains(where: { $0.id == entry }) {
      let bookies = group.writeSet(of: entry, in: metadata.fragment(of: entry))
      let question = LedgerRead(ledger: stretch.ledger, entry: entry, fences: false, attempt: 0)
      out.send(.readEntry(question), to: group.bookie(pick(entry + reader.attempts, of: bookies)))
    }
  }

  private func pick(_ turn: Int, of bookies: ServerSet) -> Int {
    let positions = (0..<rules.bookies).filter { bookies.contains($0) }
    return positions[turn % positions.count]
  }

  mutating func onLedgerRead(_ record: LedgerRecord, into out: inout Out) {
    guard var reader, reader.metadata == nil, reader.stretches.first?.ledger == record.ledger else { return }
    reader.metadata = record.metadata
    self.reader = reader
    readOn(into: &out)
  }

  mutating func onEntryRead(
    _ question: LedgerRead, _ content: EntryContent, from sender: MachineID, into out: inout Out
  ) {
    guard let bookie = group.position(ofBookie: sender) else { return }
    if question.attempt > 0 {
      onRecoveryRead(question, content, by: bookie, into: &out)
      return
    }
    // A bookie that lacks the entry is passed over when the retry timer fires.
    guard var reader, let stretch = reader.stretches.first, stretch.ledger == question.ledger,
      let window = reader.window, window.contains(question.entry), case .stored(let payload) = content,
      !reader.found.contains(where: { $0.id == question.entry })
    else { return }
    let place = reader.found.firstIndex { $0.id > question.entry } ?? reader.found.count
    reader.found.insert(.init(id: question.entry, payload: payload), at: place)
    out.observe(detail: .read(index: observedIndex(question.ledger, question.entry), entry: payload.fingerprint))
    let isComplete = reader.found.count == window.count
    if isComplete { advance(&reader, past: window) }
    self.reader = reader
    if isComplete { readOn(into: &out) }
  }

  private func advance(_ reader: inout ChainReader, past window: ClosedRange<EntryID>) {
    reader.done += reader.found.map(\.payload)
    reader.found.removeAll()
    reader.attempts = 0
    let stretch = reader.stretches[0]
    if window.upperBound == stretch.entries.upperBound {
      reader.stretches.removeFirst()
      reader.metadata = nil
    } else {
      reader.stretches[0].entries = (window.upperBound + 1)...stretch.entries.upperBound
    }
  }

  mutating func turnReadsAway(into out: inout Out) {
    let tickets = reads
    reads.removeAll()
    reader = nil
    for ticket in tickets { turnAway(ticket.request, client: ticket.client, into: &out) }
  }
}
