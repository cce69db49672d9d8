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

  @Test(arguments: [0, 1, 2])
  func `a fork ends as the whole run does`(kept: Int) throws {
    let deployment = Deployment(try #require(Lab.load(Array(Self.design.utf8), file: "g.yaml").graph), logs: .ideal)
    let faults = Lab.read(faults: ["{crash: shop, after: work}"], in: deployment.graph, as: "faults").0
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
