import DesignRules
import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching
import Synchronization
import Text
import Tracing

/// Checks a design with some of its open defaults, up to the first failure that the design itself does not have.
final class DefaultTrial: Sendable {
  struct Failure: Sendable {
    /// What goes wrong, as a clause.
    var harm: String
    var run: RunSpecification?
    var violation: ViolationReport?
    var isQuietLoss = false
  }

  enum Outcome: Sendable {
    case passes
    indirect case fails(Failure)
    case unfinished
  }

  private static let slowWorkCode = "HW106"
  private static let deepRunsOfModelDefaults = 2_000

  let crew: any Crew
  private let loaded: LoadedGraph
  private let original: GraphReport
  private let options: CheckOptions
  private let pace: @Sendable () -> Pace

  init(
    of loaded: LoadedGraph, after original: GraphReport, _ checked: CheckOptions, crew: any Crew,
    pace: @escaping @Sendable () -> Pace
  ) {
    var options = checked
    options.isTraced = false
    options.notesWays = false
    options.offersTolerances = false
    options.isFinal = false
    // No command repeats an interleaving.
    options.isExhaustive = false
    self.crew = crew
    self.loaded = loaded
    self.original = original
    self.options = options
    self.pace = pace
  }

  /// - Parameter earlier: that of a trial with more defaults. Its faults are tried first.
  func outcome(with defaults: [OpenDefault], after earlier: Failure? = nil) -> Outcome {
    guard pace() == .goOn, let edited = loaded.running(with: defaults) else { return .unfinished }
    let hasFailed = Atomic(false)
    let hasViolation = Atomic(false)
    var observer = FindingsObserver { found in
      for violation in found where self.isNew(violation) {
        hasViolation.store(true, ordering: .relaxed)
        if violation.cause <= .shortFault { hasFailed.store(true, ordering: .relaxed) }
      }
    }
    observer.beforeSearch = { report in
      if self.failedScenario(in: report) != nil { hasFailed.store(true, ordering: .relaxed) }
    }
    let progress: ProgressHandler = { progress in
      // A failure by poison is easily dismissed, so the other short faults still get their turn.
      let isPastShortFaults = progress.round.map { $0 > .shortFaults } ?? true
      let isDecided = hasFailed.load(ordering: .relaxed) || isPastShortFaults && hasViolation.load(ordering: .relaxed)
      return isDecided ? .stop : self.pace()
    }
    let options = options(for: defaults, after: earlier)
    // On one thread, so that the first failure is the same for any number of jobs.
    var part = Lab.partWithoutStudy(of: edited, options, onFindings: observer, progress: progress)
    part.add(PendingStudy(of: edited, options, progress: progress), of: edited, options, crew: crew)
    let report = Lab.join([part], of: edited, options)
    if let found = report.search?.violations.filter(isNew).min(by: { $0.cause < $1.cause }) {
      return .fails(failure(of: found))
    }
    if let failure = failedScenario(in: report) { return .fails(failure) }
    if let failure = quietLoss(in: report) { return .fails(failure) }
    guard !report.isOpen else { return .unfinished }
    return brokenRule(in: report).map(Outcome.fails) ?? .passes
  }

  /// Most designs with rows leave some `concurrency` open, so its trial must not double the time of their check.
  private func options(for defaults: [OpenDefault], after earlier: Failure?) -> CheckOptions {
    guard defaults.allSatisfy(\.isOfModel) else {
      var whole = options
      whole.firstSites.formUnion(earlier?.violation?.faults.compactMap(\.site) ?? [])
      return whole
    }
    var narrow = options
    narrow.onlyNodes = defaults.map(\.node)
    narrow.faults = 1
    narrow.seeds = 0
    narrow.depth = .faults
    narrow.optionalRuns = Self.deepRunsOfModelDefaults
    narrow.studiesOutages = false
    return narrow
  }

  /// A run for HW106, since the search has too few requests to fill a poll.
  func failure(ofFullPoll open: OpenDefault) -> Failure? {
    guard pace() == .goOn, let edited = loaded.running(with: [open]), let graph = edited.graph else { return nil }
    let slow = RuleBook.judge(graph, options.rules ?? RuleOptions()).filter {
      $0.code == Self.slowWorkCode && $0.because == nil
    }
    for channel in open.channels where slow.contains(where: { $0.subject == graph[channel].name }) {
      let backlog = BacklogRun(loaded: edited, node: open.node, channel: channel, options: options.run)
      if let failure = backlog.failure(pace: pace) { return failure }
    }
    return nil
  }

  /// A known failure is new if it takes a milder fault than before.
  private func isNew(_ violation: ViolationReport) -> Bool {
    let known = original.search?.violations ?? []
    return !violation.isDeclared && !known.contains { $0.isSameFailure(as: violation) && $0.cause <= violation.cause }
  }

  private func failure(of found: ViolationReport) -> Failure {
    let broken = found.expectations.isEmpty ? "" : ", which breaks \(list(found.expectations))"
    return Failure(
      harm: "a run shows \(found.code.rawValue) of \(list([found.subject]))\(broken)", run: RunSpecification(found),
      violation: found)
  }

  /// A scenario describes the design as written. Other counts, or a fault that no longer strikes, are no harm.
  private func failedScenario(in report: GraphReport) -> Failure? {
    for (before, after) in zip(original.scenarios, report.scenarios) where !after.passed && after.isComplete {
      let broken = after.violated.filter { !before.violated.contains($0) }
      let undone = after.mismatches.first { before.passed && $0.key == "result" && $0.declared == "done" }
      let harm = broken.isEmpty ? undone.map { "ends as `\($0.actual)`" } : "breaks \(list(broken))"
      if let harm { return Failure(harm: "scenario \(list([after.name])) \(harm)", run: RunSpecification(after)) }
    }
    return nil
  }

  private func quietLoss(in report: GraphReport) -> Failure? {
    let known = (original.search?.quietLosses ?? []).map(\.warning.message)
    guard let loss = report.search?.quietLosses?.first(where: { !known.contains($0.warning.message) }) else {
      return nil
    }
    let harm = "a run loses accepted work at \(list([loss.node])), although it breaks no expectation"
    return Failure(harm: harm, run: loss.run, isQuietLoss: true)
  }

  private func brokenRule(in report: GraphReport) -> Failure? {
    let errors = report.findings.filter { $0.severity == .error && !$0.isSuppressed }
    let new = errors.first { finding in
      let isKnown = original.findings.contains {
        $0.code == finding.code && $0.subject == finding.subject && $0.severity == .error
      }
      return !isKnown && RuleBook.guide(to: finding.code) != nil
    }
    guard let new else { return nil }
    let condition = new.code == Self.slowWorkCode ? "at its slowest, with all retries, " : ""
    return Failure(harm: "rule \(new.code) fails, although no run did: \(condition)\(new.message)")
  }

  private func list(_ names: [String]) -> String { enumerated(names.map { "`\(clipped($0))`" }, limit: 3) }
}
