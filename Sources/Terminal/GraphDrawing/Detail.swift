import Screen

/// What a zoom level shows of a box: 0 dots, 1 names on one line, 2 name and state, 3 name, state and two more lines.
/// The level never changes which boxes and links there are.
struct Detail: Sendable {
  let zoom: Int
  let glyphs: GlyphSet
  /// Leaves out the blank rows between boxes.
  var isLow = false
  /// Cuts labels shorter.
  var isNarrow = false
  /// Columns of boxes that would reach beyond this many cells go on below; nil puts them all side by side.
  var widest: Int?
  var room: BoxRoom
  /// The least cells for a label between two columns.
  var leastLabel = 0

  /// Levels outside 0...3 count as the nearest one.
  init(zoom: Int, glyphs: GlyphSet, room: BoxRoom = BoxRoom()) {
    self.room = room
    self.zoom = min(3, max(0, zoom))
    self.glyphs = glyphs
  }

  /// Rows of a box for its name and lines.
  var contentRows: Int { zoom < 3 ? max(1, zoom) : 4 }
  /// Rows and columns of the border; names on one line have brackets at the sides alone.
  var borderRows: Int { zoom >= 2 ? 1 : 0 }
  /// Links leave and enter at all four sides of a bordered box, else at the left and right.
  var usesTopAndBottom: Bool { zoom >= 2 }
  /// Blank rows between two boxes. Dots and names on one line need none.
  var rowsBetweenBoxes: Int { zoom >= 2 && !isLow ? 1 : 0 }
  var columnsBetweenParts: Int { 3 }
  /// The most cells of a link's label; 0 shows none.
  var labelLimit: Int { zoom == 0 ? 0 : isNarrow ? 4 + 4 * zoom : 24 }

  private var titleLimit: Int { zoom == 1 ? 20 : 28 }
  /// Room for a state whatever the name, so that a box does not change size when its state does.
  private var leastWidth: Int { [1, 3, max(13, room.line + 4), max(18, room.line + 4)][zoom] }

  func title(_ text: String) -> String { TextWidth.cut(text, to: titleLimit, glyphs: glyphs) }

  /// The width of a box with its texts, borders included.
  func width(of box: Diagram.Box) -> Int {
    let text = box.title
    return switch zoom {
    case 0: 1
    case 1: max(leastWidth, TextWidth.of(title(text), glyphs: glyphs) + 2 + room.badge)
    default:
      max(
        leastWidth, TextWidth.of(title(text), glyphs: glyphs) + 4, TextWidth.of(box.caption ?? "", glyphs: glyphs) + 4)
    }
  }
}

/// Cells that every box keeps free, as far as the drawing still fits.
public struct BoxRoom: Equatable, Sendable {
  /// For each line below the name.
  public var line: Int
  /// Behind the name of a box of one line.
  public var badge: Int

  /// Between two columns, for what travels there.
  public var link: Int

  public init(line: Int = 0, badge: Int = 0, link: Int = 0) { (self.line, self.badge, self.link) = (line, badge, link) }
}
