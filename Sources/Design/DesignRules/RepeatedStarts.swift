import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW202 behind a state machine. An execution repeats no state by itself, but `StartExecution` makes up a name unless
/// the code gives one, so a function that runs again starts a second execution.
extension ImportedDesign {
  /// One warning for each such function, however many tasks its machines have.
  ///
  /// - Parameter reported: the rule's other findings. Their functions and effects get no second one.
  func repeatedStarts(besides reported: [Finding]) -> [Finding] {
    let known = Set(reported.flatMap(\.names))
    return graph.handlerIDs.compactMap { handler in
      let node = design.node(of: handler)
      guard let repetition = design.repetitions[handler.index], node.kind == .function, node.work == .none,
        !isScheduledJob(handler), !reported.contains(where: { $0.subject == node.name })
      else { return nil }
      let starts = index.steps(of: handler).filter { startsMachine($0) && repeatsWork($0) }
      for start in starts {
        guard let machine = graph[start].verb.callee else { continue }
        let effects = unprotectedEffects(of: machine).filter { !known.contains($0) }
        guard !effects.isEmpty else { continue }
        let name = design.node(of: machine).name
        var finding = Finding(
          node.name, "`\(node.name)` can run again and start `\(name)` twice, which repeats \(listed(effects))",
          at: .step(start), names: [name] + effects, grade: .warning,
          fix: "pass `StartExecution` a `name` from the event, and state it as the call's `key` in headway.yaml")
        finding.unlessHandler = "names the execution"
        let cause = design.explanation(of: repetition, of: handler)
        return moving(finding, from: start, to: firstMapping(of: handler) ?? cause.place)
      }
      return nil
    }
  }

  /// A scheduled job looks for its work anew in every run, so a guess about one event says nothing.
  func isScheduledJob(_ handler: HandlerID) -> Bool {
    let inputs = graph[handler].channels.map { graph[$0] }
    return !inputs.isEmpty && inputs.allSatisfy(carriesNoWork) && index.callers(of: handler).isEmpty
  }

  func firstMapping(of handler: HandlerID) -> Place? {
    graph[handler].channels.first.map { mapping(of: Consumption(of: $0, by: handler, in: graph)) }
  }

  private func startsMachine(_ step: StepID) -> Bool {
    guard let callee = graph[step].verb.callee else { return false }
    return design.node(of: callee).isManaged && design.node(of: callee).work == .durable
  }

  /// False for a step that a second execution skips, or whose key lets its receiver recognise it.
  private func repeatsWork(_ step: StepID) -> Bool {
    !design.protection(of: step).survivesNewID && !design.onlySetsRow(step) && !index.isUnreachable(step)
  }

  private func unprotectedEffects(of machine: HandlerID) -> [String] {
    let calls = index.flow { graph[$0].isCall && index[$0].role == .forward && repeatsWork($0) }
    let steps = index.handlers(below: [machine.index], in: calls).flatMap(index.forwardSteps)
    return steps.filter(repeatsWork).compactMap { graph[$0].effect.map { graph[$0] } }.withoutRepeats
  }
}
