package import ProgressGraph

/// The metrics that design rules and remedies read. `fix` needs them for every draft, and a whole `CouplingReport`
/// costs several times as much.
package final class RuleMetrics: Sendable {
  package let wiring: Wiring
  package let redrive: RedriveHorizon
  package let roots: ReliableRoots
  package let cycles: Cycles
  package let depth: SynchronousDepth
  package let slowest: SlowestAnswer
  package let retries: RetryAmplification
  package let orchestrators: OrchestratorScope
  package let singlePoints: SinglePoints

  package init(_ graph: Graph) {
    let wiring = Wiring(graph)
    self.wiring = wiring
    redrive = RedriveHorizon(wiring)
    roots = ReliableRoots(wiring, TriggerPaths(wiring))
    cycles = Cycles(wiring)
    depth = SynchronousDepth(wiring, cycles)
    slowest = SlowestAnswer(wiring)
    retries = RetryAmplification(wiring)
    orchestrators = OrchestratorScope(wiring)
    singlePoints = SinglePoints(wiring)
  }

  // MARK: Computed on each use, because few designs need them

  package var temporal: TemporalCoupling { TemporalCoupling(wiring) }
  package var availability: PathAvailability { PathAvailability(wiring) }
  package var tracking: CompletionTracking { CompletionTracking(wiring) }
}
