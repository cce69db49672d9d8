import LogContract
import MachineContract
public import Primitives
import Quorums

/// What a broker is to the topic.
public enum BrokerRole: Equatable, Sendable {
  /// It never had the topic in this life.
  case standby
  /// It asked for the topic.
  case acquiring
  indirect case recovering(LedgerRecovery)
  /// Every ledger of the list is closed. `ensemble` is the last one's.
  case recovered(Ensemble)
  /// A new ledger is created, then listed; nil until it is created. Appends wait for it.
  indirect case opening(LedgerRecord?, Ensemble, carried: [TakenAppend])
  indirect case writing(LedgerWriter)
  /// It lost the topic, or gave up. What it had not confirmed stays without an answer: it may yet be read.
  case retired
}

/// A broker: the owner of the topic, or one that could become it. It holds the ledger client and the managed ledger,
/// and has no durable state.
///
/// Owner: `BookKeeperMachine`. The phases are extensions: taking over and opening ledgers (`BrokerChain`), recovery
/// (`BrokerRecovery`), writing (`BrokerWriting`), changes of ensembles and closing (`BrokerChanges`), reading
/// (`BrokerReading`), suspicion and repeats (`BrokerPatience`).
public struct Broker: Equatable, Sendable {
  typealias Out = Outbox<BookKeeperMachine>

  public let id: MachineID
  public let group: BookKeeperGroup
  public internal(set) var role = BrokerRole.standby
  /// The ledger list as this broker last read or wrote it; empty where it has not got the topic.
  public internal(set) var chain = LedgerChain()
  /// Reads that wait to hear whether this broker still has the topic.
  var reads: [ReadTicket] = []
  var reader: ChainReader?

  // What a broker knows in a group that runs itself; constant in others.
  /// Who owns the topic, as far as is known.
  var owner: MachineID?
  /// Bookies with a session.
  var registered: ServerSet
  /// Bookies that left an ensemble because they were silent, and were not heard since.
  var suspects = ServerSet()
  /// Bookies that were asked something and said nothing since.
  var silent = ServerSet()
  /// Those that were silent when the retry timer last fired.
  var overdue = ServerSet()
  /// A client waits for this broker to get the topic, or to open a ledger.
  var isAwaited = false
  /// What the retry timer is armed for; nil while it is not.
  var retryPurpose: TimerPurpose?

  var rules: BookKeeperConfiguration { group.configuration }

  init(id: MachineID, group: BookKeeperGroup) {
    self.id = id
    self.group = group
    registered = group.allBookies
  }

  public var writer: LedgerWriter? {
    switch role {
    case .writing(let writer): writer
    case .standby, .acquiring, .recovering, .recovered, .opening, .retired: nil
    }
  }

  public var recovery: LedgerRecovery? {
    switch role {
    case .recovering(let recovery): recovery
    case .standby, .acquiring, .recovered, .opening, .writing, .retired: nil
    }
  }

  /// Whether it has the topic, or works on getting it.
  public var isServing: Bool {
    switch role {
    case .standby, .retired: false
    case .acquiring, .recovering, .recovered, .opening, .writing: true
    }
  }

  mutating func step(_ input: Input<BookKeeperMachine>, into out: inout Out) {
    switch input {
    case .start: start(into: &out)
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .timer(let timer): onTimer(timer, into: &out)
    case .invoke(let operation): onOperation(operation, into: &out)
    case .persisted, .chosen: preconditionFailure("a broker writes nothing and leaves nothing open")
    }
    if group.runsItself { armRetry(into: &out) }
  }

  private mutating func start(into out: inout Out) {
    if let writer { out.observe(.becameLeader(epoch: UInt64(writer.ledger))) }
    if group.runsItself { beat(into: &out) }
  }

  private mutating func onOperation(_ operation: BookKeeperOperation, into out: inout Out) {
    switch operation {
    case .append(let request, let payload):
      onAppend(TakenAppend(request: request, payload: payload, client: nil), into: &out)
    case .read(let request, let position):
      onReadRequest(ReadTicket(request: request, from: position, client: nil), into: &out)
    case .takeOver: takeOver(into: &out)
    case .openLedger:
      if case .recovered(let ensemble) = role { open(like: ensemble, carrying: [], into: &out) }
    case .roll: roll(into: &out)
    case .replace(let failed, let spare):
      guard let failed = group.position(ofBookie: failed) else { return }
      replace([failed], by: spare.flatMap { group.position(ofBookie: $0) }.map { [$0] }, into: &out)
    case .restore: break
    }
  }

