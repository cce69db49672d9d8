import ClusterModel
import LogBench
import LogTesting
import MachineContract
import Primitives
import Testing

@testable import BookKeeperLog

/// For each law a machine or a knob that breaks it, and no other of the protocol's own. Where the rule that is left out
/// is a comparison or a seal, S-2 asks for it too.
@Suite struct BookKeeperMutantTests {
  typealias Machines = [(machine: BookKeeper, store: BookKeeper.Store)]

  private static let three: [(String, String)] = [("bookies", "3")]

  /// What the laws, which have seen a sound group do something, say of the same group once it was changed.
  private func broken(
    after script: (inout BookKeeperStage) -> Void, by change: (inout Machines, BookKeeperStage) -> Void
  ) -> Set<String> {
    var stage = BookKeeperStage(Self.three)
    script(&stage)
    #expect(stage.broken.isEmpty)
    var machines: Machines = stage.cluster.machineIDs.map { (stage.cluster[$0].machine, stage.cluster[$0].store) }
    change(&machines, stage)
    var cluster = Cluster(machines)
    var laws = stage.laws
    var scratch = Cluster<BookKeeper>.Scratch()
    cluster.start(into: &scratch)
    return Set(laws.judge(scratch.events.erased(), cluster.view).map(\.id))
  }

  private func broken(byMetadata change: (inout MetadataContents) -> Void) -> Set<String> {
    let script = { (stage: inout BookKeeperStage) in
      stage.append(1)
      stage.settle()
    }
    return broken(after: script) { machines, stage in
      var contents = stage.metadata
      change(&contents)
      // Or it would be a write that compared nothing.
      contents.ledgers[0].version += 1
      machines[stage.store.index].store = .metadata(contents)
    }
  }

  /// The third bookie has the disk of one in another group, whose first entry is another payload.
  private func broken(byOtherDiskAfter script: (inout BookKeeperStage) -> Void, with payload: UInt8) -> Set<String> {
    var other = BookKeeperStage(Self.three)
    other.append(payload)
    other.settle()
    return broken(after: script) { machines, stage in
      let slot = other.cluster[stage.b(3)]
      machines[stage.b(3).index] = (slot.machine, slot.store)
    }
  }

  @Test func `a group as it is breaks nothing`() {
    #expect(broken(byMetadata: { _ in }).isEmpty)
  }

  @Test func `B-I1: a ledger that ends before what its writer confirmed`() {
    #expect(broken(byMetadata: { $0.ledgers[0].status = .closed }) == ["B-I1"])
  }

  /// Only a group that syncs is asked for an ack quorum (B-I3).
  @Test func `B-I2: bookies that answer before they sync, and all of them crash`() {
    var stage = BookKeeperStage(Self.three + [("fsync", "off")])
    stage.append(1)
    for bookie in 1...3 {
      stage.deliver(from: stage.w(1), to: stage.b(bookie), syncing: false)
      stage.deliver(from: stage.b(bookie), to: stage.w(1))
    }
    for bookie in 1...3 {
      #expect(stage.broken.isEmpty && stage.acknowledged == [1])
      stage.apply(.crash(stage.b(bookie), .losePending))
    }
    #expect(stage.broken == ["B-I2"])
  }

  @Test func `B-I3: a writer that counts a bookie which left the ensemble`() {
    let pair = [("ensemble", "2"), ("write_quorum", "2"), ("drop_failed_acks", "off")]
    var stage = BookKeeperStage(Self.three + pair)
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.replace(1, by: 3, at: 1)
    stage.settle(1, bookies: [])
    stage.lose(1, bookies: [3])
    stage.exchange(1, bookies: [2])
    #expect(stage.broken == ["B-I3"])
  }

  @Test func `B-I4: two payloads under one entry id`() {
    let script = { (stage: inout BookKeeperStage) in
      stage.append(1)
      stage.settle()
    }
    #expect(broken(byOtherDiskAfter: script, with: 2) == ["B-I4"])
  }

  @Test func `B-I5: two fragments that begin at one entry`() {
    #expect(broken(byMetadata: { $0.ledgers[0].fragments.append($0.ledgers[0].fragments[0]) }) == ["B-I5"])
  }

  @Test func `B-I6: a fence that is taken back`() {
    let script = { (stage: inout BookKeeperStage) in
      stage.takeOver(2)
      stage.settle()
    }
    #expect(broken(byOtherDiskAfter: script, with: 1) == ["B-I6"])
  }

  @Test func `B-I6: a writer that confirms the second entry before the first`() {
    var stage = BookKeeperStage(Self.three + [("ack_in_order", "off")])
    stage.append(1)
    stage.append(2)
    for bookie in 1...2 {
      stage.deliver(from: stage.w(1), to: stage.b(bookie))
      stage.deliver(from: stage.b(bookie), to: stage.w(1)) { $0 == .added(ledger: 1, entry: 1, isFenced: false) }
    }
    #expect(stage.broken == ["B-I6"] && stage.acknowledged == [2])
  }

  /// w2 recovers an entry that nobody acknowledged; then w1 closes before it.
  @Test func `B-I7: a close that does not compare`() {
    var stage = BookKeeperStage(Self.three + [("metadata_cas", "off")])
    stage.append(1)
    stage.exchange(1, bookies: [1])
    stage.lose(1, bookies: [2, 3])
    stage.takeOver(2)
    stage.settle(2, bookies: [1, 2, 3])
    #expect(stage.broken.isEmpty && stage.metadata[1]?.lastEntry == 0)
    stage.ask(.roll, of: 1)
    stage.settle(1, bookies: [])
    #expect(stage.broken == ["B-I7", "S-2"])
  }

  @Test func `B-I8: a list that does not compare`() {
    var stage = BookKeeperStage(Self.three + [("chain_cas", "off")], brokers: 3)
    for broker in [2, 3] {
      stage.takeOver(broker)
      stage.settle()
    }
    stage.ask(.openLedger, of: 2)
    stage.settle()
    stage.append(1, at: 2)
    stage.settle()
    #expect(stage.broken.isEmpty)
    stage.ask(.openLedger, of: 3)
    stage.settle()
    #expect(stage.broken == ["B-I8", "S-2"])
  }

  /// A broker that confirms what it adds to an old ledger breaks B-I1 or B-I10 as well; this one only tells its client.
  @Test func `B-I9: an acknowledgement in a ledger behind which another was written`() {
    var stage = BookKeeperStage(Self.three)
    stage.append(1)
    stage.settle()
    stage.ask(.roll, of: 1)
    stage.settle()
    stage.append(2)
    stage.settle()
    #expect(stage.broken.isEmpty && stage.acknowledged == [1, 2])
    var laws = stage.laws
    let answer = LogObservation.acknowledged(request: 3, index: observedIndex(1, 1), entry: BenchPayload(3).fingerprint)
    let broken = laws.judge([.observed(stage.w(1), .log(answer))], stage.cluster.view)
    #expect(broken.map(\.id) == ["B-I9"])
  }

  @Test func `B-I10: an owner that writes the next ledger before the last one is closed`() {
    var stage = BookKeeperStage(Self.three + [("chain_close_first", "off")])
    stage.takeOver(2)
    stage.settle()
    stage.ask(.openLedger, of: 2)
    stage.settle()
    #expect(stage.broken == ["S-2"])
    stage.append(1, at: 2)
    stage.settle()
    #expect(stage.broken == ["B-I10", "S-2"])
  }
}
