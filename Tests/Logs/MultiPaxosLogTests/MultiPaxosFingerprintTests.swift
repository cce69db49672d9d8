import LogBench
import LogContract
import Primitives
import Quorums
import Testing

@testable import MultiPaxosLog

/// Changes one field at a time and expects another fingerprint; a field that a list forgets fails the count.
@Suite struct MultiPaxosFingerprintTests {
  typealias Compute = MultiPaxosCompute
  typealias Safekeeper = MultiPaxosSafekeeper
  typealias Wal = MultiPaxosWal

  private static func changed<Value>(_ value: Value, _ change: (inout Value) -> Void) -> Value {
    var value = value
    change(&value)
    return value
  }

  private func check<Value: Fingerprintable>(
    _ value: Value, constant: [String], _ changes: [(String, (inout Value) -> Void)]
  ) {
    let fields = Mirror(reflecting: value).children.compactMap(\.label)
    #expect(fields.filter { !constant.contains($0) } == changes.map(\.0))
    let all = [value.fingerprint] + changes.map { Self.changed(value, $0.1).fingerprint }
    #expect(Set(all).count == all.count, "\(changes.map(\.0))")
  }

  @Test func `every field of a compute is fed`() {
    let compute = MultiPaxosStage().compute("P1")
    check(compute, constant: ["id", "group"], [
      ("membership", { $0.membership.generation = 2 }), ("connection", { $0.connection = 1 }),
      ("phase", { $0.phase = .greeting }), ("isSyncing", { $0.isSyncing = true }), ("term", { $0.term = 2 }),
      ("lastWonTerm", { $0.lastWonTerm = 5 }), ("image", { $0.image = nil }), ("awaitedLsn", { $0.awaitedLsn = 1 }),
      ("greeted", { $0.greeted.insert(1) }), ("greetedTerm", { $0.greetedTerm = 1 }),
      ("peers", { $0.peers[1] = .repairing }),
      (
        "donor",
        {
          let history = MultiPaxosTermHistory()
          $0.donor = .init(safekeeper: MachineID(1), history: history, flushLsn: 1)
        }
      ),
      ("history", { $0.history = MultiPaxosTermHistory() }),
      ("buffer", { $0.buffer.append(MultiPaxosRecord(term: 1, BenchPayload(1))) }),
      ("commitLsn", { $0.commitLsn = 2 }), ("truncateLsn", { $0.truncateLsn = 3 }), ("fetching", { $0.fetching = 1 }),
      ("overdue", { $0.overdue.insert(1) }),
      ("pendingAppends", { $0.pendingAppends = [.init(lsn: 1, request: 1, client: nil)] }),
      ("pendingReads", { $0.pendingReads = [.init(round: 1, request: 1, position: 1, client: nil)] }),
      ("round", { $0.round = 1 }), ("roundAnswered", { $0.roundAnswered = [1, 0, 0] }),
    ])
  }

  @Test func `every field of a safekeeper is fed`() {
    let safekeeper = MultiPaxosStage().safekeeper("A")
    let record = MultiPaxosRecord(term: 1, BenchPayload(1))
    check(
      safekeeper, constant: ["id", "group"],
      [
        ("control", { $0.control.term = 2 }), ("wal", { $0.wal.append(record) }), ("flushLsn", { $0.flushLsn = 2 }),
        ("commitLsn", { $0.commitLsn = 2 }),
        ("overwriting", { $0.overwriting = .init(position: 1, history: MultiPaxosTermHistory()) }),
        ("listeners", { $0.listeners = [] }), ("peerHorizon", { $0.peerHorizon = 2 }),
      ])
    check(
      safekeeper.listeners[0], constant: [],
      [
        ("learner", { $0.learner = MachineID(9) }), ("sent", { $0.sent = 2 }), ("uploaded", { $0.uploaded = 3 }),
      ])
    check(
      MultiPaxosStore(), constant: [],
      [
        ("control", { $0.control.term = 2 }), ("wal", { $0.wal.append(record) }),
        ("membership", { $0.membership = MultiPaxosMembership.none }), ("uploaded", { $0.uploaded.append(record) }),
      ])
    check(
      safekeeper.control, constant: [],
      [
        ("term", { $0.term = 2 }), ("history", { $0.history = MultiPaxosTermHistory() }),
        ("membership", { $0.membership.newMembers = ServerSet() }), ("commitLsn", { $0.commitLsn = 2 }),
      ])
  }

  @Test func `every field of a pageserver, of a storage controller and of its change is fed`() {
    let stage = MultiPaxosStage()
    check(
      stage.pageserver, constant: ["id", "group"],
      [
        ("wal", { $0.wal.append(MultiPaxosRecord(term: 1, BenchPayload(1))) }),
        ("waiting", { $0.waiting = [.init(compute: MachineID(3), connection: 0, lsn: 2)] }),
      ])
    check(
      stage.controller, constant: ["group"],
      [
        ("register", { $0.register.generation = 2 }), ("change", { $0.change = .init(stage: .writing) }),
      ])
    check(
      MultiPaxosStorageController.Change(stage: .writing), constant: [],
      [
        ("stage", { $0.stage = .syncing }), ("done", { $0.done.insert(0) }), ("position", { $0.position.index = 1 }),
        ("term", { $0.term = 1 }), ("source", { $0.source = MachineID(0) }),
      ])
  }

