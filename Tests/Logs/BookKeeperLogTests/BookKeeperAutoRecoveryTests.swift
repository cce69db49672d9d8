import BookKeeperLog
import ClusterModel
import LogBench
import MachineContract
import Primitives
import Quorums
import Testing

/// Auto-recovery: copies of closed ledgers that went with a bookie are made anew, and then the metadata tells where.
@Suite struct BookKeeperAutoRecoveryTests {
  typealias Knobs = [(String, String)]

  private static let on: Knobs = [("auto_recovery", "on")]

  /// Entries of a ledger that is closed, on b1 and b2 alone; b4 is beside the ensemble.
  private func closed(_ knobs: Knobs = [], entries: Int = 1) -> BookKeeperStage {
    var stage = BookKeeperStage(Self.on + knobs)
    for number in 1...entries {
      stage.append(UInt8(number))
      stage.lose(1, bookies: [3])
      stage.settle()
    }
    stage.ask(.roll, of: 1)
    stage.settle()
    #expect(stage.acknowledged.count == entries && stage.metadata[1]?.lastEntry == entries - 1)
    return stage
  }

  private func wipe(_ bookie: Int, _ stage: inout BookKeeperStage) {
    stage.apply(.crash(stage.b(bookie), .wipeDisk))
    stage.apply(.restart(stage.b(bookie)))
  }

  private func replicator(_ stage: BookKeeperStage) -> AutoRecovery {
    guard case .autoRecovery(let machine) = stage.cluster[stage.replicator].machine else {
      preconditionFailure("the last machine")
    }
    return machine
  }

  // MARK: What it does

  @Test(arguments: [true, false])
  func `a second lost disk loses nothing once the first was made up for`(isRestored: Bool) {
    var stage = closed(entries: 2)
    wipe(1, &stage)
    if isRestored { stage.restore(1, on: 4) }
    stage.settle()
    #expect(stage.broken.isEmpty && stage.lost.isEmpty)
    #expect(stage.metadata[1]?.lastFragment.ensemble.bookies == (isRestored ? [3, 1, 2] : [0, 1, 2]))
    #expect(stage.metadata[1]?.status == .closed && stage.metadata[1]?.lastEntry == 1)
    wipe(2, &stage)
    #expect(stage.lost == (isRestored ? [] : [1, 2]) && stage.broken == (isRestored ? [] : ["B-I2"]))
  }

