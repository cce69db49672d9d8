import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Tracing

/// Tells a session that may be removed from one that must stay.
extension SavedSession {
  /// False only if the design alone gives all of its runs again: the run without a fault, scenarios, and the runs of
  /// problems. Anything that is not recognised counts as the user's work.
  public var holdsWork: Bool {
    guard bookmarks.isEmpty, (done + undone).allSatisfy({ LabDeed(code: $0)?.replaced == .nothing }),
      branches.allSatisfy({ if case .run = $0.beginning { true } else { false } }), let graph = design.graph
    else { return true }
    return !branches.allSatisfy { isGiven($0, by: graph) }
  }

  private func isGiven(_ branch: Branch, by graph: Graph) -> Bool {
    guard case .run(let load, let faults, let choices) = branch.beginning else { return false }
    if graph.namesProblem(run: branch.name) { return true }
    let plan = Lab.plan(graph, scenario: branch.name, faults: []) ?? .calm(of: graph)
    return plan.name == branch.name && NamedLoad(plan.load, in: graph) == load && plan.faults.codes == faults
      && plan.choices == choices
  }
}
