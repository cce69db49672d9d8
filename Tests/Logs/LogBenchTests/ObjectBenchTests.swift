import ClusterModel
import LogContract
import LogPictures
import LogViews
import MachineContract
import ObjectLog
import Primitives
import Testing

@testable import LogBench

/// Method: each ablation is a script with its control; what needs timers runs in uniform time.
@Suite struct ObjectBenchTests {
  private static let stored = "B1: append a; B1: flush; settle B1, O;"
  private static let committed = stored + "settle;"

  private static let cards = [
    Card(
      name: "O-A1", kind: .objectLog, setup: "brokers=2 reconfigurations=1", weakened: "condemn_first=off",
      script: "docs/stories/object-collected.steps", breaks: ["O-I1", "C1", "C3"],
      control: ["M -> B1: Condemned o1", "B1 -> O: Put o3 [a]", "client: a is acknowledged at 1"]),
    Card(
      name: "O-A2", kind: .objectLog, setup: "brokers=2 drops=1 duplicates=1", weakened: "dedup=broker",
      script: "docs/stories/object-twice.steps", breaks: ["C7"], control: ["M -> B2: Committed o2: at 1"]),
    Card(
      name: "O-A3", kind: .objectLog, setup: "brokers=2 clients=1 appends=2 duplicates=1",
      weakened: "sequence_check=off",
      script:
        "B1: append a; B2: append b; B1: flush; B2: flush; settle B2, O, M; settle; B2: append b; B2: flush; settle",
      breaks: ["O-I3"], control: ["M -> B2: Committed o2: out of order", "client: b is acknowledged at 2"]),
    Card(
      name: "O-A4", kind: .objectLog, setup: "brokers=2 compaction=on reconfigurations=1",
      weakened: "swap_before_delete=off",
      script: committed + "B1: compact; settle B1, M; settle B1, O; settle; B1: delete o1; settle",
      breaks: ["O-I1", "C1"], control: ["M: synced swap for o3", "O: synced deletion of o1"]),
    Card(
      name: "O-A5", kind: .objectLog, setup: "brokers=2 compaction=on reconfigurations=1",
      weakened: "retry_missing=off",
      script: committed + "B2: read; settle B2, M; B1: compact; settle B1, M, O; B1: delete o1; settle B1, O; settle",
      breaks: ["O-I4"], control: ["O -> B2: Gone o1", "B2 -> O: Get o3", "B2 reads a at 1"]),
    Card(
      name: "O-A6", kind: .objectLog, setup: "brokers=2 reads=2", weakened: "tail_from=cache",
      script: "B2: read; settle;" + committed + "B2: read; settle", breaks: ["C6"], control: ["B2 reads a at 1"]),
    Card(
      name: "O-A7", kind: .objectLog, setup: "brokers=2 unsynced-crashes=1 duplicates=1", weakened: "service_sync=off",
      script: stored + "deliver B1, M; M: crashes and loses; M: restarts; B2: append a; B2: flush; settle",
      breaks: ["C1", "C4"], control: ["M: restarts", "client: a is acknowledged at 1"]),
    Card(
      name: "O-A8", kind: .objectLog, setup: "brokers=2", weakened: "ack=put",
      script: stored + "B2: read; settle B2, M; settle", breaks: ["O-I5"],
      control: ["client: a read is answered up to 0", "client: a is acknowledged at 1"]),
    Card(
      name: "O-A8, order", kind: .objectLog, setup: "brokers=2 appends=2", weakened: "ack=put",
      script: stored + "B2: append b; B2: flush; settle B2, O, M; settle", breaks: ["C5"],
      control: ["client: b is acknowledged at 1", "client: a is acknowledged at 2"]),
    Card(
      name: "a forgotten verdict", kind: .objectLog, setup: "brokers=2 unsynced-crashes=1 reconfigurations=1",
      weakened: "service_sync=off",
      script: stored + "B2: collect; settle B2, O; B2 -> M: Condemn; M: crashes and loses; M: restarts; settle B1, M",
      breaks: ["O-I6"], control: ["client: a is acknowledged at 1"]),
  ]

  @Test(arguments: cards) func `a rule left out breaks what its card says`(_ card: Card) throws { try card.check() }

  @Test(arguments: [
    ("brokers=1 clients=1 appends=2 reads=0", "commit_in_order=off", "sequence_check=off", "O-I3"),
    ("brokers=1 reads=0 duplicates=1", "commit_once=off", "idempotence=off", "C7"),
  ])
  func `two rules mask each other`(_ setup: String, _ first: String, _ second: String, _ law: String) throws {
    for alone in [first, second] {
      #expect(try Card.search(.objectLog, "\(setup) \(alone)", .exhaustive).verdict == .pass)
    }
    #expect(try Card.search(.objectLog, "\(setup) \(first) \(second)", .exhaustive).brokenLaws.contains(law))
  }

