import GraphDrawing
import Primitives
import ProgressGraph
import Screen
import Stepping

/// Overlays the state of nodes and channels on a drawing: inside their boxes, or beside them if it does not fit.
struct GraphMarks {
  let state: GraphState
  let drawing: Drawing
  let canvas: GraphCanvas
  /// The screen area available to the graph drawing.
  let space: Rect
  /// Warning labels that did not fit beside their node or channel in the drawing, each prefixed with that one's name.
  private(set) var unplaced: [StyledLine.Piece] = []

  mutating func mark(box: Int, _ story: PlaceStory, into grid: inout Grid) {
    let (area, title) = (drawing.boxes[box], drawing.diagram.boxes[box].title)
    let row = drawing.titlePlace(in: area).y
    let hasBadge = drawing.zoom == 1 && area.width - 5 >= min(20, width(title))
    if hasBadge, let badge = story.badge {
      for (x, scalar) in zip((area.maxX - 1 - width(badge.text))..., badge.text.unicodeScalars) {
        canvas.put(scalar, at: Point(x: x, y: row), badge.style, into: &grid)
      }
    } else if drawing.zoom < 2, !story.alarms.isEmpty, let badge = story.badge,
      let sign = badge.text.unicodeScalars.first
    {
      canvas.put(sign, at: Point(x: area.x, y: row), badge.style, into: &grid)
    } else if story.isWorking, let spinner = state.spinner {
      canvas.put(spinner, at: Point(x: area.x + (drawing.zoom < 2 ? 0 : 1), y: area.y), Style(.accent), into: &grid)
    }
    for (rank, alarm) in story.alarms.prefix(Self.mostAlarms).enumerated() {
      let isInside = drawing.zoom >= 2 && rank < area.height - 3 && width(alarm.text) <= area.width - 4
      if !isInside || !canvas.shows(area) { place(alarm, of: title, beside: area, into: &grid) }
    }
  }

  /// Writes the status of a channel that is drawn as a line instead of a box.
  mutating func mark(link: Int, of channel: ChannelID, _ story: PlaceStory, into grid: inout Grid) {
    guard story.isWorking || !story.alarms.isEmpty else { return }
    let cells = drawing.lineCells(of: link)
    let label = drawing.labels.first { $0.links.contains(link) }
    let start = label?.position ?? cells[cells.count / 2]
    let area = Rect(x: start.x, y: start.y, width: label?.width ?? 1, height: 1)
    let head = label == nil ? start : Point(x: start.x - 1, y: start.y)
    for alarm in story.alarms.prefix(Self.mostAlarms) {
      place(alarm, of: state.graph[channel].name, beside: area, into: &grid)
    }
    if !story.alarms.isEmpty, let badge = story.badge, let sign = badge.text.unicodeScalars.first {
      canvas.put(sign, at: head, badge.style, into: &grid)
    }
    guard story.isWorking else { return }
    if let spinner = state.spinner { canvas.put(spinner, at: head, Style(.accent), into: &grid) }
    let replication = story.replication
    let words = replication ?? "\(state.moment[.channel(channel)].inHand) pending"
    _ = write(StyledLine.Piece(words, Style(replication == nil ? .muted : .accent)), beside: area, into: &grid)
  }

  private static let mostAlarms = 3

  private func width(_ text: String) -> Int { TextWidth.of(text, glyphs: state.glyphs) }

  private mutating func place(_ alarm: StyledLine.Piece, of name: String, beside area: Rect, into grid: inout Grid) {
    if !write(alarm, beside: area, into: &grid) {
      unplaced.append(StyledLine.Piece("\(name): \(alarm.text)", alarm.style))
    }
  }

  /// Writes text right of, below or above an area, wherever it hides nothing. Returns false if there is no room.
  private func write(_ words: StyledLine.Piece, beside area: Rect, into grid: inout Grid) -> Bool {
    guard canvas.shows(area) else { return false }
    let length = width(words.text)
    let columns = [area.x, area.x - 1, area.maxX - length]
    let starts =
      [Point(x: area.maxX + 1, y: area.y + (area.height - 1) / 2)]
      + [area.maxY, area.y - 1].flatMap { y in columns.map { Point(x: $0, y: y) } }
    let free = starts.first { start in
      (0..<length).allSatisfy { offset in
        let point = Point(x: start.x + offset, y: start.y)
        let cell = canvas.cell(of: point)
        return space.contains(cell) && grid[cell.x, cell.y] == .blank && drawing.box(at: point) == nil
      }
    }
    if let free { grid.write(words.text, at: canvas.cell(of: free), style: words.style, glyphs: state.glyphs) }
    return free != nil
  }
}
