import Checking
import Primitives
import ProgressGraph
import Results
import Text

/// The words for an entry that all formats share.
extension ReportEntry {
  /// Its headline with its cause, its other damages, and how it is worse than a baseline says.
  var heading: String {
    guard lead.blame != nil else { return lead.heading }
    let others = otherDamages.isEmpty ? [] : ["also: " + otherDamages.joined(separator: "; ")]
    return ([lead.title + lead.causeSuffix] + others + otherRules + worsenings).joined(separator: "; ")
  }

  var headingAndHelp: String { ([heading] + lead.helpLines).joined(separator: "\n") }

  /// What its runs show besides the damage in its headline.
  var otherDamages: [String] {
    let violations = problems.compactMap(\.violation) + problems.flatMap(\.consequences)
    let distinct = violations.map(\.damage).grouped { $0.lacking.isEmpty ? [$0.clause] : $0.lacking.sorted() }
    // The condition already says that the row is overwritten.
    return distinct.dropFirst().map { $0[0] }.filter { damage in
      damage.failure.code != .stale || lead.blame?.condition != .overwrites(row: damage.failure.subject)
    }.map(\.clause)
  }

  /// Each needs its own waiver.
  var otherRules: [String] {
    let codes = problems.compactMap(\.diagnostic?.code).withoutRepeats.filter { $0 != lead.code }
    return codes.isEmpty ? [] : ["also \(enumerated(codes))"]
  }

  var worsenings: [String] { problems.compactMap(\.violation?.worsening?.words).withoutRepeats }

  /// Its further places, such as "also lines 69, 83" and "also in `completer`" for a copy of an anchor.
  var placeWords: [String] {
    let lines = otherPlaces.map(\.span.line).filter { $0 != lead.span?.line }.withoutRepeats.map(String.init)
    let copies = problems.compactMap(\.blame).filter { $0.span == lead.span && $0.id.kind != .repetition }
    let handlers = copies.compactMap(\.handler).withoutRepeats.dropFirst().map(quotedName)
    return (lines.isEmpty ? [] : ["also line\(lines.count == 1 ? "" : "s") \(lines.joined(separator: ", "))"])
      + (handlers.isEmpty ? [] : ["also in \(enumerated(Array(handlers)))"])
  }

  /// What a further place says, for the formats that can mark it.
  func words(on problem: Problem) -> String { "the same mistake: \(problem.title)" }
}

extension [Problem] {
  /// The entries, each with the fingerprint of its first problem.
  var fingerprintedEntries: [(entry: ReportEntry, fingerprint: String)] {
    var fingerprints = ProblemFingerprints()
    let own = map { fingerprints.next(of: $0) }
    return entries.map { entry in
      let first = entry.members[0]
      return (entry, first.isPartedRun ? fingerprints.next(of: first.problem) : own[first.position])
    }
  }
}
