import ClusterModel
import LabTesting
import MachineContract
import Primitives
import Testing

@testable import Exploration

/// Method: systems so small that their states can be counted by hand, and bounds that cut them.
@Suite struct ExplorerTests {
  private static func explorer(_ heights: [UInt64], states: Int = 1_000_000, depth: Int = 10_000) -> Explorer<
    LookUpSpace
  > {
    let start = FreeClimbing().start(heights.map { Ladder(height: $0) })
    return Explorer(ModelParts(from: start).space, bounds: ExplorationBounds(states: states, depth: depth))
  }

  private static func run(
    _ explorer: consuming Explorer<LookUpSpace>, crew: any Crew = OneByOne(), visit: (Visit) -> Bool = { _ in true }
  ) -> (end: ExplorationEnd, done: ExplorationProgress, checkpoint: [UInt8]) {
    let end = explorer.run(crew: crew, visit: visit)
    return (end, explorer.progress, explorer.checkpoint())
  }

  /// Ladders that know nothing of each other make a lattice: the product of their heights, each with its foot.
  @Test(arguments: [([3], 4), ([3, 3], 16), ([2, 3, 4], 60), ([1, 1, 1, 1, 1, 1], 64)] as [([UInt64], Int)])
  func aLatticeHasTheProductOfItsHeights(_ heights: [UInt64], _ states: Int) {
    var rests = 0
    let (end, done, _) = Self.run(Self.explorer(heights)) { visit in
      if visit.isFinal { rests += 1 }
      return true
    }
    #expect(end == .exhausted && done.states == states && done.counted == states && rests == 1)
    #expect(done.depth == Int(heights.reduce(0, +)))
    // One edge for each ladder and each place of all the others.
    let edges = heights.map { height in states / Int(height + 1) * Int(height) }.reduce(0, +)
    #expect(done.transitions == edges)
  }

  /// n messages that may come in any order: for every number sent, every subset of them arrived. 1 + 2 + 4 + 8.
  @Test func messagesComeInEveryOrder() {
    let start = FreeClimbing().start([Ladder(height: 3, neighbour: MachineID(1)), Ladder(height: 0)])
    let (end, done, _) = Self.run(Explorer(ModelParts(from: start).space, bounds: ExplorationBounds(states: 100)))
    #expect(end == .exhausted && done.states == 15 && done.depth == 6)
  }

  @Test func theFirstPathToAStateIsAShortestOneAndLeadsThere() {
    var path = FreeClimbing().start([Ladder(height: 3, neighbour: MachineID(1)), Ladder(height: 2)])
    let parts = ModelParts(from: path)
    var explorer = Explorer(parts.space, bounds: ExplorationBounds(states: 100))
    var depths: [Int] = []
    let end = explorer.run { visit in
      depths.append(visit.depth)
      // The third message overtook the first two, and the other ladder is at its top.
      let other = parts.path(at: visit).cluster.slots[1].machine
      return other.heard != 0b1000 || other.step != 2
    }
    #expect(end == .stopped && depths == depths.sorted())
    path.replay(explorer.choices(to: depths.count - 1))
    #expect(path.taken.count == 6, "three steps, one message, two steps")
    #expect(path.cluster.slots[1].machine.heard == 0b1000)
  }

  @Test func boundsAreToldApart() {
    let byStates = Self.run(Self.explorer([9, 9, 9], states: 100))
    #expect(byStates.end == .stateBound && byStates.done.states == 100)
    let byDepth = Self.run(Self.explorer([9, 9, 9], depth: 2))
    #expect(byDepth.end == .depthBound && byDepth.done.states == 10)
    let stopped = Self.run(Self.explorer([9, 9, 9])) { $0.number < 41 }
    #expect(stopped.end == .stopped && stopped.done.states == 42)
    // A bound that is just enough is not reached.
    let enough = Self.run(Self.explorer([3], states: 4, depth: 4))
    #expect(enough.end == .exhausted)
  }

  /// Does everything in the opposite order.
  private struct Backwards: Crew {
    let jobs = 4

    func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
      (0..<count).reversed().map(body).reversed()
    }
  }

  /// The lattice is wide enough for many pieces and several batches in one layer, and the bounds cut within them.
  @Test(arguments: [3, 9_999] + Sweep.ifComplete(1_000_000))
  func whoDoesWhichPartFirstChangesNothing(_ states: Int) {
    let runs = ([OneByOne(), Backwards(), Threads()] as [any Crew]).map { crew in
      Self.run(Self.explorer([5, 5, 5, 5, 5, 4], states: states), crew: crew)
    }
    #expect(runs.allSatisfy { $0 == runs[0] } && runs[0].done.states == min(states, 38_880))
  }

  @Test func aCheckpointAtAnyStateLeadsToTheSameEnd() throws {
    let whole = Self.run(Self.explorer([2, 3, 4]))
    for states in 1..<whole.done.states {
      let checkpoint = try #require(Checkpoint(Self.run(Self.explorer([2, 3, 4], states: states)).checkpoint))
      var explorer = Self.explorer([2, 3, 4])
      let isResumed = explorer.resume(from: checkpoint)
      let rest = Self.run(explorer)
      #expect(isResumed && rest.done == whole.done, "from \(states)")
    }
  }

  @Test func theTableIsASet() {
    var table = FingerprintTable()
    var reference: Set<UInt64> = []
    var generator = SeededGenerator(seed: 4)
    for round in 0..<20_000 {
      // Few distinct ones, and such whose low bits agree.
      let word = generator.next(below: 4_000) << 50
      #expect(table.contains(word) == reference.contains(word))
      #expect(table.insert(word) == reference.insert(word).inserted)
      if round % 3 == 0, let removed = reference.remove(word) { table.remove(removed) }
    }
    #expect(table.count == reference.count && table.places.count <= 2 * 4_000)
  }
}
