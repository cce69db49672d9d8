import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
import Screen
import Stepping

/// Writes what has no room in a box: on borders and lines, beside them, or else into the legend.
struct GraphMarks {
  let state: GraphState
  let drawing: Drawing
  let canvas: GraphCanvas
  /// The screen area available to the graph drawing.
  let space: Rect
  /// Warning labels that did not fit beside their node or channel in the drawing, each prefixed with that one's name.
  private(set) var unplaced: [StyledLine.Piece] = []

  /// - Parameter alarms: those that are not written inside the box.
  mutating func mark(box: Int, _ story: PlaceStory, alarms: [StyledLine.Piece], into grid: inout Grid) {
    let (area, title) = (drawing.boxes[box], drawing.diagram.boxes[box].title)
    let corner = Point(x: area.x, y: area.y)
    if drawing.zoom == 0, let sign = story.sign {
      put(sign, at: corner, into: &grid)
    } else if story.isWorking, let spinner = state.spinner {
      canvas.put(spinner, at: corner, Style(.accent), into: &grid)
    }
    for alarm in alarms.prefix(Self.mostAlarms) {
      // Between two boxes, a word could belong to either.
      if drawing.zoom > 0 { addToLegend(alarm, of: title) } else { place(alarm, of: title, beside: area, into: &grid) }
    }
  }

  /// Writes the status of a channel that is drawn as a line instead of a box.
  mutating func mark(link: Int, of channel: ChannelID, _ story: PlaceStory, into grid: inout Grid) {
    guard story.isWorking || !story.alarms.isEmpty else { return }
    let area = anchor(of: link)
    let head = Point(x: area.x - (area.width > 1 ? 1 : 0), y: area.y)
    for alarm in story.alarms.prefix(Self.mostAlarms) {
      let name = state.graph[channel].name
      // Without a label, the line does not say which channel it is.
      if area.width > 1 { place(alarm, of: name, beside: area, into: &grid) } else { addToLegend(alarm, of: name) }
    }
    if let sign = story.sign { put(sign, at: head, into: &grid) }
    guard story.isWorking else { return }
    if story.sign == nil, let spinner = state.spinner { canvas.put(spinner, at: head, Style(.accent), into: &grid) }
    guard let words = story.replication ?? state.gauge(of: channel) else { return }
    let name = state.graph[channel].name
    if !write(.init(area.width > 1 ? words : "\(name) \(words)", Style(.accent)), beside: area, into: &grid) {
      addToLegend(.init(words, Style(.accent)), of: name)
    }
  }

  mutating func mark(_ fault: LinkFault, into grid: inout Grid) {
    guard let link = fault.link else { return addToLegend(fault.words, of: fault.ends) }
    // On a crossing or a shared trunk, the sign would seem to cut the other link.
    let all = drawing.lineCells(of: link)
    let own = all.filter { cell in !drawing.routes.indices.contains { $0 != link && drawing.passes($0, through: cell) }
    }
    let cells = own.isEmpty ? all : own
    let cell = cells[(cells.count - 1) / 2]
    put(.init(fault.sign, fault.words.style), at: cell, into: &grid)
    place(fault.words, of: fault.ends, beside: Rect(x: cell.x, y: cell.y, width: 1, height: 1), into: &grid)
  }

  /// Writes the numbers of an explanation's lines at the right end of the top border, or else clear of the name.
  func number(box: Int, _ numbers: String, into grid: inout Grid) {
    let (area, piece) = (drawing.boxes[box], StyledLine.Piece(numbers, StoryPath.numberStyle))
    let x = area.maxX - 1 - numbers.count
    let isFree = drawing.zoom > 0 && x > drawing.titlePlace(in: area).x + width(drawing.title(of: box))
    guard isFree || !write(piece, beside: area, into: &grid) else { return }
    put(piece, at: Point(x: isFree ? x : x + 1, y: isFree ? area.y : area.maxY - 1), into: &grid)
  }

  /// Writes the numbers at the right end of each step that a line of the story happens at.
  func numberSteps(of box: Int, into grid: inout Grid) {
    let (room, steps) = (drawing.room(of: box), drawing.diagram.boxes[box].steps)
    for (y, line) in zip(room.y..<room.maxY, drawing.lines[box]) where line.role == .step {
      let numbers = Diagram.numbers(ofLines: steps[line.step].storyLines)
      put(.init(numbers, StoryPath.numberStyle), at: Point(x: room.maxX - numbers.count, y: y), into: &grid)
    }
  }

  func number(link: Int, _ numbers: String, into grid: inout Grid) {
    let (area, piece) = (anchor(of: link), StyledLine.Piece(numbers, StoryPath.numberStyle))
    if !write(piece, beside: area, into: &grid), numbers.count == 1 {
      put(piece, at: drawing.routes[link].points[0], into: &grid)
    }
  }

  private static let mostAlarms = 3

  private func width(_ text: String) -> Int { TextWidth.of(text, glyphs: state.glyphs) }

  /// The label of a link, or a cell in its middle.
  private func anchor(of link: Int) -> Rect {
    if let label = drawing.labels.first(where: { $0.links.contains(link) }) {
      return Rect(x: label.position.x, y: label.position.y, width: label.width, height: 1)
    }
    let cells = drawing.routes[link].cells()
    return Rect(x: cells[(cells.count - 1) / 2].x, y: cells[(cells.count - 1) / 2].y, width: 1, height: 1)
  }

  private func put(_ piece: StyledLine.Piece, at point: Point, into grid: inout Grid) {
    for (x, scalar) in zip(point.x..., piece.text.unicodeScalars) {
      canvas.put(scalar, at: Point(x: x, y: point.y), piece.style, into: &grid)
    }
  }

  private mutating func place(_ alarm: StyledLine.Piece, of name: String, beside area: Rect, into grid: inout Grid) {
    if !write(alarm, beside: area, into: &grid) { addToLegend(alarm, of: name) }
  }

  private mutating func addToLegend(_ alarm: StyledLine.Piece, of name: String) {
    unplaced.append(StyledLine.Piece("\(name): \(alarm.text)", alarm.style))
  }

  /// Writes text below, above or right of an area, wherever it hides nothing. Returns false if there is no room.
  private func write(_ words: StyledLine.Piece, beside area: Rect, into grid: inout Grid) -> Bool {
    guard canvas.shows(area) else { return false }
    let length = width(words.text)
    let columns = [area.x, area.x - 1, area.x + (area.width - length) / 2, area.maxX - length]
    let starts =
      [area.maxY, area.y - 1].flatMap { y in columns.map { Point(x: $0, y: y) } }
      + [Point(x: area.maxX + 1, y: area.y + (area.height - 1) / 2)]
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