  /// One entry after the other, and the metadata last.
  @Test func `the fragment names the bookie that stands in once that one has every entry`() {
    var stage = closed(entries: 2)
    stage.restore(1, on: 4)
    var seen: [String] = []
    while !replicator(stage).isIdle, let next = stage.cluster.inFlight.min(by: { $0.id.serial < $1.id.serial }) {
      if seen.last != replicator(stage).words { seen.append(replicator(stage).words) }
      let isNamed = stage.metadata[1]?.lastFragment.ensemble.bookies.contains(3) == true
      #expect(!isNamed || stage.bookie(4)[1]?.entries.count == 2)
      stage.apply(.deliver(next.id))
      stage.sync(next.to)
    }
    #expect(
      seen == [
        "counts ledgers", "examines L1", "reads L1 e0", "copies L1 e0", "reads L1 e1", "copies L1 e1",
        "changes a fragment of L1", "examines L2",
      ])
    #expect(stage.broken.isEmpty)
  }

  @Test func `a striped slot takes only what was written to it`() {
    var stage = BookKeeperStage(Self.on + [("write_quorum", "2")])
    for number in 1...3 { stage.append(UInt8(number)) }
    stage.settle()
    stage.ask(.roll, of: 1)
    stage.settle()
    stage.restore(1, on: 4)
    stage.settle()
    // Entry 1 was on the second and third slots.
    #expect(stage.bookie(4)[1]?.entries.map(\.id) == [0, 2] && stage.broken.isEmpty)
  }

  @Test func `every fragment that names the bookie is repaired, and an empty one is not`() {
    var stage = BookKeeperStage(Self.on + [("bookies", "5")])
    stage.append(1)
    stage.settle()
    stage.replace(2, by: 4, at: 1)
    stage.settle()
    stage.append(2)
    stage.settle()
    stage.replace(3, by: 2, at: 1)
    stage.settle()
    stage.ask(.roll, of: 1)
    stage.settle()
    stage.restore(1, on: 5)
    stage.settle()
    #expect(stage.metadata[1]?.fragments.map(\.ensemble.bookies) == [[4, 1, 2], [4, 3, 2], [0, 3, 1]])
    #expect(stage.metadata[1]?.fragments.map(\.firstEntry) == [0, 1, 2] && stage.broken.isEmpty)
  }

  // MARK: What it leaves alone

  @Test func `a ledger that is open is its writer's business`() {
    var stage = BookKeeperStage(Self.on)
    stage.append(1)
    stage.settle()
    let open = stage.metadata[1]
    stage.restore(1, on: 4)
    stage.settle()
    #expect(stage.metadata[1] == open && stage.bookie(4)[1] == nil && replicator(stage).isIdle)
  }

  @Test func `a fragment of which nobody has an entry any more stays as it is`() {
    var stage = closed()
    wipe(1, &stage)
    let before = stage.metadata[1]
    // b1 has lost the entry, and b3 never had it.
    stage.restore(2, on: 4)
    stage.settle()
    #expect(stage.metadata[1] == before && stage.bookie(4)[1] == nil && stage.broken.isEmpty)
  }

  // MARK: Copies first

  private func namingFirst(_ knobs: Knobs) -> BookKeeperStage {
    var stage = closed(knobs)
    wipe(1, &stage)
    stage.restore(1, on: 4)
    stage.settle(among: [stage.replicator, stage.store])
    return stage
  }

  @Test func `replicate_before_cas off: the metadata names a bookie that has nothing`() {
    var stage = namingFirst([("replicate_before_cas", "off")])
    #expect(stage.broken == ["B-I3"])
    wipe(2, &stage)
    #expect(stage.lost == [1])
  }

  @Test func `replicate_before_cas, control: until it has everything nobody is sent to it`() {
    let stage = namingFirst([])
    #expect(stage.broken.isEmpty && stage.metadata[1]?.lastFragment.ensemble.bookies == [0, 1, 2])
  }

  // MARK: Two passes

  /// The first pass has the change of metadata on its way when a second begins, for another bookie to stand in.
  @Test func `a change that an earlier pass made is found by the comparison`() {
    var stage = closed([("bookies", "5")])
    stage.restore(1, on: 4)
    while replicator(stage).words != "changes a fragment of L1" {
      guard let next = stage.cluster.inFlight.min(by: { $0.id.serial < $1.id.serial }) else { break }
      stage.apply(.deliver(next.id))
      stage.sync(next.to)
    }
    stage.apply(.crash(stage.replicator, .losePending))
    stage.apply(.restart(stage.replicator))
    stage.restore(1, on: 5)
    stage.deliver(from: stage.replicator, to: stage.store) { if case .ask(.countLedgers) = $0 { true } else { false } }
    stage.deliver(from: stage.store, to: stage.replicator)
    stage.deliver(from: stage.replicator, to: stage.store) { if case .ask(.readLedger) = $0 { true } else { false } }
    stage.settle()
    #expect(stage.metadata[1]?.lastFragment.ensemble.bookies == [3, 1, 2] && stage.metadata[1]?.version == 2)
    #expect(replicator(stage).isIdle && stage.broken.isEmpty && stage.lost.isEmpty)
  }

  // MARK: In time

  /// Four entries in a ledger that a takeover closed; the next one is empty.
  private func takenOver(_ knobs: Knobs) -> TopicClock {
    var clock = TopicClock([("bookies", "6")] + knobs)
    clock.append(1...4)
    clock.settle(within: 1)
    clock.apply(.crash(clock.group.broker(0), .losePending))
    clock.run(milliseconds: 600)
    #expect(clock.metadata[1]?.status == .closed && clock.broker(2).writer != nil)
    return clock
  }

  /// Disks go one after the other, all three of the closed ledger's in the end.
  @Test(arguments: [true, false])
  func `in a group that runs itself whoever stays away is made up for`(isOn: Bool) {
    var clock = takenOver(isOn ? Self.on : [])
    for bookie in 0..<3 {
      clock.apply(.crash(clock.group.bookie(bookie), .wipeDisk))
      clock.run(milliseconds: 1_600)
    }
    #expect(clock.metadata[1]?.lastFragment.ensemble.bookies.sorted() == (isOn ? [3, 4, 5] : [0, 1, 2]))
    clock.readAll()
    clock.settle(within: 1)
    #expect(clock.isIdle == isOn && clock.client.entries == (isOn ? (1...4).map { BenchPayload($0) } : nil))
  }

  @Test func `a bookie that restarts in time keeps its place`() {
    var clock = takenOver(Self.on)
    let before = clock.metadata[1]
    clock.apply(.crash(clock.group.bookie(1), .losePending))
    clock.run(milliseconds: 300)
    clock.apply(.restart(clock.group.bookie(1)))
    clock.run(milliseconds: 1_600)
    #expect(clock.metadata[1] == before)
  }
}
