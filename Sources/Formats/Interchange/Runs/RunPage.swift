import Documents
import Reporting
public import Screen

/// Records terminal frames as one web page that steps and plays, and loads nothing else.
///
/// A row is a list of pieces, each a text in one style. The page has every distinct piece once, and a frame has only
/// the pieces that differ from the frame before.
public struct RunPage {
  private struct Piece: Hashable {
    var text = ""
    var style: Style
    var cells = 0
    var isWide = false
  }

  private let title: String
  private let light: Palette
  private let dark: Palette
  private let stepsPerSecond: Int
  private let openingStep: Int

  private var numbers: [Piece: Int] = [:]
  /// JSON, in the order of `numbers`: `[text, cells, role, flags]`.
  private var pieces: [String] = []
  /// JSON: `[step, isNotable, change…]`. A change is `[row, first piece replaced, how many, new piece…]`.
  private var frames: [String] = []
  private var shown: Grid?
  /// The piece numbers of each row of `shown`.
  private var rows: [[Int]] = []
  /// The bytes of the frames so far, which are nearly all of a large page.
  public private(set) var size = 0

  /// The page uses the palette that matches the browser's colour scheme. Both must use colours 16 to 255 only.
  public init(title: String, light: Palette, dark: Palette, stepsPerSecond: Int, openingStep: Int) {
    (self.title, self.light, self.dark) = (title, light, dark)
    (self.stepsPerSecond, self.openingStep) = (stepsPerSecond, openingStep)
  }

  /// Appends a frame. All frames have the same size.
  public mutating func add(_ frame: Grid, step: Int, isNotable: Bool) {
    if shown == nil { rows = Array(repeating: [], count: frame.height) }
    var json = "[\(step),\(isNotable ? 1 : 0)"
    for y in frame.rows(differingFrom: shown) {
      let (old, new) = (rows[y], Self.pieces(ofRow: y, in: frame).map { number(of: $0) })
      let head = Self.commonLength(old, new)
      let tail = Self.commonLength(old[head...].reversed(), new[head...].reversed())
      let change = [y, head, old.count - head - tail] + new[head..<new.count - tail]
      json += ",[" + change.map(String.init).joined(separator: ",") + "]"
      rows[y] = new
    }
    frames.append(json + "]")
    size += json.utf8.count + 3
    shown = frame
  }

  public var bytes: [UInt8] {
    let name = xml(title, isContent: true)
    let page = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="\(PagePlayer.policy)">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>\(name): a run in Headway</title>
      <style>
      :root { --columns: \(shown?.width ?? 1); --rows: \(rows.count); \(Self.variables(of: light)) }
      @media (prefers-color-scheme: dark) { :root { \(Self.variables(of: dark)) } }
      \(PagePlayer.style)
      </style>
      </head>
      <body>
      \(PagePlayer.markup)
      <script type="application/json" id="run">
      {"rows":\(rows.count),"speed":\(stepsPerSecond),"opening":\(openingStep),
      "pieces":[\(pieces.joined(separator: ",\n"))],
      "frames":[\(frames.joined(separator: ",\n"))]}
      </script>
      <script>\(PagePlayer.script)</script>
      </body>
      </html>

      """
    return Array(page.utf8)
  }

  /// A wide character is a piece of its own, so that the page can give it two cells in any font.
  private static func pieces(ofRow y: Int, in frame: Grid) -> [Piece] {
    var pieces: [Piece] = []
    var blanks = 0
    for x in 0..<frame.width where frame[x, y] != .continuation {
      let (cell, isWide) = (frame[x, y], frame[x + 1, y] == .continuation)
      // Ending a piece after a gap lets the columns of a table repeat on their own.
      let joins = pieces.last.map { $0.style == cell.style && !$0.isWide } ?? false
      if !joins || isWide || (blanks >= 2 && cell.glyph != " ") {
        pieces.append(Piece(style: cell.style, isWide: isWide))
      }
      pieces[pieces.count - 1].text.unicodeScalars.append(cell.glyph)
      pieces[pieces.count - 1].cells += isWide ? 2 : 1
      blanks = cell.glyph == " " ? blanks + 1 : 0
    }
    return pieces
  }

  private static func commonLength(_ one: [Int], _ other: [Int]) -> Int {
    zip(one, other).prefix { $0 == $1 }.count
  }

  private mutating func number(of piece: Piece) -> Int {
    if let number = numbers[piece] { return number }
    let style = piece.style
    let flags = [(style.isBold, "b"), (style.isDim, "d"), (style.isReversed, "r"), (style.isUnderlined, "u")]
    let classes = flags.filter(\.0).map(\.1).joined(separator: " ")
    // Without `<`, no text can end the script element or open a comment in it.
    let parts = quotedJSON(piece.text).unicodeScalars.split(separator: "<", omittingEmptySubsequences: false)
    let text = parts.map { String($0) }.joined(separator: "\\u003c")
    let json = "[\(text),\(piece.cells),\(style.role.rawValue),\"\(classes)\"]"
    numbers[piece] = pieces.count
    pieces.append(json)
    size += json.utf8.count + 2
    return pieces.count - 1
  }

  private static func variables(of palette: Palette) -> String {
    let inks = palette.inks.enumerated().map { "--ink\($0): \(colour($1.foreground) ?? "CanvasText");" }
    return (["--paper: \(colour(palette[.plain].background) ?? "Canvas");"] + inks).joined(separator: " ")
  }

  /// The fixed colours of xterm: a cube of 6x6x6 from 16, and greys from 232.
  private static func colour(_ number: Int?) -> String? {
    guard let number, number >= 16 else { return nil }
    let cube = [36, 6, 1].map { (number - 16) / $0 % 6 }.map { $0 == 0 ? 0 : 55 + 40 * $0 }
    let levels = number < 232 ? cube : Array(repeating: 8 + 10 * (number - 232), count: 3)
    return "#" + levels.map { hexadecimal(UInt64($0), digits: 2) }.joined()
  }
}
