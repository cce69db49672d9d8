import LogBench
import LogContract
import MachineContract
import Primitives
import Quorums
import Testing

@testable import BookKeeperLog

/// Changes one field at a time and expects another fingerprint; a field that a list forgets fails the count.
@Suite struct BookKeeperFingerprintTests {
  private static let group = BookKeeperGroup(BookKeeperConfiguration(), brokers: 2, runsItself: true)
  private static let ensemble = Ensemble([0, 1, 2], isStriped: false)
  private static let record = LedgerRecord(1, LedgerMetadata(ensemble: ensemble))
  private static let append = TakenAppend(request: 1, payload: BenchPayload(1), client: nil)

  private func check<Value: Fingerprintable>(
    _ plain: Value, constant: [String] = [], _ changes: [(String, (inout Value) -> Void)]
  ) {
    let fields = Mirror(reflecting: plain).children.compactMap(\.label)
    #expect(Set(fields) == Set(constant + changes.map(\.0)))
    var fingerprints = [plain.fingerprint]
    for (name, change) in changes {
      var changed = plain
      change(&changed)
      #expect(!fingerprints.contains(changed.fingerprint), "\(name)")
      fingerprints.append(changed.fingerprint)
    }
  }

  @Test func `every field of a broker is fed`() {
    check(
      Broker(id: Self.group.broker(0), group: Self.group), constant: ["id", "group"],
      [
        ("role", { $0.role = .retired }), ("chain", { $0.chain.version = 1 }),
        ("reads", { $0.reads = [ReadTicket(request: 1, from: 1, client: nil)] }),
        (
          "reader",
          { $0.reader = ChainReader(ticket: ReadTicket(request: 1, from: 1, client: nil), stretches: []) }
        ),
        ("owner", { $0.owner = Self.group.broker(1) }), ("registered", { $0.registered.remove(0) }),
        ("suspects", { $0.suspects.insert(0) }), ("silent", { $0.silent.insert(0) }),
        ("overdue", { $0.overdue.insert(0) }), ("isAwaited", { $0.isAwaited = true }),
        ("retryPurpose", { $0.retryPurpose = .work }),
      ])
  }

  /// What only a group that runs itself uses must not tell states apart where nothing ever changes it.
  @Test func `what a broker knows of time is constant on the bench, and not fed`() {
    let group = BookKeeperGroup(BookKeeperConfiguration(), brokers: 2, runsItself: false)
    let plain = Broker(id: group.broker(0), group: group)
    var other = plain
    other.silent.insert(0)
    #expect(plain.fingerprint == other.fingerprint)
  }

  @Test func `every field of a writer is fed`() {
    check(
      LedgerWriter(Self.record), constant: ["ledger"],
      [
        ("metadata", { $0.metadata.version = 1 }), ("lac", { $0.lac = 0 }),
        ("pending", { $0.pending = [PendingAdd(append: Self.append)] }), ("waiting", { $0.waiting = [Self.append] }),
        ("update", { $0.update = .close(Self.record.metadata) }), ("next", { $0.next = .creating }),
      ])
    check(
      PendingAdd(append: Self.append),
      [
        ("append", { $0.append.request = 2 }), ("acks", { $0.acks.insert(0) }),
        ("isAnswered", { $0.isAnswered = true }),
      ])
    check(
      Self.append,
      [
        ("request", { $0.request = 2 }), ("payload", { $0.payload = BenchPayload(2) }),
        ("client", { $0.client = MachineID(9) }),
      ])
  }

  @Test func `every field of a recovery is fed`() {
    check(
      LedgerRecovery(Self.record, rest: []), constant: ["ledger", "frozen", "attempt", "rest"],
      [("metadata", { $0.metadata.lastEntry = 3 }), ("phase", { $0.phase = .closing })])
    let plain = LedgerRecovery(Self.record, rest: [])
    var others = [plain, LedgerRecovery(Self.record, rest: [Self.record])]
    for phase: LedgerRecovery.Phase in [
      .fencing(answered: ServerSet(), lac: -1), .fencing(answered: ServerSet(first: 1), lac: -1),
      .fencing(answered: ServerSet(), lac: 0), .reading(Tally(0)), .reading(Tally(1)),
      .writingBack(WriteBack(0, BenchPayload(1))), .writingBack(WriteBack(1, BenchPayload(1))),
      .publishing(WriteBack(0, BenchPayload(1)), fresh: ServerSet()), .closing,
    ] {
      var other = plain
      other.phase = phase
      others.append(other)
    }
    #expect(Set(others.map(\.fingerprint)).count == others.count)
    check(
      Tally(0), constant: ["entry"],
      [
        ("payload", { $0.payload = BenchPayload(1) }), ("stored", { $0.stored.insert(0) }),
        ("missing", { $0.missing.insert(0) }), ("unknown", { $0.unknown.insert(0) }),
      ])
    check(
      WriteBack(0, BenchPayload(1)), constant: ["entry", "payload"], [("acks", { $0.acks.insert(0) })])
  }

