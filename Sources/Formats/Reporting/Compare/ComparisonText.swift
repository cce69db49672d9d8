public import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// A comparison for people: the table of the designs, and a block for each set of faults with a line for each design.
public enum ComparisonText {
  /// What a terminal of 24 lines has left beside the summary, the method, the command and the prompt.
  private static let tallestTable = 19

  /// - Parameters:
  ///   - program: what the reader types to start Headway.
  ///   - paths: of the designs, in their order. The names in a report need not lead to the files.
  public static func bytes(
    of comparison: Comparison, listsRuns: Bool, program: String, paths: [String], style: TextStyle
  ) -> [UInt8] {
    var text = StyledText(style: style)
    for design in comparison.designs { CheckText.write(diagnosticsOf: design, to: &text) }
    let names = comparison.designs.labels()
    for (design, name) in zip(comparison.designs, names) where !design.weakened.isEmpty {
      text.add(name, .strong)
      text.add("  ")
      text.warn(ofWeakened: design.weakened)
    }
    if comparison.designs.contains(where: { !$0.weakened.isEmpty }) { text.line() }
    if let table = comparison.table {
      if listsRuns { table.write(to: &text) } else { write(shortened: table, of: comparison, to: &text) }
      text.paragraph(method, .muted)
      text.line("\(program) lab \(labArguments(for: comparison, paths: paths))")
      if listsRuns { text.line() }
    }
    if listsRuns {
      let width = widest(names) + 2
      for row in comparison.rows where !row.cells.isEmpty {
        write(row, of: names, padded: width, to: &text)
        text.line()
      }
      write(totalsOf: comparison, padded: width, to: &text)
    }
    if !comparison.isComplete {
      text.line()
      text.line(ReportText.stopped, .warning)
    }
    return text.bytes
  }

  /// Where the table is too tall and there is a choice between sound designs, those that fail give up their columns.
  private static func write(shortened table: FactTable, of comparison: Comparison, to text: inout StyledText) {
    let failing = comparison.columns { $0 == .fail || $0 == .known }
    let height = table.lines(width: text.style.width, glyphs: text.style.glyphs).count
    guard height > tallestTable, !failing.isEmpty, comparison.columns(where: { $0 == .pass }).count > 1 else {
      return table.write(to: &text)
    }
    let width = min(widest(failing.map { table.headings[$0] }), text.style.width / 2) + 2
    for column in failing {
      let profile = comparison.profiles[column]
      text.add(table.headings[column] + "  ", padded: width, .strong)
      text.hanging("\(profile.verdict.text): \(profile.damage.text)", indent: width, profile.verdict.ink)
    }
    text.line()
    table.keeping(columns: table.headings.indices.filter { !failing.contains($0) }).write(to: &text)
  }

  /// The lab shows two designs at a time, so those that pass come first.
  private static func labArguments(for comparison: Comparison, paths: [String]) -> String {
    let pair = (comparison.columns { $0 == .pass } + comparison.columns { $0 != .pass }).prefix(2).sorted()
    return pair.map { quotedPath(paths[$0]) }.joined(separator: " --beside ")
      + (comparison.seed == 1 ? "" : " --seed \(comparison.seed)") + (comparison.logs == .ideal ? " --logs ideal" : "")
  }

  private static func write(
    _ row: ComparisonRow, of names: [String], padded width: Int, to text: inout StyledText
  ) {
    text.line(row.name, .strong)
    if row.faults.texts != [row.name] {
      for fault in row.faults.texts { text.line("  \(fault)", .muted) }
    }
    if row.load != .single { text.line("  load: \(row.load.words)", .muted) }
    let cells = zip(names, row.cells)
    let outcomes = row.cells.compactMap { $0.run.map { words(of: $0.outcome).utf8.count } }.max() ?? 0
    let answers = row.cells.compactMap { $0.run.map { $0.answerWords.utf8.count } }.max() ?? 0
    for (name, cell) in cells {
      text.add(name, indent: 2, padded: width)
      switch cell {
      case .notApplicable(let reason): text.line("does not apply: \(reason)", .muted)
      case .run(let run) where !run.unstruck.isEmpty: text.line(run.unstruckWords, .warning)
      case .run(let run):
        text.add(words(of: run.outcome), padded: outcomes + 2, run.outcome.isEmpty ? .good : .bad)
        text.add(run.answerWords, padded: answers + 2)
        text.line(run.completionWords, run.doneCount == run.requestCount ? .plain : .warning)
        if let brief = run.load?.brief { text.paragraph(brief, indent: width + outcomes + 4) }
      }
    }
  }

  /// What each design came to under the faults that struck in all of them.
  private static func write(totalsOf comparison: Comparison, padded width: Int, to text: inout StyledText) {
    let totals = comparison.designs.indices.map { DesignTotal(of: $0, in: comparison) }
    guard comparison.rows.contains(where: { !$0.cells.isEmpty }) else { return }
    if comparison.hasTotals { write(totals, of: comparison, padded: width, to: &text) }
    for code in comparison.codes {
      text.paragraph(Article.definition(of: code), indent: 2, .muted)
    }
    text.line()
    text.paragraph(
      "Seed \(comparison.seed), with --logs \(comparison.logs.rawValue). \(comparison.hasTotals ? legend : noTotals)",
      .muted)
  }

