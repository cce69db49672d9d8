import ClusterModel
import Exploration
import LabTesting
import LogContract
import LogPictures
import LogViews
import MachineContract
import Primitives
import SequencedLog
import Testing

@testable import LogBench

/// Method: each ablation is a script with its control; what needs timers runs in uniform time.
@Suite struct SequencedBenchTests {
  private static let one = "storage_servers=1"
  private static let two = "storage_servers=2 min_copies=1"
  private static let halfWritten = "A1: append a; settle A1, Q1; A1 -> S1: Write; S1: synced;"

  private static let cards = [
    Card(
      name: "Q-A1", kind: .sequencedLog, setup: "\(two) reconfigurations=1", weakened: "check_epoch=off",
      script: "docs/stories/corfu-sealed-epoch.steps", breaks: ["Q-I4", "S-1"],
      control: ["S1 -> A1: Sealed by e2", "client: a is acknowledged at 1", "A2 reads a at 1"]),
    Card(
      name: "Q-A2", kind: .sequencedLog, setup: one, weakened: "write_once=off",
      script: "A1: append a; settle A1, Q1; A2: read; settle A2, Q1, L, S1; A2: hole time-out; settle A2, S1; settle",
      breaks: ["Q-I1"], control: ["A2 reads · at 1", "S1 -> A1: Holds junk", "client: a is acknowledged at 2"]),
    Card(
      name: "Q-A3", kind: .sequencedLog, setup: "\(one) reconfigurations=1", weakened: "confirm_tail=off",
      script: "A1: reconfigure; settle; A1: append a; settle; A2: read; settle", breaks: ["C6"],
      control: ["Q1 -> A2: Tail 0", "L -> A2: Layout e2", "A2 reads a at 1"]),
    Card(
      name: "Q-A4", kind: .sequencedLog, setup: "\(two) reconfigurations=1", weakened: "settle_position=off",
      script: halfWritten + "A2: reconfigure; settle A2, S1, S2, L; settle; A2: read; settle; maybe A2: hole; settle",
      breaks: ["C7"], control: ["L -> A1: Layout e2: Q2 from 2", "client: a is acknowledged at 1"]),
    Card(
      name: "Q-A5", kind: .sequencedLog, setup: "\(one) reconfigurations=1", weakened: "next_epoch_start=zero",
      script: "docs/stories/corfu-sequencer-at-zero.steps", breaks: ["Q-I5"], control: ["A1 reads a at 1"]),
    Card(
      name: "Q-A6", kind: .sequencedLog, setup: "\(two) appends=2 reconfigurations=2", weakened: "reset_returning=off",
      script: halfWritten + "A2: reconfigure without S1; settle A2, S2, L; A2: append b; settle A2, Q2, S2;"
        + "A2: reconfigure with S1; settle A2, S2; settle A2, S1, L; A2: read; settle A2, Q1, L, S1",
      breaks: ["Q-I2", "Q-I3"], control: ["A2 -> S1: Copy e3 [b]", "S1 -> A2: Cells [b]", "A2 reads b at 1"]),
    unfilledHole,
    Card(
      name: "Q-A8", kind: .sequencedLog, setup: "replication=quorum", weakened: "fill_adopts=off",
      script: "A1: append a; settle A1, Q1, S1, S2; A2: read; settle A2, Q1, L, S2, S3; A2: hole time-out;"
        + "A2 -> S3: Promise; settle A2, S2, S3",
      breaks: ["C1", "Q-I1"], control: ["S2 -> A2: Holds a at 1, promised", "A2 reads a at 1"]),
    Card(
      name: "a minority's old copy", kind: .sequencedLog,
      setup: "replication=quorum appends=2 reconfigurations=1 crashes=1", weakened: "void_rule=off",
      script: "Scripts/schedules/Q-void.steps", breaks: ["C7"], control: ["A1 reads · at 1", "A1 reads a at 2"]),
    Card(
      name: "a sequencer's new disk", kind: .sequencedLog, setup: "\(one) appends=2 wipes=1",
      weakened: "fresh_identity_on_wipe=off",
      script: "A1: append a; settle; Q1: loses its disk; Q1: restarts; A1: append b; settle; A1: read; settle",
      breaks: ["Q-I7"], control: ["Q1 -> L: GetLayout", "Q1 -> A1: Idle e1"], isTolerated: false),
  ]

  private static let unfilledHole = Card(
    name: "Q-A7", kind: .sequencedLog, setup: "\(one) appends=2 crashes=1", weakened: "fill_holes=off",
    script: "docs/stories/corfu-hole.steps", breaks: [],
    control: ["client: b is acknowledged at 2", "A2: hole time-out", "A2 reads · at 1", "A2 reads b at 2"])

  @Test(arguments: Sweep.table(cards, small: 3)) func `a rule left out breaks what its card says`(_ card: Card) throws {
    try card.check()
  }

