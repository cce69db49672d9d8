import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation

/// One run without faults, and every fault that can be injected into it.
final class ExecutionPath: Sendable {
  let plan: BranchVariations.Plan
  /// Its position among the paths of the search.
  let number: Int
  /// The run at its end.
  let run: Execution
  /// In the order in which the run reveals them.
  let sites: [FaultSite]
  /// The injection points that `FaultWalk` did not list.
  let omissions: Omissions
  /// On a path that a race leads to, the number of actions before its first hold; otherwise 0.
  let firstHold: Int
  /// The actions in which a step first sees or writes some state of a row.
  let firstAccesses: [Int]

  init(_ plan: BranchVariations.Plan, number: Int, _ setup: RunSetup, pace: () -> Pace) {
    var trail = Trail(setup.start(plan.holds, plan.choices), setup.menu)
    var sites = trail.begin()
    var firstHold = 0
    var notes = Notes()
    while let found = trail.advance(pace: pace) {
      sites += found
      if plan.isRace, trail.run.simulator.begunHolds == 0 { firstHold = trail.run.simulator.steps }
      notes.read(trail.run)
    }
    sites += trail.finishWalk()
    let totals = trail.walk.messages
    sites.removeAll { site in
      // Nothing can overtake the last message of a link, and only now is it known which one that is.
      guard case .message(.reorder, .link(let from, let to)) = site.offer.fault.kind else { return false }
      return site.offer.fault.nth >= totals[setup.menu.link(from, to)] ?? 0
    }
    self.plan = plan
    self.number = number
    self.sites = sites
    self.firstHold = firstHold
    firstAccesses = notes.firstAccesses
    run = trail.run
    omissions = trail.walk.omissions
  }

  private struct Notes {
    var firstAccesses: [Int] = []
    private var accesses: Set<UInt64> = []

    mutating func read(_ run: Execution) {
      for case .observed(_, .work(let observation)) in run.simulator.events where run.recoveryStep == nil {
        if case .row(let event) = observation,
          accesses.insert(AccessOrder.Access(event, in: run.deployment, byClass: true).kind).inserted
        {
          firstAccesses.append(run.simulator.steps - 1)
        }
      }
    }
  }

  /// The actions that trying these faults takes, if none of them lengthens the run.
  func cost(of sites: some Sequence<FaultSite>) -> Int {
    let length = run.simulator.steps
    return sites.reduce(0) { $0 + length - $1.action }
  }
}
