import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
package import Screen
package import Stepping
import Tracing

/// The messages on their way, drawn on the lines they travel along.
///
/// Where each one is follows from the step and the share of it that has been played, so stepping back shows the same
/// again.
package struct GraphTokens {
  package enum Kind: String, CaseIterable {
    case request, reply, duplicate, lost

    package func glyph(_ glyphs: GlyphSet) -> Unicode.Scalar {
      switch self {
      case .request: glyphs == .unicode ? "●" : "*"
      case .reply: glyphs == .unicode ? "◦" : "o"
      case .duplicate: glyphs == .unicode ? "◆" : "&"
      case .lost: glyphs == .unicode ? "✗" : "x"
      }
    }

    package var style: Style {
      switch self {
      case .request, .duplicate: Style(.accent, bold: true)
      case .reply: Style(.good, bold: true)
      case .lost: Style(.bad, bold: true)
      }
    }
  }

  private let scene: GraphScene
  private let drawing: Drawing
  /// Of the last second of playing, or the last few steps.
  private let lost: [Flight]
  /// The latest of them, in words.
  let losses: [StyledLine.Piece]
  private let playhead: Double
  private let selected: Flight?
  /// By link shown, in the order in which they were sent.
  private let crowds: [[Flight]]
  /// By link shown: the cells they travel through; none where nothing travels.
  private let lines: [[Point]]

  init(_ state: GraphState, drawing: Drawing) {
    scene = state.scene
    self.drawing = drawing
    playhead = state.playhead
    let since = state.moment.step - max(4, state.stepsPerSecond)
    // By bisection: under load, a run loses thousands of messages.
    var (low, high) = (0, state.losses.count)
    while low < high {
      let middle = (low + high) / 2
      if state.losses[middle].ended?.number ?? 0 <= state.moment.step { low = middle + 1 } else { high = middle }
    }
    lost = state.losses[..<low].suffix(100).filter { $0.ended?.number ?? 0 >= since }.map(Flight.init)
    losses = lost.suffix(1).map {
      .init("\(Kind.lost.glyph(state.glyphs)) lost: \(state.graph.words(for: $0))", Kind.lost.style)
    }
    selected = state.selectedFlight
    var crowds = Array(repeating: [Flight](), count: drawing.diagram.links.count)
    for flight in state.moment.inFlight {
      if let link = Self.link(of: flight, in: state.scene) { crowds[link].append(flight) }
    }
    self.crowds = crowds
    var lines = Array(repeating: [Point](), count: crowds.count)
    let isLost = Set(lost.compactMap { Self.link(of: $0, in: state.scene) })
    for link in lines.indices where !crowds[link].isEmpty || isLost.contains(link) {
      lines[link] = drawing.lineCells(of: link)
    }
    self.lines = lines
  }

  /// The link a message travels on: that of the call it belongs to, or one through its channel.
  private static func link(of flight: Flight, in scene: GraphScene) -> Int? {
    flight.isReply ? scene.link(from: flight.to, to: flight.from) : scene.link(from: flight.from, to: flight.to)
  }

  /// What there is to explain.
  var kinds: [Kind] {
    let present = crowds.joined().map(Self.kind)
    return Kind.allCases.filter(present.contains)
  }

  func draw(into grid: inout Grid, on canvas: GraphCanvas) {
    for (link, crowd) in crowds.enumerated() where !crowd.isEmpty {
      let cells = lines[link]
      if crowd.count > 9 {
        drawCount(of: crowd, on: cells, into: &grid, canvas)
        continue
      }
      var taken: [Int] = []
      for flight in crowd {
        // Of two that are level, the later one gives way.
        let wanted = place(of: flight, on: link)
        let free = stretch(of: flight, on: link, cells.count).filter { !taken.contains($0) }
        taken.append(free.min { abs($0 - wanted) < abs($1 - wanted) } ?? wanted)
        let cell = cells[taken[taken.count - 1]]
        let kind = Self.kind(of: flight)
        var style = kind.style
        style.isReversed = flight == selected
        canvas.put(kind.glyph(drawing.glyphs), at: cell, style, into: &grid)
      }
    }
    for flight in lost {
      guard let link = Self.link(of: flight, in: scene) else { continue }
      let cell = lines[link][place(of: flight, on: link)]
      canvas.put(Kind.lost.glyph(drawing.glyphs), at: cell, Kind.lost.style, into: &grid)
    }
  }

  // MARK: Parts

  private static func kind(of flight: Flight) -> Kind {
    flight.isDuplicate ? .duplicate : flight.isReply ? .reply : .request
  }

  /// The cells of a link that a message covers. A channel without a box lies in the middle of its links.
  private func stretch(of flight: Flight, on link: Int, _ length: Int) -> Range<Int> {
    guard let channel = drawing.diagram.links[link].channel else { return 0..<length }
    let (from, to) = flight.isReply ? (flight.to, flight.from) : (flight.from, flight.to)
    let middle = max(1, length / 2)
    if to == .channel(channel) { return 0..<middle }
    return from == .channel(channel) ? min(middle, length - 1)..<length : 0..<length
  }

  /// An answer goes the other way.
  private func place(of flight: Flight, on link: Int) -> Int {
    let stretch = stretch(of: flight, on: link, lines[link].count)
    let cells = Int((flight.journey.progress(at: playhead) * Double(stretch.count - 1)).rounded())
    return flight.isReply ? stretch.upperBound - 1 - cells : stretch.lowerBound + cells
  }

  /// In the middle of the line, or where else it hides nothing; without its figures where it always would.
  private func drawCount(of crowd: [Flight], on cells: [Point], into grid: inout Grid, _ canvas: GraphCanvas) {
    let kind = Self.kind(of: crowd[0])
    let text = Array((String(kind.glyph(drawing.glyphs)) + String(crowd.count)).unicodeScalars)
    let middle = cells.count / 2
    func isFree(_ point: Point) -> Bool {
      let cell = canvas.cell(of: point)
      return cells.contains(point) || canvas.viewport.contains(cell) && grid[cell.x, cell.y] == .blank
    }
    let starts = cells.indices.sorted { (abs($0 - middle), $0) < (abs($1 - middle), $1) }
    let start = starts.first { start in
      text.indices.allSatisfy { isFree(Point(x: cells[start].x + $0, y: cells[start].y)) }
    }
    let first = cells[start ?? middle]
    for (offset, scalar) in text.prefix(start == nil ? 1 : text.count).enumerated() {
      canvas.put(scalar, at: Point(x: first.x + offset, y: first.y), kind.style, into: &grid)
    }
  }
}

extension Flight {
  fileprivate init(_ passage: Passage) {
    self.init(
      from: passage.from, to: passage.to, isReply: ![.call, .record, .delivery, .signal].contains(passage.content))
    journey = Journey(passage)
  }
}

extension Graph {
  package func words(for flight: Flight) -> String {
    "\(flight.isReply ? "answer" : "message") from \(name(of: flight.from)) to \(name(of: flight.to))"
  }
}