  /// A run ends at the first broken invariant, which is the protocol's own. Here it goes on until a client can tell.
  @Test(arguments: [("Q-A1", "C6"), ("Q-A5", "C6"), ("Q-A6", "C2")])
  func `a reader sees the damage`(_ name: String, _ law: String) throws {
    let order = try #require(Self.cards.first { $0.name == name }).order(isWeakened: true)
    var path = BenchTeller(try Bench(order).log, limits: order.limits).path
    var (script, broken) = (try #require(order.script), Set<String>())
    for line in script.lines {
      script.lines = [line]
      while true {
        var history = path.history
        history.broken = []
        var teller = BenchTeller(from: Path(path.model, from: path.cluster, path.environment, history))
        try teller.play(script)
        path = teller.path
        broken.formUnion(path.history.broken.map(\.id))
        guard case .settle = line.wish, !path.history.broken.isEmpty else { break }
      }
    }
    #expect(broken.contains(law), "\(broken.sorted())")
  }

  @Test func `a hole that nobody fills leaves the read waiting`() throws {
    let report = try Self.unfilledHole.play(isWeakened: true)
    #expect(!report.trace.contains { $0.hasPrefix("client: a read") })
    #expect(report.told.last?.picture.facts == ["committed 0", "positions handed out 2", "undecided at 1"])
  }

  @Test(arguments: ["chain", "quorum"]) func `random schedules with every tolerated fault`(_ way: String) throws {
    let faults = "crashes=1 unsynced-crashes=1 wipes=1 pauses=1 drops=1 duplicates=1 partitions=1"
    let finding = try Card.search(
      .sequencedLog, "replication=\(way) trim=on appends=3 reads=2 reconfigurations=2 \(faults)", .seeds(12))
    #expect(finding.verdict == .pass && finding.acknowledging > 2)
  }

  @Test func `the least number of copies gives way to a smaller group, unless it was asked for`() {
    var rules = SequencedConfiguration()
    rules.storageServers = 1
    #expect(rules.minCopies == 1 && rules.impossibility == nil)
    rules.minCopies = 2
    #expect(rules.impossibility != nil)
  }

  // MARK: In time

  private struct Timed {
    let group: SequencedGroup
    let clock: BenchClock

    init(_ replication: SequencedConfiguration.Replication = .chain) {
      var rules = SequencedConfiguration()
      rules.replication = replication
      let log = SequencedBench.inTime(rules, clients: 2)
      (clock, group) = (BenchClock(log), log.group)
    }

    var view: SequencedView { SequencedView(group, ClusterView(clock.cluster)) }
    var members: [Int] { view.layout.members.map(\.server) }
    var isSilent: Bool { clock.cluster.inFlight.isEmpty && clock.cluster.slots.allSatisfy { $0.timers.isEmpty } }

    func wait(_ seconds: Int64) { clock.run(until: clock.now + .seconds(seconds)) }

    func append(_ number: UInt8, at server: Int = 0, waiting seconds: Int64) {
      clock.append(BenchPayload(number), at: group.appServers[server])
      wait(seconds)
    }
  }

  @Test(arguments: [CrashFate.keepPending, .wipeDisk])
  func `a chain goes on without a member, which joins at the end when it is back`(_ fate: CrashFate) {
    let log = Timed()
    log.append(1, waiting: 1)
    log.clock.apply(.crash(log.group.machine(0), fate))
    log.append(2, waiting: 8)
    #expect(log.clock.acknowledged.count == 1)
    log.wait(2)
    #expect(log.clock.acknowledged.count == 2 && log.members == [1, 2])
    log.clock.apply(.restart(log.group.machine(0)))
    log.wait(1)
    #expect(log.members == [1, 2, 0] && log.view.disks[0].log.tail == 2 && log.isSilent)
  }

  @Test func `with too few copies appends wait, until a server that was left out can be reached`() {
    let log = Timed()
    log.clock.apply(.sever(from: log.group.appServers[0], to: log.group.machine(2)))
    log.append(1, waiting: 10)
    log.clock.apply(.crash(log.group.machine(1), .keepPending))
    log.append(2, waiting: 25)
    #expect(log.clock.acknowledged.count == 1 && log.members == [0, 1])
    log.clock.apply(.heal(from: log.group.appServers[0], to: log.group.machine(2)))
    log.wait(120)
    #expect(log.clock.acknowledged.count == 2 && log.members == [0, 2] && log.isSilent)
  }

  @Test func `quorum writes do not notice a lost server`() {
    let log = Timed(.quorum)
    log.clock.apply(.crash(log.group.machine(0), .wipeDisk))
    log.append(1, waiting: 1)
    #expect(log.clock.acknowledged.count == 1 && log.view.layout.epoch == 1 && log.isSilent)
  }

  @Test(arguments: SequencedConfiguration.Replication.allCases)
  func `a reader fills a hole after ten seconds`(_ replication: SequencedConfiguration.Replication) {
    let log = Timed(replication)
    log.append(1, waiting: 0)
    log.clock.apply(.crash(log.group.appServers[0], .keepPending))
    log.append(2, at: 1, waiting: 1)
    log.clock.apply(.invoke(log.group.appServers[1], Erased(SequencedOperation.read(request: 256, from: 1))))
    log.wait(10)
    #expect(log.view.decidedEnd == 0)
    log.wait(1)
    #expect(log.view.decidedEnd == 2 && log.view.layout.epoch == 1 && log.isSilent)
  }

  @Test func `another app server finishes a reconfiguration whose author has died`() {
    let log = Timed()
    log.clock.apply(
      .invoke(log.group.appServers[0], Erased(SequencedOperation.reconfigure(suspecting: nil, adding: nil))))
    log.clock.apply(.crash(log.group.appServers[0], .keepPending))
    log.append(1, at: 1, waiting: 9)
    #expect(log.clock.acknowledged.isEmpty)
    log.wait(1)
    #expect(log.clock.acknowledged.count == 1 && log.view.layout.epoch == 2 && log.isSilent)
  }
}
