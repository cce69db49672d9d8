import ClusterModel
import GraphFile
import GraphNodes
public import LabEngine
import LabWorld
import Primitives
import ProgressGraph
public import Results
public import Tracing

/// A file among the saved runs beside a graph.
public struct SavedRun: Equatable, Sendable {
  public enum Content: Equatable, Sendable {
    case run(RunFile)
    /// Why it cannot be read, and where in it that shows.
    case unreadable(String, line: Int = 1, column: Int = 1)
  }
  /// As it is to be printed.
  public var path: String
  public var content: Content

  public init(path: String, content: Content) {
    self.path = path
    self.content = content
  }
}

extension Lab {
  /// The code of the finding about a saved run that no longer fits. Never used for anything else.
  public static let staleRunCode = "HW903"

  /// Executes saved runs on the graph as it is now.
  ///
  /// - Returns: false where `progress` stopped it.
  static func execute(
    _ saved: [SavedRun], on loaded: LoadedGraph, into report: inout GraphReport, _ progress: (Results.Progress) -> Pace
  ) -> Bool {
    guard !saved.isEmpty else { return true }
    report.checks.append(.replay)
    for (position, run) in saved.enumerated() {
      let status = Progress(part: .replay, runs: position, total: saved.count, states: 0)
      guard progress(status) == .goOn else { return false }
      switch run.content {
      case .unreadable(let reason, let line, let column):
        report.regressions.append(RegressionReport(run: run.path, state: .unreadable))
        report.diagnostics.append(unreadable(run.path, reason, line, column))
      case .run(let file):
        guard let result = execute(file, path: run.path, on: loaded, pace: { progress(status) }) else {
          report.regressions.append(RegressionReport(run: run.path, state: .open))
          return false
        }
        report.regressions.append(result.report)
        if let finding = result.finding { report.findings.append(finding) }
      }
    }
    return true
  }

  /// Nil if the run was stopped or cut.
  private static func execute(
    _ file: RunFile, path: String, on loaded: LoadedGraph, pace: () -> Pace
  ) -> (report: RegressionReport, finding: Diagnostic?)? {
    guard let graph = loaded.graph else { return nil }
    // The question is what the design does today.
    var file = file
    file.rules = .current
    let replayed = replayActions(of: file, on: loaded, pace: pace)
    guard let replay = replayed.replay, let scenario = replayed.scenarios.first else {
      // Its faults name something that the graph no longer has.
      let mistake = replayed.diagnostics.last { $0.severity == .error }?.message ?? "it cannot be executed"
      // If they do not fit its own design either, this version has renamed something, and no edit has removed it.
      var isRenamed = false
      if case .mistakes = plan(of: file, in: load(savedIn: file)) { isRenamed = file.engine != RunFile.engineVersion }
      let report = RegressionReport(run: path, state: isRenamed && file.expected.verdict == .fail ? .open : .stale)
      return (report, stale(path, loaded, "no longer fits the graph: \(mistake)"))
    }
    guard replay.divergedAt != nil else {
      guard scenario.isComplete else { return nil }
      var report = RegressionReport(run: path, state: scenario.violatingCodes.isEmpty ? .fixed : .failing)
      report.codes = scenario.violatingCodes
      report.isDeclared = graph.declaresViolations(of: scenario)
      return (report, nil)
    }
    return repeatDiverged(file, replay, path: path, on: loaded, graph, pace: pace)
  }

  /// Judges a saved run whose actions no longer fit, after an edit or an upgrade.
  private static func repeatDiverged(
    _ file: RunFile, _ replay: ReplayReport, path: String, on loaded: LoadedGraph, _ graph: Graph, pace: () -> Pace
  ) -> (report: RegressionReport, finding: Diagnostic?)? {
    var words = "no longer fits the graph: \(replay.difference ?? "it differs"), at step \(replay.divergedAt ?? 0)"
    var report = RegressionReport(run: path, state: .stale)
    let isUpgrade = replay.engine != nil && loaded.runsLike(load(Array(file.graphText.utf8), file: file.file))
    if isUpgrade { words = "was \(file.outcome.words), and runs differently in this version" }
    let hasCause =
      !file.faults.isEmpty || file.byHand != nil || file.omittedActions != nil
      || file.expected.outcome.contains(.overload)
    var repeated = isUpgrade || hasCause || !file.load.starts.isEmpty ? rerun(file, on: loaded, pace: pace) : nil
    var cause = "its faults"
    var isUndecided = false
    if file.isInterleaving(of: loaded) {
      switch findInterleaving(file, on: loaded, isSameDesign: isUpgrade, pace: pace) {
      case .found(let scenario):
        repeated = (scenario, [])
        cause = "other interleavings"
      case .absent: break
      case .unknown: isUndecided = true
      }
    }
    guard pace() == .goOn else { return nil }
    if let (again, obstacles) = repeated {
      let codes = again.violatingCodes
      // The run is another one, and the failure that it was kept for is there all the same.
      if !codes.isEmpty { report.state = .failing }
      report.codes = codes
      report.isDeclared = !codes.isEmpty && graph.declaresViolations(of: again)
      // An upgrade alone is no reason to save a run anew.
      if isUpgrade, again.passed, !isUndecided {
        if codes.isEmpty { report.state = .fixed }
        return (report, nil)
      }
      let what = codes.map(\.rawValue).joined(separator: ", ")
      words += codes.isEmpty ? "; its faults break no expectation now" : "; \(cause) still lead to \(what)"
      words += obstacles.map { "; \($0)" }.joined()
    }
    if isUndecided { words += "; \(InterleavingMatch.unknownReason)" }
    // Another version may import the same files differently, which looks like an edit.
    let mayBeUnchanged = isUpgrade || replay.engine != nil && loaded.isImported
    let isUnrepeated = isUndecided || mayBeUnchanged && repeated?.obstacles.isEmpty == false
    // Nothing shows that the saved failure is gone.
    if isUnrepeated, file.expected.verdict == .fail, report.codes.isEmpty || report.isDeclared { report.state = .open }
    var finding = stale(path, loaded, words)
    if report.state == .open { finding.hint = "reproduce the failure with this version, and replace the file" }
    return (report, finding)
  }

