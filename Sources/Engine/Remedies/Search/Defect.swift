import Checking
import DesignRules
import LabEngine
import Primitives
import ProgressGraph
public import Results

/// A defect: one reason why a design does not pass yet.
public struct Defect: Sendable {
  public enum Source: Hashable, Sendable {
    /// The defect is a finding of a design rule or a coupling budget, or a warning from loading the file.
    case finding
    case scenario(String)
    /// The defect is a violation found by the search that tries every single fault.
    case search
    case savedRun
    /// The defect is that the check stopped before it finished.
    case bound
  }

  /// The key that identifies a defect across edits of the design.
  struct Identity: Hashable, Sendable {
    let source: Source
    let code: String
    let subject: String
  }

  public let source: Source
  /// The defect's rule code or anomaly code; empty if a scenario only reports a violated expectation.
  public let code: String
  public let subject: String
  public internal(set) var expectations: [String] = []
  public internal(set) var faults: [NamedFault] = []
  /// The reason why no edit removed this defect, if that is known for certain.
  public internal(set) var obstacle: Advice.Obstacle?
  /// The names of other nodes, channels or effects that the defect involves, besides `subject`.
  var names: [String] = []
  var choices = ForcedChoices.none
  /// The fields that all triggers of the failing run share, as in `ViolationReport.same`.
  var same: [String]?
  var starts: [String]?

  var identity: Identity { Identity(source: source, code: code, subject: subject) }
}

/// The acceptance criteria for an edited design, relative to the original.
struct Standard: Sendable {
  /// Whether a violated expectation counts even if a scenario's `outcome` lists its code. An outcome only describes
  /// behaviour; `tolerate` and `allow` accept it.
  private var countsDeclared = true
  private var failOn = Severity.error
  /// The findings that the unedited design already has. A fix may leave an existing warning, but must not add one.
  private var known: Set<Defect.Identity> = []
  /// The `allow` entries that were unused before any edit. A fix leaves them alone, unless warnings fail the check.
  private(set) var keptWaivers: [Int] = []

  init() {}

  init(countsDeclared: Bool, failOn: Severity, of draft: Draft, _ original: GraphReport) {
    keptWaivers = failOn == .error ? draft.idleWaivers(in: original) : []
    (self.countsDeclared, self.failOn) = (countsDeclared, failOn)
    known = Set(Self.findings(in: original).map(\.defect.identity))
    // A broken saga must be fixed completely: a longer timeout would only hide the race from one fault. Nodes without
    // steps, such as externals, are exempt, because there is nothing to edit.
    guard breaksSaga(original, draft.graph) else { return }
    let graph = draft.graph
    let editable = graph.nodes.filter { $0.handlers.contains { !graph[$0].steps.isEmpty } }.map(\.name)
    known.subtract(editable.map { Defect.Identity(source: .finding, code: Self.sagaRule, subject: $0) })
  }

  private static let sagaRule = "HW403"

  private func breaksSaga(_ report: GraphReport, _ graph: Graph) -> Bool {
    defects(in: report, of: graph, isWhole: true).contains { defect in
      [AnomalyCode.saga.rawValue, Self.sagaRule].contains(defect.code)
        || report.scenarios.contains { defect.source == .scenario($0.name) && $0.outcome.contains(.saga) }
    }
  }

  /// The defects in a report. Rule findings come first: they need no run, and fixing them removes most anomalies too.
  func defects(in report: GraphReport, of graph: Graph, isWhole: Bool) -> [Defect] {
    var defects = Self.findings(in: report).filter { defect, severity in
      // Count a "never tested" warning only after a full check, because a quick check skips most runs.
      (isWhole || defect.code != Lab.neverReachedCode) && (severity >= failOn || !known.contains(defect.identity))
    }.map(\.defect)
    defects += violations(in: report, of: graph) + report.scenarios.flatMap(self.defects(of:))
    defects += report.regressions.filter { $0.state == .failing && (countsDeclared || !$0.isDeclared) }.map {
      Defect(source: .savedRun, code: $0.codes.first?.rawValue ?? "", subject: $0.run)
    }
    return defects + (report.isOpen ? [Defect(source: .bound, code: "", subject: report.name)] : [])
  }

  private static func findings(in report: GraphReport) -> [(defect: Defect, severity: Severity)] {
    // Ignore warnings about unused `allow` entries (removed later) and outdated saved runs (any edit causes those).
    let findings = report.findings.filter { !$0.isSuppressed && $0.code != RuleBook.unusedWaiverCode }
    let warnings = report.diagnostics.filter { $0.severity == .warning && $0.code != Lab.staleRunCode }
    return findings.map { (Defect(source: .finding, code: $0.code, subject: $0.subject, names: $0.names), $0.severity) }
      + warnings.map { (Defect(source: .finding, code: $0.code, subject: $0.message), $0.severity) }
  }

  private func violations(in report: GraphReport, of graph: Graph) -> [Defect] {
    let declared = report.scenarios.flatMap { run in run.outcome.filter { run.expected?.contains($0) == true } }
    let excused = countsDeclared ? [] : declared + graph.expectations.tolerate.map(\.anomaly)
    return (report.search?.violations ?? []).filter { $0.isEvidence != true && !excused.contains($0.code) }.map {
      Defect(
        source: .search, code: $0.code.rawValue, subject: $0.subject, expectations: $0.expectations, faults: $0.faults,
        choices: $0.choices, same: $0.same, starts: $0.starts)
    }
  }

  private func defects(of run: ScenarioReport) -> [Defect] {
    let source = Defect.Source.scenario(run.name)
    let broken = run.expected == nil || countsDeclared ? run.violated : []
    var allowed = run.expected ?? run.outcome
    // Allow PARKED in place of stuck, lost or half-done work: no design can do better than dead-letter poison work.
    if !Set(allowed).isDisjoint(with: [.stuck, .lost, .partial, .saga]) { allowed.append(.parked) }
    let added = run.anomalies.filter { !allowed.contains($0.code) }.map { Advice.Symptom($0.code, $0.subject) }
    return broken.map { Defect(source: source, code: "", subject: $0, expectations: [$0], faults: run.faults) }
      + added.withoutRepeats.map {
        Defect(source: source, code: $0.code.rawValue, subject: $0.subject, faults: run.faults)
      }
      + run.unstruck.map { Defect(source: source, code: Lab.unstruckFaultCode, subject: $0) }
  }
}
