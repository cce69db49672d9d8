import Lessons
import Screen

/// The lines of the front door or of a list. A long line is wrapped, never cut.
struct GalleryRows {
  /// With the position of the cursor that a line stands for; nil for a heading.
  private(set) var rows: [(position: Int?, line: StyledLine)] = []
  private let cursor: Int
  private let width: Int
  private let glyphs: GlyphSet

  init(_ state: GalleryState, width: Int) {
    cursor = state.isAtDoor ? state.doorCursor : state.cursor
    // The last column has the arrows of a list that scrolls.
    self.width = max(1, width - 1)
    glyphs = state.glyphs
    if state.isAtDoor { addChoices(FrontDoor(state), isSpacious: state.height >= 16) } else { addEntries(state) }
  }

  var list: ScrolledList { ScrolledList(rows.map(\.line), cursor: rows.firstIndex { $0.position == cursor }) }

  /// The position of the cursor that lies under a cell.
  func entry(at point: Point, in area: Rect) -> Int? {
    list.line(at: point, in: area).flatMap { rows[$0].position }
  }

  private mutating func add(_ line: StyledLine, after margin: StyledLine = StyledLine(), at position: Int? = nil) {
    let indent = margin.text.count
    for (number, part) in line.wrapped(to: max(1, width - indent), indent: 0, glyphs: glyphs).enumerated() {
      let start = number == 0 ? margin : StyledLine(Self.filled("", to: indent))
      rows.append((position, StyledLine(pieces: start.pieces + part.pieces)))
    }
  }

  private static func filled(_ text: String, to width: Int) -> String {
    text + String(repeating: " ", count: max(0, width - text.count))
  }

  private func label(_ name: String, isBroken: Bool, isStrong: Bool) -> StyledLine {
    isBroken
      ? StyledLine(glyphs.pick("✗ ", "x ") + name, Style(.bad)) : StyledLine(name, Style(.plain, bold: isStrong))
  }

  // MARK: The front door

  private mutating func addChoices(_ door: FrontDoor, isSpacious: Bool) {
    let margin = StyledLine(" ")
    if isSpacious { add(StyledLine(FrontDoor.introduction), after: margin) }
    for (position, choice) in door.choices.enumerated() {
      if position == 0 || choice.isOwn != door.choices[position - 1].isOwn {
        if isSpacious || position > 0 { rows.append((nil, StyledLine())) }
        if choice.isOwn { add(StyledLine(GalleryEntry.Shelf.folder.rawValue, Style(.accent)), after: margin) }
      }
      let mark = StyledLine(position == cursor ? " > " : "   ")
      var line = label(choice.name, isBroken: choice.isBroken, isStrong: true)
      let gap = Self.filled("   ", to: 11 - choice.name.count)
      let room = width - mark.text.count - choice.name.count - gap.count
      if let detail = choice.details.first(where: { $0.count <= room }) { line.append(gap + detail, Style(.muted)) }
      add(line, after: mark, at: position)
    }
  }

  // MARK: A list

  private mutating func addEntries(_ state: GalleryState) {
    // Results of a search are in the order of their rank, each with its folder in its name.
    let isResult = !state.search.isEmpty
    var last: GalleryEntry?
    for (position, index) in state.visible.enumerated() {
      let entry = state.entries[index]
      if !isResult { addHeadings(from: last, to: entry, state) }
      var margin = StyledLine(isResult ? "" : "  ")
      var name = isResult ? entry.title : entry.name
      if let standing = entry.standing {
        margin = StyledLine(Self.filled(entry.position + " ", to: 5), Style(.muted))
        margin.append(Self.filled(standing.text + " ", to: 5), Style(standing == .done ? .good : .accent))
        if width < 64 { name = entry.shortName }
      }
      add(label(name, isBroken: entry.isBroken, isStrong: position == cursor), after: margin, at: position)
      last = entry
    }
  }

  private mutating func addHeadings(from last: GalleryEntry?, to entry: GalleryEntry, _ state: GalleryState) {
    let isNewShelf = last?.shelf != entry.shelf
    // The title of the list names its first shelf.
    if isNewShelf, last != nil { add(StyledLine(entry.shelf.rawValue, Style(.accent, bold: true))) }
    guard isNewShelf || last?.folder != entry.folder, !entry.folder.isEmpty else { return }
    var line = StyledLine(entry.folder, Style(.title, bold: true))
    let folder = state.folders.first { $0.shelf == entry.shelf && $0.name == entry.folder }
    if let folder { line.append("  \(folder.summary)", Style(.muted)) }
    add(line)
  }
}
