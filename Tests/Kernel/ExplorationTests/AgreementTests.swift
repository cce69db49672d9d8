import Exploration
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Testing

@testable import Checking
@testable import LabEngine
@testable import LogBench
@testable import Searching

/// Method: both explorers start from the same random state of a random log or design. They have to reach the same
/// states in the same order, by the same paths and in as many transitions.
@Suite struct AgreementTests {
  private static func compare(from start: Path<some Model>, states: Int = 200) {
    let reference = ReferenceExplorer(from: start, states: states)
    var explorer = Explorer(ModelParts(from: start).space, bounds: ExplorationBounds(states: states))
    _ = explorer.run { _ in true }
    let (done, paths) = (explorer.progress, (0..<explorer.progress.states).map { explorer.choices(to: $0) })
    #expect(paths == reference.paths && done.transitions == reference.transitions)
  }

  @Test func `on random logs`() {
    Law.check(Sweep.seeds(6).flatMap { seed in BenchKind.allCases.map { ($0, seed) } }, minimumPercent: 100) {
      kind, seed in
      Self.compare(from: try Bench(randomOrder(kind, seed: seed)).origin.walked(Int(seed % 6) * 4, seed: seed))
      return .checked
    }
  }

  @Test func `on random designs`() {
    Law.check(Sweep.seeds(24), minimumPercent: 100) { seed in
      var design = RandomGraph(seed: seed)
      let rules = GraphRules(try GraphExplorationTests.deployment(design.text()))
      Self.compare(
        from: rules.start(GraphRules.Budgets(crashes: 2, early: Int(seed % 2))).walked(Int(seed % 24), seed: seed))
      return .checked
    }
  }

  /// Instances share a store and are routed to, and a consumer's connection tells the broker of its crash at once.
  @Test(arguments: Sweep.table(["sqs", "rabbitmq", "kafka"], small: 1), 1...2)
  func `where a step involves several machines`(product: String, instances: Int) throws {
    let text = """
      name: shared
      channels: {jobs: {product: \(product)}}
      nodes:
        web: {kind: client, do: [{\(product == "kafka" ? "publish" : "send"): jobs}, {call: shop, retry: 1}]}
        worker: {trigger: jobs, instances: \(instances), do: [{call: shop}]}
        shop: {instances: \(instances), do: [{write: order, key: id}]}
      """
    let rules = GraphRules(try GraphExplorationTests.deployment(text))
    Self.compare(from: rules.start(GraphRules.Budgets(crashes: 1)), states: 1_200)
  }

  @Test func `threads change nothing, not even a checkpoint`() throws {
    var order = BenchOrder(.raft)
    (order.mode, order.limits[.elections], order.stateBound, order.wantsCheckpoint) = (.exhaustive, 1, 12_000, true)
    let alone = try order.carryOut(crew: OneByOne()) { _ in true }.finding
    #expect(try alone.checkpoint != nil && order.carryOut(crew: Threads()) { _ in true }.finding == alone)
  }
}
