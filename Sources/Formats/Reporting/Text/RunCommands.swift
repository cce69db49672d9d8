import Primitives
import Results

/// The shell commands that repeat the failing runs of a check.
struct RunCommands {
  let graph: GraphReport
  let report: Report

  /// - Parameter verb: `run` or `lab`, which take the same options.
  func command(_ verb: String, showing scenario: ScenarioReport) -> String {
    command(verb, ["--scenario \(quoted(scenario.name))"], seed: report.seed)
  }

  func command(_ verb: String, showing violation: ViolationReport) -> String {
    if let run = violation.run { return "headway replay \(quotedPath(run))" }
    // No option names an interleaving, so it has to be found again and saved.
    if violation.path != nil { return "headway check \(quotedPath(graph.file)) --exhaustive --save runs\(logs)" }
    var options = violation.faults.texts.map { "--fault \(quoted($0))" }
    options += violation.same == [] ? ["--load 1"] : (violation.same ?? []).map { "--same \(quoted($0))" }
    options += (violation.starts ?? []).map { "--start \(quoted($0))" }
    if !violation.choices.isEmpty { options.append("--choose \(quoted(violation.choices.text))") }
    return command(verb, options, seed: violation.seed ?? report.seed)
  }

  private var logs: String { report.logs == .ideal ? " --logs ideal" : "" }

  private func command(_ verb: String, _ options: [String], seed: UInt64) -> String {
    let words = ["headway", verb, quotedPath(graph.file)] + options + (seed == 1 ? [] : ["--seed \(seed)"])
    return words.joined(separator: " ") + logs
  }
}
