import ClusterModel
import LabTesting
import Primitives
import Testing

@testable import Exploration
@testable import LogBench

/// Method: long random walks share one set of tables. In every state the successors that are looked up have to be
/// those that are computed, which fails once a function reads something that its key leaves out.
@Suite struct DeclaredReadsTests {
  private static func wrongLookUps(from start: Path<some Model>, walks: UInt64) -> Int {
    let parts = ModelParts(from: start)
    let space = parts.space
    var wrong = 0
    for seed in 0..<walks {
      var path = start
      path.replay(start.walked(50, seed: seed).taken) { _, _, state in
        guard !state.choices.isEmpty else { return }
        space.prepare()
        var found: [Transition<LookUpSpace.Move>] = []
        parts.state(of: state).row.withUnsafeBufferPointer { space.transitions(from: $0, only: nil, into: &found) }
        let computed = ReferenceExplorer.successors(of: state).map { parts.state(of: $0).fingerprint }
        if found.map(\.fingerprint) != computed { wrong += 1 }
      }
    }
    return wrong
  }

  @Test func `a log reads no more than it declares`() {
    Law.check(Sweep.seeds(3, from: 10).flatMap { seed in BenchKind.allCases.map { ($0, seed) } }, minimumPercent: 100) {
      kind, seed throws in
      #expect(Self.wrongLookUps(from: try Bench(randomOrder(kind, seed: seed)).origin, walks: 4) == 0)
      return .checked
    }
  }

  @Test(arguments: Sweep.table(["raft", "kafka", "striped"]))
  func `nor does a virtual log of other loglets`(loglet: String) throws {
    var order = BenchOrder(.virtualLog)
    (order.settings, order.limits[.reconfigurations]) = ([BenchOrder.Choice("loglet", loglet)], 2)
    #expect(Self.wrongLookUps(from: try Bench(order).origin, walks: 4) == 0)
  }

  /// Ensembles of the same bookies in another order have one fingerprint, and offer their replacements in another
  /// order.
  @Test func `nor does a ledger whose ensemble changes again and again`() throws {
    var order = BenchOrder(.bookkeeper)
    (order.limits[.reconfigurations], order.limits[.appends], order.limits[.reads]) = (4, 0, 0)
    order.reductions.turnOff("symmetry")
    #expect(Self.wrongLookUps(from: try Bench(order).origin, walks: 60) == 0)
  }

  @Test func `a model that reads more is caught`() {
    let ladders = [Ladder(height: 3), Ladder(height: 3)]
    #expect(Self.wrongLookUps(from: FreeClimbing().start(ladders), walks: 1) == 0)
    #expect(Self.wrongLookUps(from: FreeClimbing(declaresReads: false).start(ladders), walks: 1) > 0)
  }
}
