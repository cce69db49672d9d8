import DesignDiff
package import LabEngine
import Primitives
package import Results

/// What the check of an edited design says about edits that were meant to end one entry of the original's check.
///
/// Both reports need their blames and ways. The other entries may stay, as long as nothing gets worse.
package struct EditReview: Sendable {
  /// The problems of the edited design that have the entry's mistake.
  package private(set) var remaining: [Problem]
  /// Those that fail its check and are new, or that `diff` would call worse.
  package private(set) var added: [Problem]
  /// The new findings that fail no check.
  package let warnings: [Problem]

  /// - Parameter pace: asked during replays. Discard a review that it has stopped.
  package init(
    of new: FailureComparison.Version, ending entry: ReportEntry, of old: FailureComparison.Version,
    _ options: RunOptions, failOn: Severity, pace: @escaping () -> Pace
  ) {
    let others = old.check.numberedEntries.filter { !entry.isSame(as: $0) }
    let open = new.check.problems.entries.flatMap(\.problems).filter {
      $0.isOpen || $0.suppression == .declared && entry.lead.suppression == .declared
    }
    let earlier = old.check.unmergedProblems
    remaining = open.filter { problem in
      entry.problems.contains { problem.isSameFinding(as: $0, among: earlier) }
        || entry.has(problem, besides: others.flatMap(\.problems))
    }
    added = new.check.statedProblems(from: failOn, beyond: old.check)
    // An edit can end the run of a scenario, whose `outcome` then no longer declares the other runs of that failure.
    let declared = (old.check.search?.violations ?? []).grouped(by: \.failure).filter { $0.allSatisfy(\.isDeclared) }
    added += new.check.unmergedProblems.filter { problem in
      guard problem.isOpen, case .violation(let violation) = problem.source else { return false }
      return declared.contains { $0[0].failure == violation.failure }
    }
    warnings = new.check.statedProblems(from: .warning, beyond: old.check).filter { $0.severity < failOn }
    guard let comparison = FailureComparison(from: old, to: new, .none, options, demandsLess: false) else { return }
    // A failure that takes the place of another is only `different` for `diff`, but it is a new error of `check`.
    // So is a different way of a failure that a baseline lists.
    let known = (old.check.search?.violations ?? []).filter(\.isKnown).map(\.failure)
    let changes = comparison.changes(pace: pace).filter { change in
      guard change.kind == .different, let violation = change.violation else { return change.kind == .worse }
      return !violation.isDeclared && (change.isNew || known.contains(violation.failure))
    }
    let worse = changes.compactMap(\.violation) + comparison.worseningsOfUntriedWays(pace: pace)
    added += worse.compactMap { new.check.problem(showing: $0, in: new.design, options, pace: pace) }
  }

  /// Adds the runs of another search of the same design. Its findings are the same, or less weighed.
  package func joined(with other: EditReview) -> EditReview {
    var joined = self
    joined.remaining += other.remaining.filter { run in
      run.violation != nil && !remaining.contains { $0.violation?.failure == run.violation?.failure }
    }
    joined.added += other.added
    return joined
  }
}

extension GraphReport {
  /// The problems without a run of the search that are at least so severe, and of which the other report has fewer.
  fileprivate func statedProblems(from severity: Severity, beyond other: GraphReport) -> [Problem] {
    func stated(in report: GraphReport) -> [Problem] {
      report.unmergedProblems.filter { problem in
        if case .violation = problem.source { return false }
        // Any edit outdates the saved runs.
        return problem.code != Lab.staleRunCode && (problem.isOpen || problem.isKnown) && problem.severity >= severity
      }
    }
    var known = stated(in: other)
    // Equal names go first, so that the one that is left over is the new one.
    let renamed = stated(in: self).filter { problem in
      !known.take { $0.isNoBetter(than: problem) && $0.marks.first == problem.marks.first }
    }
    return renamed.filter { problem in !known.take { $0.isNoBetter(than: problem) } }
  }

  /// One of its violations as a problem with the blame of this very run, which need not be the one that it lists.
  fileprivate func problem(
    showing violation: ViolationReport, in loaded: LoadedGraph, _ options: RunOptions, pace: @escaping () -> Pace
  ) -> Problem? {
    var (alone, shown) = (self, violation)
    (shown.blame, shown.isDeclared) = (nil, false)
    alone.search?.violations = [shown]
    (alone.findings, alone.scenarios) = ([], [])
    alone.addBlames(of: loaded, options, pace: pace)
    return alone.unmergedProblems.first { if case .violation = $0.source { true } else { false } }
  }
}

extension ReportEntry {
  /// True for a problem of an edited design that has this entry's mistake. An edit moves lines, and with them the
  /// sites of blames, so those are also known by their handler, condition and failure.
  fileprivate func has(_ problem: Problem, besides others: [Problem]) -> Bool {
    guard let blame = problem.blame else {
      return problem.diagnostic == nil && problems.contains(where: problem.hasSameSubject)
    }
    if problems.contains(where: { ($0.blame?.id ?? $0.predictedBlame) == blame.id }) { return true }
    return problems.contains(where: problem.hasLikeBlame) && !others.contains(where: problem.hasLikeBlame)
  }
}

extension Problem {
  /// True if this finding of a rule is what edits have left of an earlier one: they can end it for some of its names.
  ///
  /// - Parameter earlier: all problems before the edits. Two findings at one node can share a name too.
  package func isSameFinding(as old: Problem, among earlier: [Problem]) -> Bool {
    func isAlike(_ other: Problem) -> Bool {
      diagnostic != nil && other.diagnostic?.code == diagnostic?.code && other.subject == subject
    }
    guard isAlike(old) else { return false }
    if old.marks.first == marks.first { return true }
    return marks.contains(where: old.marks.contains)
      && !earlier.contains { isAlike($0) && $0.marks.first == marks.first }
  }

  fileprivate func hasSameSubject(as other: Problem) -> Bool {
    // A scenario's code changes with its outcome.
    other.subject == subject && (scenario != nil ? other.scenario != nil : other.code == code)
  }

  fileprivate func isNoBetter(than later: Problem) -> Bool {
    hasSameSubject(as: later) && (scenario == nil || later.expectations.allSatisfy(expectations.contains))
  }

  fileprivate func hasLikeBlame(as other: Problem) -> Bool {
    guard let own = blame, let found = other.blame, violation?.failure == other.violation?.failure else { return false }
    // The site of a repeat is its handler, whatever makes that run again.
    return own.id.kind == found.id.kind && own.handler == found.handler
      && (own.condition == found.condition || own.id.kind == .repetition)
  }
}

extension [Problem] {
  /// Removes the first that fits; false if none does.
  fileprivate mutating func take(where fits: (Problem) -> Bool) -> Bool {
    guard let position = firstIndex(where: fits) else { return false }
    remove(at: position)
    return true
  }
}
