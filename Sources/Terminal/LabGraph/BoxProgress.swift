package import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
package import Results
package import Screen
import Stepping
import Tracing

/// What one box, or its row in the tree, shows of the request that the map follows.
package struct BoxProgress {
  /// Where the node has the request, and who holds its lock. Each label has a long and a short form.
  let custody: (long: String, short: String, style: Style)?
  let lock: (long: String, short: String)?
  /// Those of the handlers that have begun, without the compensations that have not.
  private let marks: [StepMark]
  private let glyphs: GlyphSet

  /// One for the whole node.
  let mark: StepMark

  /// Nil for a channel, for a folded box, and while the map follows no request.
  package init?(of box: Diagram.Box, in state: GraphState) {
    guard let request = state.request, box.kind != .group, case .node(let node) = box.id else { return nil }
    let graph = state.graph
    glyphs = state.glyphs
    marks = graph[node].handlers.filter(request.handlers.contains).flatMap(graph.allSteps).compactMap { step in
      request.marks[step] == .notReached && graph.isCompensation(step) ? nil : request.marks[step]
    }
    let isWorking = request.works.contains { $0.node == node }
    let isCutOff = graph[node].handlers.contains(where: request.interrupted.contains)
    let hasBegun = graph[node].handlers.contains(where: request.handlers.contains)
    mark = (marks + [isWorking ? .current : isCutOff ? .failed : hasBegun ? .done : .notReached]).mostTelling
    lock = request.lockHolders[node].map { ("lock \($0[0])" + ($0.count > 1 ? " +\($0.count - 1)" : ""), "lock") }
    let stores: [(RequestProgress.Store, String)] = [
      (.journal(node), "journal"), (.outbox(node), "outbox"), (.schedule(node), "schedule"),
    ]
    if let (_, name) = stores.first(where: { request.stores.contains($0.0) }) {
      custody = ("\(glyphs.stored) in \(name)", "\(glyphs.stored) \(name)", Style(.good, bold: true))
    } else if ![.client, .external].contains(graph[node].kind), isWorking {
      custody = ("\(glyphs.inMemory) in memory", "\(glyphs.inMemory) memory", Style(.accent))
    } else {
      custody = nil
    }
  }

  /// `◔ waiting`, for a box that has no room for any of its steps.
  func summary(width: Int) -> StyledLine.Piece? {
    guard mark != .notReached else { return nil }
    let words = "\(mark.glyph(glyphs)) \(mark.rawValue)"
    // Without parentheses, an ASCII mark would vanish in a border.
    return .init(words.count <= width ? words : glyphs.pick(mark.glyph(glyphs), "(\(mark.glyph(glyphs)))"), mark.style)
  }

  /// The marks in a row. If they are too many, those up to the latest.
  private func strip(width: Int) -> StyledLine.Piece? {
    guard !marks.isEmpty else { return nil }
    let width = glyphs == .ascii ? max(1, width - 2) : width
    let end = max(width, (marks.lastIndex { $0 != .notReached } ?? 0) + 2)
    let text = marks.prefix(end).suffix(width).map { $0.glyph(glyphs) }.joined()
    return .init(glyphs == .ascii ? "(\(text))" : text, marks.mostTelling.style)
  }

  /// For a row of the tree.
  package var pieces: [StyledLine.Piece] {
    [strip(width: 12), custody.map { .init($0.short, $0.style) }, lock.map { .init($0.long, Style(.warning)) }]
      .compactMap { $0 }
  }
}

extension [StepMark] {
  var mostTelling: StepMark {
    [.current, .waiting, .failed, .uncommitted, .undone, .saved, .done].first(where: contains) ?? .notReached
  }
}

extension GlyphSet {
  var stored: String { pick("■", "#") }
  var inMemory: String { pick("□", "m") }
}

extension StepMark {
  package func glyph(_ glyphs: GlyphSet) -> String {
    switch self {
    case .saved: glyphs.stored
    case .done: glyphs.pick("✓", "+")
    case .uncommitted: glyphs.inMemory
    case .current: glyphs.pick("▸", "@")
    case .waiting: glyphs.pick("◔", "w")
    case .failed: glyphs.pick("✗", "x")
    case .undone: glyphs.pick("↶", "u")
    case .notReached: glyphs.pick("·", ".")
    }
  }

  package var style: Style {
    switch self {
    case .saved, .done: Style(.good)
    case .current, .waiting: Style(.accent, bold: true)
    case .failed: Style(.bad)
    case .undone, .uncommitted: Style(.warning)
    case .notReached: Style(.muted)
    }
  }
}