  @Test func `every field of auto-recovery is fed`() {
    let audit = LedgerAudit(lost: ServerSet(first: 1), spares: ServerSet(first: 2))
    let repair = FragmentRepair(record: Self.record, place: 0, lost: 0, spare: 3)
    check(
      AutoRecovery(id: MachineID(7), group: Self.group), constant: ["id", "group"],
      [("audit", { $0.audit = audit }), ("absent", { $0.absent.insert(0) })])
    check(
      audit, constant: ["lost", "spares"], [("end", { $0.end = 2 }), ("phase", { $0.phase = .examining(1) })])
    var audits = [audit, LedgerAudit(lost: ServerSet(first: 2), spares: ServerSet(first: 2))]
    audits.append(LedgerAudit(lost: ServerSet(first: 1), spares: ServerSet(first: 3)))
    let others = [(1, 0, 3), (0, 1, 3), (0, 0, 4)].map {
      FragmentRepair(record: Self.record, place: $0.0, lost: $0.1, spare: $0.2)
    }
    for phase: LedgerAudit.Phase in [
      .examining(1), .examining(2), .reading(repair, 0, missing: ServerSet()),
      .reading(repair, 1, missing: ServerSet()), .reading(repair, 0, missing: ServerSet(first: 1)),
      .writing(repair, 0, BenchPayload(1)), .writing(repair, 1, BenchPayload(1)),
      .writing(repair, 0, BenchPayload(2)), .publishing(repair),
    ] + others.map({ .publishing($0) }) {
      var other = audit
      other.phase = phase
      audits.append(other)
    }
    #expect(Set(audits.map(\.fingerprint)).count == audits.count)
  }

  @Test func `every field of metadata is fed`() {
    check(
      LedgerMetadata(ensemble: Self.ensemble),
      [
        ("status", { $0.status = .closed }), ("fragments", { $0.replace(0, by: 3, from: 0) }),
        ("lastEntry", { $0.lastEntry = 0 }), ("version", { $0.version = 1 }),
      ])
    check(
      LedgerChain([1]),
      [("links", { $0.links.append(.init(2)) }), ("version", { $0.version = 1 })])
    check(
      LedgerChain.Link(1), [("ledger", { $0.ledger = 2 }), ("entries", { $0.entries = 0 })])
    check(
      MetadataContents(),
      [
        ("ledgers", { $0.ledgers = [Self.record.metadata] }), ("chain", { $0.chain = LedgerChain([1]) }),
        ("owner", { $0.owner = MachineID(0) }),
      ])
    check(
      MetadataStore(id: MachineID(6), group: Self.group, contents: MetadataContents()),
      constant: ["id", "group"],
      [("contents", { $0.contents.owner = MachineID(4) }), ("liveBookies", { $0.liveBookies.remove(0) })])
  }

  @Test func `every field of a bookie is fed`() {
    check(
      Bookie(id: MachineID(0), group: Self.group), constant: ["id", "group"],
      [("journal", { $0.journal.limboEnd = 1 }), ("isLost", { $0.isLost = true })])
    check(
      BookieStore(),
      [
        ("ledgers", { $0.absorb(.fence(1)) }), ("limboEnd", { $0.limboEnd = 1 }),
        ("hasCookie", { $0.hasCookie = false }),
      ])
    var stores: [BookieStore] = []
    for writes: [BookieWrite] in [
      [], [.fence(1)], [.entry(ledger: 1, entry: 0, lac: -1, BenchPayload(1))],
      [.entry(ledger: 1, entry: 1, lac: -1, BenchPayload(1))], [.entry(ledger: 1, entry: 0, lac: -1, BenchPayload(2))],
      [.entry(ledger: 1, entry: 0, lac: 0, BenchPayload(1))], [.entry(ledger: 2, entry: 0, lac: -1, BenchPayload(1))],
      [.entry(ledger: 1, entry: 0, lac: -1, BenchPayload(1)), .fence(1)], [.limbo(below: 2)],
    ] {
      var store = BookieStore()
      for write in writes { store.absorb(write) }
      stores.append(store)
    }
    #expect(Set(stores.map(\.fingerprint)).count == stores.count)
  }

