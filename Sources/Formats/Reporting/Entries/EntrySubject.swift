import Checking
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Results
import Text

/// What a `ProblemEntry` is about, with the words that depend on whether a run has shown the mistake.
protocol EntrySubject {
  /// The first is shown in full.
  var problems: [Problem] { get }
  /// Nil unless they are all the problems of one defect.
  var entry: ReportEntry? { get }
  /// Follows the code.
  var heading: String { get }
  /// Follows the place.
  var placeRemark: String { get }
  /// The further places that are marked in the source.
  var related: [Diagnostic.Related] { get }
  /// What the rules say, unless the heading has it.
  var rules: [Excerpt.Note] { get }
  /// Every place, in one line.
  var places: String { get }
  /// The same; nil where the heading and its place say as much.
  var unnamedPlaces: String? { get }
  /// The places of an imported design span many files, and are listed apart.
  var placesByFile: [Excerpt.Note] { get }
  /// How it differs from the baseline, and what else its runs show.
  var comparisons: [Excerpt.Note] { get }
  /// Comes before advice that is about the first problem only.
  var placeOfAdvice: String { get }
  /// For `-v`, beside the hint of a rule.
  var usualHelp: String? { get }
  /// The usual remedy of its mistake, without where to read more.
  var briefHelp: String? { get }
  /// All of it in one line of a list.
  var summary: String { get }
}

extension EntrySubject {
  var lead: Problem { problems[0] }
}

/// Runs with one blame, and the findings that predict it.
struct BlamedRuns: EntrySubject {
  let problems: [Problem]
  var entry: ReportEntry?

  var heading: String { lead.title }

  var placeRemark: String {
    let later = lead.blame?.circumstanceWords ?? ""
    let origin = lead.blame?.product.map { ", a default of \(quotedName($0))" } ?? ""
    return (["\(origin), with \(lead.causeWords)\(later)"] + (entry?.placeWords ?? [])).joined(separator: "; ")
  }

  var related: [Diagnostic.Related] {
    guard let finding = lead.diagnostic else { return [] }
    let isElsewhere = finding.span.line != lead.span?.line
    return finding.related + (isElsewhere ? [Diagnostic.Related(span: finding.span, message: "")] : [])
  }

  /// One finding for each rule.
  var rules: [Excerpt.Note] {
    problems.compactMap(\.diagnostic).grouped(by: \.code).map { findings in
      let code = findings[0].code == lead.code ? "" : " (\(findings[0].code))"
      return Excerpt.Note(label: "rule", text: findings[0].message + code)
    }
  }

  var places: String { problems.placeList }
  var unnamedPlaces: String? { nil }
  var placesByFile: [Excerpt.Note] { [] }

  var comparisons: [Excerpt.Note] {
    guard let entry else { return [] }
    var notes = entry.worsenings.map { Excerpt.Note(label: "new", text: $0) }
    let alike = problems.flatMap { $0.violation?.alike ?? [] }.withoutRepeats.map(quotedName)
    let others = entry.otherDamagesWithLines + (alike.isEmpty ? [] : ["likewise \(enumerated(alike, limit: 30))"])
    notes.add("also", others.isEmpty ? nil : others.joined(separator: "; "))
    return notes
  }

  var placeOfAdvice: String { "" }
  var usualHelp: String? { lead.advice?.isComplete == true ? lead.hint : lead.usualRemedy }
  var briefHelp: String? { lead.usual?.words }

  /// The copies of an anchor are on the line that it names already.
  var summary: String {
    let lines = entry?.lineWords(omitting: entry?.linesOfOtherDamages ?? []) ?? []
    return ([lead.title] + lines + comparisons.map { "\($0.label): \($0.text)" }).joined(separator: "; ")
  }
}

/// Problems without a blame that have the same code, severity, cause and mistake.
struct AlikeProblems: EntrySubject {
  let problems: [Problem]
  var entry: ReportEntry?
  var isImported = false

  var heading: String { words + lead.causeSuffix }
  var placeRemark: String { "" }
  var related: [Diagnostic.Related] { lead.diagnostic?.related ?? [] }
  var rules: [Excerpt.Note] { [] }
  var places: String { (isImported ? [lead] : problems).placeList }

  var unnamedPlaces: String? {
    // The message need not name the subject of the run, or the parts that are built the same way.
    let isUnnamed =
      lead.witness.map { !$1.alike.isEmpty || !lead.message.contains($1.account?.row ?? $1.subject) } ?? false
    return isUnnamed || problems.count > 1 && !isImported ? places : nil
  }

  var placesByFile: [Excerpt.Note] {
    guard isImported else { return [] }
    let others = problems.dropFirst().map { NamedPlace(file: $0.file, line: $0.span?.line, name: $0.label + $0.alike) }
    return NamedPlace.lists(of: others).enumerated().map {
      Excerpt.Note(label: $0 == 0 ? "also" : "", text: $1, isListItem: true)
    }
  }

  var comparisons: [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    notes.add("why", lead.expiry)
    notes.add("new", lead.violation?.worsening?.words)
    let others = problems.flatMap(\.consequences).map(\.failure.words).withoutRepeats
    if !others.isEmpty { notes.add("also", "\(enumerated(others)), by the same fault") }
    return notes
  }

  var placeOfAdvice: String { problems.count > 1 ? "at \(lead.label): " : "" }
  var usualHelp: String? { nil }
  var briefHelp: String? { nil }

  var summary: String {
    let others = entry?.lineWords() ?? (problems.count > 1 || lead.span?.file != nil ? ["at \(places)"] : [])
    return ([words] + others + [lead.expiry].compactMap(\.self)).joined(separator: "; ")
  }

  private var words: String { lead.diagnostic?.message ?? lead.title }
}

extension [Problem] {
  fileprivate var placeList: String { map { $0.label + $0.lineSuffix + $0.alike }.joined(separator: ", ") }
}

extension Problem {
  /// The anomaly by which its scenario fails.
  var undeclared: AnomalyReport? { scenario.flatMap { run in run.decisiveAnomaly.map { run.anomalies[$0] } } }
  var shownAccount: AnomalyAccount? { shownViolation?.account ?? undeclared?.account }
  var expiry: String? { shownAccount?.expiredRow?.words }

  /// Names it in a list of places.
  fileprivate var label: String {
    guard case .finding(let finding, _) = source else { return isAboutFile ? token : headline }
    if harmfulDefault != nil { return clipped(subject) }
    let marked = token.split { $0 == " " || $0 == ":" }.map(String.init)
    let effect =
      witness.flatMap { $1.subject == subject ? nil : $1.subject } ?? finding.names.first(where: marked.contains)
    return [subject, effect ?? subject].map { clipped($0.withoutAsyncSuffix) }.withoutRepeats
      .joined(separator: "/")
  }

  fileprivate var lineSuffix: String {
    span.map { span in span.file.map { " (\($0):\(span.line))" } ?? " (line \(span.line))" } ?? ""
  }

  /// The parts that are built like the subject of its run.
  fileprivate var alike: String {
    let others = witness?.violation.alike ?? []
    return others.isEmpty ? "" : " and likewise \(enumerated(others.map { clipped($0) }, limit: 30))"
  }
}
