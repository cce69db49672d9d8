import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// The remedy for a marker that is too coarse, such as one row for each school where each class needs the work.
extension Proposer {
  /// One proposal for each marker that a suspect tests, and each other field by which the work around it is counted.
  var finerRows: [Proposal] {
    steps.filter(testsMarker).flatMap { test in
      countingFields(around: test).compactMap { field in identifyRow(of: test, by: field).map { [$0] } }
    }
  }

  /// A counter, or a row that exists before the work, stands for something that requests really share.
  private func testsMarker(_ step: StepID) -> Bool {
    guard let access = graph[step].row, !graph[step].isScan, graph[step].readsRow || access.states != nil else {
      return false
    }
    return access.declared.map { graph.rows[$0].initial == .missing && graph.rows[$0].range == nil } ?? true
  }

  /// The callers count too, because a failed call to the step can skip their work.
  private func countingFields(around step: StepID) -> [NameID] {
    let effects = handlers(inRequestsOf: step).flatMap(index.steps).flatMap { index.effectNames(of: graph[$0]) }
    let fields = effects.compactMap(graph.expectations.countingField).withoutRepeats
    return fields.filter { $0 != graph[step].row?.field && itemScopes.has($0, at: step) }
  }

  private func identifyRow(of test: StepID, by field: NameID) -> Change? {
    guard let access = graph[test].row, let row = graph[test].rowName else { return nil }
    let value = YamlValue.string(graph[field])
    let operations: [Change.Operation]
    if access.declared != nil {
      operations = [.set(["rows", graph[row], "by"], to: value)]
    } else {
      let steps = graph[graph.node(of: test)].handlers.flatMap(index.steps)
      let uses = steps.filter { graph[$0].rowName == row && graph[$0].row?.field == access.field }
      operations = uses.map { .set(graph.part($0), "row", value) }
    }
    var change = Change(.rowField, graph[row], operations)
    let owner = "one `\(clipped(graph[access.field]))`"
    let rows = "several `\(clipped(graph[row]))` rows, one for each `\(clipped(graph[field]))`"
    change.assumption = Assumption("\(owner) may have \(rows)", ask: "may \(owner) have \(rows)?")
    return change
  }
}
