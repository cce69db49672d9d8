import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Results

/// The coverage of a search in the form that `BehaviorBaseline` compares.
extension CoverageReport {
  func unreachedSteps(of graph: Graph) -> [StepName] {
    let paths = Set(parts.first { $0.name == "steps" }?.missing ?? [])
    guard !paths.isEmpty else { return [] }
    let texts = FaultText(graph: graph)
    return graph.stepIDs.filter { paths.contains(texts.path(of: $0)) }.map { StepName($0, in: graph) }
  }
}

extension BehaviorChange {
  /// The steps that no run reaches any more, if that is the change.
  var lostSteps: [StepName] { if case .disablesSteps(let steps) = self { steps } else { [] } }
}

extension [Change] {
  /// True for edits that can keep an error or a conflict from ever reaching the steps that handle it. Only a whole
  /// check tells whether they do, so they are not offered without one.
  func mayDisableSteps(of graph: Graph) -> Bool {
    let kinds: [RemedyKind] = [.retry, .reliable, .durable, .timeouts, .optional, .propagation, .lock]
    return contains { kinds.contains($0.kind) || $0.isLastResort } && graph.steps.contains { $0.parent != nil }
  }

  /// True if a smaller check cannot show what they cost. A step that has left its transaction fails in new places.
  func needsWholeCheck(in graph: Graph) -> Bool {
    mayDisableSteps(of: graph) || contains { $0.kind == .commitLast || $0.kind == .reorder && $0.pattern == nil }
  }
}
