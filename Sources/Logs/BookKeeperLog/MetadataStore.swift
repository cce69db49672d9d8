import MachineContract
public import Primitives
import Quorums

/// What the metadata store keeps.
public struct MetadataContents: Equatable, Sendable, Fingerprintable {
  /// Ledger 1 first.
  public internal(set) var ledgers: [LedgerMetadata] = []
  public internal(set) var chain = LedgerChain()
  public internal(set) var owner: MachineID?

  public init() {}

  /// Nil for a ledger that was never created.
  public subscript(ledger: LedgerID) -> LedgerMetadata? {
    ledger >= 1 && Int(ledger) <= ledgers.count ? ledgers[Int(ledger) - 1] : nil
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(ledgers)
    fingerprinter.feed(chain)
    fingerprinter.feed(owner)
  }
}

/// The service that agrees on metadata: registers that are compared and set, and sessions.
///
/// It stands for a replicated service (ZooKeeper, etcd, Oxia) whose own consensus is taken for granted: each request is
/// one atomic step, durable when it is answered. It can be down, and then comes up with everything but its sessions.
public struct MetadataStore: Equatable, Sendable {
  typealias Out = Outbox<BookKeeperMachine>

  public let id: MachineID
  public let group: BookKeeperGroup
  public internal(set) var contents: MetadataContents
  /// Who was heard of lately. All of them and constant where no time passes.
  var liveBookies: ServerSet

  init(id: MachineID, group: BookKeeperGroup, contents: MetadataContents) {
    self.id = id
    self.group = group
    self.contents = contents
    liveBookies = group.allBookies
  }

  /// After a restart everybody gets a whole session's time to be heard of.
  func start(into out: inout Out) {
    guard group.runsItself else { return }
    for position in 0..<group.configuration.bookies { armSession(of: group.bookie(position), into: &out) }
    if let owner = contents.owner { armSession(of: owner, into: &out) }
  }

  mutating func onMessage(_ message: BookKeeperMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .ask(let request): onRequest(request, from: sender, into: &out)
    case .add, .added, .fence, .fenced, .readEntry, .entryRead, .answer, .client: break
    }
  }

  private mutating func onRequest(_ request: MetadataRequest, from sender: MachineID, into out: inout Out) {
    switch request {
    case .takeOwnership: takeOwnership(sender, into: &out)
    case .writeLedger(let record): writeLedger(record, from: sender, into: &out)
    case .createLedger(let ensemble):
      contents.ledgers.append(LedgerMetadata(ensemble: ensemble))
      commit(into: &out)
      let record = LedgerRecord(LedgerID(contents.ledgers.count), LedgerMetadata(ensemble: ensemble))
      answer(.ledgerCreated(record), to: sender, into: &out)
    case .writeChain(let chain): writeChain(chain, from: sender, into: &out)
    case .readChain(let ticket): answer(.chain(contents.chain, ticket), to: sender, into: &out)
    case .readLedger(let ledger):
      guard let metadata = contents[ledger] else { return }
      answer(.ledger(LedgerRecord(ledger, metadata)), to: sender, into: &out)
    case .countLedgers: answer(.ledgers(below: LedgerID(contents.ledgers.count) + 1), to: sender, into: &out)
    case .heartbeat(let isServing): onHeartbeat(isServing, from: sender, into: &out)
    }
  }

  private func answer(_ answer: MetadataAnswer, to sender: MachineID, into out: inout Out) {
    out.send(.answer(answer), to: sender)
  }

  private func commit(into out: inout Out) { out.commit(.metadata(contents)) }

  // MARK: Registers

  private mutating func writeLedger(_ record: LedgerRecord, from sender: MachineID, into out: inout Out) {
    guard let current = contents[record.ledger] else { return }
    if group.configuration.metadataCAS, record.metadata.version != current.version + 1 {
      answer(.ledgerConflict(LedgerRecord(record.ledger, current)), to: sender, into: &out)
      return
    }
    contents.ledgers[Int(record.ledger) - 1] = record.metadata
    commit(into: &out)
    answer(.ledgerWritten(record), to: sender, into: &out)
  }

  private mutating func writeChain(_ chain: LedgerChain, from sender: MachineID, into out: inout Out) {
    if group.configuration.chainCAS, chain.version != contents.chain.version + 1 {
      answer(.chainConflict(contents.chain), to: sender, into: &out)
      return
    }
    contents.chain = chain
    commit(into: &out)
    answer(.chainWritten(chain), to: sender, into: &out)
  }

  /// Nothing that a broker writes later depends on being the owner: ownership only keeps two from trying at once.
  private mutating func takeOwnership(_ broker: MachineID, into out: inout Out) {
    if contents.owner != broker {
      contents.owner = broker
      commit(into: &out)
    }
    if group.runsItself { armSession(of: broker, into: &out) }
    let last = contents.chain.links.suffix(2).compactMap { link in
      contents[link.ledger].map { LedgerRecord(link.ledger, $0) }
    }
    answer(.owned(contents.chain, last: last), to: broker, into: &out)
  }

  // MARK: Sessions

  private mutating func onHeartbeat(_ isServing: Bool, from sender: MachineID, into out: inout Out) {
    armSession(of: sender, into: &out)
    if let position = group.position(ofBookie: sender) {
      liveBookies.insert(position)
      return
    }
    // An owner that says it does not serve has started again, or has given up.
    if contents.owner == sender, !isServing { giveUpOwnership(into: &out) }
    answer(.session(owner: contents.owner, bookies: liveBookies), to: sender, into: &out)
  }

  mutating func onTimer(_ timer: BookKeeperTimer, into out: inout Out) {
    guard case .session(let machine) = timer else { return }
    if let position = group.position(ofBookie: machine) {
      liveBookies.remove(position)
    } else if contents.owner == machine {
      giveUpOwnership(into: &out)
      // Whoever does not hear of it hears with its next heartbeat.
      for broker in group.fronts where broker != machine {
        answer(.session(owner: nil, bookies: liveBookies), to: broker, into: &out)
      }
    }
  }

  private mutating func giveUpOwnership(into out: inout Out) {
    contents.owner = nil
    commit(into: &out)
  }

  private func armSession(of machine: MachineID, into out: inout Out) {
    out.arm(.session(machine), after: BookKeeperTimer.sessionLength, purpose: .background)
  }
}

extension MetadataStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(contents)
    fingerprinter.feed(liveBookies)
  }
}