  private static func write(
    _ totals: [DesignTotal], of comparison: Comparison, padded width: Int, to text: inout StyledText
  ) {
    let column = max(10, 2 * String(totals.map(\.triggers).max() ?? 0).count + 6)
    text.blanks(width + 2)
    text.line(cells: ["clean", "accepted", "done", "anomalies"], padded: [10, column, column, 0], .muted)
    for (name, total) in zip(comparison.designs.labels(), totals) {
      text.add(name, indent: 2, padded: width, .strong)
      text.add("\(total.clean) of \(total.runs)", padded: 10)
      text.add("\(total.accepted) of \(total.triggers)", padded: column)
      text.add("\(total.done) of \(total.requests)", padded: column)
      text.line(words(of: total.codes), total.codes.isEmpty ? .good : .bad)
    }
  }

  private static let method = "From runs with one crash, outage or bad message each. Open in the lab:"

  static let noTotals = "There are no totals, since no fault struck in every design."

  static let legend =
    "The totals count only faults that struck in every design. Clean: runs without an anomaly. "
    + "Accepted: triggers whose caller was answered or whose message was stored. "
    + "Done: requests whose effects all happened, once or more."
}

/// The sums over the runs of one design, of the rows that test every design: other sums could not be compared.
struct DesignTotal {
  private let all: [ComparedRun]

  init(of design: Int, in comparison: Comparison) {
    all = comparison.sharedRows.compactMap { $0.cells[design].run }
  }

  var runs: Int { all.count }
  var clean: Int { all.count(where: \.outcome.isEmpty) }
  var triggers: Int { all.map(\.triggers).reduce(0, +) }
  var accepted: Int { all.map(\.accepted).reduce(0, +) }
  var requests: Int { all.map(\.requestCount).reduce(0, +) }
  var done: Int { all.map(\.doneCount).reduce(0, +) }
  var codes: [AnomalyCode] { Set(all.flatMap(\.outcome)).sorted() }
}

func words(of outcome: [AnomalyCode]) -> String {
  outcome.isEmpty ? "none" : outcome.map(\.rawValue).joined(separator: " ")
}

extension Comparison {
  fileprivate func columns(where isWanted: (VerdictWord) -> Bool) -> [Int] {
    profiles.indices.filter { isWanted(profiles[$0].report.verdictWord) }
  }

  /// Those whose faults have struck in every design.
  fileprivate var sharedRows: [ComparisonRow] {
    rows.filter { $0.cells.count { $0.run?.unstruck.isEmpty == true } == designs.count }
  }

  /// Totals of the runs without faults alone would make a broken design look clean.
  var hasTotals: Bool {
    rows.count == 1 || rows.allSatisfy(\.faults.isEmpty) || sharedRows.contains { !$0.faults.isEmpty }
  }

  /// The anomaly codes of all runs, sorted.
  var codes: [String] { Set(rows.flatMap(\.cells).flatMap { $0.run?.outcome ?? [] }.map(\.rawValue)).sorted() }
}

extension ComparedRun {
  var unstruckWords: String { "not tested: " + enumerated(unstruck.map(\.unstruckWords)) }

  var accepted: Int { answers.first { $0.answer == "accepted" }?.count ?? 0 }

  /// `accepted in 0.032s`, `timed out`, `18 accepted, 2 failed`.
  public var answerWords: String {
    let seen = answers.filter { $0.count > 0 }
    let parts = seen.map { answer in
      let word = answer.answer.replacing("_", with: " ")
      return triggers == 1 ? word : "\(answer.count) \(word)"
    }
    let words = parts.isEmpty ? "nothing started" : parts.joined(separator: ", ")
    return acceptance.map { "\(words) in \($0.seconds)" } ?? words
  }

  /// How many requests have the result `done`, and how many there are.
  var doneCount: Int { requests.filter { $0.result == .done }.map(\.count).reduce(0, +) }
  var requestCount: Int { requests.map(\.count).reduce(0, +) }

  /// The results that `run` prints: `done in 0.032s`, `undone`, `7 done and 2 parked`.
  public var completionWords: String {
    let words = requestCount == 1 ? requests[0].result.rawValue : requests.headline ?? "no request"
    let time = completion.flatMap { doneCount == requestCount ? "\(words) in \($0.seconds)" : nil } ?? words
    return isComplete ? time : "\(time) (stopped at a bound)"
  }
}

extension NamedLoad {
  var words: String {
    if let writtenShape { return writtenShape }
    if count == 1 { return "one trigger" }
    let words = "\(count) triggers, one every \(every.seconds)"
    return same.isEmpty ? words : "\(words), with one \(same.joined(separator: " and one "))"
  }
}

extension SimDuration {
  /// Seconds with three places: `0.032s`.
  var seconds: String {
    let milliseconds = (microseconds + 500) / 1_000
    return "\(milliseconds / 1_000).\(padded(milliseconds % 1_000, to: 3))s"
  }
}
