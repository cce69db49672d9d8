// Reports consist of diagnostics, so a file that imports this module needs their members too.
@_exported public import Diagnostics

/// What one command found: the value that every output format is printed from.
///
/// Owner: the command that made it. It holds no wall-clock time and no absolute path, so that equal commands give equal
/// bytes. The verdict is never stored: it follows from the contents by one rule (`GraphReport.verdict(failOn:)`).
public struct Report: Equatable, Sendable {
  public enum Command: String, Sendable {
    case check, lint, run, replay, observe
  }
  public var command: Command
  public var seed: UInt64
  public var logs: LogChoice
  /// The severity from which a diagnostic or finding fails the command.
  public var failOn: Severity
  /// False when the command was stopped from outside before it had done all that was asked.
  public var isComplete: Bool
  /// The codes of design rules that somebody switched off, sorted: what they would find is not missing in silence.
  public var rulesOff: [String] = []
  /// In the order of the command line; the files of a folder in path order.
  public var graphs: [GraphReport]
  /// The infrastructure that a scan of folders found but cannot read, in path order.
  public var skipped: [SkippedInput] = []
  /// True if input that was not read fails the command.
  public var isStrict = false

  public init(
    command: Command, seed: UInt64, logs: LogChoice, failOn: Severity = .error, isComplete: Bool = true,
    graphs: [GraphReport] = []
  ) {
    self.command = command
    self.seed = seed
    self.logs = logs
    self.failOn = failOn
    self.isComplete = isComplete
    self.graphs = graphs
  }

  /// The worst verdict of the graphs. A report that was cut short is never better than inconclusive.
  public var verdict: Verdict {
    var worst = graphs.map { $0.verdict(failOn: failOn) }.max() ?? (skipped.isEmpty ? .pass : .inconclusive)
    if isStrict, skipped.contains(where: { !$0.isKnown }) { worst = max(worst, .fail) }
    return isComplete ? worst : max(worst, .inconclusive)
  }
}

/// A file or folder that describes a part of the system, but that is not checked.
public struct SkippedInput: Equatable, Codable, Sendable {
  /// As it is to be printed.
  public var path: String
  /// Why it was not read: "only AWS is read, and its provider is azure".
  public var reason: String
  /// How to supply it; nil if there is no way.
  public var hint: String?
  /// True if the baseline lists it.
  public var isKnown = false

  public init(path: String, reason: String, hint: String? = nil) {
    (self.path, self.reason, self.hint) = (path, reason, hint)
  }
}

/// What a command, or one graph of it, comes to. Ordered by what must not be hidden: a failure outweighs an open
/// question, and an input that could not be judged outweighs both.
public enum Verdict: String, Comparable, Sendable, CaseIterable {
  case pass, inconclusive, fail, error

  public static func < (left: Verdict, right: Verdict) -> Bool { left.weight < right.weight }

  private var weight: Int {
    switch self {
    case .pass: 0
    case .inconclusive: 1
    case .fail: 2
    case .error: 3
    }
  }

  /// As listed in docs/commands.md#exit-codes.
  public var exitCode: Int32 {
    switch self {
    case .pass: 0
    case .fail: 1
    case .error: 2
    case .inconclusive: 3
    }
  }
}

/// What the logs of a graph run on.
public enum LogChoice: String, Codable, Sendable, CaseIterable {
  /// Every log is one atomic log that does not fail.
  case ideal
  /// The protocols that the file asks for.
  case replicated
}

/// A part of a check. A report lists those that ran, so that silence is never taken for a pass.
public enum CheckPart: String, Codable, Sendable, CaseIterable {
  case load, rules, budgets, scenarios, search, seeds, interleavings, replay, spans
}

