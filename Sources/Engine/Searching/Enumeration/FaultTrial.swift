import ClusterModel
import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
package import Results
import Simulation

/// A run under way beside the walk that reads it: from a copy the run goes on with one more fault.
package struct Trail: Sendable {
  @Boxed package private(set) var run: Execution
  var walk: FaultWalk

  package init(_ run: Execution, _ menu: FaultMenu) {
    self.run = run
    walk = FaultWalk(menu)
  }

  /// What can strike before the first action.
  package mutating func begin() -> [FaultSite] { walk.read(run) }

  /// Does the next action.
  ///
  /// - Returns: where faults could have struck in it, which in a recovery is nowhere; nil once the run rests, is cut or
  ///   was stopped.
  package mutating func advance(pace: () -> Pace) -> [FaultSite]? {
    guard run.advance(pace: pace) != nil else { return nil }
    return run.recoveryStep == nil ? walk.read(run) : []
  }

  /// Goes on until so many actions are done. Unless `isWalking`, which is slower, the walk is of no use afterwards.
  mutating func advance(to step: Int, isWalking: Bool, pace: () -> Pace) {
    guard run.simulator.steps < step else { return }
    guard isWalking else { return run.finish(atStep: step, pace: pace) }
    while run.simulator.steps < step, advance(pace: pace) != nil {}
  }

  package mutating func finishWalk() -> [FaultSite] { walk.finish(run) }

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
