import Screen

/// The lines of a grid as paths: box-drawing characters become strokes through the middle of their cells, as long as
/// the line goes on.
struct GridStrokes {
  /// In which directions a character's line leaves its cell.
  private struct Arms {
    var up = false
    var right = false
    var down = false
    var left = false
  }
  private enum Pen: Int, CaseIterable {
    case single, dashed, dotted, double
  }
  private struct Ink: Equatable {
    var pen: Pen
    var role: Style.Role
  }
  private struct Stroke {
    var ink: Ink
    var path: String
  }
  /// The arms of a character, and the pens of its line across and of its line down.
  private typealias Shape = (arms: Arms, across: Pen, down: Pen)
  /// A straight piece in one row or column, its `track`. Its ends count half cells.
  private struct Line {
    var ink: Ink
    var track: Int
    var start: Int
    var end: Int
  }

  private var across: [Line] = []
  private var down: [Line] = []
  /// By column: the position in `down` of its lowest line.
  private var lowest: [Int?]
  private var heads: [String] = []
  /// By character of `boxDrawing`.
  private let shapes = boxDrawing.map { Unicode.Scalar($0).flatMap(Self.describe) }

  init(width: Int) { lowest = Array(repeating: nil, count: width) }

  /// Takes the next cell in the order of reading; false for one that is neither line nor head.
  ///
  /// - Parameter neighbour: the cell that is so many rows further down.
  mutating func draw(_ cell: Cell, at place: Point, neighbour: (Int) -> Cell) -> Bool {
    guard let shape = shape(of: cell.glyph) else { return drawHead(cell, at: place, neighbour: neighbour) }
    drawAcross(shape.arms, Ink(pen: shape.across, role: cell.style.role), at: place)
    drawDown(shape.arms, Ink(pen: shape.down, role: cell.style.role), at: place)
    return true
  }

  /// Double lines last: they pass over what they cross, as a bridge does.
  func elements() -> [String] {
    var strokes: [Stroke] = []
    func add(_ path: String, _ ink: Ink) {
      if let known = strokes.firstIndex(where: { $0.ink == ink }) {
        strokes[known].path += path
      } else {
        strokes.append(Stroke(ink: ink, path: path))
      }
    }
    let (width, height) = (GridSVG.cellWidth, GridSVG.cellHeight)
    for line in across {
      add("M\(half(line.start * width)) \(line.track * height + height / 2)H\(half(line.end * width))", line.ink)
    }
    for line in down.sorted(by: { $0.track < $1.track }) {
      add("M\(half((2 * line.track + 1) * width)) \(line.start * height / 2)V\(line.end * height / 2)", line.ink)
    }
    return Pen.allCases.flatMap { pen in strokes.filter { $0.ink.pen == pen }.flatMap(elements) } + heads
  }

  // MARK: Lines

  private mutating func drawAcross(_ arms: Arms, _ ink: Ink, at place: Point) {
    guard arms.left || arms.right else { return }
    let (start, end) = (2 * place.x + (arms.left ? 0 : 1), 2 * place.x + (arms.right ? 2 : 1))
    if let last = across.last, last.track == place.y, last.end == start, last.ink == ink {
      across[across.count - 1].end = end
    } else {
      across.append(Line(ink: ink, track: place.y, start: start, end: end))
    }
  }

  private mutating func drawDown(_ arms: Arms, _ ink: Ink, at place: Point) {
    guard arms.up || arms.down else { return }
    let (start, end) = (2 * place.y + (arms.up ? 0 : 1), 2 * place.y + (arms.down ? 2 : 1))
    if let last = lowest[place.x], down[last].end == start, down[last].ink == ink {
      down[last].end = end
    } else {
      lowest[place.x] = down.count
      down.append(Line(ink: ink, track: place.x, start: start, end: end))
    }
  }

  /// Half of a number, exactly: cells are an odd number of pixels wide.
  private func half(_ number: Int) -> String { number % 2 == 0 ? "\(number / 2)" : "\(number / 2).5" }

  private func elements(of stroke: Stroke) -> [String] {
    let name = SVGColours.name(of: stroke.ink.role)
    switch stroke.ink.pen {
    case .single: return ["<path class=\"\(name)\" d=\"\(stroke.path)\"/>"]
    case .dashed: return ["<path class=\"\(name)\" stroke-dasharray=\"5 4\" d=\"\(stroke.path)\"/>"]
    case .dotted: return ["<path class=\"\(name)\" stroke-dasharray=\"1.5 3\" d=\"\(stroke.path)\"/>"]
    case .double:
      // A wide line with a core of paper is two lines that join at every corner.
      return [
        "<path class=\"\(name)\" style=\"stroke-width:5;stroke-linecap:square\" d=\"\(stroke.path)\"/>",
        "<path class=\"paper\" style=\"stroke-width:2;stroke-linecap:square\" d=\"\(stroke.path)\"/>",
      ]
    }
  }

