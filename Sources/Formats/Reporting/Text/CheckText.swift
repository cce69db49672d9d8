import Checking
import GraphFile
import Primitives
public import Results

/// The text of `check` and `lint` on one graph file, or on imported designs together. The caller adds the verdict.
struct CheckText {
  let graphs: [GraphReport]
  let problems: [Problem]
  /// Of those problems.
  let entries: [ReportEntry]
  let report: Report

  init(graphs: [GraphReport], problems: [Problem], report: Report) {
    (self.graphs, self.problems, entries, self.report) = (graphs, problems, problems.entries, report)
  }

  /// With its last two lines, a failing check has at most 60 lines of entries.
  private static let mostFailingLines = 58
  /// Any other short report of a graph file stays below 100 lines.
  private static let mostLines = 93
  /// With more entries than this, the warnings of imported designs leave out their source lines.
  private static let mostWithSource = 4
  /// Nobody reads further; a hostile file can have tens of thousands.
  private static let mostDiagnostics = 100
  /// The code of the diagnostic that counts what is not listed; it has no place of its own.
  private static let furtherMistakes = "HW039"

  /// Returns what it had no row for, and leaves to the line with the version.
  func write(_ detail: ReportText.Detail, to text: inout StyledText) -> String? {
    let rows = CheckRows(graphs: graphs, problems: problems, report: report, isFull: detail == .full)
    if detail == .full {
      rows.write(to: &text)
      if problems.contains(where: \.isOpen) { text.line() }
      Self.writeInFull(entries, in: report, to: &text)
    } else if graphs[0].imported != nil {
      let entries = ProblemEntry.folding(entries.filter { !$0.lead.isFolded }, isImported: true)
      ProblemEntry.shareRemarks(among: entries)
      for entry in entries {
        let hasSource = entry.lead.severity == .error || entries.count <= Self.mostWithSource
        entry.write(hasSource ? .withSource : .withoutSource, in: report, to: &text)
      }
      NoteRows(problems, of: graphs).write(around: rows, to: &text)
    } else if graphs[0].verdict(failOn: report.failOn) == .error {
      // Each error in a file that cannot be read has its own fix, and nothing else was checked.
      Self.writeInFull(entries, in: report, to: &text)
    } else {
      return writeShort(rows, to: &text)
    }
    return nil
  }

  /// For commands without a search, whose diagnostics have no run to repeat.
  static func write(diagnosticsOf graph: GraphReport, to text: inout StyledText) {
    let report = Report(command: .lint, seed: 1, logs: .replicated)
    writeInFull(graph.problems.filter { $0.diagnostic != nil }.entries, in: report, to: &text)
  }

  /// Each open problem by itself, in the order of the entries.
  static func writeInFull(_ entries: [ReportEntry], in report: Report, to text: inout StyledText) {
    let problems = entries.flatMap(\.problems)
    let open = problems.filter { ($0.isOpen || $0.isBlindSpot) && $0.code != furtherMistakes }.map { problem in
      var problem = problem
      problem.span = problem.blame?.span ?? problem.span
      return problem
    }
    let isLimited = { (problem: Problem) in problem.isAboutFile && problem.diagnostic?.severity != .note }
    var limited = open.filter(isLimited)
    let left = limited.count - mostDiagnostics
    // One error among thousands of warnings is what matters.
    if left > 0 { limited.sort { $0.severity > $1.severity } }
    for var problem in limited.prefix(mostDiagnostics) + open.filter({ !isLimited($0) }) {
      if problem.isKnown { problem.severity = .note }
      ProblemEntry(alone: problem).write(.full, in: report, to: &text)
    }
    if left > 0 { text.line("and \(left) more; `--format json` lists them", .muted) }
    for count in problems where count.code == furtherMistakes { text.line(count.message, .muted) }
    if left > 0 { text.line() }
  }

