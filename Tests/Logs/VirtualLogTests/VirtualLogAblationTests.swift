import ClusterModel
import LogBench
import MachineContract
import Primitives
import Testing
import VirtualLog

/// The ablations of the virtual log: one scripted execution each, run with the weakened knob, where it must break
/// its invariant, and as the control with the sound value, where the same steps must break nothing.
///
/// L1 is on S1, S2 and S3 (machines 0, 1, 2), its sequencer on S1; c1, c2 and c3 are clients 0, 1 and 2.
@Suite struct VirtualLogAblationTests {
  typealias Knobs = [(String, String)]

  // MARK: D-A1, and the order of the two

  /// c2 finds the tail and installs L2 while c1, which does not know, appends to L1.
  private func appendingBehindTheEnd(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(clients: 3, knobs)
    bench.reconfigure(1)
    bench.settle(clients: [1])
    bench.append(0, .x)
    bench.settle(clients: [0], meta: false)
    bench.append(1, .y)
    bench.settle()
    return bench
  }

  @Test func `D-A1: a loglet that is ended unsealed acknowledges what nobody will read`() {
    let bench = appendingBehindTheEnd([("seal_first", "off")])
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.told.contains(.acknowledged(.y, index: 1)))
    for law in ["D-I8", "D-I3", "C1", "D-I2", "D-I4", "D-I10", "S-1", "S-2"] { #expect(bench.broken.contains(law)) }
  }

  @Test func `D-A1, control: a sealed loglet refuses, and the append is repeated in the next`() {
    let bench = appendingBehindTheEnd([])
    #expect(bench.broken.isEmpty && bench.stops == [0, nil])
    #expect(bench.told.contains(.acknowledged(.y, index: 1)) && bench.told.contains(.acknowledged(.x, index: 2)))
  }

  /// x is acknowledged between the question for the tail and the seal.
  private func appendingBetweenTailAndSeal(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.reconfigure(1)
    for server in 0...2 { bench.deliver(bench.client(1), MachineID(server)) }
    if !knobs.isEmpty {
      // The answers are in flight: the tail is 0.
      bench.append(0, .x)
      bench.settle(clients: [0])
    }
    bench.settle(clients: [1])
    bench.settle()
    return bench
  }

