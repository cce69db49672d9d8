import Checking
import DesignRules
import Documents
import GraphFile
import Primitives
import ProgressGraph
import Properties
import Remedies
package import Results
import Text

/// One entry of a text report: problems with the same cause and fix, and the run that shows one of them.
final class ProblemEntry {
  /// How much of an entry is printed. Every size names every place.
  enum Size {
    case full, withSource, withoutSource, placesAndFix, places
    /// In an `EntryList`: a short story and the edit; then with the source line; then with the edit's remarks too.
    case outline, outlineAndSource, outlineAndRemarks
  }

  let problems: [Problem]
  /// The places of an imported design span many files, and are listed by file.
  let isImported: Bool
  /// Nil unless it is about a blame.
  let blamed: ReportEntry?
  /// The `remarks` of the entries above it, which it does not repeat.
  private var said: [String] = []

  init(problems: [Problem], isImported: Bool = false) {
    self.problems = problems
    self.isImported = isImported
    blamed = nil
  }

  init(_ entry: ReportEntry) {
    problems = [entry.lead] + entry.problems.dropFirst()
    isImported = false
    blamed = entry
  }

  /// The problem that is shown in full.
  var lead: Problem { problems[0] }

  var cause: Cause? { blamed?.cause ?? lead.cause }

  /// Follows "with"; nil if it has no cause.
  var causeWords: String? {
    if lead.cause != nil { return lead.causeWords }
    return lead.predictedBlame?.kind == .noDeadLetters ? "poison" : cause?.words(of: [])
  }

  /// Lines of a trace among others; `headway run` prints all.
  private static let traceLimit = 80
  /// More would make the line too long to read.
  private static let mostTolerances = 2
  /// In characters, so that the story fits two lines, and the edit one.
  private static let longestOutline = 160
  private static let longestBriefEdit = 86

  /// The entries of the short report. The notes of imported designs are left to `NoteRows`.
  static func folding(_ problems: [Problem], isImported: Bool) -> [ProblemEntry] {
    let listed = problems.filter { $0.isOpen && !(isImported && ($0.severity == .note || $0.isBlindSpot)) }
    let kinds = Array(listed.entries.enumerated()).grouped { position, entry -> [String?] in
      guard entry.kind == nil else { return ["\(position)"] }
      let lead = entry.lead
      return [lead.code, lead.severity.rawValue, lead.causeSuffix, lead.variant, lead.violation?.worsening?.words]
        + [isImported ? lead.diagnostic?.hint?.pattern : nil, lead.shownViolation?.account?.expiredRow?.name]
    }
    return kinds.map { alike in
      let first = alike[0].element
      return first.kind == nil
        ? ProblemEntry(problems: alike.map(\.element.lead), isImported: isImported) : .init(first)
    }
  }

  func write(_ size: Size, in report: Report, to text: inout StyledText) {
    switch size {
    case .full:
      excerpt(hasSource: true, fullNotes(in: report, text.style.glyphs)).write(to: &text)
      writeRun(to: &text)
    case .withSource, .withoutSource:
      excerpt(hasSource: size == .withSource, shortNotes(in: report, text.style.glyphs)).write(to: &text)
    case .outline, .outlineAndSource, .outlineAndRemarks:
      let notes = briefNotes(withRemarks: size == .outlineAndRemarks, in: report, text.style.glyphs)
      var excerpt = excerpt(hasSource: size != .outline, notes)
      (excerpt.hasMarks, excerpt.related) = (false, [])
      excerpt.write(to: &text)
    case .placesAndFix, .places:
      let title = RuleBook.guide(to: lead.code)?.title ?? lead.diagnostic?.message ?? lead.message
      let words = "\(lead.isAboutFile ? lead.message : title)\(lead.causeSuffix): \(places)"
      text.heading(lead.severity, lead.code, words + (codeRemark.map { "; \($0)" } ?? ""), .plain)
      Excerpt.write(comparisons + (size == .placesAndFix ? remedies : []), gutter: 1, to: &text)
    }
  }