  /// The first read asks the store for o1 and hears that it is gone. The second has found it in the cache meanwhile.
  @Test func `an object that is gone for one read is still there for another`() throws {
    var order = Card.order(.objectLog, "brokers=2 compaction=on appends=2 reads=2 reconfigurations=1")
    let steps =
      Self.stored + "B1 -> M: Commit; M: synced; B2: append b; B2: flush; settle B2, O, M;"
      + "B1: read; B1 -> M: Find; M -> B1: Found; M -> B1: Committed; B1: read; B1 -> M: Find; M -> B1: Found;"
      + "B2: compact; settle B2, O, M; B2: delete o1; settle B2, O; settle B1, O"
    order.script = BenchScript(steps.replacing(";", with: "\n"), name: "two reads")
    let report = try order.carryOut(crew: OneByOne()) { _ in true }
    #expect(report.finding.verdict == .pass && report.trace.contains("O -> B1: Gone o1"))
    #expect(report.trace.contains("B1 reads a at 1"))
  }

  @Test func `random schedules with every tolerated fault`() throws {
    let faults = "crashes=1 unsynced-crashes=1 wipes=1 pauses=1 drops=1 duplicates=2 partitions=1"
    let finding = try Card.search(
      .objectLog, "trim=on compaction=on appends=3 reads=2 reconfigurations=3 \(faults)", .seeds(20))
    #expect(finding.verdict == .pass && finding.acknowledging > 5)
  }

  @Test func `what is acknowledged without a position cannot be refused for its number`() {
    var rules = ObjectConfiguration()
    rules.ack = .put
    #expect(!rules.idempotence && rules.impossibility == nil)
    rules.idempotence = true
    #expect(rules.impossibility != nil)
  }

  // MARK: In time

  private struct Timed {
    let group: ObjectGroup
    let clock: BenchClock

    init(_ change: (inout ObjectConfiguration) -> Void) {
      var rules = ObjectConfiguration()
      change(&rules)
      let log = ObjectBench.inTime(rules, clients: 1)
      (clock, group) = (BenchClock(log), log.group)
    }

    var view: ObjectView { ObjectView(group, ClusterView(clock.cluster)) }
    var isSilent: Bool { clock.cluster.inFlight.isEmpty && clock.cluster.slots.allSatisfy { $0.timers.isEmpty } }

    func wait(_ length: SimDuration) { clock.run(until: clock.now + length) }

    /// The first broker dies for good between its put and its commit, and the client goes to the second.
    func orphan(thenAppend number: UInt8) {
      clock.append(BenchPayload(1), at: group.brokers[0])
      wait(.milliseconds(251))
      clock.apply(.crash(group.brokers[0], .keepPending))
      clock.append(BenchPayload(number), at: group.brokers[1])
    }
  }

  @Test(arguments: [true, false]) func `an orphan goes once it is old, if somebody collects`(_ collector: Bool) {
    let log = Timed { $0.collector = collector }
    log.orphan(thenAppend: 1)
    log.wait(.hours(1) + .seconds(1))
    #expect(log.view.objects.keys.count == 2 && log.view.catalog.log.end == 1)
    log.wait(.hours(3))
    #expect(log.view.objects.keys.count == (collector ? 1 : 2) && log.view.firstUnreadable == nil && log.isSilent)
  }

  @Test func `an orphan that was acknowledged is committed, not collected`() {
    let log = Timed { $0.ack = .put }
    log.orphan(thenAppend: 2)
    log.wait(.hours(4))
    #expect((0..<2).map(log.view.payload(at:)) == [BenchPayload(2), BenchPayload(1)] && log.isSilent)
  }

  @Test func `compaction merges small objects, which are deleted a minute later`() {
    let log = Timed { $0.compaction = true }
    for number in 1...UInt8(8) {
      log.clock.append(BenchPayload(number), at: log.group.brokers[0])
      log.wait(.seconds(1))
    }
    #expect(log.view.objects.keys.count == 9)
    log.wait(.seconds(60))
    #expect(log.view.objects.keys.count == 1 && log.view.catalog.log.end == 8 && log.view.firstUnreadable == nil)
  }

  @Test func `entries that come together share an object, and a full one does not wait`() {
    let log = Timed { $0.flushEntries = 3 }
    for number in 1...UInt8(4) { log.clock.append(BenchPayload(number), at: log.group.brokers[0]) }
    log.wait(.milliseconds(4))
    #expect(log.clock.acknowledged.count == 3 && log.clock.messages == 4)
    log.wait(.milliseconds(250))
    #expect(log.clock.acknowledged.count == 4 && log.view.objects.keys.count == 2)
  }
}