  // MARK: Arrow heads

  private mutating func drawHead(_ cell: Cell, at place: Point, neighbour: (Int) -> Cell) -> Bool {
    guard let corners = Self.corners(of: cell.glyph) else { return false }
    var (base, tip) = (0, 0)
    if let step = Self.step(of: cell.glyph) {
      // The line that ends at a head goes on to the middle of its cell.
      if let line = shape(of: neighbour(-step).glyph), step > 0 ? line.arms.down : line.arms.up {
        drawDown(Arms(up: step > 0, down: step < 0), Ink(pen: line.down, role: cell.style.role), at: place)
      }
      // The border that it enters runs through the middle of the next row, farther away than that of the next column.
      if shape(of: neighbour(step).glyph) != nil { (base, tip) = (5 * step, 8 * step) }
    }
    let (left, top) = (place.x * GridSVG.cellWidth, place.y * GridSVG.cellHeight)
    let path = zip(corners, [base, tip, base]).map { "\(left + $0.x) \(top + $0.y + $1)" }.joined(separator: "L")
    let hollow = Self.hollowHeads.contains(cell.glyph) ? " hollow" : ""
    heads.append("<path class=\"\(SVGColours.name(of: cell.style.role)) head\(hollow)\" d=\"M\(path)Z\"/>")
    return true
  }

  /// By how many rows a head leads on; nil for what leads to the side.
  private static func step(of glyph: Unicode.Scalar) -> Int? {
    switch glyph {
    case "▼", "▽": 1
    case "▲", "△": -1
    default: nil
    }
  }

  private static let hollowHeads: [Unicode.Scalar] = ["△", "▷", "▽", "◁"]

  /// Within a cell of 9 by 18, the tip in the middle.
  private static func corners(of glyph: Unicode.Scalar) -> [Point]? {
    switch glyph {
    case "▶", "▷": [Point(x: 0, y: 4), Point(x: 9, y: 9), Point(x: 0, y: 14)]
    case "◀", "◁": [Point(x: 9, y: 4), Point(x: 0, y: 9), Point(x: 9, y: 14)]
    case "▲", "△": [Point(x: 0, y: 14), Point(x: 4, y: 3), Point(x: 9, y: 14)]
    case "▼", "▽": [Point(x: 0, y: 4), Point(x: 4, y: 15), Point(x: 9, y: 4)]
    default: nil
    }
  }

  // MARK: Characters

  private static let boxDrawing: Range<UInt32> = 0x2500..<0x2580

  private func shape(of glyph: Unicode.Scalar) -> Shape? {
    Self.boxDrawing.contains(glyph.value) ? shapes[Int(glyph.value - Self.boxDrawing.lowerBound)] : nil
  }

  private static func describe(_ glyph: Unicode.Scalar) -> Shape? {
    func all(_ arms: Arms, _ pen: Pen) -> Shape { (arms, pen, pen) }
    if let position = singles.firstIndex(of: glyph) { return all(arms[position], .single) }
    if let position = doubles.firstIndex(of: glyph) { return all(arms[position], .double) }
    switch glyph {
    case "╭": return all(Arms(right: true, down: true), .single)
    case "╮": return all(Arms(down: true, left: true), .single)
    case "╯": return all(Arms(up: true, left: true), .single)
    case "╰": return all(Arms(up: true, right: true), .single)
    case "┄": return all(Arms(right: true, left: true), .dashed)
    case "┆": return all(Arms(up: true, down: true), .dashed)
    case "┊": return all(Arms(up: true, down: true), .dotted)
    case "╫": return (Arms(up: true, right: true, down: true, left: true), .single, .double)
    case "╪": return (Arms(up: true, right: true, down: true, left: true), .double, .single)
    case "╨": return (Arms(up: true, right: true, left: true), .single, .double)
    case "╥": return (Arms(right: true, down: true, left: true), .single, .double)
    case "╞": return (Arms(up: true, right: true, down: true), .double, .single)
    case "╡": return (Arms(up: true, down: true, left: true), .double, .single)
    default: return nil
    }
  }

  private static let singles: [Unicode.Scalar] = ["─", "│", "┌", "┐", "└", "┘", "├", "┤", "┬", "┴", "┼"]
  private static let doubles: [Unicode.Scalar] = ["═", "║", "╔", "╗", "╚", "╝", "╠", "╣", "╦", "╩", "╬"]
  /// Of `singles` and of `doubles`, by position.
  private static let arms = [
    Arms(right: true, left: true), Arms(up: true, down: true), Arms(right: true, down: true),
    Arms(down: true, left: true), Arms(up: true, right: true), Arms(up: true, left: true),
    Arms(up: true, right: true, down: true), Arms(up: true, down: true, left: true),
    Arms(right: true, down: true, left: true), Arms(up: true, right: true, left: true),
    Arms(up: true, right: true, down: true, left: true),
  ]
}