  fileprivate func excerpt(hasSource: Bool, _ notes: [Excerpt.Note]) -> Excerpt {
    var span = lead.span
    if !hasSource || lead.diagnostic?.severity == .note { span?.text = "" }
    if case .finding(_, _?) = lead.source, span?.endColumn == 1 { span = nil }
    var related = lead.diagnostic?.related ?? []
    if let finding = lead.diagnostic, finding.span.line != lead.span?.line, lead.blame != nil {
      related.append(Diagnostic.Related(span: finding.span, message: ""))
    }
    let isQuoted = !lead.isAboutFile && lead.span?.text.isEmpty == false
    let isBeside = { (other: Diagnostic.Related) in isQuoted && other.span.file == self.lead.span?.file }
    var remarks = related.filter { !isBeside($0) }.map {
      let place = "\($0.span.file ?? lead.design):\($0.span.line)" + (lead.isAboutFile ? ":\($0.span.column)" : "")
      return Excerpt.Note(label: "see", text: "\(place): \($0.message)")
    }
    remarks.add("note", codeRemark)
    var excerpt = Excerpt(
      severity: lead.severity, code: lead.code, message: (lead.diagnostic?.message ?? lead.message) + lead.causeSuffix,
      file: lead.file, span: span, related: hasSource ? related.filter(isBeside) : [], notes: remarks + notes)
    guard lead.blame != nil else { return excerpt }
    excerpt.message = lead.title
    excerpt.remark = ([", with \(lead.causeWords)"] + (blamed?.placeWords ?? [])).joined(separator: "; ")
    return excerpt
  }

  /// How it differs from the baseline, and what else its runs show.
  private var comparisons: [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    if let blamed, lead.blame != nil {
      for words in blamed.worsenings { notes.add("new", words) }
      let alike = problems.flatMap { $0.violation?.alike ?? [] }.withoutRepeats.map(quotedName)
      let others = blamed.otherDamages + (alike.isEmpty ? [] : ["likewise \(enumerated(alike, limit: 30))"])
      notes.add("also", others.isEmpty ? nil : others.joined(separator: "; "))
      return notes
    }
    notes.add("why", expiry)
    notes.add("new", lead.violation?.worsening?.words)
    let others = problems.flatMap(\.consequences).map(\.failure.words).withoutRepeats
    if !others.isEmpty { notes.add("also", "\(enumerated(others)), by the same fault") }
    return notes
  }

  private var expiry: String? { (lead.shownViolation?.account ?? undeclared?.account)?.expiredRow?.words }

  private var codeRemark: String? {
    let dependsOnCode = problems.contains { $0.diagnostic?.dependsOnCode == true }
    return dependsOnCode ? "this depends on the handler's code, which Headway does not read" : nil
  }

  // MARK: In full

  private func fullNotes(in report: Report, _ glyphs: TextStyle.Glyphs) -> [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    if case .finding(_, let evidence?) = lead.source { notes = evidence.notes }
    if let run = lead.shownViolation {
      let origin = run.path == nil ? "seed \(run.seed ?? report.seed)" : "one interleaving"
      let reached = "reached in \(counted(run.steps, "step")) (\(origin)): \(run.causeWords)"
      notes.add("rule", lead.blame == nil ? nil : lead.diagnostic?.message)
      notes.add("seen", lead.diagnostic == nil && lead.blame == nil ? reached : "\(run.complaint); \(reached)")
      if !run.alike.isEmpty { notes.add("also", "with the same structure: \(abridged(run.alike))") }
    }
    notes.add("row", history(glyphs))
    notes.add("why", expiry)
    notes.add("new", lead.violation?.worsening?.words)
    for other in lead.consequences { notes.add("also", "\(other.code.rawValue): \(other.complaint)") }
    for other in lead.merged where other.scenario != nil { notes.add("also", other.message) }
    notes.add("again", lead.run?.command("run", on: lead.design, in: report), isCommand: true)
    let explain = lead.diagnostic == nil || lead.isAboutFile ? "" : "   (headway explain \(lead.code))"
    // The epilogue of a scenario has its advice.
    notes.add("fix", lead.scenario == nil ? lead.advice?.help : nil)
    notes.add("help", lead.diagnostic?.hint.map { $0 + explain } ?? (lead.blame == nil ? nil : lead.hint))
    return notes + offer
  }

  private func writeRun(to text: inout StyledText) {
    if let race = lead.race { RaceTable(race).write(to: &text, indent: 2) }
    if !lead.trace.isEmpty {
      TraceText(lead.trace, indent: 2, limit: Self.traceLimit).write(to: &text)
      text.line()
    }
    guard let scenario = lead.scenario else { return }
    if scenario.trace.isEmpty, let load = scenario.load { LoadSummary(load: load).write(to: &text) }
    text.paragraph(Epilogue(scenario).sentences.joined(separator: " "), indent: 2)
    text.line()
  }

  // MARK: In short

