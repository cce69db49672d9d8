package import Primitives
import ProgressGraph

/// What repeats in a design: what runs have shown, and the estimate for the rest. M13, M24 and the claims about retries
/// are all read from it, so that they cannot contradict each other.
package struct Repeats: Sendable {
  /// What the runs have shown. The collections are for lookup only.
  package struct Measured: Sendable {
    /// Lacks the nodes that no run has retried.
    package var verdicts: [NodeID: RetryVerdict] = [:]
    /// The steps that a fault has repeated.
    package var steps: Set<StepID> = []
    /// The steps that repeat without a fault, in a race, or for a second request.
    package var withoutRetry: Set<StepID> = []
    /// The steps that run without a fault. Any other needs one fault to run at all, and usually another to repeat.
    package var reached: Set<StepID> = []
    /// False if nothing was run, or a limit has left out some faults.
    package var isWhole = false
    /// Whether the search of races came to its end; nil if it was not needed.
    package var hasAllRaces: Bool?

    package init() {}
  }

  private let measured: Measured
  /// Indexed by node.
  private let verdicts: [RetryVerdict]
  private let doubtfulNodes: Set<NodeID>
  private let suspectedSteps: Set<StepID>

  init(_ wiring: Wiring, _ redrive: RedriveHorizon, _ boundary: ResponsibilityBoundary, _ measured: Measured) {
    let graph = wiring.graph
    let estimate = RepeatEstimate(wiring, redrive, delay: measured.isWhole ? .brief : .planned)
    // A fallback or a compensation that no single fault repeats is only a doubt.
    let likely = estimate.steps.filter {
      !measured.isWhole || wiring.index[$0].role == .forward || measured.steps.contains($0)
    }
    let unsafe = Set(estimate.nodes(repeating: likely))
    let retryingBlocks = graph.stepIDs.filter { graph[$0].verb.isActivity && graph.retry(of: $0) != .times(0) }
    let starts = boundary.owners + wiring.index.nodes(of: retryingBlocks)
    let retried = Set(boundary.repeated(from: starts + wiring.calls.filter { $0.attempts != 1 }.map(\.to)))
    let refuted = measured.hasAllRaces == true ? measured.reached.subtracting(measured.withoutRetry) : []
    let unshown = estimate.steps.filter { !measured.steps.contains($0) && !refuted.contains($0) }
    let withoutRetry = graph.stepIDs.filter { measured.withoutRetry.contains($0) && !measured.steps.contains($0) }
    self.measured = measured
    verdicts = graph.nodeIDs.map {
      measured.verdicts[$0] ?? (!unsafe.contains($0) ? .safe : retried.contains($0) ? .repeats : .unsafe)
    }
    // That one node repeats a step clears the others only if all their faults were tried, on a path that has it.
    let afterFailure = estimate.steps.filter { measured.steps.contains($0) && !measured.reached.contains($0) }
    let open = measured.isWhole ? unshown + afterFailure : estimate.steps
    doubtfulNodes = Set(estimate.nodes(repeating: open) + wiring.index.nodes(of: withoutRetry))
    suspectedSteps = Set(unshown)
  }

  /// True if no limit has left out a fault or a race.
  package var isComplete: Bool { measured.isWhole && measured.hasAllRaces != false }

  /// To follow a statement that nothing repeats.
  var caveat: String { isComplete ? "" : " (estimate)" }

  package func verdict(on node: NodeID) -> RetryVerdict { verdicts[node.index] }

  package func isMeasured(_ node: NodeID) -> Bool { measured.verdicts[node] != nil }

  /// True if the node's retries are safe, but it leads to a step that may repeat in a race or after a second fault.
  package func isDoubtful(_ node: NodeID) -> Bool { verdict(on: node) == .safe && doubtfulNodes.contains(node) }

  /// True if a run has repeated the step.
  package func isShown(_ step: StepID) -> Bool { measured.steps.contains(step) || measured.withoutRetry.contains(step) }

  /// True if only the estimate says that the step can repeat.
  package func isSuspected(_ step: StepID) -> Bool { suspectedSteps.contains(step) && !isShown(step) }
}

/// What happens when a node's work runs again, from harmless to worst.
public enum RetryVerdict: String, CaseIterable, Comparable, Sendable {
  case safe
  /// A duplicate of a request or a record repeats effects, but no retry of the design does.
  case unsafe
  case repeats

  public static func < (left: Self, right: Self) -> Bool { left.caseIndex < right.caseIndex }
}
