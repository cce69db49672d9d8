import LabEngine
package import ProgressGraph
import Properties
package import Results

extension [WorkflowProgress] {
  /// The ledger says which work a step has started, and `request` what has become of each step.
  package func reports(in graph: Graph, request: (_ root: UInt64) -> RequestProgress?) -> [WorkflowReport] {
    map { workflow in
      let request = request(workflow.root)
      return WorkflowReport(
        trigger: graph.label(ofRoot: workflow.root), isComplete: workflow.isComplete,
        isCut: workflow.isCut, works: workflow.works.map { $0.report(in: graph, request) })
    }
  }
}

extension WorkProgress {
  fileprivate func report(in graph: Graph, _ request: RequestProgress?) -> WorkReport {
    let marks = unit.flatMap { request?.marks(of: $0) }
    return WorkReport(
      node: graph[graph[handler].node].name, handler: graph[handler].name, state: state, attempts: attempts,
      steps: steps.map { $0.report(marked: marks?[$0.step], in: graph, request) })
  }
}

extension StepProgress {
  fileprivate func report(marked mark: StepMark?, in graph: Graph, _ request: RequestProgress?) -> StepReport {
    let wait: String? =
      switch waitsFor {
      case nil: nil
      case .node(let node): graph[node].name
      case .channel(let channel): graph[channel].name
      case .signal: graph[step].verb.awaitedSignals.map { graph[$0] }.joined(separator: " or ")
      case .timer: "its timer"
      }
    return StepReport(
      step: graph[step].label, state: state, mark: mark, waitsFor: wait, retries: retries,
      below: below.map { $0.report(in: graph, request) })
  }
}
