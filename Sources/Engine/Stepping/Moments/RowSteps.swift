import GraphFile
import Primitives
public import ProgressGraph
public import Results

extension [WorkflowReport] {
  /// These workflow progress trees, with each step's label extended by its row access, its branch and any `stop`.
  public func describingRows(in graph: Graph) -> [WorkflowReport] {
    guard graph.steps.contains(where: { $0.row != nil || $0.verb.isStop }) else { return self }
    var names: [[String?]: String] = [:]
    for id in graph.stepIDs {
      let handler = graph[graph[id].handler]
      names[[graph[handler.node].name, handler.name, graph[id].label]] = graph.rowWords(of: id)
    }
    func described(_ work: WorkReport) -> WorkReport {
      var work = work
      for position in work.steps.indices {
        let step = work.steps[position]
        work.steps[position].step = names[[work.node, work.handler, step.step]] ?? step.step
        work.steps[position].below = step.below.map(described)
      }
      return work
    }
    return map { workflow in
      var workflow = workflow
      workflow.works = workflow.works.map(described)
      return workflow
    }
  }
}

extension Graph {
  /// A step's label, such as `paid-2 (write, row order_id, if unchanged)` or `else: too late (stop)`.
  func rowWords(of id: StepID) -> String {
    let step = self[id]
    let branch = blocks(around: id).first { $0.kind == .alternative && self[$0.owner].row != nil }
    // The label of a second write, `job-2`, would read as the name of a row.
    let name = (branch.map { "\($0.name): " } ?? "") + (step.row?.declared.map { self[rows[$0].name] } ?? step.label)
    guard let row = step.row else { return step.verb.isStop ? "\(name) (stop)" : name }
    let condition = row.isConditional ? ", if unchanged" : ""
    return "\(name) (\(step.keyword)\(transition(of: id).map { " \($0)" } ?? ""), row \(self[row.field])\(condition))"
  }
}
