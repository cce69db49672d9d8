import LabEngine
import Primitives
import ProgressGraph
import Text

/// What is down against who suffers, grouped by team, and laid out for the lab and for reports.
///
/// A cell has two sides: a brief and a long outage or, with a second design, the long outage in each.
public struct OutageMatrix: Sendable {
  public struct Cursor: Equatable, Sendable {
    public var row = 0
    /// Counts both sides of each column.
    public var mark = 0
    public var column: Int { mark / 2 }
    var side: Int { mark % 2 }

    public init() {}

    init(row: Int, column: Int, side: Int) { (self.row, mark) = (row, 2 * column + side) }
  }

  /// A stretch of a line.
  public struct Piece {
    public let text: String
    /// Nil for labels, and for what a second design leaves as it is.
    public internal(set) var impact: Impact?
    public internal(set) var isSelected = false
  }

  struct Row {
    let name: String
    let group: String
    /// By side; nil where that design lacks it.
    var places: [Edge.End?] = [nil, nil]
  }

  let sides: [(study: CouplingStudy, length: OutageLength)]
  /// The nodes, which are also the columns, then the channels.
  let rows: [Row]
  public let columns: Int
  let isComparison: Bool
  private let labelWidths: (group: Int, name: Int, number: Int)

  public init(_ study: CouplingStudy, against other: CouplingStudy? = nil) {
    sides = other.map { [(study, .long), ($0, .long)] } ?? [(study, .brief), (study, .long)]
    isComparison = other != nil
    var nodes: [Row] = []
    var channels: [Row] = []
    for (side, graph) in sides.map(\.study.graph).enumerated() {
      Self.merge(graph.nodeIDs.map { .node($0) }, of: graph, side: side, into: &nodes)
      // Nothing flows to a dead-letter queue without another fault.
      Self.merge(
        graph.channelIDs.filter { graph[$0].parksFor == nil }.map { .channel($0) }, of: graph, side: side,
        into: &channels)
    }
    rows = nodes.grouped(by: \.group).joined() + channels
    columns = nodes.count
    labelWidths = (
      min(10, rows.map { displayWidth($0.group) }.max() ?? 0), min(16, rows.map { displayWidth($0.name) }.max() ?? 0),
      max(2, String(columns).count)
    )
  }

  private static func merge(_ places: [Edge.End], of graph: Graph, side: Int, into rows: inout [Row]) {
    let known = Dictionary(zip(rows.map(\.name), 0...)) { first, _ in first }
    for place in places {
      let name = graph.name(of: place)
      if known[name] == nil { rows.append(Row(name: name, group: graph.group(of: place))) }
      rows[known[name] ?? rows.count - 1].places[side] = place
    }
  }

  public var height: Int { rows.count }

  // MARK: Claims

  /// Indexed by column; nil for a client's row, on the diagonal, and where the design lacks either place.
  func claims(inRow row: Int, side: Int) -> [ImpactClaim?] {
    let (study, length) = sides[side]
    guard let place = rows[row].places[side], study.graph.canBeDown(place) else {
      return Array(repeating: nil, count: columns)
    }
    let all = study.impacts(of: place, length)
    return (0..<columns).map {
      if $0 != row, case .node(let node) = rows[$0].places[side] { all[node.index] } else { nil }
    }
  }

  /// A run of the first design, which a split screen repeats on the second.
  public func witness(at cursor: Cursor) -> Witness? {
    claims(inRow: cursor.row, side: isComparison ? 0 : cursor.side)[cursor.column]?.witness
  }

  /// The first of the worst cells in the row of this place, or else in the first row that has claims.
  public func cursor(near name: String) -> Cursor {
    var cursor = Cursor()
    let candidates = rows.indices.filter { rows[$0].name == name } + rows.indices
    cursor.row = candidates.first { rows[$0].places[0].map(sides[0].study.graph.canBeDown) == true } ?? 0
    let impacts = claims(inRow: cursor.row, side: isComparison ? 0 : 1).map { $0?.impact }
    cursor.mark = 2 * (impacts.firstIndex(of: impacts.compactMap(\.self).max()) ?? 0) + 1
    return cursor
  }

  public func sentence(at cursor: Cursor) -> String {
    let (study, length) = sides[cursor.side]
    let down = rows[cursor.row]
    let other = rows[cursor.column].name
    let words = [0, 1].map { claims(inRow: cursor.row, side: $0)[cursor.column]?.impact.words() }
    guard words != [nil, nil] else {
      return "Each row is an outage of a server or channel; each column is another node."
    }
    if !isComparison, down.places[0].map(study.isUnused) == true {
      return "Nothing uses \(down.name) until something else fails."
    }
    let opening =
      (isEstimate(cursor.row) ? "\(study.estimateWords). " : "")
      + "If \(down.name) is down for \(study.graph.duration(of: length).written), \(other) "
    guard isComparison else { return opening + (words[cursor.side] ?? "") + "." }
    if words[0] == words[1] { return opening + (words[0] ?? "") + " in both designs." }
    guard let first = words[0], let second = words[1] else {
      return opening + (words[0] ?? words[1] ?? "") + " (\(words[0] == nil ? "second" : "first") design only)."
    }
    return opening + "\(first). Second design: \(second)."
  }