  private func shortNotes(in report: Report, _ glyphs: TextStyle.Glyphs) -> [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    if !lead.sharedWith.isEmpty { notes.add("from", enumerated([lead.design] + lead.sharedWith, limit: 6)) }
    // The message need not name the subject of the run, or the parts that are built the same way.
    let isUnnamed =
      lead.witness.map { !$1.alike.isEmpty || !lead.message.contains($1.account?.row ?? $1.subject) } ?? false
    if lead.blame != nil {
      notes += rules
    } else if isUnnamed || problems.count > 1 && !isImported {
      notes.add("at", places)
    }
    notes.add("seen", story(glyphs))
    notes.add("row", history(glyphs))
    notes += comparisons
    notes += remedies
    notes += offer
    let explain = RuleBook.guide(to: lead.code).map { "headway explain \($0.code)" }
    notes.add("look", look(in: report) ?? explain, isCommand: true)
    guard isImported else { return notes }
    let others = problems.dropFirst().map { NamedPlace(file: $0.file, line: $0.span?.line, name: $0.label + $0.alike) }
    return notes
      + NamedPlace.lists(of: others).enumerated().map {
        Excerpt.Note(label: $0 == 0 ? "also" : "", text: $1, isListItem: true)
      }
  }

  private func briefNotes(withRemarks: Bool, in report: Report, _ glyphs: TextStyle.Glyphs) -> [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    if lead.blame == nil, problems.count > 1 { notes.add("at", places) }
    notes.add("seen", joined(outline, glyphs) ?? story(glyphs))
    notes += comparisons
    if let advice = lead.advice, advice.isComplete {
      let edits = advice.changes()
      let count = "\(advice.names) (\(counted(advice.remedies.count, "edit")) in -v)"
      notes.add(
        "fix", withRemarks || advice.remedies.count == 1 || edits.count <= Self.longestBriefEdit ? edits : count)
      for sentence in withRemarks ? advice.notes.omitting(said).sentences : [] { notes.add("", sentence) }
    } else {
      notes.add("help", lead.usualRemedy ?? lead.help)
    }
    notes += offer
    notes.add("look", look(in: report), isCommand: true)
    return notes
  }

  private func look(in report: Report) -> String? {
    var run = lead.blame?.run ?? lead.run
    run?.savedRun = lead.run?.savedRun
    return run?.command("lab", on: lead.design, in: report)
  }

  /// What the rules say that predict its blame, one finding for each.
  private var rules: [Excerpt.Note] {
    problems.compactMap(\.diagnostic).grouped(by: \.code).map { findings in
      let code = findings[0].code == lead.code ? "" : " (\(findings[0].code))"
      return Excerpt.Note(label: "rule", text: findings[0].message + code)
    }
  }

  /// One line for `tolerate`, from the entries that were tried on the runs of these problems.
  var offer: [Excerpt.Note] {
    let offers = problems.map(\.toleranceOffers).filter { !$0.isEmpty }
    // A line that leaves some runs of a defect would not remove its entry.
    guard let first = offers.first, blamed == nil || offers.count == problems.count(where: { $0.violation != nil })
    else { return [] }
    let all = offers.flatMap(\.self).withoutRepeats
    let shown = all.count <= Self.mostTolerances ? all : first
    let entries = shown.map { $0.entry(because: "WHY").text(isJSON: false) }.joined(separator: ", ")
    let more = shown.count < all.count ? "-v has \(all.count - shown.count) more" : nil
    let rest = "  # " + (more ?? "accepts the runs seen; check again")
    return [Excerpt.Note(label: "or", text: "tolerate: [\(entries)]" + rest, isCommand: true)]
  }

  /// All of it in one line of a list, which begins with the number of its line.
  var summary: String {
    if let blamed, lead.blame != nil {
      return ([lead.title] + blamed.placeWords + comparisons.map { "\($0.label): \($0.text)" }).joined(separator: "; ")
    }
    let others = blamed?.placeWords ?? (problems.count > 1 || lead.span?.file != nil ? ["at \(places)"] : [])
    return ([lead.diagnostic?.message ?? lead.message] + others).joined(separator: "; ")
  }

  private func history(_ glyphs: TextStyle.Glyphs) -> String? {
    guard let account = lead.shownViolation?.account ?? undeclared?.account, let row = account.row else {
      return nil
    }
    return account.history.map { "\(row): " + (joined($0, glyphs) ?? "") }
  }

  private var places: String {
    (isImported ? [lead] : problems).map { $0.label + $0.lineSuffix + $0.alike }.joined(separator: ", ")
  }

