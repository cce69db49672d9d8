import Primitives
import ProgressGraph
import Results

extension RunSpecification {
  /// The shell command that repeats the run.
  ///
  /// - Parameter verb: `run` or `lab`, which take the same options.
  func command(_ verb: String, on file: String, in report: Report) -> String {
    if let savedRun { return "headway replay \(quotedPath(savedRun))" }
    let logs = report.logs == .ideal ? " --logs ideal" : ""
    // No option names an interleaving, so it has to be found again and saved.
    if isInterleaving { return "headway check \(quotedPath(file)) --exhaustive --save runs\(logs)" }
    // The trace of a poll that is repeated has many thousands of lines.
    let summary = verb == "run" && realDefaults != nil && load != nil ? " --summary" : ""
    return (["headway", verb, quotedPath(file)] + options(seed: report.seed)).joined(separator: " ") + logs + summary
  }

  /// - Parameter usual: the seed of the report.
  func options(seed usual: UInt64) -> [String] {
    var options = scenario.map { ["--scenario \(quoted($0))"] } ?? faults.texts.map { "--fault \(quoted($0))" }
    options.insert(contentsOf: (realDefaults ?? []).map { "--with \(quoted($0.written))" }, at: 0)
    if isPair == true { options.append("--load '{count: 2, every: 1ms}'") }
    if let load { options.append("--load \(quoted(load))") }
    options += same == [] ? ["--load 1"] : (same ?? []).map { "--same \(quoted($0))" }
    options += (starts ?? []).map { "--start \(quoted($0))" }
    // A scenario names its own branches.
    let hasChoices = scenario == nil ? !choices.text.isEmpty : !choices.entries.isEmpty
    if hasChoices { options.append("--choose \(quoted(choices.text))") }
    options += choices.responseTimes.map { "--takes \(quoted($0.text))" }
    if seed ?? usual != 1 { options.append("--seed \(seed ?? usual)") }
    return options
  }
}

extension Problem {
  /// The command that repeats the run of HW115, which no run of the file as written shows.
  var trialCommand: String? {
    guard let harm = harmfulDefault else { return nil }
    return harm.run?.command("run", on: design, in: Report(command: .check, seed: 1, logs: harm.logs))
  }
}