  func isEstimate(_ row: Int) -> Bool {
    zip(sides, rows[row].places).contains { side, place in
      place.map { side.study.graph.canBeDown($0) && !side.study.isMeasured($0) } ?? false
    }
  }

  // MARK: Layout

  public var caption: String {
    let lengths = sides.map { $0.study.graph.duration(of: $0.length).written }
    guard isComparison else { return "Row down for \(lengths[0]) (left mark) or \(lengths[1]) (right mark)" }
    return
      "Row down for \(lengths.withoutRepeats.joined(separator: " or ")): \(sides[0].study.graph.name) > \(sides[1].study.graph.name)"
  }

  /// In lines of this width, which break between the entries.
  public func legend(width: Int, isASCII: Bool) -> [String] {
    let marks = Impact.allCases.reversed().map { "\($0.glyph(isASCII: isASCII)) \($0.words())" }
    return (marks + (rows.indices.contains(where: isEstimate) ? ["? estimate"] : [])).reduce(into: []) { lines, entry in
      if let last = lines.last, last.count + 2 + entry.count <= width {
        lines[lines.count - 1] += "  " + entry
      } else {
        lines.append(entry)
      }
    }
  }

  /// The columns in as few pages as fit this width.
  public func pages(width: Int) -> [Range<Int>] {
    let fitting = max(1, (width - labelWidth(in: width)) / numberedWidth)
    let count = (columns + fitting - 1) / fitting
    return (0..<count).map { $0 * columns / count..<($0 + 1) * columns / count }
  }

  /// The header, and a line for each of these rows. Columns have their names if all fit, or else their rows' numbers.
  public func lines(_ shown: Range<Int>, page: Range<Int>, width: Int, cursor: Cursor? = nil, isASCII: Bool)
    -> [[Piece]]
  {
    let named = page.map { max(numberedWidth, displayWidth(rows[$0].name) + 2) }
    let hasNames = page.count == columns && labelWidth(in: width) + named.reduce(0, +) <= width
    let widths = hasNames ? named : page.map { _ in numberedWidth }
    func border(_ column: Int) -> Piece {
      Piece(text: column > page.lowerBound && rows[column].group == rows[column - 1].group ? " " : isASCII ? "|" : "│")
    }
    let header = zip(page, widths).flatMap { column, width in
      let title = fit(hasNames ? rows[column].name : String(column + 1), to: width - 1)
      return [border(column), Piece(text: title, isSelected: cursor.map { $0.column } == column)]
    }
    let body = shown.map { row in
      let claims = [0, 1].map { self.claims(inRow: row, side: $0) }
      let group = row == shown.lowerBound || rows[row].group != rows[row - 1].group ? rows[row].group : ""
      let number = fit(row < columns && !hasNames ? String(row + 1) : "", to: labelWidths.number + 1)
      let label = [
        Piece(text: (showsGroups(in: width) ? fit(group, to: labelWidths.group) + " " : "") + number),
        Piece(text: fit(rows[row].name, to: labelWidths.name), isSelected: cursor?.row == row),
        Piece(text: isEstimate(row) ? "?" : " "),
      ]
      return label
        + zip(page, widths).flatMap { column, width in
          let selected = cursor.flatMap { $0.row == row && $0.column == column ? $0.side : nil }
          return [border(column)]
            + cell(claims.map { $0[column]?.impact }, width: width - 1, selected: selected, isASCII: isASCII)
        }
    }
    let isPart = cursor != nil && (shown.count < height || page.count < columns)
    let corner = isPart ? "\(shown.count)x\(page.count) of \(height)x\(columns)" : ""
    return [[Piece(text: fit(corner, to: labelWidth(in: width)))] + header] + body
  }

  private func cell(_ impacts: [Impact?], width: Int, selected: Int?, isASCII: Bool) -> [Piece] {
    let isSame = isComparison && impacts[0] ?? .unaffected == impacts[1] ?? .unaffected
    var pieces = impacts.enumerated().map { side, impact in
      let glyph = isSame && side == 0 ? nil : impact?.glyph(isASCII: isASCII)
      return Piece(text: glyph ?? " ", impact: isSame ? nil : impact, isSelected: selected == side)
    }
    if isComparison { pieces.insert(Piece(text: isSame ? " " : ">"), at: 1) }
    return pieces + [Piece(text: fit("", to: width - pieces.count))]
  }

  private var numberedWidth: Int { max(labelWidths.number, isComparison ? 3 : 2) + 1 }

  private func showsGroups(in width: Int) -> Bool { width >= 60 }

  private func labelWidth(in width: Int) -> Int {
    (showsGroups(in: width) ? labelWidths.group + 1 : 0) + labelWidths.number + labelWidths.name + 2
  }

  private func fit(_ text: String, to width: Int) -> String {
    var text = text.prefix(width)
    while displayWidth(text) > width { text.removeLast() }
    return text + String(repeating: " ", count: width - displayWidth(text))
  }
}

extension Graph {
  /// The team, or else the kind of place.
  fileprivate func group(of place: Edge.End) -> String {
    guard case .node(let id) = place else { return "channels" }
    guard self[id].team == "default" else { return self[id].team }
    return self[id].kind == .client ? "clients" : self[id].kind == .external ? "external" : "services"
  }
}
