import Exploration
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching

/// The search for races runs a few orders, and has to find what all interleavings show.
///
/// Method: random designs with rows, searched both ways. `HEADWAY_DESIGNS=2000` runs that many.
@Suite struct RaceEquivalenceTests {
  private struct Comparison {
    let raced: Set<SearchTally.Thing>
    let explored: Set<SearchTally.Thing>
    /// False where the exploration ended at its bound. What it found until then is still real.
    let isWhole: Bool
  }

  private static func compare(_ text: String, faults: Int) throws -> Comparison {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    let deployment = Deployment(graph, logs: .ideal)
    var (raced, explored) = (SearchTally(graph), SearchTally(graph))
    var isWhole = true
    for same in [nil] + graph.furtherSharings() as [[NameID]?] {
      var search = FaultSearch(deployment, load: graph.usualLoad(sharing: same), SearchOptions(seed: 1, faults: faults))
      search.run()
      #expect(search.isComplete, "\(text)")
      raced.merge(search.tally)
      let all = InterleavingSearch(
        deployment: deployment, budgets: GraphRules.Budgets(crashes: faults),
        bounds: ExplorationBounds(states: Sweep.askedDesigns == nil ? 20_000 : 150_000), isUntimed: true, same: same)
      if all.run(into: &explored, progress: { _ in .goOn }).bound != nil { isWhole = false }
    }
    return Comparison(
      raced: Set(raced.findings.map(\.thing)), explored: Set(explored.findings.map(\.thing)),
      isWhole: isWhole)
  }

  @Test func `without a fault both find the same`() {
    var kinds: Set<Bool> = []
    Law.check(Sweep.designs(40, small: [0, 16]), minimumPercent: 15) { seed in
      let text = RandomRows.text(seed: seed, isTiny: !seed.isMultiple(of: 2))
      let comparison = try Self.compare(text, faults: 0)
      #expect(comparison.explored.isSubset(of: comparison.raced), "seed \(seed)\n\(text)")
      kinds.insert(comparison.explored.isEmpty)
      guard comparison.isWhole else { return .skipped("too many states to compare both ways") }
      #expect(comparison.raced.isSubset(of: comparison.explored), "seed \(seed)\n\(text)")
      return .checked
    }
    #expect(kinds == [true, false], "the sample needs both sound and broken designs")
  }

  @Test(arguments: 0...1) func `the search finds all that the interleavings show of declared rows`(
    faults: Int
  ) {
    Law.check(Sweep.designs(50, small: 2), minimumPercent: 15, label: "\(faults) faults") { seed in
      let isTiny = faults == 1 || !seed.isMultiple(of: 2)
      return try Self.expectNothingMissed(in: RandomStates.text(seed: seed, isTiny: isTiny), faults: faults)
    }
  }

  /// The search also tries faults other than a crash, so it may find more.
  @Test func `with a crash the search finds all that the interleavings show`() {
    Law.check(Sweep.designs(10, small: [4, 7]), minimumPercent: 15) { seed in
      try Self.expectNothingMissed(in: RandomRows.text(seed: seed, isTiny: true), faults: 1)
    }
  }

  private static func expectNothingMissed(in text: String, faults: Int) throws -> Law.Outcome {
    let comparison = try compare(text, faults: faults)
    #expect(comparison.explored.isSubset(of: comparison.raced), "\(text)")
    return comparison.isWhole || !comparison.explored.isEmpty ? .checked : .skipped("nothing found within the bound")
  }
}
