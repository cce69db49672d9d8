import Checking
import DesignRules
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
public import Results

/// A part of a `Problem` that an edit can remove by itself: a finding, a violation, or what one scenario breaks.
public struct Defect: Sendable {
  public enum Source: Hashable, Sendable {
    /// The defect is a finding of a design rule or a coupling budget, or a warning from loading the file.
    case finding
    case scenario(String)
    /// The defect is a violation found by the search that tries every single fault.
    case search
    /// The edits add a repeat, a loss or half-done work.
    case harm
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
  /// The run that shows it, if one does.
  package internal(set) var run: RunSpecification?
  /// The reason why no edit removed this defect, if that is known for certain.
  public internal(set) var obstacle: Advice.Obstacle?
  /// The names of other nodes, channels or effects that the defect involves, besides `subject`.
  var names: [String] = []
  /// True if a scenario's `outcome` declares it, so that `check` does not count it.
  public internal(set) var isDeclared = false
  /// False if another defect stands for the same problem in reports.
  var isListed = true

  public var faults: [NamedFault] { run?.faults ?? [] }
  var identity: Identity { Identity(source: source, code: code, subject: subject) }
  /// Also tells apart two findings of one rule at one node.
  fileprivate var place: Identity { Identity(source: source, code: code, subject: "\(subject)/\(names.first ?? "")") }
}

/// The acceptance criteria for an edited design, relative to the original.
struct AcceptanceCriteria: Sendable {
  /// Whether a violated expectation counts even if a scenario's `outcome` lists its code. An outcome only describes
  /// behaviour; `tolerate` and `allow` accept it.
  private(set) var countsDeclared = true
  private var failOn = Severity.error
  /// The findings that the unedited design already has. A fix may leave an existing warning, but must not add one.
  private var known: Set<Defect.Identity> = []
  /// Those of them below `failOn`. Only a full check can lower an error to a warning, so a quick one ignores these.
  private var minor: Set<Defect.Identity> = []
  /// The `allow` entries that were unused before any edit. A fix leaves them alone, unless warnings fail the check.
  private(set) var keptWaivers: [Int] = []

  /// Which defects count, by their places.
  private enum Focus {
    case all
    case allBut(Set<Defect.Identity>)
    case only(Set<Defect.Identity>)
  }

  private var focus = Focus.all

  init() {}

  /// Asks only that one problem ends, and leaves the design's other problems.
  init(ending problem: Problem, of draft: Draft, _ original: GraphReport, allowsNew: Bool) {
    self.init(countsDeclared: true, failOn: .error, of: draft, original)
    if let finding = Self.finding(problem) { known.remove(finding.identity) }
    let parts = ([problem] + problem.merged).flatMap { defects(of: $0, in: original, isWhole: true) }
    let own = Set(parts.map(\.place))
    let all = defects(in: original, isWhole: true).map(\.place)
    focus = allowsNew ? .only(own) : .allBut(Set(all).subtracting(own))
  }

  /// Asks that no defect is added, and that some of the original's end.
  init(ending isWanted: (Defect) -> Bool, of draft: Draft, _ original: GraphReport) {
    self.init(countsDeclared: true, failOn: .error, of: draft, original)
    focus = .allBut(Set(defects(in: original, isWhole: true).filter { !isWanted($0) }.map(\.place)))
  }

  /// The defects of a report that no `outcome` of the file declares.
  static func undeclared(in report: GraphReport) -> [Defect] {
    var criteria = AcceptanceCriteria()
    criteria.countsDeclared = false
    return criteria.defects(in: report, isWhole: true)
  }

  var isFocused: Bool { if case .all = focus { false } else { true } }

  func concerns(_ violation: ViolationReport) -> Bool {
    counts(
      Defect(
        source: .search, code: violation.code.rawValue, subject: violation.subject, names: violation.failure.members))
  }

  private func counts(_ defect: Defect) -> Bool {
    switch focus {
    case .all: true
    case .allBut(let others): !others.contains(defect.place)
    case .only(let own): own.contains(defect.place)
    }
  }

  init(countsDeclared: Bool, failOn: Severity, of draft: Draft, _ original: GraphReport) {
    keptWaivers = failOn == .error ? draft.idleWaivers(in: original) : []
    (self.countsDeclared, self.failOn) = (countsDeclared, failOn)
    known = Set(original.unmergedProblems.compactMap(Self.finding).map(\.identity))
    let major = original.unmergedProblems.filter { $0.severity >= failOn }
    minor = known.subtracting(major.compactMap(Self.finding).map(\.identity))
    // Only a full check has the runs by which a tolerance can accept a finding.
    if !draft.graph.expectations.tolerate.isEmpty {
      let accepted = original.unmergedProblems.filter(\.isWaived).map {
        Defect.Identity(source: .finding, code: $0.code, subject: $0.subject)
      }
      known.formUnion(accepted)
      minor.formUnion(accepted)
    }
    // A broken saga must be fixed completely: a longer timeout would only hide the race from one fault. Nodes without
    // steps, such as externals, are exempt, because there is nothing to edit.
    guard breaksSaga(original) else { return }
    let graph = draft.graph
    let editable = graph.nodes.filter { $0.handlers.contains { !graph[$0].steps.isEmpty } }.map(\.name)
    known.subtract(editable.map { Defect.Identity(source: .finding, code: Self.sagaRule, subject: $0) })
  }

