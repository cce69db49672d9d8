public import Checking
import DesignDiff
import DesignRules
public import LabEngine
import Primitives
import ProgressGraph
public import Results

extension DiffReport {
  /// Says what became of each failure, and adds a change for each that is `different` or `worse`.
  ///
  /// - Parameters:
  ///   - options: those of the two checks, which need `CheckOptions.notesWays`.
  ///   - pace: asked while runs are replayed on the other version.
  public mutating func addFailures(
    from before: (design: LoadedGraph, check: GraphReport), to after: (design: LoadedGraph, check: GraphReport),
    _ options: RunOptions, pace: () -> Pace
  ) {
    isComplete = !before.check.isOpen && !after.check.isOpen
    guard !changesOnlyDemands,
      let comparison = FailureComparison(from: before, to: after, renames, options, demandsLess: demandsLess)
    else { return }
    failures = comparison.changes(pace: pace)
    let shown = failures.compactMap { change(for: $0, isOldOpen: before.check.isOpen) }
      .sorted { $0.change.weight < $1.change.weight }
    let distinct = shown.grouped { [$0.change.subject, $0.change.basis] }.map { $0[0] }
    changes = (distinct + changes).sorted { $0.change.weight < $1.change.weight }
  }

  private func change(for failure: FailureChange, isOldOpen: Bool) -> Change? {
    guard let violation = failure.violation else { return nil }
    let code = violation.code.rawValue
    var words = "has a new \(isOldOpen ? "or worse " : "")\(code)"
    if case .worsening(let worse) = failure.detail {
      let way = worse.now.words(isDetailed: true)
      words = failure.isNew ? "\(words), \(way)" : "has a worse \(code) (\(worse.words))"
      if failure.kind == .different { words = "has a different \(code), \(way)" }
    }
    let change = DesignChange(
      violation.isDeclared || failure.kind == .different ? .risky : .breaking, subject: violation.subject,
      change: words, reason: "a run shows it: \(violation.causeWords)", basis: code)
    return Change(change: change, file: violation.span?.file ?? new, span: violation.span ?? .fileStart)
  }

  /// Stricter expectations alone only reveal what the design has always done.
  private var changesOnlyDemands: Bool {
    let edits = changes.map(\.change).filter { !$0.isAboutRule }
    return !edits.isEmpty && edits.allSatisfy { $0.isAt(["expect", "workflow", "budgets", "allow", "scenarios"]) }
  }

  /// True if the search of the new version may pass over what that of the old one reported.
  private var demandsLess: Bool {
    changes.contains { $0.change.weight != .safe && $0.change.isAt(["expect", "workflow", "max_outage", "horizon"]) }
  }
}

extension DesignChange {
  /// True for the change of a failure, which is no edit.
  var isShownByRun: Bool { if case .path(let path) = place { path.isEmpty && basis != nil } else { false } }

  fileprivate func isAt(_ sections: [String?]) -> Bool {
    if case .path(let path) = place { sections.contains(path.first) } else { false }
  }
}
