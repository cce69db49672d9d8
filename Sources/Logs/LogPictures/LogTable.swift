/// A picture as lines of a given width: replicas below each other, positions in columns, the last ones where not all
/// fit.
///
/// A cell is `order-1/2`, what it holds and its epoch, marked as `LogPicture.Cell.notation` says. Where not even three
/// such columns fit, epochs stand alone: who holds what of which epoch is then still seen.
public struct LogTable {
  /// What a stretch of text stands for.
  public enum Tone: Sendable {
    case plain, name, muted, committed, unsynced, bad, fact
  }

  public struct Piece: Equatable, Sendable {
    public var text: String
    public var tone: Tone
    /// True for a cell that was another one step earlier.
    public var isChanged = false
  }

  /// What the screen or the page decides.
  public struct Page {
    public var width: Int
    /// In front of a machine that is down, and of one that is paused; one column each.
    public var crashed: String
    public var paused: String
    /// How many of the last positions are out of sight at the right.
    public var passed: Int
    /// For a screen that plays: the first record and an election move no row and no column.
    public var isSteady = false
    /// The columns that a text takes.
    public var measure: (String) -> Int

    public init(
      width: Int, crashed: String, paused: String, passed: Int = 0, measure: @escaping (String) -> Int
    ) {
      (self.width, self.crashed, self.paused, self.measure) = (width, crashed, paused, measure)
      self.passed = passed
    }
  }

  /// The cells of one position, below each other.
  private struct Column {
    var place: UInt64
    var width: Int
  }

  private let picture: LogPicture
  /// One step earlier, where that is known.
  private let before: LogPicture?
  private let page: Page
  private let nameWidth: Int
  private let roleWidth: Int
  private let isTerse: Bool
  /// How many positions stand in front of those that are shown.
  private let leftOut: Int
  /// How many positions stand behind them.
  private let passed: Int
  private let columns: [Column]

  public init(_ picture: LogPicture, since before: LogPicture? = nil, on page: Page) {
    self.picture = picture
    self.before = before
    self.page = page
    let filled = picture.rows.filter { !$0.cells.isEmpty }
    nameWidth = picture.rows.map { page.measure($0.name) }.max() ?? 0
    // Wide enough for `candidate t2` where there is room.
    roleWidth = max(
      page.isSteady && page.width >= 60 ? (page.width >= 100 ? 20 : 12) : 0,
      filled.map { page.measure($0.role) }.max() ?? 0)
    // The first fact of a machine, how far it knows the log to be committed, is worth a column.
    let facts = page.width < 60 ? 0 : filled.map { page.measure($0.facts.first ?? "") + 2 }.max() ?? 0
    let first = filled.map(\.places.lowerBound).min() ?? 1
    let end = filled.map(\.places.upperBound).max() ?? first
    passed = min(max(0, page.passed), max(0, Int(end - first) - 1))
    let places = first..<end - UInt64(passed)
    // Behind the last column stands how many more there are.
    let note = passed > 0 ? String(passed).utf8.count + 8 : 0
    let room = page.width - Self.margin - nameWidth - roleWidth - 3 - max(facts, note)
    let whole = Self.columns(of: filled, places, within: room) { page.measure($0.notation) }
    isTerse = whole.count < min(places.count, 3)
    columns =
      isTerse ? Self.columns(of: filled, places, within: room) { page.measure($0.terseNotation) } : whole
    leftOut = places.count - columns.count
  }

  /// The last positions that fit, at least one, each as wide as its widest cell.
  private static func columns(
    of rows: [LogPicture.Row], _ places: Range<UInt64>, within room: Int, _ width: (LogPicture.Cell) -> Int
  ) -> [Column] {
    var columns: [Column] = []
    var rest = room
    for place in places.reversed() {
      let widest = rows.compactMap { $0.cell(at: place).map(width) }.max() ?? 0
      let column = Column(place: place, width: max(widest, String(place).utf8.count + 1))
      guard columns.isEmpty || column.width <= rest else { break }
      columns.append(column)
      rest -= column.width + 1
    }
    return columns.reversed()
  }

  private static let margin = 2

  /// Beside whatever the last step changed, on every screen and page.
  public static let changeMark = "*"

  public static let legend = "[a/1] committed, a/1~ not synced, (a/1) beyond the end, - nothing"

  // MARK: Lines

  /// How many of `lines` stand above the first machine.
  public var linesAboveRows: Int { facts.count + (hasHeader ? 1 : 0) }

  /// What is known of the whole log, the positions, and every machine. No line ends in blanks.
  public var lines: [[Piece]] {
    (facts + (hasHeader ? [header] : []) + picture.rows.map(line) + changes).map { line in
      Array(line[...(line.lastIndex { $0.text.contains { $0 != " " } } ?? 0)])
    }
  }

  private var hasHeader: Bool { page.isSteady || !columns.isEmpty }