/// What was found about one graph.
public struct GraphReport: Equatable, Codable, Sendable {
  /// As it is to be printed: never an absolute path, and never the same for two files of one report.
  public var file: String
  /// The graph's name; the file's name without its ending where it could not be read.
  public var name: String
  /// What the file has weakened of the logs that ran. Nobody should take what follows for the protocol's.
  public var weakened: [WeakenedLog] = []
  /// In the order of `CheckPart`.
  public var checks: [CheckPart] = []
  /// Of the reader, in the order of the file.
  public var diagnostics: [Diagnostic] = []
  /// Of design rules, in the order of the file.
  public var findings: [Diagnostic] = []
  /// For each of the first `findings`, the blame that its rule predicts, if any. Set by `addBlames`.
  package var predictedBlames: [Blame.ID?]?
  /// Where a rule's pattern matches, but the design is sound. Never printed. Optional, because stored parts lack it.
  public var exemptFindings: [Diagnostic]?
  /// In the order of the file. A run has exactly one.
  public var scenarios: [ScenarioReport] = []
  /// Nil where no search was made.
  public var search: SearchReport?
  /// Every expectation of the graph, in the order of the file.
  public var expectations: [ExpectationReport] = []
  /// What some run of a check has to come to; empty for every other command.
  public var sometimes: [SometimesReport] = []
  public var budgets: [BudgetReport] = []
  /// What became of a saved run; nil for every other command.
  public var replay: ReplayReport?
  /// What became of the saved runs beside the graph, in the order of their names.
  public var regressions: [RegressionReport] = []
  /// How much of the graph the search has been through; nil where no search was made.
  public var coverage: CoverageReport?
  /// Nil where they were not measured.
  public var limits: OutageLimits?
  /// What the runs of a check took for granted, as clauses. Optional, because stored parts lack it.
  public var assumptions: [String]?
  /// The same for the defaults of real clients that no trial has decided; nil if there are none.
  public var untriedDefaults: [String]?
  /// The fingerprints of the baseline's entries whose random run no longer fails; nil if there are none.
  public var passingRandomRuns: [String]?
  /// In the order of their findings; nil if the check did not come to the trials.
  public var harmfulDefaults: [HarmfulDefault]?
  /// True for a design out of infrastructure files. Optional, because stored parts of a check need not have it.
  public var isOnPlatform: Bool?
  /// What was read; nil for a graph file.
  public var imported: ImportSummary?
  /// The paths of its shared files; nil if it has none.
  public var includes: [String]?
  /// One for each citation; nil if it has none, or if the code was not read.
  public var sources: [CitedSource]?
  /// Of the places that are gone or have changed.
  public var dependences: [Dependence]?
  /// True if a part that was not read, or a value that is not deployed, fails the check.
  public var isStrict: Bool?
  /// Identifies the design for a baseline; nil if none is in use.
  public var digest: String?
  /// `DesignParts.facts`, by which a baseline recognises renamed parts; nil if none is in use.
  public var parts: [[String]]?
  /// A change after which the check passes; nil where nobody has looked for one, or none was found soon.
  public var fix: FilePatch?
  /// At most one, on the heap to keep this value small. Optional, because stored parts of a check do not have it.
  private var spanReports: [SpanReport]?

  /// What `observe` read; nil for every other command.
  public var spans: SpanReport? {
    get { spanReports?.first }
    set { spanReports = newValue.map { [$0] } }
  }

  public init(file: String, name: String) {
    self.file = file
    self.name = name
  }

  /// The rule from findings to verdict (docs/commands.md#exit-codes).
  ///
  /// An error of the reader outweighs everything. A violation that the file declares does not fail; everything else
  /// that was found does, but for what was known before (`isKnown`). What remains open — a bound that was reached, a
  /// budget nobody evaluated — is inconclusive.
  public func verdict(failOn: Severity) -> Verdict {
    if diagnostics.contains(where: { $0.severity == .error }) { return .error }
    let hasFailed =
      diagnostics.contains { !$0.isKnown && $0.severity >= max(failOn, .warning) }
      || findings.contains { !$0.isSuppressed && !$0.isKnown && $0.severity >= failOn }
      || isStrict == true && blindSpots.contains { !$0.isKnown }
      || scenarios.contains { !$0.passed && !$0.isKnown }
      || search?.violations.contains { !$0.isDeclared && !$0.isKnown } ?? false
      || budgets.contains { $0.holds == false && !$0.isWaived }
      || replay?.holds == false
      || regressions.contains { $0.state == .failing && !$0.isDeclared && !$0.isKnown }
    if hasFailed { return .fail }
    return isOpen ? .inconclusive : .pass
  }

  /// The `assumes` line. A failure rests on no assumption, so beside one it has only what is still to be tried.
  public func assumptions(failOn: Severity) -> [String] {
    (verdict(failOn: failOn) == .fail ? [] : assumptions ?? []) + (untriedDefaults ?? [])
  }

  /// True where something that was asked for was not done to its end, whatever else was found.
  public var isOpen: Bool {
    isCutShort || search?.isComplete == false && !searchesForEvidence
      || spans?.notJudged.contains(where: \.isBlocking) == true
  }

  /// True for the usual search of an imported design without expectations. Its runs only demonstrate findings of the
  /// rules, so the verdict does not depend on how far it came.
  public var searchesForEvidence: Bool {
    guard isOnPlatform == true, expectations.isEmpty, checks.contains(.scenarios), let search else { return false }
    return search.faults == 1 && search.seeds == 0 && search.interleavings == nil
  }

  /// Open because of a limit, so that more work could find more. A design that is busy forever is open too, but every
  /// check of it finds the same.
  public var isCutShort: Bool {
    scenarios.contains { !$0.isComplete } || regressions.contains { $0.state == .open }
      || search.map { !$0.isComplete && !$0.isEndless && !searchesForEvidence } == true
      || budgets.contains { $0.holds == nil }
  }
}

/// A coupling budget of the file.
public struct BudgetReport: Equatable, Codable, Sendable {
  public var name: String
  /// Nil where nothing evaluated it: that is never a pass.
  public var value: Double?
  public var limit: Double
  public var holds: Bool?
  /// True when an entry of the file's `allow` accepts that it is exceeded.
  public var isWaived: Bool

  public init(name: String, value: Double?, limit: Double, holds: Bool?, isWaived: Bool = false) {
    self.isWaived = isWaived
    self.name = name
    self.value = value
    self.limit = limit
    self.holds = holds
  }
}
