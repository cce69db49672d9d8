import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

@testable import Searching

extension FaultSearch {
  /// - Parameter load: nil for the usual one.
  init(_ deployment: Deployment, load: Load? = nil, _ options: SearchOptions, crew: any Crew = OneByOne()) {
    let setup = RunSetup(
      deployment, load: load ?? deployment.graph.usualLoad, seed: options.seed, thinsRepeats: options.thinsRepeats)
    self.init([setup], options, crew: crew)
  }

  var runs: Int { tally.runs }
  var isComplete: Bool { tally.isComplete && tally.omissions.areCovered }
  var findings: [SearchTally.Finding] { tally.findings }
  var setup: RunSetup { setups[0] }
  var retriedCall: (step: StepID, attempts: Int)? { loads[0].retriedCall }
  var longestPath: SimDuration? { paths.map { $0.run.simulator.now - .start }.max() }

  /// The distinct faults of all paths.
  var offers: [FaultSite.Offer] {
    let sites = paths.flatMap { ExecutionPath($0.plan, number: 0, setup) { .goOn }.sites.withoutRepetitions() }
    return sites.map(\.offer).grouped(by: \.fault).map { $0[0] }
  }

  /// The runs without faults that end: one for each branch, and each combination of branches that reaches more.
  private var paths: [(plan: BranchVariations.Plan, run: Execution)] {
    var branches = BranchVariations(pairsRequests: setup.deployment.hasRows)
    branches.variesFailures = true
    var paths: [(plan: BranchVariations.Plan, run: Execution)] = []
    var reached: Set<UInt64> = []
    func run(_ plan: BranchVariations.Plan, isBranch: Bool) {
      let result = BranchRun(plan, number: 0, setup, SearchOptions(seed: setup.seed), &branches) { .goOn }
      guard result.execution.isComplete, !result.execution.isEndless else { return }
      let news = result.reached.count { reached.insert($0.key).inserted }
      if isBranch || news > 0 { paths.append((plan, result.execution)) }
    }
    while let plan = branches.next() { run(plan, isBranch: true) }
    for _ in 0..<BranchRun.mostCombinations {
      if let plan = branches.nextCombination() { run(plan, isBranch: false) }
    }
    return paths
  }
}
