import LogBench
import LogContract
import Primitives
import Quorums
import Testing

@testable import VirtualLog

/// Changes one field at a time and expects another fingerprint; a field that the list forgets fails the count.
@Suite struct VirtualLogFingerprintTests {
  typealias Server = LogServer
  typealias App = AppServer

  private static let group = VirtualLogGroup(VirtualLogConfiguration(), clients: 3)
  private static let loglet = group.firstChain.last
  private static let request = AppendID(client: nil, number: 1)
  private static let entry = VirtualLogEntry(request: request, payload: BenchPayload.x)

  private static var server: Server {
    Server(id: MachineID(0), group: group, store: LogServerStore(disk: 0))
  }

  private static var app: App { App(id: MachineID(0), group: group, logServer: server) }

  private static func changed<Value>(_ value: Value, _ change: (inout Value) -> Void) -> Value {
    var value = value
    change(&value)
    return value
  }

  /// Every stored field but those that are constant over a run, or named with the reason.
  private static func check<Value: Fingerprintable>(
    _ plain: Value, unfed: [String], _ changes: [(String, (inout Value) -> Void)]
  ) {
    let fields = Mirror(reflecting: plain).children.compactMap(\.label)
    #expect(Set(fields) == Set(unfed + changes.map(\.0)))
    let fingerprints = [plain.fingerprint] + changes.map { changed(plain, $0.1).fingerprint }
    #expect(Set(fingerprints).count == fingerprints.count)
  }

  @Test func `every field of a LogServer is fed`() {
    // Answers to the own app server are gone by the end of a step.
    Self.check(Self.server, unfed: ["id", "group", "ownAnswers"], [
      ("memory", { $0.memory.disk = 1 }),
      ("knownTails", { $0.raiseKnownTail(of: Self.loglet.id, to: 1) }),
      ("sequencers", { $0.sequencers = [Sequencer(Self.loglet)] }),
      ("dealers", { $0.dealers = [Dealer(Self.loglet)] }),
    ])
  }

  @Test func `every field of a dealer is fed`() {
    // The history stands for whose turn each append was.
    Self.check(
      Dealer(Self.loglet), unfed: ["loglet", "turns"],
      [
        ("outstanding", { $0.outstanding = [.init(entry: Self.entry, asker: MachineID(0))] }),
        ("tails", { $0.tails = [1] }), ("history", { $0.deal(Self.request) }),
      ])
  }

  @Test func `every field of a sequencer is fed`() {
    // Where appends stand follows from the copy on the same machine.
    Self.check(Sequencer(Self.loglet), unfed: ["loglet", "positions"], [
      ("next", { $0.next = 1 }),
      ("outstanding", {
        $0.outstanding = [Sequencer.Outstanding(position: 0, request: Self.request, asker: MachineID(0))]
      }),
      ("knownTail", { $0.knownTail = 1 }), ("sealed", { $0.sealed.insert(1) }),
    ])
  }

  @Test func `every field of an app server is fed`() {
    let change = Reconfiguration(
      expected: 1, servers: nil, home: .logServers, step: .sealing(tail: nil), round: 0, reports: [], disks: [])
    Self.check(Self.app, unfed: ["id", "group"], [
      ("logServer", { $0.logServer?.memory.disk = 1 }), ("chain", { $0.chain.version = 2 }),
      ("isStale", { $0.isStale = true }),
      ("appends", { $0.appends = [PendingAppend(entry: Self.entry, loglet: nil)] }),
      ("reads", { $0.reads = [PendingRead(request: 1, from: 1, client: nil)] }),
      ("tailCheck", { $0.tailCheck = TailCheck(round: 1) }),
      ("shared", { _ = $0.shared.read() }), ("round", { $0.round = 1 }),
      ("change", { $0.change = change }), ("learner", { $0.learner.goal = 1 }), ("trimGoal", { $0.trimGoal = 1 }),
      ("archives", { $0.archives = true }),
      ("edit", { $0.edit = ChainEdit(expected: 1, next: Self.group.firstChain, copy: nil) }),
      ("isWaiting", { $0.isWaiting = true }),
    ])
  }

