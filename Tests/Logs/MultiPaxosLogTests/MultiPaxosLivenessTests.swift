import ClusterModel
import LogBench
import LogContract
import MachineContract
import MultiPaxosLog
import Primitives
import Simulation
import Testing

/// Method: a timeline with one compute, as under a graph, in virtual time: a client's appends, a fault, and a restart.
@Suite struct MultiPaxosLivenessTests {
  private static let group = MultiPaxosGroup(at: MachineID(0), MultiPaxosConfiguration())

  /// Appends every 20 ms for four seconds of virtual time, each once.
  private func acknowledged(_ faults: [(Int64, Action<MultiPaxos>)], seed: UInt64 = 1) -> [UInt64] {
    let appends = (1...200).map { number in
      let payload = BenchPayload(UInt8(number))
      let action = Action<MultiPaxos>.invoke(Self.group.compute(0), .append(request: UInt64(number), payload))
      return (SimInstant.start + .milliseconds(Int64(number) * 20), action)
    }
    let planned = appends + faults.map { (SimInstant.start + .milliseconds($0.0), $0.1) }
    var simulator = Simulator(
      Cluster(MultiPaxos.settledGroup(Self.group)), timing: TimingProfile(), seed: seed,
      actions: PlannedActions(planned.sorted { $0.0 < $1.0 }), faults: [])
    var found: [UInt64] = []
    while case .acted = simulator.advance(until: SimInstant.start + .seconds(6)) {
      for case .observed(_, .log(.acknowledged(let request, _, _))) in simulator.events { found.append(request) }
    }
    return found
  }

  @Test func `without faults every append is acknowledged`() {
    #expect(acknowledged([]) == Array(1...200))
  }

  @Test func `a compute that dies comes back by itself, and so does one that finds no majority at first`() {
    let compute = Self.group.compute(0)
    let one = acknowledged([(1_001, .crash(compute, .losePending)), (1_101, .restart(compute))])
    #expect(one.contains(49) && one.last == 200 && one.count > 180)
    let two = acknowledged([
      (1_001, .crash(compute, .losePending)), (1_002, .crash(MachineID(0), .losePending)),
      (1_003, .crash(MachineID(1), .losePending)), (1_101, .restart(compute)), (1_801, .restart(MachineID(0))),
      (1_802, .restart(MachineID(1))),
    ])
    #expect(two.last == 200 && two.count > 120)
  }

  @Test func `a safekeeper, or a pageserver, that is down costs nothing`() {
    for machine in [MachineID(1), Self.group.pageserver(0)] {
      let all = acknowledged([(1_001, .crash(machine, .losePending)), (2_001, .restart(machine))])
      #expect(all == Array(1...200))
    }
  }

  @Test func `a compute starts once the pageserver is back`() {
    let (compute, pageserver) = (Self.group.compute(0), Self.group.pageserver(0))
    let all = acknowledged([
      (1_001, .crash(compute, .losePending)), (1_001, .crash(pageserver, .losePending)), (1_101, .restart(compute)),
      (2_001, .restart(pageserver)),
    ])
    #expect(all.last == 200 && all.count > 110 && !all.contains(90))
  }
}
