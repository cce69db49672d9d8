import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Tracing

/// The `headway run` that makes the branch a person looks at: the scenario at its root, and every fault since.
enum RunCommandLine {
  /// Nil where no command line comes to the very same end: the branch was made by more than faults.
  static func text(for session: LabSession, of design: LabDesign) -> String? {
    guard let path = design.path else { return nil }
    let history = session.history
    var branch = history.branches[history.current]
    while let origin = branch.origin { branch = history.branches[origin.branch] }
    let faults = session.faults.map(\.text)
    // The faults of a scenario are its own, and the command line adds to them.
    let named = session.graph.scenarios.first { $0.name == branch.name }
    let added = Array(faults.dropFirst(named?.faults.count ?? 0))
    let end = finalState(of: session)
    let shared = session.load.same.map { session.graph[$0] }
    let starts = session.graph.names(ofStarts: session.load.starts)
    // `--same` is named only where the command needs it.
    for same in shared.isEmpty ? [[]] : [[], shared] {
      func tried(scenario: String?, load: String? = nil, _ faults: [String]) -> String? {
        guard finalState(of: design, scenario: scenario, load: load, same: same, starts: starts, faults) == end else {
          return nil
        }
        return command(design, path, scenario: scenario, faults) + same.map { " --same \(quoted($0))" }.joined()
          + starts.map { " --start \(quoted($0))" }.joined()
          + (load.map { " --load \(quoted($0))" } ?? "")
      }
      if let text = tried(scenario: nil, faults) { return text }
      let load = history.load?.load ?? (session.load.count == 1 && !shared.isEmpty ? "1" : nil)
      if let load, named == nil, let text = tried(scenario: nil, load: load, faults) { return text }
      if let named, let text = tried(scenario: named.name, added) { return text }
    }
    return nil
  }

  private static func command(_ design: LabDesign, _ path: String, scenario: String?, _ faults: [String]) -> String {
    var words = ["headway", "run", pathArgument(path), "--seed", String(design.options.seed)]
    if design.options.logs != .replicated { words += ["--logs", design.options.logs.rawValue] }
    if let scenario { words += ["--scenario", scenario] }
    return (words + faults.flatMap { ["--fault", $0] }).map(quoted).joined(separator: " ")
  }

  private static func finalState(
    of design: LabDesign, scenario: String?, load: String?, same: [String], starts: [String], _ faults: [String]
  ) -> UInt64? {
    guard let graph = design.loaded.graph,
      case .plan(let plan) = Lab.plan(
        design.loaded, scenario: scenario, load: load, faults: faults, choices: .none, as: "--fault"),
      let shared = try? plan.sharing(same, startingAt: starts, in: graph)
    else { return nil }
    return finalState(of: LabSession(graph, shared, design.options))
  }

  private static func finalState(of session: LabSession) -> UInt64? {
    var session = session
    session.go(to: session.history.tip)
    return session.moment.stateHash
  }
}
