/// Tested cells as one Markdown table: a bold row for each usual case, and below it the conditions that change it.
///
/// A cell gets no row of its own where the most specific rows that apply to it already give its outcome. So the table
/// is far shorter than the list of cells, and still answers for each of them.
struct FailureTable {
  /// One cell, in the words of the page.
  struct Entry {
    var row: String
    var column: String
    var outcome: Expected
    /// What sets it apart from the usual case of its row.
    var conditions: [String]

    /// - Parameter conditions: each with whether it holds for this cell.
    init(_ row: String, _ column: String, _ outcome: Expected, _ conditions: KeyValuePairs<String, Bool> = [:]) {
      (self.row, self.column, self.outcome) = (row, column, outcome)
      self.conditions = conditions.filter(\.value).map(\.key)
    }
  }

  /// Two cells with the same description and different outcomes: a condition has no words yet.
  struct Contradiction: Error {
    let entry: Entry
  }

  private struct Line {
    let conditions: [String]
    /// By column.
    var outcomes: [String: Expected] = [:]

    func isMoreGeneral(than other: Line) -> Bool { Set(conditions).isStrictSubset(of: other.conditions) }
  }

  /// The heading of the first column.
  let corner: String
  /// Rows and columns are printed in the order in which they first appear here.
  let entries: [Entry]

  func markdown() throws(Contradiction) -> [String] {
    let columns = distinct(entries.map(\.column))
    var table = [[corner] + columns, Array(repeating: "---", count: columns.count + 1)]
    for row in distinct(entries.map(\.row)) {
      let lines = try lines(of: entries.filter { $0.row == row })
      let shared = lines[0].conditions.filter { condition in lines.allSatisfy { $0.conditions.contains(condition) } }
      for (index, line) in lines.enumerated() {
        let words = index == 0 ? ["**\(row)**"] + line.conditions : line.conditions.filter { !shared.contains($0) }
        let label = (index == 0 ? "" : "↳ ") + words.joined(separator: ", ")
        table.append([label] + columns.map { line.outcomes[$0]?.description ?? "–" })
      }
    }
    return table.map { "| \($0.joined(separator: " | ")) |" }
  }

  /// The most general first.
  private func lines(of row: [Entry]) throws(Contradiction) -> [Line] {
    var lines: [Line] = []
    for conditions in distinct(row.map(\.conditions)).sorted(by: { $0.count < $1.count }) {
      var line = Line(conditions: conditions)
      for entry in row where entry.conditions == conditions {
        let earlier = line.outcomes.updateValue(entry.outcome, forKey: entry.column)
        guard earlier == nil || earlier == entry.outcome else { throw Contradiction(entry: entry) }
      }
      if !isImplied(line, by: lines) { lines.append(line) }
    }
    return lines
  }

  private func isImplied(_ line: Line, by lines: [Line]) -> Bool {
    line.outcomes.allSatisfy { column, outcome in
      let applying = lines.filter { $0.isMoreGeneral(than: line) && $0.outcomes[column] != nil }
      let closest = applying.filter { !applying.contains(where: $0.isMoreGeneral) }
      return !closest.isEmpty && closest.allSatisfy { $0.outcomes[column] == outcome }
    }
  }

  private func distinct<Value: Hashable>(_ values: [Value]) -> [Value] {
    var seen: Set<Value> = []
    return values.filter { seen.insert($0).inserted }
  }
}
