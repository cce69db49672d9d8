public import Explaining
import Results
import Text

/// Formats a race condition as a table: one column for each concurrent attempt, one row for each event.
///
/// Where the columns would be too narrow to read, the events form one list, and a letter names the attempt of each.
public struct RaceTable {
  public struct Row: Equatable, Sendable {
    /// The simulation step of the row's event; nil for a heading, and for the continuation rows of a wrapped event.
    public var step: Int?
    public var text: String
    public var isHeading = false
    public var isWrong = false
  }

  private static let longestName = 24
  private static let narrowestColumn = 21
  /// The limit on events shown, because a loop can access a row any number of times.
  private static let mostLines = 16

  private let race: Race

  public init(_ race: Race) { self.race = race }

  public var title: String { "The race on `\(Self.short(race.row))` for \(Self.short(race.key))" }

  /// Lays out the table. No row is wider than `width`, provided that `width` is at least 20.
  public func rows(width: Int, glyphs: TextStyle.Glyphs) -> [Row] {
    let count = race.attempts.count
    let room = (width - 3 * (count - 1)) / count
    guard room >= Self.narrowestColumn else { return list(width: width, glyphs) }
    let headings = race.attempts.map { Self.heading(of: $0).map { printable($0, glyphs) } }
    let widths = headings.indices.map { column in
      let cells = headings[column] + lines.filter { $0.column == column }.map { printable(words(of: $0), glyphs) }
      return min(room, widest(cells))
    }
    func joined(_ cells: [[String]]) -> [String] {
      let wrappedCells = zip(cells, widths).map { cell, width in cell.flatMap { wrapped($0, to: width) } }
      return (0..<(wrappedCells.map(\.count).max() ?? 0)).map { row in
        let parts = zip(wrappedCells, widths).map { cell, width in
          let text = row < cell.count ? cell[row] : ""
          return text + String(repeating: " ", count: max(0, width - displayWidth(text)))
        }
        var text = parts.joined(separator: glyphs == .ascii ? " | " : " │ ")
        while text.last == " " { text.removeLast() }
        return text
      }
    }
    return joined(headings).map { Row(text: $0, isHeading: true) }
      + body { line in
        let text = printable(words(of: line), glyphs)
        guard let column = line.column else { return wrapped(text, to: width) }
        return joined(headings.indices.map { $0 == column ? [text] : [] })
      }
  }

  private func list(width: Int, _ glyphs: TextStyle.Glyphs) -> [Row] {
    func lettered(_ text: String, _ column: Int?, indent: Int) -> [String] {
      let letter = String(repeating: " ", count: indent) + (column.map { ["A ", "B ", "C "][$0] } ?? "")
      return wrapped(printable(text, glyphs), to: width - letter.count).enumerated().map {
        ($0 == 0 ? letter : String(repeating: " ", count: letter.count)) + $1
      }
    }
    let legend = race.attempts.enumerated().flatMap {
      lettered("= " + Self.heading(of: $1).joined(separator: ", "), $0, indent: 0)
    }
    return legend.map { Row(text: $0, isHeading: true) }
      + body { lettered(words(of: $0), $0.column, indent: 2 * ($0.column ?? 0)) }
  }

  private var lines: [Race.Line] {
    guard race.lines.count > Self.mostLines else { return race.lines }
    return Array(race.lines.prefix(Self.mostLines / 2) + race.lines.suffix(Self.mostLines / 2))
  }

  private func body(_ texts: (Race.Line) -> [String]) -> [Row] {
    var groups = lines.map { line in
      texts(line).enumerated().map { Row(step: $0 == 0 ? line.event.step : nil, text: $1, isWrong: line.isWrong) }
    }
    let omitted = race.lines.count - groups.count
    if omitted > 0 { groups.insert([Row(text: "\(counted(omitted, "line")) left out")], at: Self.mostLines / 2) }
    return groups.flatMap(\.self)
  }

