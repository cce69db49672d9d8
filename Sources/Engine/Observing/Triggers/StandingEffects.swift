import Primitives
import ProgressGraph
import Properties
import Results
import Spans

/// The steps that succeeded for a trigger, and which of their effects no compensation took back.
struct StandingEffects {
  private let design: ObservedDesign
  let done: [StepID]

  init(_ facts: [Fact], _ design: ObservedDesign) {
    self.design = design
    var done: [StepID] = []
    for fact in facts where fact.kind == .step && fact.result == .succeeded {
      if let step = fact.step, !done.contains(step) { done.append(step) }
    }
    self.done = done
  }

  func isDone(_ step: StepID) -> Bool { done.contains(step) }

  /// True if the handler always has effects, and the trigger has them all.
  func hasAll(of handler: HandlerID) -> Bool {
    let needed = design.mandatoryEffects(of: handler)
    return !needed.isEmpty && needed.allSatisfy(isDone)
  }

  var standingNames: [NameID] { done.filter(stands).flatMap { design.catalogue.names[$0.index] } }

  /// True if an effect of the step, or of its callee, stands.
  func leavesEffect(_ step: StepID) -> Bool {
    guard let callee = design.graph[step].verb.callee, design[step].effect == nil else { return stands(step) }
    return standingNames.contains { design.catalogue.reaches(callee, $0) }
  }

  func stands(_ step: StepID) -> Bool {
    guard design[step].effect != nil, design.index[step].role == .forward, isDone(step) else { return false }
    let catalogue = design.catalogue
    guard catalogue.canUndo else { return true }
    let names = catalogue.names[step.index]
    return !done.contains { other in
      let undoes = design.graph.expectations.compensatedBy.contains {
        names.contains($0.undoneBy) || names.contains($0.effect) && catalogue.names[other.index].contains($0.undoneBy)
      }
      return undoes || design.index[other].role == .compensating && isCovered(step, names, byUndoAround: other)
    }
  }

  private func isCovered(_ step: StepID, _ names: [NameID], byUndoAround other: StepID) -> Bool {
    func leadsToEffect(_ start: StepID) -> Bool {
      start == step
        || design.index.receivers(of: start).contains { handler in
          names.contains { design.catalogue.reaches(handler, $0) }
        }
    }
    // The work of a compensation is no effect that is left over.
    if leadsToEffect(other) { return true }
    let around = design.graph.nesting(of: other)
    return design.index.steps(of: design.graph[other].handler).contains { forward in
      design.catalogue.undos[forward.index].map(around.contains) == true && leadsToEffect(forward)
    }
  }
}
