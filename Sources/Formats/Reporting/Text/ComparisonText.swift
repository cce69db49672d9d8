public import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// A comparison for people: a block for each set of faults with a line for each design, then the designs against all of
/// it.
public enum ComparisonText {
  public static func bytes(of comparison: Comparison, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    for design in comparison.designs { CheckText.write(diagnosticsOf: design, to: &text) }
    let names = comparison.designs.labels()
    for (design, name) in zip(comparison.designs, names) where !design.weakened.isEmpty {
      text.add(name, .strong)
      text.add("  ")
      text.warn(ofWeakened: design.weakened)
    }
    if comparison.designs.contains(where: { !$0.weakened.isEmpty }) { text.line() }
    let width = widest(names) + 2
    for row in comparison.rows where !row.cells.isEmpty {
      write(row, of: names, padded: width, to: &text)
      text.line()
    }
    write(totalsOf: comparison, padded: width, to: &text)
    if !comparison.isComplete {
      text.line()
      text.line(ReportText.stopped, .warning)
    }
    return text.bytes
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
      case .run(let run):
        text.add(words(of: run.outcome), padded: outcomes + 2, run.outcome.isEmpty ? .good : .bad)
        text.add(run.answerWords, padded: answers + 2)
        text.line(run.completionWords, run.completed == run.triggers ? .plain : .warning)
        if let brief = run.load?.brief { text.paragraph(brief, indent: width + outcomes + 4) }
      }
    }
  }

  /// What each design came to under everything that applies to it.
  private static func write(totalsOf comparison: Comparison, padded width: Int, to text: inout StyledText) {
    let totals = comparison.designs.indices.map { DesignTotal(of: $0, in: comparison) }
    guard totals.contains(where: { $0.runs > 0 }) else { return }
    let column = max(10, 2 * String(totals.map(\.triggers).max() ?? 0).count + 6)
    text.blanks(width + 2)
    text.line(cells: ["clean", "accepted", "complete", "anomalies"], padded: [10, column, column, 0], .muted)
    for (name, total) in zip(comparison.designs.labels(), totals) {
      text.add(name, indent: 2, padded: width, .strong)
      text.add("\(total.clean) of \(total.runs)", padded: 10)
      text.add("\(total.accepted) of \(total.triggers)", padded: column)
      text.add("\(total.completed) of \(total.triggers)", padded: column)
      text.line(words(of: total.codes), total.codes.isEmpty ? .good : .bad)
    }
    for code in Set(totals.flatMap(\.codes).map(\.rawValue)).sorted() {
      text.paragraph(AnomalyGuide.definition(of: code), indent: 2, .muted)
    }
    text.line()
    text.paragraph("Seed \(comparison.seed), with --logs \(comparison.logs.rawValue). \(legend)", .muted)
  }

  static let legend =
    "Clean: runs without an anomaly. Accepted: triggers whose caller was answered or whose message was stored. "
    + "Complete: triggers whose expected work was all done."
}

/// The sums over the runs of one design.
struct DesignTotal {
  private let all: [ComparedRun]

  init(of design: Int, in comparison: Comparison) {
    all = comparison.rows.filter { design < $0.cells.count }.compactMap { $0.cells[design].run }
  }

  var runs: Int { all.count }
  var clean: Int { all.count(where: \.outcome.isEmpty) }
  var triggers: Int { all.map(\.triggers).reduce(0, +) }
  var accepted: Int { all.map(\.accepted).reduce(0, +) }
  var completed: Int { all.map(\.completed).reduce(0, +) }
  var codes: [AnomalyCode] { Set(all.flatMap(\.outcome)).sorted() }
}

func words(of outcome: [AnomalyCode]) -> String {
  outcome.isEmpty ? "none" : outcome.map(\.rawValue).joined(separator: " ")
}

extension ComparedRun {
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

  public var completionWords: String {
    let words =
      switch (completed, triggers) {
      case (0, _): requests.isEmpty ? "never complete" : enumerated(requests.map(\.result.rawValue).withoutRepeats)
      case (triggers, 1): "complete"
      default: "\(completed) of \(triggers) complete"
      }
    let time = completion.map { "\(words) in \($0.seconds)" } ?? words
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
