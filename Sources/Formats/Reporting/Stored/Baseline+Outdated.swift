import Checking
import DesignDiff
import LabEngine
import Primitives
import Results
import Text

/// What has changed since a baseline was written, and fails nothing: renames, and failures that have become better.
extension Baseline {
  struct Parts: Equatable, Codable, Sendable {
    var file: String
    var parts: DesignParts
  }

  /// None for a list from before 0.7.0.
  func renames(in graph: GraphReport) -> Renames {
    guard let before = parts.first(where: { $0.file == graph.file }), let facts = graph.parts else { return .none }
    return Renames(from: before.parts, to: DesignParts(facts: facts))
  }

  /// A part that replaces another in the same place looks like a rename, so none is accepted in silence.
  func notes(on renames: Renames) -> [Diagnostic] {
    guard !renames.pairs.isEmpty else { return [] }
    let pairs = renames.pairs.map { "`\(clipped($0.old))` to `\(clipped($0.new))`" }
    return [note("renamed since the baseline was written: \(enumerated(pairs, limit: 12))", at: nil, because: nil)]
  }

  /// - Parameter problem: a violation that this entry accepts, and that the check has searched for as far as the entry.
  func notes(onImproved problem: Problem, since entry: Entry, in graph: GraphReport, _ renames: Renames) -> [Diagnostic]
  {
    guard writtenWith?.search == usedWith?.search, !hasOnlyOtherRelease(entry.part, of: graph),
      let violation = problem.violation, var search = graph.search, let before = entry.ways,
      search.violations.filter(violation.isSameFailure).allSatisfy(\.isKnown)
    else { return [] }
    search.violations = search.violations.map(renames.oldSpelling)
    guard let better = KnownWays(of: renames.oldSpelling(violation), in: search)?.improvement(since: before) else {
      return []
    }
    let words = "\(violation.failure.damage) (\(renames.newSpelling(better).words))"
    return [note("better than in the baseline: \(words)", at: problem.span, because: "the old failure could return")]
  }

  private func note(_ message: String, at span: SourceSpan?, because danger: String?) -> Diagnostic {
    Diagnostic(
      code: Lab.outdatedBaselineCode, severity: .note, message: message,
      hint: "write the baseline again with `--write-baseline`" + (danger.map { "; otherwise \($0) unnoticed" } ?? ""),
      span: span ?? .fileStart)
  }
}
