import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
import Properties
package import Results
import Tracing

/// Finds the run that shows how two designs are coupled: a little traffic, and an outage of a node that both have.
extension LabSession {
  /// Few enough to draw each, and slow enough to overload nothing.
  private static let traffic = Load(count: 30, every: .seconds(2))
  /// It begins and ends between two requests, and outlasts the usual retries of a caller.
  package static let sharedOutage: Range<SimInstant> = .start + .seconds(9) ..< .start + .seconds(39)
  private static let mostOutagesTried = 40

  /// True if the present run has the usual load and no fault, or is one that `outage(sharedWith:pace:)` made.
  package var isOnStandardRun: Bool {
    let recipe = recipe(of: point.branch)
    guard recipe.deeds.isEmpty, recipe.plan.choices.isEmpty else { return false }
    guard let fault = recipe.plan.faults.first else { return recipe.plan.load == graph.usualLoad }
    guard case .down(let node, _) = fault.kind else { return false }
    return branches[point.branch].isRun(of: plan(takingDown: node))
  }

  /// The outage under which the two designs end most differently, and by how many requests; nil if none can be tried.
  ///
  /// Among equals it prefers one that both handle cleanly, so that the picture is about coupling and not about a bug.
  package func outage(sharedWith other: LabSession, pace: () -> Pace) -> (plan: RunPlan, difference: Int)? {
    let shared = graph.nodeIDs.filter { graph[$0].kind != .client }.compactMap { node in
      other.graph.node(named: graph[node].name).map { (node, $0) }
    }
    var best: (plan: RunPlan, rank: (Int, Int, Int))?
    for (node, twin) in shared.prefix(Self.mostOutagesTried) {
      let plan = plan(takingDown: node)
      guard let own = totals(of: plan, pace: pace),
        let theirs = other.totals(of: other.plan(takingDown: twin), pace: pace)
      else { continue }
      let gap = abs(own[.done] - theirs[.done])
      let others = RequestResult.allCases.reduce(abs(own.doubled - theirs.doubled)) { $0 + abs(own[$1] - theirs[$1]) }
      let rank = (gap, gap > 0 ? own[.refused] + theirs[.refused] : others, own[.done] + theirs[.done])
      if best.map({ rank > $0.rank }) ?? true { best = (plan, rank) }
    }
    return best.map { ($0.plan, $0.rank.0 > 0 ? $0.rank.0 : $0.rank.1) }
  }

  /// Goes to the last step before an instant.
  package mutating func go(before instant: SimInstant) {
    go(to: branches[point.branch].chronology.instants.countOfPrefix { $0 < instant } - 1)
  }

  private func plan(takingDown node: NodeID) -> RunPlan {
    let span = Self.sharedOutage
    var fault = Fault(kind: .down(node, for: span.upperBound - span.lowerBound), point: .at(span.lowerBound), text: "")
    fault.text = FaultText(graph: graph).text(of: fault)
    return RunPlan(name: "\(graph[node].name)-is-down", load: Self.traffic, faults: [fault], outcome: nil)
  }

  /// Nil for a run that the lab would cut.
  private func totals(of plan: RunPlan, pace: () -> Pace) -> RunTally.Counts? {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, seed: options.seed)
    run.finish(atStep: Self.stepLimit, pace: pace)
    return run.rest == nil ? nil : RunTally.Counts(run.judgement, in: deployment.graph)
  }
}
