import ClusterModel
import LogBench
import LogContract
import LogTesting
import MachineContract
import Primitives
import Quorums
import Testing

@testable import KafkaLog

/// For every law a group of machines that breaks it, and nothing else of the protocol's own where that can be.
@Suite struct KafkaLawTests {
  private typealias Machines = [(machine: Kafka, store: Kafka.Store)]

  /// What the laws say of machines as they stand, after these were committed by the first broker.
  private func judge(_ machines: Machines, committed: [UInt8] = []) -> [String] {
    let events = committed.enumerated().map { offset, number in
      let entry = BenchPayload(number).fingerprint
      return Event<Replica>.observed(
        MachineID(0), .log(.committed(index: UInt64(offset) + 1, epoch: 1, entry: entry)))
    }
    var laws = KafkaBench(KafkaConfiguration(), clients: 1, spares: 0).laws()
    let violations = laws.judge(events, Cluster(machines).view)
    return violations.map(\.id).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  /// A settled partition in which every replica has these records.
  private func machines(_ records: [UInt8] = []) -> Machines {
    var machines = Kafka.group(startingAt: MachineID(0), KafkaConfiguration())
    for number in 1...3 { change(number, &machines) { for record in records { $0.log.append(Self.record(record)) } } }
    return machines
  }

  private static func record(_ number: UInt8) -> KafkaRecord {
    let produced = KafkaProduced(producer: nil, sequence: UInt64(number))
    return KafkaRecord(leaderEpoch: 1, produced: produced, payload: BenchPayload(number))
  }

  private func change(_ number: Int, _ machines: inout Machines, _ change: (inout Broker) -> Void) {
    guard case .broker(var broker) = machines[number - 1].machine else { preconditionFailure("a broker") }
    change(&broker)
    machines[number - 1].machine = .broker(broker)
  }

  /// Changes what the controller decided, and tells everybody.
  private func decide(_ machines: inout Machines, _ change: (inout KafkaImage) -> Void) {
    guard case .controller(var controller) = machines[3].machine else { preconditionFailure("the controller") }
    change(&controller.image)
    machines[3] = (.controller(controller), .controller(controller.store))
    for number in 1...3 { self.change(number, &machines) { $0.image = controller.image } }
  }

  @Test func `a settled partition breaks nothing`() {
    #expect(judge(machines()).isEmpty && judge(machines([1, 2]), committed: [1, 2]).isEmpty)
  }

  @Test func `K-I1, K-I2, K-I6, K-I10: the leader lacks what was committed`() {
    var short = machines([1])
    change(1, &short) { $0.log.truncate(to: 0) }
    #expect(judge(short, committed: [1]) == ["K-I1", "K-I6", "K-I2", "K-I10"])
  }

  @Test func `K-I2: a replica that may be elected does`() {
    var short = machines([1])
    change(2, &short) { $0.log.truncate(to: 0) }
    #expect(judge(short, committed: [1]) == ["K-I2"])
  }

  @Test func `K-I3: the leader counts too few`() throws {
    var machines = machines()
    change(1, &machines) { $0.leadership?.maximalISR.remove(1) }
    #expect(judge(machines) == ["K-I3"])
  }

  @Test func `K-I4: two logs differ below both high watermarks`() {
    var machines = machines([1])
    change(2, &machines) {
      $0.log.truncate(to: 0)
      $0.log.append(Self.record(2))
    }
    for number in 1...2 { change(number, &machines) { $0.highWatermark = 1 } }
    #expect(judge(machines) == ["K-I4"])
  }

  @Test func `K-I5: a broker has other metadata, or newer`() {
    for offset in [0, 1] as [UInt64] {
      var machines = machines()
      change(3, &machines) {
        $0.image.partition.isr.remove(1)
        $0.image.offset += offset
      }
      #expect(judge(machines) == ["K-I5"])
    }
  }

  @Test func `K-I7: what was committed is nowhere`() {
    #expect(judge(machines(), committed: [1]).contains("K-I7"))
    #expect(!judge(machines([1]), committed: [1]).contains("K-I7"))
  }

  @Test func `K-I8: nobody is eligible, and not enough are known who were`() {
    var machines = machines()
    change(1, &machines) { $0.leadership = nil }
    decide(&machines) {
      $0.partition.leader = nil
      $0.partition.isr.removeAll()
      $0.partition.lastKnownELR.insert(1)
    }
    #expect(judge(machines) == ["K-I8"])
    decide(&machines) { $0.partition.lastKnownELR.insert(2) }
    #expect(judge(machines).isEmpty)
  }

  @Test func `K-I9: a fenced broker is in sync, somebody is eligible for nothing, or no replica is`() {
    let changes: [(inout KafkaImage) -> Void] = [
      { $0.brokers[2].isFenced = true }, { $0.partition.elr.insert(2) },
      { $0.partition.replicas.removeLast() },
    ]
    for change in changes {
      var machines = machines()
      decide(&machines, change)
      #expect(judge(machines) == ["K-I9"])
    }
  }

  @Test func `K-I11: a broker that crashed may lead without its records`() {
    var short = machines([1])
    change(2, &short) { $0.log.truncate(to: 0) }
    var laws = KafkaBench(KafkaConfiguration(), clients: 1, spares: 0).laws()
    let crash = Event<Replica>.crashed(MachineID(1), .losePending, lostWrites: 1)
    let commit = Event<Replica>.observed(
      MachineID(0), .log(.committed(index: 1, epoch: 1, entry: BenchPayload(1).fingerprint)))
    #expect(laws.judge([crash, commit], Cluster(short).view).map(\.id) == ["K-I2", "K-I11"])
    // Caught up, it has proved itself, and an old crash means nothing.
    #expect(laws.judge([], Cluster(machines([1])).view).isEmpty)
  }

  @Test func `K-I12: two lead one epoch, or somebody is in an epoch that nobody began`() {
    var two = machines()
    let leadership = KafkaScript()[1].leadership
    change(2, &two) { $0.leadership = leadership }
    #expect(judge(two) == ["K-I12"])
    var ahead = machines()
    change(3, &ahead) { $0.brokerEpoch = 99 }
    #expect(judge(ahead) == ["K-I12"])
  }
}