  private static func unreadable(_ path: String, _ reason: String, _ line: Int, _ column: Int) -> Diagnostic {
    var error = Diagnostic(
      code: DiagnosticCode.unreadableFile.rawValue, severity: .error, message: "cannot read this saved run: \(reason)",
      hint: "restore it, or delete it and save the failure again with `headway check --save`",
      span: SourceSpan(line: line, column: column, endLine: line, endColumn: column, text: ""))
    error.span.file = path
    return error
  }

  private static func stale(_ path: String, _ loaded: LoadedGraph, _ what: String) -> Diagnostic {
    Diagnostic(
      code: staleRunCode, severity: .warning, subject: path, message: "the saved run \(path) \(what)",
      hint: "delete it, or save the failure again with `headway check --save`",
      span: SourceSpan(.fileStart, in: loaded.decoded.source))
  }

  // MARK: Saving

  /// The saved run of a violation that a check found, as short as it can be made.
  ///
  /// - Parameter shrinking: if this stops, the run keeps all its actions.
  /// - Returns: nil where its faults do not read back, or `pace` stopped it.
  public static func record(
    _ violation: ViolationReport, of loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace = { .goOn },
    shrinking: () -> Pace = { .goOn }
  ) -> RunFile? {
    guard let graph = loaded.graph else { return nil }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    if let path = violation.path { return record(path, violation, of: loaded, deployment, options) }
    guard let plan = plan(repeating: violation, in: graph) else { return nil }
    let run = RunOptions(seed: violation.seed ?? options.seed, logs: options.logs)
    // The actions of a load would take minutes to shrink, and fit in no token.
    guard violation.steps <= RunShrinker.lengthLimit, violation.load == nil else {
      return recordFaults(loaded, RunRecipe(plan: plan), run, pace: pace)
    }
    guard let file = record(loaded, plan, run, pace: pace) else { return nil }
    let shrinker = RunShrinker(deployment, load: plan.load, violation: violation)
    return shrinker.shrink(file, pace: shrinking)
  }

  /// One interleaving as a saved run.
  private static func record(
    _ path: [String], _ violation: ViolationReport, of loaded: LoadedGraph, _ deployment: Deployment,
    _ options: RunOptions
  ) -> RunFile? {
    let load = deployment.graph.usualLoad(sharingNamed: violation.same, starts: violation.starts)
    let shrinker = RunShrinker(deployment, load: load, violation: violation)
    return shrinker.file(
      RunFile(
        file: loaded.file, graphText: loaded.storedText, seed: options.seed, logs: options.logs,
        scenario: RunFile.interleaving, faults: violation.faults.texts, load: NamedLoad(load, in: deployment.graph),
        actions: ActionList(path),
        expected: RunFile.Expected(verdict: .fail, outcome: [], failed: 0, isComplete: true),
        hashes: RunFile.Hashes(every: 64, values: [], final: 0)))
  }

  /// What happens in one interleaving; it has no times.
  ///
  /// - Parameter load: nil for the usual one.
  static func trace(of path: [String], in deployment: Deployment, load: Load? = nil) -> [TraceEvent] {
    let deployment = deployment.sharing((load ?? deployment.graph.usualLoad).same)
    var cluster = Cluster<LabMachine>(deployment)
    var scratch = Cluster<LabMachine>.Scratch()
    var trace = TraceRecorder(deployment)
    var attempts = AttemptRecorder(deployment)
    cluster.startMachines(into: &scratch)
    for (position, text) in path.enumerated() {
      guard let action = ActionCode.action(text, in: cluster), cluster.execute(action, into: &scratch) else { break }
      let owners = attempts.record(scratch.events, step: position + 1, at: .start)
      trace.record(action, scratch.events, owners: owners, step: position + 1, at: .start)
    }
    return trace.events
  }
}
