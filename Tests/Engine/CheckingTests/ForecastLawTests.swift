import Checking
import CouplingAnalysis
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

/// The forecast of single faults (M24) misses nothing that a run shows.
///
/// Method: designs searched with every single fault; whatever code a run shows has to stand in the forecast that their
/// structure alone gave. Where the search does not get through in its bound, what it came to counts.
@Suite struct ForecastLawTests {
  private func expectForetold(_ text: String) throws {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)")
    let options = CheckOptions(run: RunOptions(logs: .ideal), faults: 1, stateLimit: 400)
    let search = try #require(Lab.check(loaded, options).search)
    let seen = search.violations.map(\.code) + search.observed.map(\.code)
    let forecast = CouplingReport(graph).exposure.forecast
    #expect(seen.allSatisfy { forecast.contains($0) }, "\(seen) in \(forecast)\n\(text)")
  }

  @Test(arguments: Sweep.sample(1...40 as ClosedRange<UInt64>))
  func everyAnomalyOfARandomDesignWasForetold(_ seed: UInt64) throws {
    var design = RandomGraph(seed: seed)
    try expectForetold(design.text())
  }

  @Test(arguments: Sweep.sample(1...40 as ClosedRange<UInt64>))
  func everyAnomalyOfARandomSystemWasForetold(_ seed: UInt64) throws {
    try expectForetold(RandomSystem.text(seed: seed))
  }

  @Test(arguments: Sweep.sample(TextFile.names(in: Repository.path("Tests/Fixtures/rows"), ending: ".yaml")))
  func everyAnomalyOfARaceOrALockWasForetold(_ name: String) throws {
    try expectForetold(try #require(TextFile.read(Repository.path("Tests/Fixtures/rows/\(name)"))))
  }

  @Test(arguments: [
    ("{read: a, row: id, found: [{stop: x}]}, {write: a, row: id}, {call: m}", "{}"),
    ("{read: a, row: id, missing: [{stop: x}]}, {write: b, key: id}", "{eventually: [b]}"),
    ("{read: a, row: id, missing: [{write: a, row: id}], found: [{write: b}]}", "{exclusive: [[a, b]]}"),
    ("{write: a, row: id}, {read: a, row: id, found: [{stop: x}]}, {write: b}", "{all_or_none: [[a, b]]}"),
    ("{effect: a, key: other}", "{once: [{a: id}]}"),
  ])
  func whatARowDecidesWasForetold(_ steps: String, _ expect: String) throws {
    try expectForetold(
      """
      nodes:
        web: {kind: client, do: [{send: q}]}
        n: {trigger: q, work: idempotent, do: [\(steps)]}
        m: {do: [{compute: x}]}
      expect: \(expect)
      """)
  }

  @Test(arguments: ["idempotent", "transactional"], ["{write: row}", "{call: below}"])
  func aHandlerOnTwoPathsWasForetold(_ work: String, _ step: String) throws {
    try expectForetold(
      """
      nodes:
        web: {kind: client, do: [{call: relay, retry: 0}, {call: shared, retry: 0}]}
        relay: {work: idempotent, do: [{call: shared}]}
        shared: {work: \(work), do: [\(step)]}
        below: {work: idempotent, do: [{effect: mail}]}
      """)
  }

  /// Each of these showed something that was missed once.
  @Test(arguments: [
    "n: {do: [{reply: ok}, {publish: t}]}", "n: {do: [{reply: ok}, {effect: mail}]}", "n: {do: [{wait: 10ms}]}",
    "n: {work: idempotent, do: [{call: bank}]}", "n: {work: durable, do: [{call: bank, retry: 2}]}",
    "n: {do: [{call: m, reliable: true}]}\n  m: {do: [{compute: x}]}", "n: {do: [{write: row, key: id}]}",
  ])
  func whatAnAnswerOrACallHidesWasForetold(_ nodes: String) throws {
    for (retry, goal) in [(0, ""), (2, ""), (0, "workflow: {start: web, must_complete: true}")] {
      try expectForetold(
        "nodes:\n  web: {kind: client, do: [{call: n, retry: \(retry)}]}\n  \(nodes)\n\(goal)\n")
    }
  }
}