  private var facts: [[Piece]] {
    var lines: [String] = []
    for fact in picture.facts {
      if let last = lines.last, page.measure(last) + page.measure(fact) + 2 + Self.margin <= page.width {
        lines[lines.count - 1] = "\(last), \(fact)"
      } else {
        lines.append(fact)
      }
    }
    return lines.map { [blanks(Self.margin), Piece(text: $0, tone: .fact)] }
  }

  private var header: [Piece] {
    let note = leftOut > 0 ? "  \(leftOut) before" : ""
    var line = padded(note, Self.margin + nameWidth + roleWidth + 3, .muted)
    for column in columns {
      let number = picture.isSegmented ? column.place - 1 : column.place
      line += padded(" \(number)", column.width + 1, .muted)
    }
    return line + (passed > 0 ? [Piece(text: " \(passed) after", tone: .muted)] : [])
  }

  /// Every cell that was another one step earlier, by machine and position: also those out of sight.
  private var changes: [[Piece]] {
    let words = picture.rows.compactMap { row -> String? in
      let places = row.places.filter { hasChanged(row, at: $0) }
      let numbers = places.map { String(picture.isSegmented ? $0 - 1 : $0) }
      return places.isEmpty ? nil : "\(row.name) at \(numbers.joined(separator: " "))"
    }
    guard !words.isEmpty else { return [] }
    let text = "changed in this step: " + words.joined(separator: ", ")
    return [[blanks(Self.margin), Piece(text: text, tone: .fact)]]
  }

  private func hasChanged(_ row: LogPicture.Row, at place: UInt64) -> Bool {
    guard let before else { return false }
    return before.rows.first { $0.name == row.name }?.cell(at: place) != row.cell(at: place)
  }

  private func line(_ row: LogPicture.Row) -> [Piece] {
    let mark = row.isUp ? row.isPaused ? page.paused : " " : page.crashed
    let change = Piece(text: picture.hasChanged(row, since: before) ? Self.changeMark : " ", tone: .fact)
    var line = [Piece(text: mark, tone: .bad), change] + padded(row.name, nameWidth + 2, row.isUp ? .name : .muted)
    guard !row.cells.isEmpty else {
      // Nothing stands in columns behind it.
      line += padded(row.role, page.isSteady ? roleWidth : 0, row.isUp ? .plain : .muted) + [blanks(2)]
      return line + fitting(row.facts, behind: line)
    }
    line += padded(row.role, roleWidth + 1, row.isUp ? .plain : .muted)
    for column in columns {
      let cell = row.cell(at: column.place)
      var pieces = padded(
        cell.map { isTerse ? $0.terseNotation : $0.notation } ?? "", column.width + 1, cell?.tone ?? .plain)
      pieces[0].isChanged = hasChanged(row, at: column.place)
      line += pieces
    }
    line.append(blanks(1))
    return line + fitting(row.facts, behind: line)
  }

  /// As many as there is room for, the most telling first.
  private func fitting(_ facts: [String], behind line: [Piece]) -> [Piece] {
    let room = page.width - line.reduce(0) { $0 + page.measure($1.text) }
    var facts = facts
    while !facts.isEmpty, page.measure(facts.joined(separator: ", ")) > room { facts.removeLast() }
    return facts.isEmpty ? [] : [Piece(text: facts.joined(separator: ", "), tone: .plain)]
  }

  private func padded(_ text: String, _ width: Int, _ tone: Tone) -> [Piece] {
    [Piece(text: text, tone: tone), blanks(width - page.measure(text))]
  }

  private func blanks(_ count: Int) -> Piece {
    Piece(text: String(repeating: " ", count: max(0, count)), tone: .plain)
  }
}

// MARK: - Cells

extension LogPicture {
  /// Whether positions are pairs of a segment and a place in it, which people count from 0.
  public var isSegmented: Bool { rows.contains { !$0.cells.isEmpty && $0.firstPosition >> 32 != 0 } }
}

extension LogPicture.Row {
  /// Where its cells stand: within their segment, where there are segments.
  public var places: Range<UInt64> {
    let first = firstPosition & 0xFFFF_FFFF
    return first..<first + UInt64(cells.count)
  }

  fileprivate func cell(at place: UInt64) -> LogPicture.Cell? {
    places.contains(place) ? cells[Int(place - places.lowerBound)] : nil
  }
}

extension LogPicture.Cell {
  /// `[a/1]` committed, `(a/1)` beyond the end that the log was given, ` a/1~` not on the disk yet, ` -` nothing. What
  /// stands within brackets stands in the same column as what does not.
  public var notation: String { marked("\(text)/\(epoch)") }

  /// The same without what it holds.
  fileprivate var terseNotation: String { marked("\(epoch)") }

  private func marked(_ content: String) -> String {
    let content = content + (isDurable ? "" : "~")
    switch state {
    case .stored: return " \(content)"
    case .committed: return "[\(content)]"
    case .garbage: return "(\(content))"
    case .hole: return " -"
    }
  }

  fileprivate var tone: LogTable.Tone {
    switch state {
    case .committed: .committed
    case .stored: isDurable ? .plain : .unsynced
    case .garbage, .hole: .muted
    }
  }
}
