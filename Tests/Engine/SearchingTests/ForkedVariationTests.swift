import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation
import Testing

@testable import Searching

/// Method: each variation that continues from a common snapshot is compared with the same plan from its start.
struct ForkedVariationTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop:
        do:
          - {choose: {card: [{write: card}], cash: [{write: cash}]}}
          - {write: order}
          - {choose: {post: [{effect: parcel}], pickup: [{effect: notice}], mail: [{effect: link}]}}
    """

  /// Its first decision is made when the recovery redrives a dead letter.
  private static let parking = """
    nodes:
      web: {kind: client, do: [{send: orders}]}
      shop:
        trigger: orders
        do:
          - {call: bank, retry: 0}
          - {choose: {card: [{write: card}], cash: [{write: cash}]}}
          - {choose: {post: [{effect: parcel}], pickup: [{effect: notice}], mail: [{effect: link}]}}
      bank: {kind: external}
    channels:
      orders: {kind: queue, max_deliveries: 1, dlq: true, redrive: shop}
    """

  @Test(arguments: [0, 1, 2])
  func `a fork ends as the whole run does`(kept: Int) throws {
    try compareForks(in: Self.design, under: "{crash: shop, after: work}", keeping: kept)
  }

  @Test func `so does a fork within the recovery`() throws {
    try compareForks(in: Self.parking, under: "{down: bank, at: 0s, for: 1h}", keeping: 0)
  }

  private func compareForks(in design: String, under fault: String, keeping kept: Int) throws {
    let deployment = Deployment(try #require(Lab.load(Array(design.utf8), file: "g.yaml").graph), logs: .ideal)
    let faults = Lab.read(faults: [fault], in: deployment.graph, as: "faults").0
    try #require(faults.count == 1)
    let setup = RunSetup(deployment, load: deployment.graph.usualLoad, seed: 1, thinsRepeats: true)
    var branches = BranchVariations(from: .init(holds: faults), keeping: kept)
    var forks = 0
    while let plan = branches.next() ?? branches.nextCombination() {
      var probe = branches
      if probe.start(in: setup, pace: { .goOn }).simulator.steps > 0 { forks += 1 }
      let run = BranchRun(plan, number: 0, setup, SearchOptions(seed: 1), &branches) { .goOn }
      var whole = setup.start(plan.holds, plan.choices)
      whole.finish()
      #expect(run.execution.fingerprint == whole.fingerprint && run.execution.judgement == whole.judgement)
      #expect(run.execution.simulator.steps == whole.simulator.steps)
    }
    #expect(forks >= 3)
  }
}