  @Test func `a WAL's fingerprint depends on where it starts, on every record and on their order`() {
    let (one, two) = (MultiPaxosRecord(term: 1, BenchPayload(1)), MultiPaxosRecord(term: 1, BenchPayload(2)))
    let later = MultiPaxosRecord(term: 2, BenchPayload(1))
    let wals = [
      Wal([one, two]), Wal([two, one]), Wal([one]), Wal([later, two]), Wal(start: 2, [one, two]), Wal(),
      Wal(start: 2),
    ]
    #expect(Set(wals.map(\.fingerprint)).count == wals.count)
    var again = Wal([one, two, later])
    again.truncate(from: 3)
    #expect(again == wals[0] && again.fingerprint == wals[0].fingerprint)
    again.overwrite(at: 1, with: [later])
    #expect(again == wals[3])
    again.trim(below: 3)
    #expect(again.start == 2 && again.end == 3 && again[2] == two)
    #expect(!wals.map(\.fingerprint).contains(again.fingerprint))
  }

  @Test func `messages and writes that differ have different fingerprints`() {
    let history = MultiPaxosTermHistory()
    let membership = MultiPaxosMembership(generation: 1, members: ServerSet(first: 3))
    let record = MultiPaxosRecord(term: 1, BenchPayload(1))
    let vote = MultiPaxosVote(connection: 0, generation: 1, term: 1, isGiven: true, flushLsn: 1, history: history)
    let append = MultiPaxosAppend(generation: 1, term: 1, beginLsn: 1, records: [record], commitLsn: 1, round: 0)
    let status = MultiPaxosStatus(generation: 1, term: 1, lastLogTerm: 1, flushLsn: 1)
    let response = MultiPaxosAppendResponse(term: 1, flushLsn: 1, commitLsn: 1, round: 0)
    let elected = MultiPaxosElected(generation: 1, term: 1, startStreamingAt: 1, history: history)
    let messages: [MultiPaxosMessage] = [
      .greeting(connection: 0, membership), .greeting(connection: 1, membership),
      .voteRequest(connection: 0, generation: 1, term: 1), .voteRequest(connection: 0, generation: 1, term: 2),
      .elected(elected), .elected(Self.changed(elected) { $0.startStreamingAt = 2 }), .append(append),
      .append(Self.changed(append) { $0.round = 1 }), .append(Self.changed(append) { $0.records = [] }),
      .append(Self.changed(append) { $0.commitLsn = 2 }), .fetch(term: 1, from: 1, to: 2),
      .acceptorGreeting(connection: 0, membership, term: 1), .acceptorGreeting(connection: 0, membership, term: 2),
      .voteResponse(vote), .voteResponse(Self.changed(vote) { $0.isGiven = false }),
      .voteResponse(Self.changed(vote) { $0.flushLsn = 2 }), .appendResponse(response),
      .appendResponse(Self.changed(response) { $0.flushLsn = 2 }),
      .appendResponse(Self.changed(response) { $0.commitLsn = 2 }), .fetched(term: 1, from: 1, [record]),
      .append(Self.changed(append) { $0.truncateLsn = 2 }), .trimmed(term: 1, below: 2), .trimmed(term: 1, below: 3),
      .feedback(uploadedLsn: 1), .feedback(uploadedLsn: 2),
      .getWal(from: 1), .getWal(from: 2), .walChunk(from: 1, [record]), .getBasebackup(connection: 0, lsn: nil),
      .getBasebackup(connection: 0, lsn: 1), .basebackup(connection: 0, MultiPaxosImage(wal: Wal([record]))),
      .basebackup(connection: 0, MultiPaxosImage()), .confSwitch(membership), .confQuery(generation: 1),
      .confStatus(status), .confStatus(Self.changed(status) { $0.lastLogTerm = 2 }), .bumpTerm(membership, term: 1),
      .pullTimeline(membership, from: MachineID(0)), .pullTimeline(membership, from: MachineID(1)), .timelineRequest,
      .timeline(history, Wal()), .timeline(history, Wal([record])), .client(.read(request: 1, from: 1)),
    ]
    #expect(Set(messages.map(\.fingerprint)).count == messages.count)
    let control = MultiPaxosControlFile(membership: membership)
    let writes: [MultiPaxosWrite] = [
      .control(control, candidate: nil), .control(control, candidate: MachineID(1)),
      .adoption(control, truncatingFrom: 1), .adoption(control, truncatingFrom: 2), .records(at: 1, [record]),
      .records(at: 2, [record]), .timeline(control, Wal()), .membership(membership),
      .trimming(below: 1), .trimming(below: 2), .upload(at: 1, [record]), .upload(at: 2, [record]),
    ]
    #expect(Set(writes.map(\.fingerprint)).count == writes.count)
  }
}