  @Test func `every field of a reconfiguration is fed`() {
    let plain = Reconfiguration(
      expected: 1, servers: nil, home: .logServers, step: .sealing(tail: nil), round: 0, reports: [nil, nil, nil],
      disks: [0, 0, 0])
    var fingerprints = [plain.fingerprint]
    let steps: [Reconfiguration.Step] = [
      .sealing(tail: 0), .tails(isSealed: true), .tails(isSealed: false), .fetching(tail: 1),
      .repairing(tail: 1, from: 0, [Self.entry]), .repairing(tail: 1, from: 0, []), .installing(Self.group.firstChain),
    ]
    for step in steps { fingerprints.append(Self.changed(plain) { $0.step = step }.fingerprint) }
    fingerprints.append(Self.changed(plain) { $0.round = 1 }.fingerprint)
    fingerprints.append(Self.changed(plain) { $0.disks[1] = 1 }.fingerprint)
    for (tail, known, sealed) in [(1, 0, false), (0, 1, false), (0, 0, true)] as [(UInt64, UInt64, Bool)] {
      let report = TailReport(localTail: tail, knownTail: known, isSealed: sealed)
      fingerprints.append(Self.changed(plain) { $0.reports[1] = report }.fingerprint)
    }
    #expect(Set(fingerprints).count == fingerprints.count)
  }

  @Test func `messages and writes that differ have different fingerprints`() {
    typealias Message = VirtualLogMessage
    let (id, address) = (Self.loglet.id, Self.loglet.address(at: 0))
    let other = LogletID(version: 2, creator: MachineID(1))
    let report = TailReport(localTail: 1, knownTail: 0, isSealed: true)
    let messages: [Message] = [
      .append(Self.loglet, Self.entry), .appended(id, Self.request, position: 0),
      .appended(other, Self.request, position: 0),
      .appended(id, Self.request, position: 1), .refused(id, Self.request), .store(address, from: 0, [], knownTail: 0),
      .store(address, from: 1, [], knownTail: 0), .store(address, from: 0, [Self.entry], knownTail: 0),
      .store(address, from: 0, [], knownTail: 1), .stored(id, .isSealed), .stored(id, .conflict),
      .stored(id, .gap(localTail: 1)), .stored(id, .ok(from: 0, through: 1)), .stored(id, .ok(from: 1, through: 1)),
      .seal(address), .tailQuery(address, round: 1), .tailQuery(address, round: 2), .tail(id, report, round: nil),
      .tail(id, report, round: 1), .read(address, from: 0, to: 1), .read(address, from: 1, to: 1),
      .entries(id, from: 0, [], knownTail: 0), .entries(id, from: 0, [Self.entry], knownTail: 0),
      .trimmed(id, before: 1), .repair(address, from: 0, []), .repaired(id, localTail: 1), .foreignDisk(id, disk: 1),
      .trim(address, before: 1), .backUp(address, from: 0, []), .backedUp(id), .getChain,
      .setChain(Self.group.firstChain, expected: 1), .setChain(Self.group.firstChain, expected: 2),
      .chain(Self.group.firstChain, .current), .chain(Self.group.firstChain, .conflict),
      .client(.read(request: 1, from: 1)),
    ]
    #expect(Set(messages.map(\.fingerprint)).count == messages.count)
    let writes: [VirtualLogWrite] = [
      .format(disk: 0), .format(disk: 1), .entries(address, from: 0, []), .entries(address, from: 1, []),
      .entries(address, from: 0, [Self.entry]), .seal(address), .trim(address, before: 1),
      .chain(Self.group.firstChain),
    ]
    #expect(Set(writes.map(\.fingerprint)).count == writes.count)
  }
}
