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
    /// In an `EntryList`: a short story and the edit; with the source line, and the story cut to one line; with both
    /// in full; and with the edit's remarks too.
    case outline, glimpseAndSource, outlineAndSource, outlineAndRemarks
  }

  private let subject: any EntrySubject
  /// The `remarks` of the entries above it, which it does not repeat.
  private var said: [String] = []
  /// As `fix --entry` takes it; nil for a note, and for imported designs, whose report joins their entries.
  private(set) var number: Int?
  /// False where its position in the report is its number.
  var showsNumber = false

  init(_ subject: any EntrySubject) { self.subject = subject }

  convenience init(alone problem: Problem) {
    self.init(problem.blame == nil ? AlikeProblems(problems: [problem]) : BlamedRuns(problems: [problem]))
  }

  var problems: [Problem] { subject.problems }

  /// The problem that is shown in full.
  var lead: Problem { problems[0] }

  var cause: Cause? { subject.entry?.cause ?? lead.cause }

  /// Follows "with"; nil if it has no cause.
  var causeWords: String? {
    if lead.cause != nil { return lead.causeWords }
    return lead.predictedBlame?.kind == .noDeadLetters ? "poison" : cause?.words(of: [])
  }

  /// Lines of a trace among others; `headway run` prints all.
  private static let traceLimit = 80
  /// More would make the line too long to read.
  private static let mostTolerances = 2
  /// In characters, so that a note fits two lines, or one.
  private static let longestOutline = 169
  private static let longestLine = 86

  /// The entries of the short report. The notes of imported designs are left to `NoteRows`.
  static func folding(_ entries: [ReportEntry], isImported: Bool) -> [ProblemEntry] {
    let listed = entries.filter {
      $0.lead.isOpen && !(isImported && ($0.lead.severity == .note || $0.lead.isBlindSpot))
    }
    let kinds = Array(listed.enumerated()).grouped { position, entry -> [String?] in
      guard entry.kind == nil else { return ["\(position)"] }
      let lead = entry.lead
      return [lead.code, lead.severity.rawValue, lead.causeSuffix, lead.variant, lead.violation?.worsening?.words]
        + [isImported ? lead.diagnostic?.hint?.pattern : nil, lead.shownViolation?.account?.expiredRow?.name]
    }
    var count = 0
    let numbers = listed.map { $0.hasNumber && !isImported ? exchange(&count, with: count + 1) + 1 : nil }
    return kinds.map { alike in
      let entry = ProblemEntry(subject(of: alike.map(\.element), isImported: isImported))
      entry.number = numbers[alike[0].offset]
      return entry
    }
  }

  private static func subject(of alike: [ReportEntry], isImported: Bool) -> any EntrySubject {
    let first = alike[0]
    guard first.kind != nil else { return AlikeProblems(problems: alike.map(\.lead), isImported: isImported) }
    let problems = [first.lead] + first.problems.dropFirst()
    return first.lead.blame == nil
      ? AlikeProblems(problems: problems, entry: first) : BlamedRuns(problems: problems, entry: first)
  }

  private var numberSuffix: String { number.flatMap { showsNumber ? " (#\($0))" : nil } ?? "" }

  func write(_ size: Size, in report: Report, to text: inout StyledText) {
    if lead.isDrift { return driftExcerpt(hasSource: size == .full || size == .withSource).write(to: &text) }
    switch size {
    case .full:
      excerpt(hasSource: true, fullNotes(in: report, text.style.glyphs)).write(to: &text)
      writeRun(to: &text)
    case .withSource, .withoutSource:
      excerpt(hasSource: size == .withSource, shortNotes(in: report, text.style.glyphs)).write(to: &text)
    case .outline, .glimpseAndSource, .outlineAndSource, .outlineAndRemarks:
      let events = size == .glimpseAndSource ? glimpse ?? outline : outline
      let notes = briefNotes(telling: events, withRemarks: size == .outlineAndRemarks, in: report, text.style.glyphs)
      var excerpt = excerpt(hasSource: size != .outline, notes)
      (excerpt.hasMarks, excerpt.related) = (false, [])
      excerpt.write(to: &text)
    case .placesAndFix, .places:
      let title = RuleBook.guide(to: lead.code)?.title ?? lead.diagnostic?.message ?? lead.message
      let words = "\(lead.isAboutFile ? lead.message : title)\(lead.causeSuffix): \(subject.places)\(numberSuffix)"
      text.heading(lead.severity, lead.code, words + (codeRemark.map { "; \($0)" } ?? ""), .plain)
      Excerpt.write(subject.comparisons + (size == .placesAndFix ? remedies : []), gutter: 1, to: &text)
    }
  }

  fileprivate func excerpt(hasSource: Bool, _ notes: [Excerpt.Note]) -> Excerpt {
    var span = lead.span
    if !hasSource || lead.diagnostic?.severity == .note { span?.text = "" }
    if case .finding(_, _?) = lead.source, span?.endColumn == 1 { span = nil }
    let related = subject.related
    let isQuoted = !lead.isAboutFile && lead.span?.text.isEmpty == false
    let isBeside = { (other: Diagnostic.Related) in isQuoted && other.span.file == self.lead.span?.file }
    var remarks = related.filter { !isBeside($0) }.map {
      let place = "\($0.span.file ?? lead.design):\($0.span.line)" + (lead.isAboutFile ? ":\($0.span.column)" : "")
      return Excerpt.Note(label: "see", text: "\(place): \($0.message)")
    }
    remarks.add("code", lead.span?.code?.words)
    remarks.add("note", codeRemark)
    return Excerpt(
      severity: lead.severity, code: lead.code, message: subject.heading, file: lead.file, span: span,
      related: hasSource ? related.filter(isBeside) : [], notes: remarks + notes,
      remark: subject.placeRemark + numberSuffix)
  }

  /// It stands at the code, of which it quotes nothing.
  private func driftExcerpt(hasSource: Bool) -> Excerpt {
    var (file, span) = lead.marked
    if !hasSource { span?.text = "" }
    var notes: [Excerpt.Note] = []
    notes.add("cited", lead.span?.code == nil && subject.related.isEmpty ? nil : lead.citingLines)
    notes.add("in", lead.sharedWith.isEmpty ? nil : enumerated([lead.design] + lead.sharedWith, limit: 6))
    for line in lead.dependenceLines { notes.add("depends", line) }
    notes.add("help", lead.hint)
    notes.add("confirm", lead.confirmCommand, isCommand: true)
    return Excerpt(
      severity: lead.severity, code: lead.code, message: lead.message, file: file, span: span, notes: notes)
  }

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
      notes += subject.rules
      notes.add("seen", lead.title == run.complaint ? reached : "\(run.complaint); \(reached)")
      if !run.alike.isEmpty { notes.add("also", "with the same structure: \(abridged(run.alike))") }
    }
    notes.add("row", history(glyphs))
    notes.add("why", lead.expiry)
    notes.add("new", lead.violation?.worsening?.words)
    for other in lead.consequences { notes.add("also", "\(other.code.rawValue): \(other.complaint)") }
    for other in lead.merged where other.scenario != nil { notes.add("also", other.message) }
    notes.add("again", lead.run?.command("run", on: lead.design, in: report), isCommand: true)
    let explain = lead.diagnostic == nil || lead.isAboutFile ? "" : "   (headway explain \(lead.code))"
    // The epilogue of a scenario has its advice.
    notes.add("fix", lead.scenario == nil ? lead.advice?.help : nil)
    notes.add("help", lead.diagnostic?.hint.map { $0 + explain })
    notes.add("help", subject.usualHelp)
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
    notes += subject.rules
    notes.add("at", subject.unnamedPlaces)
    notes.add("seen", story(glyphs))
    notes.add("row", history(glyphs))
    notes += subject.comparisons
    notes += remedies
    notes += offer
    let explain = RuleBook.guide(to: lead.code).map { "headway explain \($0.code)" }
    notes.add("look", look(in: report) ?? explain, isCommand: true)
    return notes + subject.placesByFile
  }

  private func briefNotes(telling events: [String], withRemarks: Bool, in report: Report, _ glyphs: TextStyle.Glyphs)
    -> [Excerpt.Note]
  {
    var notes: [Excerpt.Note] = []
    notes.add("at", problems.count > 1 ? subject.unnamedPlaces : nil)
    notes.add("seen", joined(events, glyphs) ?? story(glyphs))
    notes += subject.comparisons
    if let advice = lead.advice, advice.isComplete {
      let edits = advice.changes()
      let count = "\(advice.names) (\(counted(advice.remedies.count, "edit")) in -v)"
      let isShort = advice.remedies.count == 1 || edits.count <= Self.longestLine
      let remarks = advice.notes.omitting(said)
      let fix = withRemarks || isShort ? edits : count
      // An entry above may have had no room for a question that the two share.
      let hasRoom = !remarks.questions.isEmpty && "\(fix); \(remarks.mark)".count <= Self.longestLine
      notes.add("fix", "\(fix); \(withRemarks || remarks.isSafe || hasRoom ? remarks.mark : "-v says what to check")")
      for sentence in withRemarks ? remarks.costSentences : [] { notes.add("", sentence) }
      notes.add("help", lead.hint)
    } else {
      notes.add("help", (withRemarks ? lead.usualRemedy : subject.briefHelp) ?? lead.help)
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

  /// One line for `tolerate`, from the entries that were tried on the runs of these problems.
  var offer: [Excerpt.Note] {
    let offers = problems.map(\.toleranceOffers).filter { !$0.isEmpty }
    // A line that leaves some runs of a defect would not remove its entry.
    guard let first = offers.first,
      subject.entry == nil || offers.count == problems.count(where: { $0.violation != nil })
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
    let sharedLine = lead.isInSharedFile && lead.blame != nil ? lead.span.map { "at \($0.lineWords)" } : nil
    let remarks = [sharedLine, lead.span?.code.map { "code: \($0.words)" }]
    return ([subject.summary] + remarks.compactMap(\.self)).joined(separator: "; ") + numberSuffix
  }

  private func history(_ glyphs: TextStyle.Glyphs) -> String? {
    guard let account = lead.shownAccount, let row = account.row else {
      return nil
    }
    return account.history.map { "\(row): " + (joined($0, glyphs) ?? "") }
  }

  private func story(_ glyphs: TextStyle.Glyphs) -> String? { joined(storyLines ?? [], glyphs) }

  private func joined(_ lines: [String], _ glyphs: TextStyle.Glyphs) -> String? {
    lines.isEmpty ? nil : lines.joined(separator: glyphs == .ascii ? " -> " : " → ")
  }

  /// Kept, because an entry is written in several sizes to find one that fits.
  private lazy var storyLines = tellStory()
  private lazy var outline = events([4], within: Self.longestOutline) ?? events([3], within: .max) ?? []
  /// How many events of the story its `glimpse` lacks.
  var lostInGlimpse: Int { outline.count - (glimpse?.count ?? 0) }
  /// As much of the story as one line holds; nil if that is less than half of its events.
  private lazy var glimpse = events(outline.count > 2 ? [4, 3, 2] : [2, 1], within: Self.longestLine)

  /// The first of these numbers of events that takes at most `length` characters.
  private func events(_ counts: [Int], within length: Int) -> [String]? {
    guard let shown = lead.shownViolation else { return nil }
    for count in counts {
      let events = Story.outline(of: shown.anomaly, in: shown.trace, blamed: lead.blame, limit: count)
      if events.joined(separator: " → ").count <= length { return events }
    }
    return nil
  }

  private func tellStory() -> [String]? {
    guard let anomaly = lead.shownViolation?.anomaly ?? lead.undeclared else { return nil }
    let story = Story(of: anomaly, in: lead.witness?.violation.trace ?? lead.trace)
    return story.lines.isEmpty ? lead.runWords.map { [$0] } : story.lines.map(\.text)
  }

  /// `fix` is the result of trying edits, and `help` is a suggestion that nobody has tried.
  fileprivate var remedies: [Excerpt.Note] {
    var notes: [Excerpt.Note] = []
    let place = subject.placeOfAdvice
    if let advice = lead.advice, !advice.remedies.isEmpty {
      let remarks = advice.notes.omitting(said)
      notes.add("fix", place + ([advice.changes() + (remarks.isSafe ? "; safe" : "")] + advice.shortfalls).asProse)
      for sentence in remarks.isSafe ? remarks.costSentences : remarks.sentences { notes.add("", sentence) }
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
    entries.first?.said = []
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
    case .finding where isDrift: subject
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

  /// The start of the text that its span marks.
  var token: String {
    guard let span else { return "" }
    let length = span.line == span.endLine ? span.endColumn - span.column : Int.max
    return String(span.text.dropFirst(max(0, span.column - 1)).prefix(min(40, max(0, length))))
  }
}

extension Problem {
  /// Its message, source lines and help, as `check` prints them.
  package func excerpt(width: Int, isASCII: Bool) -> [String] {
    var text = StyledText(style: TextStyle(isColoured: false, glyphs: isASCII ? .ascii : .unicode, width: width))
    let entry = ProblemEntry(alone: self)
    var notes = entry.remedies
    notes.add("look", RuleBook.guide(to: code).map { "headway explain \($0.code)" }, isCommand: true)
    entry.excerpt(hasSource: true, notes).write(to: &text)
    return text.text.split(separator: "\n").map(String.init)
  }
}