  @Test func `a bookie's entries are the same in whatever order they came`() {
    var (one, other) = (BookieStore(), BookieStore())
    let writes = (0..<5).map { BookieWrite.entry(ledger: 1, entry: $0, lac: -1, BenchPayload(UInt8($0) + 1)) }
    for write in writes { one.absorb(write) }
    for write in writes.reversed() { other.absorb(write) }
    #expect(one == other && one.fingerprint == other.fingerprint && one[1]?[3] == BenchPayload(4))
  }

  @Test func `messages that differ have different fingerprints`() {
    let read = LedgerRead(ledger: 1, entry: 0, fences: true, attempt: 1)
    let add = LedgerAdd(ledger: 1, entry: 0, lac: -1, payload: BenchPayload(1), isRecovery: false)
    var messages: [BookKeeperMessage] = [
      .added(ledger: 1, entry: 0, isFenced: false), .added(ledger: 1, entry: 0, isFenced: true),
      .added(ledger: 1, entry: 1, isFenced: false), .added(ledger: 2, entry: 0, isFenced: false),
      .fence(ledger: 1, attempt: 1), .fence(ledger: 1, attempt: 2), .fence(ledger: 2, attempt: 1),
      .fenced(ledger: 1, lac: 0, attempt: 1), .fenced(ledger: 1, lac: 1, attempt: 1),
      .fenced(ledger: 1, lac: 0, attempt: 2), .entryRead(read, .missing), .entryRead(read, .unknown),
      .entryRead(read, .stored(BenchPayload(1))), .client(.read(request: 1, from: 1)),
    ]
    for change: (inout LedgerAdd) -> Void in [
      { _ in }, { $0.ledger = 2 }, { $0.entry = 1 }, { $0.lac = 0 }, { $0.payload = BenchPayload(2) },
      { $0.isRecovery = true },
    ] {
      var other = add
      change(&other)
      messages.append(.add(other))
    }
    for change: (inout LedgerRead) -> Void in [
      { _ in }, { $0.ledger = 2 }, { $0.entry = 1 }, { $0.fences = false }, { $0.attempt = 2 },
    ] {
      var other = read
      change(&other)
      messages.append(.readEntry(other))
    }
    let ticket = ReadTicket(request: 1, from: 1, client: nil)
    let requests: [MetadataRequest] = [
      .takeOwnership, .writeLedger(Self.record), .createLedger(Self.ensemble), .writeChain(LedgerChain()),
      .readChain(ticket), .readLedger(1), .readLedger(2), .countLedgers, .heartbeat(isServing: true),
      .heartbeat(isServing: false),
    ]
    messages += requests.map { .ask($0) }
    let answers: [MetadataAnswer] = [
      .owned(LedgerChain(), last: []), .owned(LedgerChain(), last: [Self.record]), .ledgerWritten(Self.record),
      .ledgerWritten(LedgerRecord(2, Self.record.metadata)), .ledgerConflict(Self.record),
      .ledgerCreated(Self.record), .chainWritten(LedgerChain()), .chainWritten(LedgerChain([1])),
      .chainConflict(LedgerChain()), .chain(LedgerChain(), ticket), .ledger(Self.record),
      .ledgers(below: 1), .session(owner: nil, bookies: ServerSet()),
      .session(owner: MachineID(4), bookies: ServerSet()), .session(owner: nil, bookies: ServerSet(first: 1)),
    ]
    messages += answers.map { .answer($0) }
    #expect(Set(messages.map(\.fingerprint)).count == messages.count)
  }

  @Test func `bookies can be exchanged: a state and its image have one canonical fingerprint`() {
    func after(lost: Int) -> UInt64 {
      var stage = BookKeeperStage([("bookies", "3")])
      stage.append(1)
      stage.lose(1, bookies: [lost])
      stage.settle()
      return Renaming.all(ofFirst: 3).map { renaming in
        var fingerprinter = Fingerprinter(renaming: renaming)
        fingerprinter.feed(stage.cluster)
        fingerprinter.feed(stage.laws)
        return fingerprinter.value
      }.min() ?? 0
    }
    #expect(after(lost: 1) == after(lost: 2) && after(lost: 2) == after(lost: 3))
  }
}
