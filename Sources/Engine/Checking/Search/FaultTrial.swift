import ClusterModel
import LabEngine
import LabWorld
import Primitives
import ProgressGraph
import Results
import Simulation

/// A run under way beside the walk that reads it: from a copy the run goes on with one more fault.
struct Trail: Sendable {
  @Boxed private(set) var run: Execution
  var walk: FaultWalk

  init(_ run: Execution, _ menu: FaultMenu) {
    self.run = run
    walk = FaultWalk(menu)
  }

  /// What can strike before the first action.
  mutating func begin() -> [FaultSite] { walk.read(run) }

  /// Does the next action.
  ///
  /// - Returns: where faults could have struck in it; nil once the run rests, is cut or was stopped.
  mutating func advance(pace: () -> Pace) -> [FaultSite]? {
    run.advance(pace: pace) == nil ? nil : walk.read(run)
  }

  mutating func finishWalk() -> [FaultSite] { walk.finish(run) }

  /// Goes on from here with one more fault.
  ///
  /// - Returns: false, with nothing changed, where there is nothing to break.
  mutating func include(_ site: FaultSite, _ planner: FaultPlanner) -> Bool {
    guard let planned = planner.plan(site.offer.fault) else { return false }
    run.include(site.offer.fault, planned, matched: site.matched)
    if site.offer.isLong { run.watchDeadlines() }
    return true
  }

  /// Goes on until the last fault has struck, all of it that strikes at once.
  ///
  /// - Returns: false where it never does.
  mutating func strike(pace: () -> Pace) -> Bool {
    let last = run.simulator.injector.count - 1
    while !run.simulator.injector.hasInjected(last) || run.simulator.injector.isInjecting {
      guard run.advance(pace: pace) != nil else { return run.simulator.injector.hasInjected(last) }
    }
    return true
  }

  /// True just after a crash that was to lose unsynced writes and found none: it is the crash that keeps them.
  var hasLostNothing: Bool {
    guard case .crash(_, _, .loseUnsynced)? = run.faults.last?.kind else { return false }
    return run.simulator.events.contains {
      if case .crashed(_, .losePending, lostWrites: 0) = $0 { true } else { false }
    }
  }

  mutating func finish(skipsLoops: Bool, pace: () -> Pace) {
    if skipsLoops { run.finishSkippingLoops(pace: pace) } else { run.finish(pace: pace) }
  }

  /// Goes on for so many actions at most.
  mutating func finish(within actions: Int, pace: () -> Pace) {
    run.finish(atStep: run.simulator.steps + actions, pace: pace)
  }
}

extension [FaultSite] {
  /// Of faults that do the same in the same action only the first one: what strikes at an observation comes before
  /// anything else, whichever observation of the action it was.
  func withoutRepetitions() -> [FaultSite] {
    var distinct: [FaultSite] = []
    for site in self {
      // A record that goes to hundreds of readers makes thousands of sites in one action.
      if site.isImmediate, let twin = distinct.firstIndex(where: site.hasSameEffect) {
        if site.offer.rank < distinct[twin].offer.rank { distinct[twin] = site }
      } else {
        distinct.append(site)
      }
    }
    return distinct
  }
}

extension FaultSite {
  fileprivate func hasSameEffect(as other: FaultSite) -> Bool {
    other.isImmediate && other.action == action && other.offer.fault.kind == offer.fault.kind
      && other.offer.fault.instance == offer.fault.instance
  }

  /// Strikes at a point of a node's work. A timed strike has its place in the schedule, and a message has its number.
  fileprivate var isImmediate: Bool {
    guard !isFromStart else { return false }
    switch (offer.fault.kind, offer.fault.point) {
    case (.message, _), (_, .at): return false
    case (_, .before), (_, .during), (_, .after): return true
    }
  }
}