  private func writeShort(_ allRows: CheckRows, to text: inout StyledText) -> String? {
    let folded = ProblemEntry.folding(entries, isImported: false)
    // A mistyped name may be the cause of all other entries.
    let entries = folded.filter(\.lead.hasMistypedName) + folded.filter { !$0.lead.hasMistypedName }
    ProblemEntry.shareRemarks(among: entries)
    // `fix` counts the entries of a check, and not those of the rules alone.
    let isNumbered = report.command == .check
    for (position, entry) in zip(1..., entries) { entry.showsNumber = isNumbered && entry.number != position }
    var rows = allRows
    let hasFailingRuns = !EntryList.told(among: entries).isEmpty
    let room = (hasFailingRuns ? Self.mostFailingLines : Self.mostLines) - StyledText.height(of: rows.write)
    let sizes = EntryList.isNeeded(for: entries) ? nil : sizes(of: entries, within: room)
    let isCramped = zip(entries, sizes ?? []).contains { $0.lead.severity == .error && $1 != .withSource }
    if let sizes, !hasFailingRuns || !isCramped {
      write(entries, sizes, to: &text)
    } else {
      for entry in entries { entry.showsNumber = isNumbered }
      ProblemEntry.shareRemarks(among: EntryList.told(among: entries))
      var list = EntryList(entries: entries, report: report)
      rows.isBrief = !list.fits(within: room)
      list.isSpaced = !rows.isBrief
      list.write(within: Self.mostFailingLines - StyledText.height(of: rows.write), to: &text)
    }
    rows.write(to: &text)
    let hasNumbers = entries.contains { $0.showsNumber && $0.number != nil }
    let remarks = [rows.briefExtent, hasNumbers ? "#1: `fix --entry 1`" : nil].compactMap(\.self)
    return remarks.isEmpty ? nil : remarks.joined(separator: "; ")
  }

  private func write(_ entries: [ProblemEntry], _ sizes: [ProblemEntry.Size], to text: inout StyledText) {
    var isSpaced = true
    for (entry, size) in zip(entries, sizes) {
      let isExcerpt = size == .withSource || size == .withoutSource
      if isExcerpt, !isSpaced { text.line() }
      entry.write(size, in: report, to: &text)
      isSpaced = isExcerpt
    }
    if !isSpaced { text.line() }
  }

  /// Entries shrink until they fit, the less important ones first. None is left out.
  private func sizes(of entries: [ProblemEntry], within room: Int) -> [ProblemEntry.Size] {
    func lines(_ index: Int, _ size: ProblemEntry.Size) -> Int {
      StyledText.height { entries[index].write(size, in: report, to: &$0) }
    }
    var sizes = entries.map { _ in ProblemEntry.Size.withSource }
    var heights = entries.indices.map { lines($0, sizes[$0]) }
    var total = heights.reduce(0, +)
    // A diagnostic about the file may be the cause of all the others, so it shrinks no sooner than an error.
    let isMajor = entries.map(\.lead).map { $0.severity == .error || $0.isAboutFile && $0.severity == .warning }
    let steps: [(isMajor: Bool, size: ProblemEntry.Size)] = [
      (false, .placesAndFix), (true, .withoutSource), (false, .places), (true, .placesAndFix), (true, .places),
    ]
    for step in steps {
      for index in entries.indices.reversed() where isMajor[index] == step.isMajor {
        // All minor entries shrink together, so that they read as one list.
        if total <= room, step.isMajor || index == isMajor.lastIndex(of: false) { return sizes }
        let shorter = lines(index, step.size)
        total += shorter - heights[index]
        (sizes[index], heights[index]) = (step.size, shorter)
      }
    }
    return sizes
  }
}

extension StyledText {
  /// The lines that this takes in a file. The terminal's width must not decide what a report says.
  static func height(of write: (inout StyledText) -> Void) -> Int {
    var text = StyledText(style: .plain)
    write(&text)
    return text.text.utf8.count { $0 == UInt8(ascii: "\n") }
  }
}

extension GraphReport {
  /// The runs whose story the short report prints. Tracing them costs further runs, and so does advice.
  public func printedRuns(withAdvice: Bool) -> (violations: [Int], scenarios: [Int]) {
    let entries = ProblemEntry.folding(problems.entries, isImported: imported != nil)
    let told = imported == nil && EntryList.isNeeded(for: entries) ? EntryList.told(among: entries) : entries
    let leads = told.map(\.lead).filter { !withAdvice || $0.takesAdvice }
    return (leads.compactMap { $0.witness?.index }.withoutRepeats, leads.filter { $0.scenario != nil }.map(\.index))
  }
}
