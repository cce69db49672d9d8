import Exploration
import Glibc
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
/// Method: random designs with rows, searched both ways. `HEADWAY_DESIGNS=2000` runs that many and prints the counts.
@Suite struct RaceEquivalenceTests {
  private static let asked = getenv("HEADWAY_DESIGNS").flatMap { Int(String(cString: $0)) }
  private static let batch = 10

  private struct Comparison {
    let raced: Set<SearchTally.Thing>
    let explored: Set<SearchTally.Thing>
    let needsHold: Bool
    /// False where the exploration ended at its bound. What it found until then is still real.
    let isWhole: Bool
  }

  private static func compare(_ text: String, faults: Int) throws -> Comparison {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    let deployment = Deployment(graph, logs: .ideal)
    var (raced, explored) = (SearchTally(graph), SearchTally(graph))
    var isWhole = true
    for same in [nil] + graph.furtherSharings as [[NameID]?] {
      var search = FaultSearch(deployment, load: graph.usualLoad(sharing: same), SearchOptions(seed: 1, faults: faults))
      search.run()
      #expect(search.isComplete, "\(text)")
      raced.merge(search.tally)
      let all = InterleavingSearch(
        deployment: deployment, budgets: GraphRules.Budgets(crashes: faults),
        bounds: ExplorationBounds(states: asked == nil ? 20_000 : 150_000), isUntimed: true, same: same)
      if all.run(into: &explored, progress: { _ in .goOn }).bound != nil { isWhole = false }
    }
    return Comparison(
      raced: Set(raced.findings.map(\.thing)), explored: Set(explored.findings.map(\.thing)),
      needsHold: raced.findings.contains { $0.faults.contains(where: \.kind.isHold) }, isWhole: isWhole)
  }

  @Test(arguments: Array(stride(from: 0, to: asked ?? Sweep.count(40), by: batch)))
  func `without a fault both find the same`(first: Int) throws {
    var (compared, kinds) = ([Comparison](), Set<Bool>())
    for seed in UInt64(first)..<UInt64(first + Self.batch) {
      let text = RandomRows.text(seed: seed)
      let comparison = try Self.compare(text, faults: 0)
      #expect(comparison.explored.isSubset(of: comparison.raced), "seed \(seed)\n\(text)")
      kinds.insert(comparison.explored.isEmpty)
      guard comparison.isWhole else { continue }
      #expect(comparison.raced.isSubset(of: comparison.explored), "seed \(seed)\n\(text)")
      compared.append(comparison)
    }
    let counts = (compared.count, compared.count { !$0.explored.isEmpty }, compared.count(where: \.needsHold))
    guard Self.asked == nil else { return print("no fault: compared, failing, by a hold \(counts)") }
    #expect(counts.0 > 0 && kinds == [true, false], "a batch needs both sound and broken designs")
  }

  @Test(arguments: 0..<(Self.asked ?? Sweep.count(100)) / 2)
  func `the search finds all that the interleavings show of declared rows`(seed: Int) throws {
    for faults in 0...1 {
      let text = RandomStates.text(seed: UInt64(seed), isTiny: faults == 1)
      let comparison = try Self.compare(text, faults: faults)
      #expect(comparison.explored.isSubset(of: comparison.raced), "seed \(seed), \(faults) faults\n\(text)")
      if Self.asked != nil {
        print(
          "\(faults) faults: whole, failing \((comparison.isWhole ? 1 : 0, comparison.explored.isEmpty ? 0 : 1))"
        )
      }
    }
  }

  /// The search also tries faults other than a crash, so it may find more.
  @Test(arguments: Array(stride(from: 0, to: (Self.asked ?? Sweep.count(50)) / 5, by: 1)))
  func `with a crash the search finds all that the interleavings show`(seed: Int) throws {
    let text = RandomRows.text(seed: UInt64(seed), isTiny: true)
    let comparison = try Self.compare(text, faults: 1)
    #expect(comparison.explored.isSubset(of: comparison.raced), "seed \(seed)\n\(text)")
    if Self.asked != nil {
      print("one crash: whole, failing \((comparison.isWhole ? 1 : 0, comparison.explored.isEmpty ? 0 : 1))")
    }
  }
}