  private func story(_ glyphs: TextStyle.Glyphs) -> String? { joined(storyLines ?? [], glyphs) }

  private func joined(_ lines: [String], _ glyphs: TextStyle.Glyphs) -> String? {
    lines.isEmpty ? nil : lines.joined(separator: glyphs == .ascii ? " -> " : " → ")
  }

  /// Kept, because an entry is written in several sizes to find one that fits.
  private lazy var storyLines = tellStory()
  private lazy var outline: [String] = {
    guard let shown = lead.shownViolation else { return [] }
    return Story.outline(of: shown.anomaly, in: shown.trace, blamed: lead.blame, length: Self.longestOutline)
  }()

  private func tellStory() -> [String]? {
    guard let anomaly = lead.shownViolation?.anomaly ?? undeclared else { return nil }
    let story = Story(of: anomaly, in: lead.witness?.violation.trace ?? lead.trace)
    return story.lines.isEmpty ? lead.runWords.map { [$0] } : story.lines.map(\.text)
  }

  /// The anomaly by which a scenario fails.
  private var undeclared: AnomalyReport? {
    lead.scenario.flatMap { run in run.decisiveAnomaly.map { run.anomalies[$0] } }
  }

  /// `fix` is the result of trying edits, and `help` is a suggestion that nobody has tried.
  fileprivate var remedies: [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    let place = problems.count > 1 && lead.blame == nil ? "at \(lead.label): " : ""
    if let advice = lead.advice, !advice.remedies.isEmpty {
      notes.add("fix", place + ([advice.changes()] + advice.shortfalls).joined(separator: ". "))
      for sentence in advice.notes.omitting(said).sentences { notes.add("", sentence) }
    } else if let help = lead.advice?.help {
      notes.add("fix", place + (said.contains(help) ? "no edit was found" : help))
    }
    notes.add("help", lead.hint)
    return notes
  }

  /// What its advice may have in common with that of other entries.
  private var remarks: [String] {
    guard let advice = lead.advice else { return [] }
    return advice.remedies.isEmpty ? [advice.help] : advice.notes.remarks
  }

  /// Leaves each remark to the first error that has it. The advice of a warning may be cut for lack of room.
  static func shareRemarks(among entries: [ProblemEntry]) {
    for (above, entry) in zip(entries, entries.dropFirst()) {
      entry.said = above.said + (above.lead.severity == .error ? above.remarks : [])
    }
  }
}

extension Problem {
  /// Separates problems of one code whose fixes differ, such as two mistyped names.
  fileprivate var variant: String {
    switch source {
    // Each note says what was left out of the check, so no note stands for another.
    case .file(let found): severity == .note || token.isEmpty ? message : found.hint ?? message
    // The nodes that leave the same default open share an entry.
    case .finding where harmfulDefault != nil: harmfulDefault?.realSettings.joined() ?? message
    // A stale baseline entry has a fingerprint as its subject, and only its message says what it is about.
    case .finding: span?.file != nil && code.hasPrefix("HW9") ? message : ""
    case .violation(let violation) where violation.breaksRidesOut: "rides_out"
    // A request that fails in sight of its caller must not stand for work that is lost in silence.
    case .violation(let violation) where [.requestFailed, .requestTimedOut].contains(violation.account?.reason): "told"
    case .violation(let violation) where violation.ending?.isAccepted == false: "told"
    case .violation(let violation): violation.mechanism.rawValue
    case .scenario: "scenario"
    case .budget, .savedRun, .replay, .skippedInput: "other"
    }
  }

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

  /// The start of the text that its span marks.
  private var token: String {
    guard let span else { return "" }
    let length = span.line == span.endLine ? span.endColumn - span.column : Int.max
    return String(span.text.dropFirst(max(0, span.column - 1)).prefix(min(40, max(0, length))))
  }
}

extension Problem {
  /// Its message, source lines and help, as `check` prints them.
  package func excerpt(width: Int, isASCII: Bool) -> [String] {
    var text = StyledText(style: TextStyle(isColoured: false, glyphs: isASCII ? .ascii : .unicode, width: width))
    let entry = ProblemEntry(problems: [self])
    var notes = entry.remedies
    notes.add("look", RuleBook.guide(to: code).map { "headway explain \($0.code)" }, isCommand: true)
    entry.excerpt(hasSource: true, notes).write(to: &text)
    return text.text.split(separator: "\n").map(String.init)
  }
}
