import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// The faults to try on one execution path. A fault can leave it only with a reason, and is then counted.
struct FaultSelection: Sendable {
  private(set) var sites: [FaultSite]
  private(set) var omissions: Omissions
  /// True if the path repeats its work until the horizon, so that each fault is followed only briefly.
  fileprivate(set) var isCyclic = false

  fileprivate init(_ path: ExecutionPath) {
    sites = path.sites
    omissions = path.omissions
  }

  fileprivate mutating func omit(_ reason: Omission, keeping kept: [FaultSite]) {
    omissions.add(reason, count: sites.count - kept.count)
    sites = kept
  }

  fileprivate mutating func omit(_ reason: Omission, where isOmitted: (FaultSite) -> Bool) {
    omit(reason, keeping: sites.filter { !isOmitted($0) })
  }
}

/// Chooses which faults of each execution path are tried. It executes nothing.
struct FaultSelector {
  private let options: SearchOptions
  private let setup: RunSetup
  /// The distinct faults of all paths so far, before any was left out for its cost.
  private var known: Set<Fault> = []
  /// Nil until a path of a section has been too expensive to repeat all its faults on other paths.
  private var history: FaultHistory?
  /// Nil until faults were left to representatives.
  private(set) var symmetry: Symmetry?

  /// A path that is still at work at its horizon, and has more faults than this, is taken to repeat itself forever.
  private static let mostFaultsOfUnsettled = 2_000

  init(_ options: SearchOptions, _ setup: RunSetup) {
    self.options = options
    self.setup = setup
  }

  mutating func select(on path: ExecutionPath, pace: () -> Pace) -> FaultSelection {
    var selection = FaultSelection(path)
    if options.isPruning { selection.omit(.sameEffect, keeping: selection.sites.withoutRepetitions()) }
    selection.isCyclic = path.run.rest == .limit && selection.sites.count > Self.mostFaultsOfUnsettled
    if selection.isCyclic { selection.omit(.laterCycle) { !$0.isNews } }
    // Up to its first hold the run is one that has been searched, and so have the races after those faults.
    if path.plan.isRace {
      selection.omit(.beforeRace) { $0.action < path.firstHold && known.contains($0.offer.fault) }
    }
    if let actions = path.plan.faultedActions {
      // A poison, or an outage of a node that only this path reaches, is injected from the start.
      selection.omit(.beforeRace) {
        !actions.contains($0.action) && (!$0.isFromStart || known.contains($0.offer.fault))
      }
    }
    known.formUnion(selection.sites.lazy.map(\.offer.fault))
    if let scope = options.scope { narrow(&selection, to: scope, on: path) }
    if options.thinsRepeats {
      let kept = EqualAttempts.representatives(of: selection.sites, firstAccesses: path.firstAccesses)
      selection.omit(.equalAttempt, keeping: kept)
    }
    keepRepresentatives(in: &selection, on: path, pace: pace)
    if let wanted = options.onlySites {
      selection.omit(.notRequested) { !wanted.contains(setup.menu.texts.site(of: $0.offer.fault)) }
    }
    if let wanted = options.onlyNodes?.map(FaultTarget.node) {
      selection.omit(.notRequested) {
        !$0.offer.fault.kind.ends(in: setup.deployment.graph).contains(where: wanted.contains)
      }
    }
    return selection
  }

  /// Takes note of what a fault led to, for the selection on later paths.
  mutating func record(_ outcomes: [FaultHistory.Outcome], of site: FaultSite) { history?.record(outcomes, of: site) }

  private mutating func narrow(_ selection: inout FaultSelection, to scope: FaultScope, on path: ExecutionPath) {
    selection.omit(scope.isEvidenceOnly ? .noFinding : .otherSection) {
      !scope.contains($0.offer.fault, in: setup.deployment) || scope.isEvidenceOnly && !$0.isPaired
    }
    if history == nil, path.cost(of: selection.sites) > scope.mostRepeated { history = FaultHistory() }
    if let kept = history?.select(selection.sites, calm: path.run) { selection.omit(.knownOutcome, keeping: kept) }
  }

  /// Pairs are never reduced: two faults at symmetric parts are not two at the same part. If `pace` says stop, all
  /// faults stay selected.
  private mutating func keepRepresentatives(
    in selection: inout FaultSelection, on path: ExecutionPath, pace: () -> Pace
  ) {
    guard options.faults == 1, !selection.isCyclic,
      path.cost(of: selection.sites.lazy.filter { $0.isPaired }) > options.mostActions,
      let found = symmetry ?? Symmetry(of: setup.deployment.graph, pace: pace)
    else { return }
    selection.omit(.symmetry, keeping: FaultClasses(found, judge: path.run.judge).representatives(of: selection.sites))
    if selection.omissions[.symmetry] > 0 { symmetry = found }
  }
}

extension [FaultSite] {
  /// Of faults that do the same in the same action, only the one of lowest rank. A fault at an observation is injected
  /// before anything else happens, whichever observation of the action it was.
  package func withoutRepetitions() -> [FaultSite] {
    var distinct: [FaultSite] = []
    var positions: [FaultSite.Effect: Int] = [:]
    for site in self {
      if let effect = site.immediateEffect {
        if let twin = positions[effect] {
          if site.offer.rank < distinct[twin].offer.rank { distinct[twin] = site }
          continue
        }
        positions[effect] = distinct.count
      }
      distinct.append(site)
    }
    return distinct
  }
}

extension FaultSite {
  fileprivate struct Effect: Hashable {
    let action: Int
    let kind: FaultKind
    let instance: Int?
  }

  /// Nil for a timed fault, which has its place in the schedule, and for that of a message, which has its number.
  fileprivate var immediateEffect: Effect? {
    guard !isFromStart else { return nil }
    return switch (offer.fault.kind, offer.fault.point) {
    case (.message, _), (_, .at): nil
    case (_, .before), (_, .during), (_, .after):
      Effect(action: action, kind: offer.fault.kind, instance: offer.fault.instance)
    }
  }
}
