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
    if AnomalyCode.allCases.contains(where: { branch.name.hasPrefix($0.rawValue + "-") }) { return true }
    let plan = Lab.plan(graph, scenario: branch.name, faults: []) ?? .calm(of: graph)
    if plan.name == branch.name {
      return NamedLoad(plan.load, in: graph) == load && plan.faults.codes == faults && plan.choices == choices
    }
    // The lab calls the run behind a claim after its first fault. A run from the command line has another name.
    let first = try? [Fault](reading: faults, in: Deployment(graph, logs: logs.deployed).graph).first
    return first?.text.firstWords.joined(separator: "-") == branch.name
  }
}