  @Test func `D-A2, order_of_seal_and_tail: what comes between the tail and the seal is lost`() {
    let bench = appendingBetweenTailAndSeal([("order_of_seal_and_tail", "tail_then_seal")])
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.stops == [0, nil])
    #expect(bench.broken.contains("D-I3") && bench.broken.contains("C1"))
    // It was sealed before it was closed, as S-2 asks: only too late for its tail.
    #expect(!bench.broken.contains("S-2"))
  }

  @Test func `D-A2, control: sealed first, x has no way in`() {
    var bench = VirtualBench()
    bench.reconfigure(1)
    for server in 0...2 { bench.deliver(bench.client(1), MachineID(server)) }
    bench.append(0, .x)
    bench.settle(clients: [0])
    bench.settle()
    bench.fire(bench.client(0), .retry)
    bench.settle()
    #expect(bench.broken.isEmpty && bench.told == [.acknowledged(.x, index: 1)] && bench.stops == [0, nil])
  }

  // MARK: D-A3, D-A12, and the other quorums

  /// x is on S1 and S2 and acknowledged; S3, sealed, is the only one that answers the question for the tail in time.
  private func askingOneForTheTail(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.append(0, .x)
    bench.settle(servers: [0, 1])
    bench.loseMessages(of: 2)
    bench.reconfigure(1)
    for server in 0...2 { bench.deliver(bench.client(1), MachineID(server)) }
    for server in 0...2 { bench.sync(server) }
    for server in 0...1 { bench.deliver(MachineID(server), bench.client(1)) }
    for server in 0...2 { bench.loseAnswers(of: server) }
    bench.settle(servers: [2], clients: [1])
    return bench
  }

  @Test(arguments: [[("tail_quorum", "1")], [("tail_quorum", "1"), ("store_quorum", "2")]] as [Knobs])
  func `D-A3, D-A12: a tail that one LogServer tells misses what the others hold`(knobs: Knobs) {
    let bench = askingOneForTheTail(knobs)
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.stops == [0, nil])
    #expect(bench.broken.contains("D-I3") && bench.broken.contains("C1"))
    #expect(!bench.log.configuration.warnings.isEmpty)
  }

  @Test func `D-A3, control: a majority of tails meets every majority of copies`() {
    var bench = askingOneForTheTail([])
    #expect(bench.chain.version == 1)
    bench.fire(bench.client(1), .retry)
    bench.settle()
    #expect(bench.stops == [1, nil] && bench.broken.isEmpty && bench.log.configuration.warnings.isEmpty)
  }

  @Test func `D-A12, store_quorum: what one copy committed is not below the tail of the others`() {
    var bench = VirtualBench([("store_quorum", "1")])
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    bench.sync(0)
    bench.deliver(MachineID(0), bench.client(0))
    bench.loseMessages(of: 0)
    bench.reconfigure(1)
    bench.settle(servers: [1, 2])
    #expect(bench.broken.contains("D-I6") && bench.broken.contains("D-I3") && bench.broken.contains("C1"))
    #expect(bench.log.configuration.warnings.count == 2)
  }

  /// Only S3 is told to seal in time; the tail is asked of it alone too, where the knob allows.
  private func sealingOne(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.reconfigure(1)
    bench.settle(servers: [2], clients: [1])
    bench.append(0, .x)
    bench.settle(clients: [0])
    bench.settle()
    return bench
  }

  @Test func `seal_quorum: a loglet that one LogServer sealed goes on behind its end`() {
    let bench = sealingOne([("seal_quorum", "1"), ("tail_quorum", "1")])
    for law in ["D-I2", "D-I3", "D-I4", "D-I10", "S-2", "C1"] { #expect(bench.broken.contains(law)) }
  }

  /// A majority of tails, all of them from sealed LogServers, is a seal of a majority: rule b of checkTail stands in.
  @Test func `seal_quorum, masked: the question for the tail seals whoever is not sealed`() {
    let bench = sealingOne([("seal_quorum", "1")])
    #expect(bench.broken.isEmpty && bench.chain.version == 2)
  }

  @Test func `seal_quorum, control`() { #expect(sealingOne([]).broken.isEmpty) }

  // MARK: Reads

  /// x is acknowledged by S1 and S2; a reader hears of S3 alone.
  @Test func `tail_quorum: a read that asks one LogServer misses what was acknowledged`() {
    var bench = VirtualBench([("tail_quorum", "1")])
    bench.append(0, .x)
    bench.settle(servers: [0, 1])
    bench.read(1)
    bench.settle(servers: [2], clients: [1])
    #expect(bench.told == [.acknowledged(.x, index: 1), .tail(0)])
    #expect(bench.broken.contains("D-I9") && bench.broken.contains("C6"))
  }

  // MARK: D-A5

  /// c2 and c3 both find the tail 0; c2 installs L2, where y is acknowledged; then c3's chain arrives.
  private func installingTwice(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(clients: 3, knobs)
    bench.reconfigure(1)
    bench.reconfigure(2)
    bench.settle(meta: false)
    bench.settle(clients: [1])
    bench.append(1, .y)
    bench.settle(clients: [1])
    bench.settle()
    return bench
  }

  @Test func `D-A5: an unconditional write drops the loglet that another client installed`() {
    let bench = installingTwice([("meta_cas", "off")])
    #expect(bench.told.contains(.acknowledged(.y, index: 1)))
    for law in ["D-I1", "C1", "S-2"] { #expect(bench.broken.contains(law)) }
  }

  @Test func `D-A5, control: the second write finds another version`() {
    let bench = installingTwice([])
    #expect(bench.broken.isEmpty && bench.chain.version == 2)
    #expect(bench.told.contains(.acknowledged(.y, index: 1)) && bench.appServer(2).chain == bench.chain)
  }

  // MARK: D-A8, D-A9, D-A11

  /// x is on S1 alone. c2 seals, and finds 0 at S2 and S3; c3 finds 1 at S1 and S2, and repairs x.
  private func readingASealedTail(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(clients: 3, knobs)
    bench.storeOnSequencerAlone(.x)
    bench.reconfigure(1)
    // All three are sealed, and the answers of S2 and S3 take c2 to its end, where the MetaStore is far away.
    bench.deliver(bench.client(1), MachineID(0))
    bench.sync(0)
    bench.loseMessages(of: 0)
    bench.settle(servers: [1, 2], clients: [1], meta: false)
    bench.read(2)
    bench.settle(servers: [0, 1], clients: [2], meta: false)
    bench.settle(clients: [1])
    bench.append(1, .y)
    bench.settle(clients: [1])
    return bench
  }

  @Test func `D-A8: a sealed tail that is used before it is in the chain is not the end`() {
    let bench = readingASealedTail([("trust_loglet_sealed_tail", "on")])
    #expect(bench.told.contains(.read(index: 1, .x)) && bench.told.contains(.acknowledged(.y, index: 1)))
    #expect(bench.stops == [0, nil] && bench.broken.contains("D-I8"))
  }

  @Test func `D-A8, control: a reader of a sealed loglet waits for the chain`() {
    var bench = readingASealedTail([])
    #expect(!bench.told.contains(.read(index: 1, .x)) && bench.told.contains(.acknowledged(.y, index: 1)))
    bench.fire(bench.client(2), .retry)
    bench.settle()
    #expect(bench.told.contains(.tail(1)) && bench.broken.isEmpty)
  }

  private func readingAnUncommittedEntry(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(clients: 3, knobs)
    bench.storeOnSequencerAlone(.x)
    bench.learn(2)
    bench.settle(clients: [2])
    bench.reconfigure(1)
    bench.settle(servers: [1, 2], clients: [1])
    bench.append(1, .y)
    bench.settle(servers: [1, 2], clients: [1])
    return bench
  }

  @Test func `D-A9: what a LogServer stores is not yet in the log`() {
    let bench = readingAnUncommittedEntry([("read_bound", "local_tail")])
    #expect(bench.told.contains(.read(index: 1, .x)) && bench.told.contains(.acknowledged(.y, index: 1)))
    #expect(bench.broken.contains("D-I8") && bench.broken.contains("C2"))
  }

  @Test func `D-A9, control: a learner reads below a committed tail`() {
    let bench = readingAnUncommittedEntry([])
    #expect(bench.told == [.acknowledged(.y, index: 1)] && bench.broken.isEmpty)
  }

  private func losingTheOnlyCopy(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.storeOnSequencerAlone(.x)
    bench.reconfigure(1)
    bench.settle(servers: [0, 2], clients: [1])
    bench.crash(0, .wipeDisk)
    bench.restart(0)
    bench.read(1)
    bench.settle()
    bench.fire(bench.client(1), .retry)
    bench.settle()
    return bench
  }

  @Test func `D-A11: a tail whose last entry has one copy does not outlive that copy`() {
    let bench = losingTheOnlyCopy([("repair_on_sealed_tail", "off")])
    #expect(bench.stops == [1, nil] && bench.broken.contains("D-I11") && bench.broken.contains("C3"))
    #expect(!bench.told.contains(.tail(1)))
  }

  @Test func `D-A11, control: repaired, it is read from the second copy`() {
    let bench = losingTheOnlyCopy([])
    #expect(bench.stops == [1, nil] && bench.broken.isEmpty && bench.told.contains(.tail(1)))
  }

  // MARK: D-A14, D-A15

  /// x is committed in L1; the answer is lost, and L1 is replaced before its client asks again.
  private func repeatingAnUnknownAppend(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    bench.settle(clients: [1])
    for envelope in bench.cluster.inFlight where envelope.to == bench.client(0) { bench.apply(.drop(envelope.id)) }
    bench.reconfigure(1)
    bench.settle(clients: [1])
    bench.fire(bench.client(0), .retry)
    bench.settle()
    bench.fire(bench.client(0), .retry)
    bench.settle()
    return bench
  }

  @Test func `D-A14: without request ids an append of unknown outcome is in both loglets`() {
    let bench = repeatingAnUnknownAppend([("request_ids", "off")])
    #expect(bench.told.contains(.acknowledged(.x, index: 2)) && bench.broken == ["C7"])
  }

  @Test func `D-A14, control: the end of the first loglet tells that it succeeded`() {
    let bench = repeatingAnUnknownAppend([])
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.broken.isEmpty)
    #expect(bench.chain.version == 2)
  }

  /// x is acknowledged with copies on S1 and S2, of which S2 loses what it did not sync.
  private func losingAnUnsyncedCopy(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.append(0, .x)
    bench.deliver(bench.client(0), MachineID(0))
    // The first entry waits for the disk of the sequencer; a second one shows what waits for nothing.
    bench.settle(servers: [0, 1], clients: [0])
    bench.append(0, .y)
    bench.deliver(bench.client(0), MachineID(0))
    bench.deliver(MachineID(0), MachineID(1))
    bench.deliver(MachineID(1), MachineID(0))
    bench.deliver(MachineID(0), bench.client(0))
    bench.loseMessages(of: 2)
    bench.crash(1)
    bench.restart(1)
    bench.reconfigure(1)
    bench.settle(servers: [1, 2], clients: [1])
    return bench
  }

  @Test func `D-A15: without fsync one lossy crash of two holders loses an acknowledged entry`() {
    let bench = losingAnUnsyncedCopy([("fsync", "off")])
    #expect(bench.told.contains(.acknowledged(.y, index: 2)))
    #expect(bench.broken.contains("D-I3") && bench.broken.contains("C1"))
    #expect(bench.log.tolerance.unsyncedCrashes == 0)
  }

  @Test func `D-A15, control: with fsync the entry was not acknowledged`() {
    let bench = losingAnUnsyncedCopy([])
    #expect(!bench.told.contains(.acknowledged(.y, index: 2)) && bench.broken.isEmpty)
    #expect(bench.log.tolerance.unsyncedCrashes == nil)
  }

  // MARK: The other knobs

  private func forgettingASeal(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.reconfigure(1)
    // S1, with the sequencer, hears of nothing; S2 and S3 are sealed, and L1 ends at 0.
    bench.settle(servers: [1, 2], clients: [1])
    bench.loseMessages(of: 0)
    bench.crash(1)
    bench.restart(1)
    bench.append(0, .x)
    bench.settle(servers: [0, 1], clients: [0], meta: false)
    return bench
  }

  @Test func `seal_persisted: a seal that a restart forgets lets appends in behind the end`() {
    let bench = forgettingASeal([("seal_persisted", "off")])
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.stops == [0, nil])
    for law in ["D-I5", "D-I2", "D-I3", "D-I4", "C1"] { #expect(bench.broken.contains(law)) }
  }

  @Test func `seal_persisted, control`() {
    let bench = forgettingASeal([])
    #expect(bench.told.isEmpty && bench.stops == [0, nil] && bench.broken.isEmpty)
  }

  /// x is on the sequencer's own disk alone, y behind it reaches S2 and S3.
  private func storingBehindAGap(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.storeOnSequencerAlone(.x)
    bench.append(1, .y)
    bench.deliver(bench.client(1), MachineID(0))
    for server in 1...2 { bench.deliver(MachineID(0), MachineID(server)) }
    for server in 1...2 { bench.sync(server) }
    for server in 1...2 { bench.deliver(MachineID(server), MachineID(0)) }
    return bench
  }

  @Test func `in_order_store: a position is committed above one that is not, and the log has a hole`() {
    var bench = storingBehindAGap([("in_order_store", "off")])
    bench.deliver(MachineID(0), bench.client(1))
    #expect(bench.told == [.acknowledged(.y, index: 2)] && bench.broken.contains("D-I6"))
    bench.crash(0, .wipeDisk)
    bench.reconfigure(1)
    bench.settle(servers: [1, 2], clients: [1])
    #expect(bench.stops == [2, nil] && bench.broken.contains("C3"))
  }

  @Test func `in_order_store, control: a LogServer asks for what lies before`() {
    var bench = storingBehindAGap([])
    #expect(bench.told.isEmpty)
    bench.settle()
    #expect(bench.told.contains(.acknowledged(.x, index: 1)) && bench.told.contains(.acknowledged(.y, index: 2)))
    #expect(bench.broken.isEmpty)
  }

  /// x is on S2 alone, because S1, which ordered it, loses what it did not sync; then y comes to S1. The first
  /// position waits for the disk of the sequencer, so x is the second one.
  private func orderingInASecondLife(_ knobs: Knobs) -> VirtualBench {
    var bench = VirtualBench(knobs)
    bench.append(0, .x)
    bench.settle(servers: [0, 1], clients: [0])
    bench.loseMessages(of: 2)
    bench.crash(0)
    bench.restart(0)
    bench.append(1, .y)
    bench.settle(clients: [1])
    return bench
  }

  /// Its own copy says what it has ordered, and it finds the conflict with itself.
  @Test func `sequencer_reincarnation, masked: the check of payloads stops a sequencer that begins anew`() {
    let bench = orderingInASecondLife([("sequencer_reincarnation", "reset")])
    #expect(bench.broken.isEmpty && bench.told == [.acknowledged(.x, index: 1)] && bench.appServer(1).isStale)
  }

  @Test func `sequencer_reincarnation, payload_check_on_duplicate: one position is acknowledged for two entries`() {
    let bench = orderingInASecondLife([
      ("sequencer_reincarnation", "reset"), ("payload_check_on_duplicate", "off"),
    ])
    #expect(bench.told.contains(.acknowledged(.y, index: 1)))
    for law in ["D-I7", "D-I8"] { #expect(bench.broken.contains(law)) }
  }

  /// A LogServer is asked to store another entry at a position only by a second sequencer, which never is.
  @Test func `payload_check_on_duplicate, masked: a sequencer that never begins anew repeats only itself`() {
    let bench = orderingInASecondLife([("payload_check_on_duplicate", "off")])
    #expect(bench.broken.isEmpty && bench.appServer(1).isStale)
  }

  @Test func `sequencer_reincarnation, control`() {
    let bench = orderingInASecondLife([])
    #expect(bench.broken.isEmpty && bench.told == [.acknowledged(.x, index: 1)] && bench.appServer(1).isStale)
  }
}

extension VirtualBench {
  /// What a machine has sent to others never arrives.
  mutating func loseAnswers(of server: Int) {
    for envelope in cluster.inFlight where envelope.from == MachineID(server) { apply(.drop(envelope.id)) }
  }
}
