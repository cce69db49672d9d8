public import Checking
import DesignDiff
import DesignRules
import Primitives
import ProgressGraph
public import Results

extension DiffReport {
  /// Adds a change for each failure that is new or has become worse. Both checks need `CheckOptions.notesWays`.
  ///
  /// - Parameter failedBefore: whether the run of a random failure has it in the old version too.
  public mutating func addFailures(
    from before: GraphReport, to after: GraphReport,
    failedBefore: (RandomWitness, FailureID) -> Bool = { _, _ in false }
  ) {
    isComplete = !before.isOpen && !after.isOpen
    guard let earlier = before.search, !before.searchesForEvidence, !changesOnlyDemands else { return }
    let failures = (after.search?.violations ?? []).compactMap { violation -> Change? in
      let isOld = earlier.violations.contains(where: violation.isSameFailure)
      guard violation.isEvidence != true else { return nil }
      var shown = violation
      let code = violation.code.rawValue
      var words = "has a new \(before.isOpen ? "or worse " : "")\(code)"
      if let witness = RandomWitness(violation) {
        guard !isOld, !failedBefore(witness, violation.failure) else { return nil }
      } else {
        guard let worse = KnownWays(of: violation, in: earlier)?.worsening(of: violation) else { return nil }
        shown.show(worse.witness)
        words =
          isOld
          ? "has a worse \(code) (\(worse.change.words))" : "\(words), \(worse.change.now.words(isDetailed: true))"
      }
      let change = DesignChange(
        violation.isDeclared ? .risky : .breaking, subject: violation.subject, change: words,
        reason: "a run shows it: \(shown.causeWords)", basis: code)
      return Change(change: change, file: violation.span?.file ?? new, span: violation.span ?? .fileStart)
    }
    let distinct = failures.grouped { [$0.change.subject, $0.change.basis] }.map { $0[0] }
    changes = (distinct + changes).sorted { $0.change.weight < $1.change.weight }
  }

  /// Stricter expectations alone only reveal what the design has always done.
  private var changesOnlyDemands: Bool {
    let edits = changes.map(\.change).filter { !$0.isAboutRule }
    return !edits.isEmpty
      && edits.allSatisfy { edit in
        guard case .path(let path) = edit.place else { return false }
        return ["expect", "workflow", "budgets", "allow", "scenarios"].contains(path.first)
      }
  }
}
