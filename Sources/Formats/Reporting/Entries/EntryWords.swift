package import Checking
import Primitives
import ProgressGraph
import Results
import Text

/// The words for an entry that all formats share.
extension ReportEntry {
  /// Its headline on a screen. Where a report has none, as for a failure that the file declares, a few words.
  package var plainWords: String { kind == nil ? lead.plainWords : lead.title.unquoted }

  /// Its headline with its cause, its other damages, and how it is worse than a baseline says.
  var heading: String {
    guard lead.blame != nil else { return lead.heading }
    let others = otherDamages.isEmpty ? [] : ["also: " + otherDamages.joined(separator: "; ")]
    return ([lead.title + lead.causeSuffix] + others + otherRules + worsenings).joined(separator: "; ")
  }

  /// The same for a mark in the code, which has to say what the design has there.
  var markedHeading: String {
    let remarks = lead.dependences.map(\.words) + [lead.designPlaceWords].compactMap(\.self)
    return ([heading] + remarks).joined(separator: "; ")
  }

  var headingAndHelp: String { ([markedHeading] + lead.helpLines).joined(separator: "\n") }

  /// What its runs show besides the damage in its headline.
  package var otherDamages: [String] { otherViolations.map(\.damage.clause) }

  /// The same, each with its line if that is not the entry's own, and then with its cause if that differs too.
  var otherDamagesWithLines: [String] {
    otherViolations.map { violation in
      guard let blame = violation.blame, let line = blame.span?.lineWords, line != lead.span?.lineWords else {
        return violation.damage.clause
      }
      let cause = blame.cause == lead.blame?.cause ? "" : ", with \(blame.cause.words(of: blame.run.faults))"
      return "\(violation.damage.clause) (line \(line)\(cause))"
    }
  }

  var linesOfOtherDamages: [String] { otherViolations.compactMap(\.blame?.span?.lineWords) }

  /// One for each further damage.
  private var otherViolations: [ViolationReport] {
    let violations = problems.compactMap(\.violation) + problems.flatMap(\.consequences)
    let distinct = violations.grouped { $0.damage.lacking.isEmpty ? [$0.damage.clause] : $0.damage.lacking.sorted() }
    // The condition already says that the row is overwritten.
    return distinct.dropFirst().map { $0[0] }.filter { violation in
      violation.code != .stale || lead.blame?.condition != .overwrites(row: violation.subject)
    }
  }

  /// Each needs its own waiver.
  var otherRules: [String] {
    let codes = problems.compactMap(\.diagnostic?.code).withoutRepeats.filter { $0 != lead.code }
    return codes.isEmpty ? [] : ["also \(enumerated(codes))"]
  }

  var worsenings: [String] { problems.compactMap(\.violation?.worsening?.words).withoutRepeats }

  /// Its further places, such as "also lines 69, 83" and "also in `completer`" for a copy of an anchor.
  var placeWords: [String] {
    let copies = problems.compactMap(\.blame).filter { $0.span == lead.span && $0.id.kind != .repetition }
    let handlers = copies.compactMap(\.handler).withoutRepeats.dropFirst().map(quotedName)
    return lineWords() + (handlers.isEmpty ? [] : ["also in \(enumerated(Array(handlers)))"])
  }

  func lineWords(omitting named: [String] = []) -> [String] {
    let lines = otherPlaces.map(\.span.lineWords).filter { $0 != lead.span?.lineWords && !named.contains($0) }
      .withoutRepeats
    return lines.isEmpty ? [] : ["also line\(lines.count == 1 ? "" : "s") \(lines.joined(separator: ", "))"]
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
