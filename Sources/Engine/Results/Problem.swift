public import Primitives
import ProgressGraph

/// One thing to change in a design, with the run that shows it. Reports, the lab, baselines and `fix` all read these.
public struct Problem: Sendable {
  public indirect enum Source: Sendable {
    /// A diagnostic about the file itself.
    case file(Diagnostic)
    /// A finding of a design rule, a budget or `observe`.
    case finding(Diagnostic, SpanReport.Evidence?)
    case scenario(ScenarioReport)
    case violation(ViolationReport)
    case budget(BudgetReport)
    case savedRun(RegressionReport)
    case replay(ReplayReport)
    case skippedInput(SkippedInput)
  }

  /// Why a problem does not fail the check.
  public enum Suppression: Equatable, Sendable {
    /// By `allow` or `tolerate`, with the file's reason.
    case waived(String)
    case declared
    case baseline
  }

  public let source: Source
  /// The index of the source in its list of the `GraphReport`.
  public let index: Int
  /// The file of its design.
  public let design: String
  /// True if that design was read from infrastructure files.
  package internal(set) var isImported = false
  /// True if its place is in a file that the design includes.
  package internal(set) var isInSharedFile = false
  /// Of a finding about code that is gone or has changed.
  public internal(set) var dependences: [Dependence] = []
  /// `HW201`, `DUP`, `OUTCOME`.
  public package(set) var code: String
  public var subject: String
  /// What else identifies it when lines move: the effects of a finding, the outcome of a scenario.
  public internal(set) var marks: [String] = []
  public var span: SourceSpan?
  public var severity = Severity.error
  public internal(set) var suppression: Suppression?
  /// The run of the search that shows it, with its index in `SearchReport.violations`.
  @Boxed public internal(set) var witness: (index: Int, violation: ViolationReport)? = nil
  /// Set for HW115. Its run is of an edited design, and so is no `witness`.
  @Boxed public internal(set) var harmfulDefault: HarmfulDefault? = nil
  /// Of a rule's finding in a check: the blame that a run would get if the rule is right.
  package internal(set) var predictedBlame: Blame.ID?
  /// The violations and the scenarios that report the same mistake, and so are not listed themselves.
  public internal(set) var merged: [Problem] = []
  /// An edit that makes its design pass. Set by `Report.problems`, like the next three.
  public internal(set) var fix: FilePatch?
  /// The later designs that have the same problem in a file that they share.
  public internal(set) var sharedWith: [String] = []
  /// True in those later designs.
  public internal(set) var isRepeat = false

  /// True for a minor finding that does not fail the check. Reports for people count it, unless they list everything.
  public internal(set) var isFolded = false

  public var file: String { span?.file ?? design }
  /// The file in its fingerprint. A shared file can move, and belongs to several designs.
  package var identifyingFile: String { isInSharedFile ? design : file }
  /// True for a finding about the cited code itself. No edit of the design, waiver or baseline ends it.
  public var isDrift: Bool { code.hasPrefix("HW8") }
  public var isOpen: Bool { suppression == nil && !isRepeat }
  public var isKnown: Bool { suppression == .baseline }
  public var isWaived: Bool { if case .waived = suppression { true } else { false } }

  /// True for an error, also a declared one, and for a warning that has a run of its own.
  package var isProven: Bool { !isWaived && (severity == .error || witness?.violation.isEvidence == true) }
  public var isAboutFile: Bool { if case .file = source { true } else { false } }
  /// True if the other problems may follow from it, as from a typo or from a design that no longer fits its code.
  package var comesFirst: Bool { isAboutFile || isDrift && severity == .error }
  public var isBlindSpot: Bool { topic?.isBlindSpot == true }
  public var topic: Diagnostic.Topic? { if case .skippedInput = source { .unread } else { diagnostic?.topic } }
  public var scenario: ScenarioReport? { if case .scenario(let run) = source { run } else { nil } }

  /// The code in its fingerprint. Released baselines know a scenario by its first anomaly, even a harmless one.
  package var identifyingCode: String { scenario.map { $0.problemCode(for: $0.outcome.first) } ?? code }

  public var diagnostic: Diagnostic? {
    if case .finding(let finding, _) = source { return finding }
    return if case .file(let diagnostic) = source { diagnostic } else { nil }
  }

  /// The violation that it is or has merged. Its witness, in contrast, may be listed under another problem.
  public var violation: ViolationReport? {
    if case .violation(let violation) = source { violation } else { merged.first?.violation }
  }

  /// The violation whose run tells its story, in this design or with the defaults of real clients.
  public var shownViolation: ViolationReport? { witness?.violation ?? harmfulDefault?.violation }

  /// The further violations that the run of `violation` shows.
  public var consequences: [ViolationReport] {
    Array(merged.compactMap(\.violation).dropFirst(diagnostic == nil ? 0 : 1))
  }

  /// That of its own run.
  public var blame: Blame? { violation?.blame }

  /// A finding and its run as two problems, for a run that lacks the rule's cause. It may have no run of its own.
  package var parted: (finding: Problem, run: Problem?) {
    var finding = self
    finding.witness = nil
    finding.merged = []
    guard var run = merged.first else { return (finding, nil) }
    finding.severity = diagnostic?.severity ?? severity
    run.merged = Array(merged.dropFirst())
    run.fix = fix
    return (finding, run)
  }

  /// The name of the coupling budget that it exceeds.
  public var budget: String? { code == "BUDGET" || code.hasPrefix("HW7") ? subject : nil }

  public var expectations: [String] { violation?.expectations ?? scenario?.violated ?? [] }
  public var trace: [TraceEvent] { (violation ?? harmfulDefault?.violation)?.trace ?? scenario?.trace ?? [] }
  public var run: RunSpecification? {
    witness.map { RunSpecification($0.violation) } ?? scenario.map(RunSpecification.init) ?? harmfulDefault?.run
  }

  /// Nil where no run shows any damage.
  public var cause: Cause? {
    guard let scenario else { return shownViolation?.cause }
    let showsDamage = !scenario.outcome.isEmpty || !scenario.violated.isEmpty
    return showsDamage && scenario.unstruck.isEmpty ? scenario.faults.cause : nil
  }
}

extension ScenarioReport {
  /// The code of a scenario whose fault was never injected.
  public static let unstruckFaultCode = "HW901"

  var hasUndeclaredOverload: Bool { overloadSpan != nil && expected?.contains(.overload) != true }

  func problemCode(for anomaly: AnomalyCode?) -> String {
    guard unstruck.isEmpty else { return Self.unstruckFaultCode }
    if hasUndeclaredOverload { return AnomalyCode.overload.rawValue }
    return (mismatches.isEmpty ? anomaly : nil)?.rawValue ?? "OUTCOME"
  }
}
