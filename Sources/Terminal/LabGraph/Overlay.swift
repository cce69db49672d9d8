package import CouplingAnalysis
import GraphDrawing
import Primitives
package import ProgressGraph
import Reporting
package import Screen
package import Stepping

/// What the places of the graph tell beside their names.
public enum Overlay: CaseIterable, Sendable {
  /// Their state at this step.
  case state
  /// What the death of the selected one means to them, and theirs to it.
  case coupling
  /// Whether something asks again for their work, and whether it may.
  case progress

  package var next: Overlay {
    switch self {
    case .state: .coupling
    case .coupling: .progress
    case .progress: .state
    }
  }
}

/// What an overlay says of one place.
package struct OverlayMark: Equatable {
  package var glyph: String
  /// The most important first.
  package var words: [String]
  package var style: Style
}

/// The overlay that is switched on, for the selection as it is now. Drawing, list and inspector read the same one.
package struct OverlayView {
  private enum Content {
    case coupling(NodeCoupling)
    /// Of a channel: who writes to it and who reads it.
    case ends(ChannelID)
    case progress
  }

  private let content: Content
  private let report: CouplingReport
  private let selection: Edge.End
  private let moment: LabMoment
  private let glyphs: GlyphSet

  /// Nil where none is.
  package init?(
    _ overlay: Overlay, of selection: Edge.End, _ report: CouplingReport, at moment: LabMoment, glyphs: GlyphSet
  ) {
    switch (overlay, selection) {
    case (.state, _): return nil
    case (.progress, _): content = .progress
    case (.coupling, .node(let node)): content = .coupling(report.node(node))
    case (.coupling, .channel(let channel)): content = .ends(channel)
    }
    self.report = report
    (self.selection, self.moment, self.glyphs) = (selection, moment, glyphs)
  }

  // MARK: Places

  /// What is broken is told all the same: below the words of the overlay.
  func face(of place: Edge.End) -> Face {
    let mark = mark(of: place)
    let health = moment[place].health
    var lines = ["\(mark.glyph) \(mark.words.first ?? "")"] + mark.words.dropFirst()
    if health != .up { lines.append("\(health.glyph(glyphs)) \(health.word)") }
    return Face(lines: lines, text: mark.style, border: mark.style, isSelected: place == selection)
  }

  package func mark(of place: Edge.End) -> OverlayMark {
    switch (content, place) {
    case (.progress, .node(let node)): promise(of: node)
    case (.progress, .channel(let channel)): stock(of: channel)
    case (.coupling, _) where place == selection, (.ends, _) where place == selection:
      OverlayMark(glyph: glyphs.pick("◎", "@"), words: ["selected"], style: Style(.accent, bold: true))
    case (.coupling(let coupling), .node(let node)): tie(of: node, to: coupling)
    case (.coupling(let coupling), .channel(let channel)): part(of: channel, in: coupling)
    case (.ends(let channel), .node(let node)): role(of: node, at: channel)
    case (.ends, .channel): apart
    }
  }

  private var apart: OverlayMark {
    OverlayMark(glyph: glyphs.pick("·", "."), words: ["unrelated"], style: Style(.muted, dim: true))
  }

  private func tie(of node: NodeID, to coupling: NodeCoupling) -> OverlayMark {
    var mark =
      switch coupling.tie(to: node) {
      case .needed?: OverlayMark(glyph: glyphs.pick("▲", "^"), words: [], style: Style(.warning, bold: true))
      case .failing?: OverlayMark(glyph: glyphs.pick("✗", "x"), words: [], style: Style(.bad, bold: true))
      case .lagging?: OverlayMark(glyph: glyphs.pick("≈", "~"), words: [], style: Style(.accent))
      case nil: apart
      }
    if let tie = coupling.tie(to: node) { mark.words = [tie.rawValue] }
    if coupling.boundary.contains(node) { mark.words.append("also retried") }
    return mark
  }

  private func part(of channel: ChannelID, in coupling: NodeCoupling) -> OverlayMark {
    guard case .channel(channel)? = report.promise(of: coupling.node).trigger else { return apart }
    return OverlayMark(glyph: glyphs.pick("↻", "r"), words: ["retries it"], style: Style(.good, bold: true))
  }

  private func role(of node: NodeID, at channel: ChannelID) -> OverlayMark {
    let writes = report.wiring.producers[channel.index].contains(node)
    let reads = report.wiring.consumers[channel.index].contains(node)
    guard writes || reads else { return apart }
    let words = (writes ? ["producer"] : []) + (reads ? ["consumer"] : [])
    let glyph = writes ? glyphs.pick("▶", ">") : glyphs.pick("◀", "<")
    return OverlayMark(glyph: glyph, words: words, style: Style(.accent, bold: true))
  }

  private func promise(of node: NodeID) -> OverlayMark {
    if report.graph[node].kind == .client {
      return OverlayMark(glyph: glyphs.pick("▸", ">"), words: ["initiator"], style: Style(.plain))
    }
    let promise = report.promise(of: node)
    let words = [
      promise.trigger == nil ? "no trigger" : "has trigger", promise.isProgressable ? "repeatable" : "not repeatable",
    ]
    return switch (promise.trigger != nil, promise.isProgressable) {
    case (true, true): OverlayMark(glyph: glyphs.pick("✓", "+"), words: words, style: Style(.good, bold: true))
    case (true, false): OverlayMark(glyph: "2", words: words, style: Style(.warning, bold: true))
    case (false, true): OverlayMark(glyph: "?", words: words, style: Style(.warning))
    case (false, false): OverlayMark(glyph: glyphs.pick("✗", "x"), words: words, style: Style(.bad, bold: true))
    }
  }

  /// What lies in a channel, as far as the engine counts it.
  private func stock(of channel: ChannelID) -> OverlayMark {
    let words = [Fact.Key.waiting, .delivered, .givenUp].compactMap { moment[.channel(channel)][$0] }
      .map { "\($0.label) \($0.value)" }
    return OverlayMark(glyph: glyphs.pick("↻", "r"), words: words, style: Style(.accent))
  }

  // MARK: Edges

  /// True for an edge that the goal needs; nil where the overlay does not tell them apart.
  package func isDirect(from: Edge.End, to: Edge.End) -> Bool? {
    if case .progress = content { return nil }
    let sources = nodes(at: from, report.wiring.producers)
    let targets = nodes(at: to, report.wiring.consumers)
    return sources.contains { source in targets.contains { report.wiring.isDirect(from: source, to: $0) } }
  }

  private func nodes(at place: Edge.End, _ ends: [[NodeID]]) -> [NodeID] {
    switch place {
    case .node(let node): [node]
    case .channel(let channel): ends[channel.index]
    }
  }

  // MARK: Words

  package var title: String {
    switch content {
    case .coupling, .ends: "coupling"
    case .progress: "progress"
    }
  }

  /// What the glyphs mean, on one line.
  package var legend: String {
    let signs: [(String, String)] =
      switch content {
      case .coupling:
        [
          (glyphs.pick("▲", "^"), "must be up"), (glyphs.pick("✗", "x"), "fails"), (glyphs.pick("≈", "~"), "lags"),
          ("bold", "direct edge"),
        ]
      case .ends: [(glyphs.pick("▶", ">"), "producer"), (glyphs.pick("◀", "<"), "consumer"), ("bold", "direct edge")]
      case .progress:
        [
          (glyphs.pick("✓", "+"), "safe retry"), ("2", "unsafe retry"), ("?", "no retry"),
          (glyphs.pick("✗", "x"), "neither"),
        ]
      }
    return signs.map { "\($0) \($1)" }.joined(separator: "  ")
  }

  /// What the inspector lists before the state of the selection.
  package var remarks: [NodeCoupling.Remark] {
    switch content {
    case .coupling(let coupling): return coupling.remarks
    case .ends(let channel): return report.remarks(on: channel)
    case .progress:
      guard case .node(let node) = selection else { return [] }
      return report.promise(of: node).remarks(in: report.graph)
    }
  }
}
