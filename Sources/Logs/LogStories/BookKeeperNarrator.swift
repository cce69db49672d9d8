import BookKeeperLog
import LogContract
import MachineContract
import Primitives
import Text

/// Tells of ledgers: who owns the topic, and how a ledger is written, fenced, recovered and closed.
struct BookKeeperNarrator: LogNarrator {
  typealias M = BookKeeperMachine
  typealias Step = ReplicaStep<M>

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .bookie: .stores
    case .broker: .orders
    case .metadataStore: .keepsMetadata
    case .autoRecovery: .uses
    }
  }

  func events(in step: Step) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.bookie(let old), .bookie(let new)): events(in: step, from: old, to: new)
    case (.broker(let old), .broker(let new)): events(in: step, from: old, to: new)
    case (.metadataStore(let old), .metadataStore(let new)): events(in: step, from: old, to: new)
    case (.autoRecovery(let old), _): events(in: step, of: old)
    case (.bookie, _), (.broker, _), (.metadataStore, _): []
    }
  }

  func timeout(_ timer: BookKeeperTimer, of machine: M) -> String? {
    switch (timer, machine) {
    case (.session(let other), .metadataStore(let store)):
      let matters = other == store.contents.owner || store.group.position(ofBookie: other) != nil
      return matters ? "session expiry of \(name(other))" : nil
    case (.retry, .broker(let broker)): return broker.writer?.pending.isEmpty == false ? "add timeout" : nil
    case (.session, _), (.retry, _), (.heartbeat, _), (.audit, _): return nil
    }
  }

  // MARK: States

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .bookie(let bookie): return state(of: bookie.journal)
    case .broker(let broker): return state(of: broker)
    case .metadataStore(let store):
      let (owner, ledger) = (store.contents.owner, store.contents.chain.last)
      let status = ledger.flatMap { store.contents[$0] }.map { metadata in
        switch metadata.status {
        case .open: "open"
        case .inRecovery: "in recovery"
        case .closed: "closed"
        }
      }
      let details = [owner.map { "owner \(name($0))" } ?? "no owner", ledger.map { "ledger \($0)" }, status]
      return ReplicaState("metadata", details.compactMap { $0 }, epoch: ledger.map { UInt64($0) })
    case .autoRecovery(let recovery): return ReplicaState("replicator", [recovery.isIdle ? "idle" : "checks copies"])
    }
  }

  private func state(of journal: BookieStore) -> ReplicaState {
    guard journal.hasCookie else { return ReplicaState("bookie", ["new disk", "out of service"]) }
    guard let held = journal.ledgers.last else { return ReplicaState("bookie", ["empty"]) }
    let refusal = held.isFenced ? ["fenced"] : held.ledger < journal.limboEnd ? ["in limbo"] : []
    let details = ["ledger \(held.ledger)"] + refusal + [counted(held.entries.count, "entry", "entries")]
    return ReplicaState("bookie", details, epoch: UInt64(held.ledger))
  }

  private func state(of broker: Broker) -> ReplicaState {
    switch broker.role {
    case .standby: return ReplicaState("standby")
    case .acquiring: return ReplicaState("taking over")
    case .recovering(let recovery):
      let phase = recovery.isWritingBack ? "writes back" : String(recovery.words.prefix(while: \.isLetter))
      return ReplicaState("recovering", ["ledger \(recovery.ledger)", phase], epoch: UInt64(recovery.ledger))
    case .recovered: return ReplicaState("owner", ["no ledger yet"])
    case .opening(let record, _, _): return ReplicaState("owner", [record == nil ? "opens a ledger" : "lists a ledger"])
    case .writing(let writer):
      let bookies = writer.ensemble.bookies.map { name(broker.group.bookie($0)) }.joined(separator: " ")
      let ensemble =
        writer.ensemble.bookies.count > 4 ? "\(writer.ensemble.bookies.count) bookies" : bookies
      return ReplicaState(
        "writer", ["ledger \(writer.ledger)", ensemble, "\(writer.lac + 1) confirmed"], epoch: UInt64(writer.ledger),
        isOrderer: true)
    case .retired: return ReplicaState("retired")
    }
  }

  // MARK: Labels

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .add(let add): MessageLabel(.data, "\(add.isRecovery ? "write back" : "add") \(list(entries: [add.payload]))")
    case .added(_, let entry, isFenced: false): MessageLabel(.data, "stored entry \(entry)")
    case .added(_, _, isFenced: true): MessageLabel(.control, "refused: fenced")
    case .fence(let ledger, _): MessageLabel(.control, "fence ledger \(ledger)")
    case .fenced(_, let lac, _): MessageLabel(.control, "fenced, \(lac < 0 ? "no LAC" : "LAC \(lac)")")
    // No ledger has the number 0: a broker reads it to learn whether a suspected bookie answers again.
    case .readEntry(let read) where read.ledger == 0: MessageLabel(.routine, "probe")
    case .entryRead(let read, _) where read.ledger == 0: MessageLabel(.control, "back in service")
    case .readEntry(let read): MessageLabel(.data, "\(read.fences ? "fence and read" : "read") entry \(read.entry)")
    case .entryRead(_, .stored(let payload)): MessageLabel(.data, "has \(list(entries: [payload]))")
    case .entryRead(let read, .missing): MessageLabel(.data, "no entry \(read.entry)")
    case .entryRead(let read, .unknown): MessageLabel(.data, "entry \(read.entry) may be lost")
    case .ask(let request): label(of: request)
    case .answer(let answer): label(of: answer)
    case .client(let message): label(ofClient: message)
    }
  }

  private func label(of request: MetadataRequest) -> MessageLabel {
    switch request {
    case .takeOwnership: MessageLabel(.control, "take the topic")
    case .writeLedger(let record):
      switch record.metadata.status {
      case .open: MessageLabel(.control, "change ensemble")
      case .inRecovery: MessageLabel(.control, "mark ledger \(record.ledger) in recovery")
      case .closed: MessageLabel(.control, "set ledger \(record.ledger) closed")
      }
    case .createLedger: MessageLabel(.control, "create a ledger")
    case .writeChain(let chain): MessageLabel(.control, "list ledger \(chain.last ?? 0)")
    case .readChain: MessageLabel(.control, "which ledger is last?")
    case .readLedger(let ledger): MessageLabel(.control, "where is ledger \(ledger)?")
    case .countLedgers: MessageLabel(.control, "how many ledgers?")
    case .heartbeat: MessageLabel(.routine, "heartbeat")
    }
  }

  private func label(of answer: MetadataAnswer) -> MessageLabel {
    switch answer {
    case .owned: MessageLabel(.control, "topic granted")
    case .ledgerWritten(let record):
      switch record.metadata.status {
      case .open: MessageLabel(.control, "ensemble changed")
      case .inRecovery: MessageLabel(.control, "ledger \(record.ledger) in recovery")
      case .closed: MessageLabel(.control, "ledger \(record.ledger) closed")
      }
    case .ledgerConflict(let record): MessageLabel(.control, "conflict on ledger \(record.ledger)")
    case .ledgerCreated(let record): MessageLabel(.control, "ledger \(record.ledger) created")
    case .chainWritten(let chain): MessageLabel(.control, "ledger \(chain.last ?? 0) listed")
    case .chainConflict: MessageLabel(.control, "conflict on the list")
    case .chain(let chain, _): MessageLabel(.control, "ledger \(chain.last ?? 0) is last")
    case .ledger(let record): MessageLabel(.control, "bookies of ledger \(record.ledger)")
    case .ledgers(let end): MessageLabel(.control, counted(Int(end) - 1, "ledger"))
    case .session(let owner?, _): MessageLabel(.routine, "owner is \(name(owner))")
    case .session(nil, _): MessageLabel(.control, "topic has no owner")
    }
  }

  // MARK: Words

  /// By name, or by their number where the names would not fit into a sentence.
  func list(bookies: [MachineID]) -> String { bookies.count > 3 ? "\(bookies.count) bookies" : list(bookies.sorted()) }

  /// `b3 by b4`.
  func exchange(from old: Ensemble, to new: Ensemble, in group: BookKeeperGroup) -> String {
    let pairs = zip(old.bookies, new.bookies).filter { $0 != $1 }
    guard pairs.count == 1 else { return counted(pairs.count, "bookie") }
    return "\(name(group.bookie(pairs[0].0))) by \(name(group.bookie(pairs[0].1)))"
  }
}

extension ReplicaStep<BookKeeperMachine> {
  var adds: [(add: LedgerAdd, to: MachineID)] {
    sent.compactMap { if case .add(let add) = $0.message { (add, $0.to) } else { nil } }
  }

  /// The metadata that it asks the store to write.
  var ledgerWrite: LedgerRecord? {
    for case (.ask(.writeLedger(let record)), _) in sent { return record }
    return nil
  }
}
