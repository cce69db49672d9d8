import BookKeeperLog
import LogContract
import LogPictures
import LogViews
import Primitives
import VirtualLog

/// Describes a BookKeeper log: bookies (storage servers), their metadata store, the topic's broker and a standby.
struct BookKeeperDescriptor: LogDescriptor {
  typealias M = BookKeeperMachine

  /// The time allowed for recovery: a session timeout (400 ms), plus a broker takeover's retries or two replica audits.
  static let settlingTime = SimDuration.seconds(2)

  private let group: BookKeeperGroup

  init(_ configuration: BookKeeperConfiguration, first: MachineID) {
    group = BookKeeperGroup(configuration, first: first, brokers: 2, runsItself: true)
  }

  func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    BookKeeperPicture(group, of: cluster, word: word).picture { ledger in
      committed.last(inSegment: UInt64(ledger)).map { EntryID($0 & 0xFFFF_FFFF) - 1 } ?? -1
    }
  }

  static func status(of machine: M, on disk: M.Store) -> String? {
    switch machine {
    case .bookie(let bookie): if case .bookie(let disk) = disk { bookie.words(disk) } else { nil }
    case .broker(let broker): broker.words
    case .metadataStore(let store): store.contents.words(store.group)
    case .autoRecovery(let recovery): recovery.words
    }
  }
}

extension BookKeeperDescriptor: LogletHost {
  init(hosting loglets: VirtualLogConfiguration, first: MachineID) {
    let size = loglets.logServers
    var rules = BookKeeperConfiguration()
    // Opening a ledger needs `size` running bookies (storage servers), so add one more to tolerate one being down.
    (rules.bookies, rules.ensemble, rules.writeQuorum) = (min(size + 1, 9), size, size)
    (rules.ackQuorum, rules.fsync) = (loglets.majority, loglets.fsync)
    self.init(rules, first: first)
  }

  var machineCount: Int { group.machineCount }
  var endpoints: [MachineID] { group.fronts }

  static func copies(in machine: M) -> [StoredCopy]? {
    if case .bookie(let bookie) = machine { bookie.journal.copies } else { nil }
  }
  static func copies(on disk: M.Store) -> [StoredCopy]? {
    if case .bookie(let disk) = disk { disk.copies } else { nil }
  }
  static func role(of machine: M) -> String { "BookKeeper \(caseName(of: machine))" }

  func kind(of timer: M.Timer, running: (MachineID) -> M?) -> HostTimerKind {
    switch timer {
    case .session(let machine): .session(machine)
    // Heartbeats only decide which broker owns the topic, so they do not matter while a running broker owns it.
    case .heartbeat where endpoints.contains { running($0)?.isWriter == true }: .idle
    case .heartbeat, .retry, .audit: .routine
    }
  }
}

extension BookKeeperMachine {
  fileprivate var isWriter: Bool { if case .broker(let broker) = self { broker.writer != nil } else { false } }
}

extension BookieStore {
  fileprivate var copies: [StoredCopy] {
    ledgers.flatMap { held in held.entries.map { (observedIndex(held.ledger, $0.id), $0.payload) } }
  }
}

// MARK: - Status

extension Bookie {
  fileprivate func words(_ disk: BookieStore) -> String {
    guard journal.hasCookie else { return "a new disk, out of service" }
    let ledgers = journal.ledgers.map { held in
      let entries = held.entries.last.map { "0..\($0.id)" } ?? "-"
      let synced = UInt64(disk[held.ledger]?.entries.count ?? 0)
      return "L\(held.ledger) \(entries) confirmed \(held.lac)" + durable(synced, of: UInt64(held.entries.count))
        + (held.isFenced ? " fenced" : "")
    }
    return ledgers.isEmpty ? "empty" : ledgers.joined(separator: "; ")
  }
}

extension Broker {
  fileprivate var words: String {
    switch role {
    case .standby: "standby"
    case .acquiring: "asks for the topic"
    case .recovering(let recovery): "recovers L\(recovery.ledger)"
    case .recovered: "has closed every ledger"
    case .opening(let record, _, _): "opens \(record.map { "L\($0.ledger)" } ?? "a ledger")"
    case .writing(let writer): "writes L\(writer.ledger) confirmed \(writer.lac) last \(writer.lastPushed)"
    case .retired: "lost the topic"
    }
  }
}

extension MetadataContents {
  fileprivate func words(_ group: BookKeeperGroup) -> String {
    let owner = owner.map(group.name(of:)) ?? "nobody"
    let ledgers = chain.links.map { link in
      let bookies = self[link.ledger].map { $0.lastFragment.ensemble.set.numbers } ?? "-"
      let end =
        switch self[link.ledger]?.status {
        case .open?: "open"
        case .inRecovery?: "in recovery"
        case .closed?: "0..\(self[link.ledger]?.lastEntry ?? -1)"
        case nil: "gone"
        }
      return "L\(link.ledger) \(end) on \(bookies)"
    }
    return "\(owner) owns \(ledgers.joined(separator: "; "))"
  }
}