  private static let sagaRule = "HW403"

  private func breaksSaga(_ report: GraphReport) -> Bool {
    defects(in: report, isWhole: true).contains { defect in
      [AnomalyCode.saga.rawValue, Self.sagaRule].contains(defect.code)
        || report.scenarios.contains { defect.source == .scenario($0.name) && $0.outcome.contains(.saga) }
    }
  }

  /// The defects in a report. Rule findings come first: they need no run, and fixing them removes most anomalies too.
  func defects(in report: GraphReport, isWhole: Bool) -> [Defect] {
    let ranked = report.problems.flatMap { problem in
      var parts = ([problem] + problem.merged).flatMap { part in
        defects(of: part, in: report, isWhole: isWhole).map { (rank: (part.repairRank, part.index), defect: $0) }
      }
      for index in parts.indices { parts[index].defect.isDeclared = problem.suppression == .declared }
      for index in parts.indices.dropFirst() {
        parts[index].defect.isListed = false
        parts[0].defect.expectations = (parts[0].defect.expectations + parts[index].defect.expectations).withoutRepeats
      }
      return parts
    }
    let bound = report.isOpen ? [Defect(source: .bound, code: "", subject: report.name)] : []
    return ranked.sorted { $0.rank < $1.rank }.map(\.defect).filter(counts) + bound
  }

  /// One for each of these problems of the report.
  func defects(among problems: [Problem], in report: GraphReport) -> [Defect] {
    problems.compactMap { problem in
      var defect = defects(of: problem, in: report, isWhole: true).first
      defect?.expectations = problem.expectations
      return defect
    }
  }

  private func defects(of problem: Problem, in report: GraphReport, isWhole: Bool) -> [Defect] {
    switch problem.source {
    case .file(let found), .finding(let found, _):
      // Count a "never tested" warning only after a full check, because a quick check skips most runs.
      guard let defect = Self.finding(problem), isWhole || defect.code != Lab.neverReachedCode else { return [] }
      let fails = found.severity >= failOn && (isWhole || !minor.contains(defect.identity))
      // A lease ends the only expectation of some designs: that their lock is released.
      let isNew = !known.contains(defect.identity) && defect.code != DiagnosticCode.nothingExpected.rawValue
      return fails || isNew ? [defect] : []
    case .violation(let found):
      // A fix updates an `outcome` that its scenario no longer shows, and the code is then not declared any more.
      let staysDeclared = report.scenarios.contains {
        $0.outcome.contains(found.code) && $0.expected?.contains(found.code) == true
      }
      let defect = Defect(
        source: .search, code: problem.code, subject: found.subject, expectations: found.expectations,
        run: RunSpecification(found), names: found.failure.members)
      return countsDeclared || !staysDeclared || found.breaksRidesOut ? [defect] : []
    case .scenario(let run): return defects(of: run)
    case .savedRun(let saved):
      let defect = Defect(source: .savedRun, code: saved.codes.first?.rawValue ?? "", subject: saved.run)
      return countsDeclared || !saved.isDeclared ? [defect] : []
    case .budget, .replay, .skippedInput: return []
    }
  }

  private static func finding(_ problem: Problem) -> Defect? {
    // Candidates are not run with the defaults of clients, so each would seem to end that warning.
    guard problem.diagnostic?.code != RuleBook.clientDefaultCode else { return nil }
    // Ignore warnings about unused `allow` entries (removed later) and outdated saved runs (any edit causes those).
    guard let found = problem.diagnostic, !problem.isWaived, found.code != RuleBook.unusedWaiverCode,
      !problem.isAboutFile || found.severity == .warning && found.code != Lab.staleRunCode
    else { return nil }
    return Defect(
      source: .finding, code: found.code, subject: problem.subject, run: problem.violation.map(RunSpecification.init),
      names: found.names)
  }

  private func defects(of run: ScenarioReport) -> [Defect] {
    let source = Defect.Source.scenario(run.name)
    let broken = run.expected == nil || countsDeclared ? run.violated : []
    var allowed = run.expected ?? run.outcome
    // Allow PARKED in place of stuck, lost or half-done work: no design can do better than dead-letter poison work.
    if !Set(allowed).isDisjoint(with: [.stuck, .lost, .partial, .saga]) { allowed.append(.parked) }
    let added = run.anomalies.filter { !allowed.contains($0.code) }.map { $0.failure }
    return broken.map { Defect(source: source, code: "", subject: $0, expectations: [$0], run: RunSpecification(run)) }
      + added.withoutRepeats.map {
        Defect(source: source, code: $0.code.rawValue, subject: $0.subject, run: RunSpecification(run))
      }
      + (run.describesFixedFailure ? [] : run.mismatches).map {
        Defect(source: source, code: "", subject: "\($0.key): \($0.declared)", run: RunSpecification(run))
      }
      + run.unstruck.texts.map { Defect(source: source, code: Lab.unstruckFaultCode, subject: $0) }
  }
}

extension Problem {
  fileprivate var repairRank: Int {
    switch source {
    case .finding: 0
    case .file: 1
    case .violation: 2
    case .scenario: 3
    case .savedRun, .budget, .replay, .skippedInput: 4
    }
  }
}
