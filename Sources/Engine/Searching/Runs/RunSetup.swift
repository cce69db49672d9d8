import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// What all runs of one search share, built once.
final class RunSetup: Sendable {
  let deployment: Deployment
  let load: Load
  /// As `SearchTally.Finding.same`.
  let same: [NameID]?
  let seed: UInt64
  /// As `SearchOptions.thinsRepeats`.
  let thinsRepeats: Bool
  let menu: FaultMenu
  let planner: FaultPlanner
  /// A tally without runs. A copy is cheaper than a new one.
  let blankTally: SearchTally
  private let blank: Execution.Blank

  init(_ deployment: Deployment, load: Load, same: [NameID]? = nil, seed: UInt64, thinsRepeats: Bool) {
    self.thinsRepeats = thinsRepeats
    self.deployment = deployment
    self.load = load
    self.same = same
    self.seed = seed
    menu = FaultMenu(deployment)
    planner = FaultPlanner(deployment: deployment)
    blankTally = SearchTally(deployment.graph)
    blank = Execution.Blank(deployment, for: load)
  }

  /// The same design under another load. It is cheaper than a new one.
  init(_ other: RunSetup, load: Load, same: [NameID]?, seed: UInt64? = nil) {
    self.load = load
    self.same = same
    self.seed = seed ?? other.seed
    thinsRepeats = other.thinsRepeats
    deployment = other.deployment
    menu = other.menu
    planner = other.planner
    blankTally = other.blankTally
    blank = other.blank.fits(load) ? other.blank : Execution.Blank(deployment, for: load)
  }

  /// The same requests, this far apart. A command with `--load` has to name their fields.
  func spaced(by distance: SimDuration) -> RunSetup {
    var spaced = load
    spaced.every = distance
    return RunSetup(self, load: spaced, same: load.same)
  }

  /// A run that has not begun.
  func start(_ faults: [Fault], _ choices: ForcedChoices) -> Execution {
    var run = Execution(deployment, load: load, faults: faults, choices: choices, seed: seed, blank: blank)
    run.recoveryMode = .always
    return run
  }
}