  // MARK: Formats

  func write(to text: inout StyledText, indent: Int = 0) {
    let stepWidth = max(4, race.lines.map { String($0.event.step).count }.max() ?? 0)
    text.paragraph(title + ":", indent: indent, .strong)
    // Limit the table to 80 columns even on a wide terminal, because users paste it elsewhere.
    let rows = rows(width: min(80, text.style.width) - indent - stepWidth - 2, glyphs: text.style.glyphs)
    for (number, row) in rows.enumerated() {
      text.add(number == 0 ? "step" : row.step.map { String($0) } ?? "", rightAligned: indent + stepWidth, .muted)
      text.line(row.text, indent: 2, row.isHeading ? .accent : row.isWrong ? .bad : .plain)
    }
    text.line()
  }

  var markdownLines: [String] {
    let headings = ["step"] + race.attempts.map { markdown(Self.heading(of: $0).joined(separator: ", ")) }
    var rows = lines.map { line in
      let text = markdown(words(of: line, isMarked: false))
      let cells = race.attempts.indices.map { $0 == line.column ?? $0 ? (line.isWrong ? "**\(text)**" : text) : "" }
      return markdownRow([String(line.event.step)] + cells)
    }
    let omitted = race.lines.count - rows.count
    if omitted > 0 { rows.insert(markdownRow(["", "\(counted(omitted, "line")) left out"]), at: Self.mostLines / 2) }
    return ["", markdownSentence(title) + ":", "", markdownRow(headings), "|" + headings.map { _ in "---|" }.joined()]
      + rows
  }

  // MARK: Words

  private static func short(_ name: String) -> String { clipped(name, to: longestName) }

  private static func heading(of attempt: Race.Attempt) -> [String] {
    let handler = attempt.handler.map { "." + short($0) } ?? ""
    let number = attempt.number.map { ", \(attempt.isBranch ? "branch" : "attempt") \($0)" } ?? ""
    return [short(attempt.trigger), short(attempt.actor) + handler + number].filter { !$0.isEmpty }
  }

  private func words(of line: Race.Line, isMarked: Bool = true) -> String {
    guard line.column != nil else { return "\(Self.short(line.event.actor)) \(clipped(line.event.text, to: 60))" }
    let parts = TracePrinter.Parts(line.event, .current)
    let isOtherRow = line.event.attempt != nil && parts.key != race.key
    let name = Self.short(parts.subject) + (isOtherRow ? " for \(Self.short(parts.key))" : "")
    let detail = line.isWrong && line.event.kind == .effect ? " as well" : parts.detail
    let write = parts.detail.isEmpty ? "writes \(name)" : "sets \(name) to \(parts.detail)"
    let phrases: [TraceEvent.Verb: String] = [
      .movedRow: write, .stagedRow: write,
      .foundRow: "reads \(name): \(parts.detail.isEmpty ? "found" : parts.detail)",
      .missedRow: "reads \(name): missing", .wrote: "writes \(name)\(detail)",
      .overwrote: "writes \(name): stale", .writeRefused: "writes \(name): refused",
      .blockedOnRow: "writes \(name): blocked", .did: "performs \(name)\(detail)", .sent: "sends \(name)\(detail)",
      .published: "publishes \(name)\(detail)", .stopped: "stops: \(name)", .locked: "takes the lock",
      .unlocked: "releases the lock", .lockExpired: "its lock expires",
    ]
    return (line.isWrong && isMarked ? "! " : "") + (phrases[line.event.verb] ?? line.event.text)
  }
}

extension ScenarioReport {
  /// The race in the trace; nil if nothing went wrong, because overlapping attempts alone are not a problem.
  var race: Race? {
    anomalies.isEmpty && violated.isEmpty ? nil : Race(in: trace, about: anomalies.flatMap(\.failure.members))
  }
}

extension ViolationReport {
  var race: Race? { Race(in: trace, about: failure.members) }
}
