import ClusterModel
import LogBench
import LogContract
import LogTesting
import MachineContract
import Primitives
import Quorums
import Testing

@testable import MultiPaxosLog

/// For each law a machine that is broken from the start, and the law that has to see it; N-I5 and N-I8 are seen in the
/// ablations of `donor_rule` and `learner_bound`.
@Suite struct MultiPaxosMutantTests {
  typealias Machines = [(machine: MultiPaxos, store: MultiPaxos.Store)]
  typealias Safekeeper = MultiPaxosSafekeeper
  typealias Compute = MultiPaxosCompute

  private let a = MultiPaxosRecord(term: 1, BenchPayload(1))
  private let b = MultiPaxosRecord(term: 2, BenchPayload(2))

  /// Laws broken by these machines as they start, and by what is then done to them.
  private func broken(
    _ change: (inout Machines, MultiPaxosGroup) -> Void, then actions: [Action<MultiPaxos>] = []
  ) -> Set<String> {
    let bench = MultiPaxosBench(MultiPaxosConfiguration(), clients: 1, spares: 0)
    var machines = bench.machines()
    change(&machines, bench.group)
    var cluster = Cluster(machines)
    var laws = bench.laws()
    var scratch = Cluster<MultiPaxos>.Scratch()
    cluster.start(into: &scratch)
    var violations = laws.judge(scratch.events.erased(), cluster.view)
    for action in actions {
      cluster.apply(action, into: &scratch)
      violations += laws.judge(scratch.events.erased(), cluster.view)
    }
    return Set(violations.map(\.id))
  }

  private func change(_ position: Int, in machines: inout Machines, _ change: (inout Safekeeper) -> Void) {
    guard case .safekeeper(var safekeeper) = machines[position].machine else { preconditionFailure("a safekeeper") }
    change(&safekeeper)
    machines[position].machine = .safekeeper(safekeeper)
    machines[position].store.wal = safekeeper.wal
    machines[position].store.control = safekeeper.control
  }

  private func change(_ id: MachineID, in machines: inout Machines, _ change: (inout Compute) -> Void) {
    guard case .compute(var compute) = machines[id.index].machine else { preconditionFailure("a compute") }
    change(&compute)
    machines[id.index].machine = .compute(compute)
  }

  @Test func `machines as they are break nothing`() {
    #expect(broken { _, _ in }.isEmpty)
  }

  @Test func `N-I1 and N-I2: two computes that lead one term`() {
    let laws = broken { machines, group in
      change(group.compute(1), in: &machines) { $0 = $0.electedAtStart }
    }
    #expect(laws == ["N-I1", "N-I2", "S-2"])
  }

  @Test func `N-I3: a log whose terms go back`() {
    let laws = broken { machines, _ in
      change(1, in: &machines) { $0.wal = MultiPaxosWal([b, a]) }
    }
    #expect(laws.contains("N-I3"))
  }

  /// With quorums of nobody a compute commits what it takes; two of them, two records at one place.
  @Test func `N-I4: two records at one committed position`() {
    var rules = MultiPaxosConfiguration()
    rules.quorum = 0
    let alone = MultiPaxosGroup(at: MachineID(0), rules, computes: 2)
    let laws = broken(
      { machines, group in
        let ids = [group.compute(0), group.compute(1)]
        for id in ids {
          let compute = Compute(id: id, group: alone, membership: nil).electedAtStart
          machines[id.index].machine = .compute(compute)
        }
      },
      then: [
        .invoke(MachineID(3), .append(request: 1, BenchPayload(1))),
        .invoke(MachineID(4), .append(request: 2, BenchPayload(2))),
      ])
    #expect(laws.contains("N-I4"))
  }

  @Test func `N-I6: a generation that is another configuration for one safekeeper`() {
    let laws = broken { machines, _ in
      change(2, in: &machines) { $0.control.membership.members.remove(0) }
    }
    #expect(laws == ["N-I6"])
  }

  @Test func `N-I7: a safekeeper that calls committed what is not on its disk`() {
    let laws = broken { machines, _ in
      change(0, in: &machines) {
        $0.wal = MultiPaxosWal([a])
        $0.commitLsn = 2
      }
    }
    #expect(laws == ["N-I7"])
  }

  @Test func `N-I9: a database that starts without its image`() {
    let laws = broken { machines, group in
      change(group.compute(0), in: &machines) { $0.image = nil }
    }
    #expect(laws == ["N-I9"])
  }
}