  private mutating func onMessage(
    _ message: BookKeeperMessage, from sender: MachineID, into out: inout Out
  ) {
    if let bookie = group.position(ofBookie: sender) { heard(bookie) }
    switch message {
    case .added(let ledger, let entry, let isFenced):
      onAdded(ledger, entry, isFenced: isFenced, from: sender, into: &out)
    case .fenced(let ledger, let lac, let attempt): onFenced(ledger, lac, attempt, from: sender, into: &out)
    case .entryRead(let read, let content): onEntryRead(read, content, from: sender, into: &out)
    case .answer(let answer): onAnswer(answer, into: &out)
    case .client(.append(let request, let payload)):
      onAppend(TakenAppend(request: request, payload: payload, client: sender), into: &out)
    case .client(.read(let request, let position)):
      onReadRequest(ReadTicket(request: request, from: position, client: sender), into: &out)
    case .client(.appended), .client(.entries), .client(.redirected): break
    case .add, .fence, .readEntry, .ask: break
    }
  }

  private mutating func onAnswer(_ answer: MetadataAnswer, into out: inout Out) {
    switch answer {
    case .owned(let chain, let last): onOwned(chain, last, into: &out)
    case .ledgerWritten(let record): onLedgerWritten(record, into: &out)
    case .ledgerConflict(let record): onLedgerConflict(record, into: &out)
    case .ledgerCreated(let record): onLedgerCreated(record, into: &out)
    case .chainWritten(let chain): onChainWritten(chain, into: &out)
    case .chainConflict(let chain): onChainConflict(chain, into: &out)
    case .chain(let chain, let ticket): onChainRead(chain, ticket, into: &out)
    case .ledger(let record): onLedgerRead(record, into: &out)
    case .session(let owner, let bookies): onSession(owner, bookies, into: &out)
    case .ledgers: break
    }
  }

  private mutating func onLedgerWritten(_ record: LedgerRecord, into out: inout Out) {
    switch role {
    case .writing(let writer):
      guard writer.ledger == record.ledger, writer.update?.metadata == record.metadata else { return }
      finishUpdate(of: writer, into: &out)
    case .recovering(let recovery):
      guard recovery.ledger == record.ledger, recovery.metadata == record.metadata else { return }
      onRecoveryWritten(recovery, into: &out)
    case .standby, .acquiring, .recovered, .opening, .retired: break
    }
  }

  private mutating func onLedgerConflict(_ record: LedgerRecord, into out: inout Out) {
    switch role {
    case .writing(let writer):
      if writer.ledger == record.ledger { onUpdateConflict(record.metadata, of: writer, into: &out) }
    case .recovering(let recovery):
      if recovery.ledger == record.ledger { onRecoveryConflict(record, recovery, into: &out) }
    case .standby, .acquiring, .recovered, .opening, .retired: break
    }
  }

  // MARK: Small things that every phase needs

  func ask(_ request: MetadataRequest, into out: inout Out) { out.send(.ask(request), to: group.metadataStore) }

  /// Sends to bookies in the order of their positions.
  mutating func send(_ message: BookKeeperMessage, to bookies: ServerSet, into out: inout Out) {
    for position in 0..<rules.bookies where bookies.contains(position) {
      out.send(message, to: group.bookie(position))
    }
    if group.runsItself { silent = silent.union(bookies) }
  }

  /// Has nothing of the topic from here on.
  mutating func retire(into out: inout Out) {
    role = .retired
    chain = LedgerChain()
    silent.removeAll()
    overdue.removeAll()
    isAwaited = false
    turnReadsAway(into: &out)
  }

  /// Nothing was appended by this request here.
  mutating func turnAway(_ request: UInt64, client: MachineID?, into out: inout Out) {
    guard let client else {
      out.observe(.rejected(request: request))
      return
    }
    noteClient(into: &out)
    out.send(.client(.redirected(request: request, hint: owner == id ? nil : owner)), to: client)
  }
}

extension Broker: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(role)
    fingerprinter.feed(chain)
    fingerprinter.feed(reads)
    fingerprinter.feed(reader)
    guard group.runsItself else { return }
    fingerprinter.feed(owner)
    fingerprinter.feed(registered)
    fingerprinter.feed(suspects)
    fingerprinter.feed(silent)
    fingerprinter.feed(overdue)
    fingerprinter.feed(isAwaited)
    fingerprinter.feed(retryPurpose.map { UInt64($0.rawValue) })
  }
}

extension BrokerRole: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .standby: fingerprinter.feed(1 as UInt64)
    case .acquiring: fingerprinter.feed(2 as UInt64)
    case .recovering(let recovery):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(recovery)
    case .recovered(let ensemble):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(ensemble)
    case .opening(let record, let ensemble, let carried):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(record)
      fingerprinter.feed(ensemble)
      fingerprinter.feed(carried)
    case .writing(let writer):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(writer)
    case .retired: fingerprinter.feed(7 as UInt64)
    }
  }
}
