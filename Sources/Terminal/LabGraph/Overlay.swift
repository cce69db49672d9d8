package import CouplingAnalysis
import GraphDrawing
import Primitives
package import ProgressGraph
import Reporting
package import Screen
package import Stepping
import Text

/// What the places of the graph tell beside their names.
public enum Overlay: CaseIterable, Sendable {
  /// Their state at this step.
  case state
  /// What the death of the selected one means to them, and theirs to it.
  case coupling
  /// Whether something asks again for their work, and whether it may.
  case progress
}

/// What an overlay says of one place.
package struct OverlayMark: Equatable {
  package var glyph: String
  /// For a box: with the glyph at most nine cells, which the narrowest box has.
  var label: String
  /// For a list; the first says the same as `label`.
  package var words: [String]
  package var style: Style

  fileprivate init(_ glyph: String, _ label: String, _ words: [String], _ style: Style) {
    (self.glyph, self.label, self.words, self.style) = (glyph, label, words, style)
  }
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

  /// A node that is not up says so below the label.
  func face(of place: Edge.End) -> Face {
    let mark = mark(of: place)
    let health = moment[place].health
    var lines = ["\(mark.glyph) \(mark.label)"]
    if health != .up { lines.append("\(health.glyph(glyphs)) \(health.word)") }
    lines += mark.words.dropFirst()
    return Face(lines: lines, text: mark.style, border: mark.style, isSelected: place == selection)
  }

  package func mark(of place: Edge.End) -> OverlayMark {
    var mark =
      switch (content, place) {
      case (.progress, .node(let node)): safety(of: node)
      case (.progress, .channel(let channel)): stock(of: channel)
      case (.coupling, _) where place == selection, (.ends, _) where place == selection:
        OverlayMark(glyphs.pick("◎", "@"), "chosen", ["selected"], Style(.accent, bold: true))
      case (.coupling(let coupling), .node(let node)): tie(of: node, to: coupling)
      case (.coupling(let coupling), .channel(let channel)): part(of: channel, in: coupling)
      case (.ends(let channel), .node(let node)): role(of: node, at: channel)
      case (.ends, .channel): apart
      }
    if case .coupling = content, case .node(let node) = place, let team = team(of: node) {
      mark.words.insert("team \(team)", at: 1)
    }
    return mark
  }

  private var apart: OverlayMark {
    OverlayMark(glyphs.pick("·", "."), "runs on", ["carries on"], Style(.muted, dim: true))
  }

  private func team(of node: NodeID) -> String? { report.graph[node].team == "default" ? nil : report.graph[node].team }

  private func tie(of node: NodeID, to coupling: NodeCoupling) -> OverlayMark {
    var mark =
      switch coupling.tie(to: node) {
      case .needed?: OverlayMark(glyphs.pick("▲", "^"), "needed", [], Style(.warning, bold: true))
      case .failing?: OverlayMark(glyphs.pick("✗", "x"), "fails", [], Style(.bad, bold: true))
      case .lagging?: OverlayMark(glyphs.pick("≈", "~"), "behind", [], Style(.accent))
      case nil: apart
      }
    if let tie = coupling.tie(to: node) { mark.words = [tie.rawValue] }
    if coupling.boundary.contains(node) { mark.words.append("also retried") }
    return mark
  }

  private func part(of channel: ChannelID, in coupling: NodeCoupling) -> OverlayMark {
    guard case .channel(channel)? = report.promise(of: coupling.node).trigger else { return apart }
    return OverlayMark(glyphs.pick("↻", "r"), "retries", ["retries it"], Style(.good, bold: true))
  }

  private func role(of node: NodeID, at channel: ChannelID) -> OverlayMark {
    let writes = report.wiring.producers[channel.index].contains(node)
    let reads = report.wiring.consumers[channel.index].contains(node)
    guard writes || reads else { return apart }
    let words = (writes ? ["producer"] : []) + (reads ? ["consumer"] : [])
    let glyph = writes ? glyphs.pick("▶", ">") : glyphs.pick("◀", "<")
    return OverlayMark(glyph, writes ? "writes" : "reads", words, Style(.accent, bold: true))
  }

  /// The nodes that something retries although they repeat their effects, in the order of the file.
  private var doubling: [NodeID] { (report.gap.nodes + report.gap.retried).sorted { $0.index < $1.index } }

  private func safety(of node: NodeID) -> OverlayMark {
    if report.graph[node].kind == .client { return OverlayMark(glyphs.pick("▸", ">"), "client", ["client"], .plain) }
    let promise = report.promise(of: node)
    let trigger = promise.trigger == nil ? "no trigger" : "has trigger"
    if promise.isProgressable {
      return OverlayMark(glyphs.pick("✓", "+"), "safe", ["safe to retry", trigger], Style(.good))
    }
    guard report.gap.nodes.contains(node) || report.gap.retried.contains(node) else {
      return OverlayMark("!", "unsafe", ["unsafe, but not retried", trigger], Style(.warning, bold: true))
    }
    return OverlayMark(
      glyphs.pick("✗", "x"), "repeats", ["a retry repeats its effects", trigger], Style(.bad, bold: true))
  }

  /// What lies in a channel, as far as the engine counts it.
  private func stock(of channel: ChannelID) -> OverlayMark {
    let waiting = moment[.channel(channel)][.waiting].map { ["\($0.label) \($0.value)"] } ?? []
    let kind = report.graph[channel].kind.rawValue
    return OverlayMark(glyphs.pick("↻", "r"), kind, [kind] + waiting, Style(.accent))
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

  /// One sentence that sums up the marks.
  package var headline: StyledLine {
    switch content {
    case .coupling(let coupling): return headline(of: coupling)
    case .progress: return safetyHeadline
    case .ends(let channel):
      let (writers, readers) = (report.wiring.producers[channel.index], report.wiring.consumers[channel.index])
      return StyledLine("\(report.graph[channel].name) is written by \(list(writers)) and read by \(list(readers)).")
    }
  }

  private func headline(of coupling: NodeCoupling) -> StyledLine {
    let graph = report.graph
    let needs = report.availability.weakest.map { entry in
      let count = report.coupling.sizes[entry.index] + (graph[entry].kind == .client ? 0 : 1)
      let share = Int((report.availability.shares[entry.index] * 10_000).rounded())
      return "A request needs \(count) up: \(share / 100).\(share / 10 % 10)\(share % 10)%."
    }
    guard graph[coupling.node].kind != .client else {
      var line = StyledLine(needs.map { $0 + " " } ?? "", Style(.title, bold: true))
      line.append("Select a service to see what fails with it.", Style(.muted))
      return line
    }
    let (failing, lagging) = (coupling.failing.count, coupling.lagging.count)
    let others = graph.nodes.count - 1 - failing - lagging
    var line = StyledLine("If \(graph[coupling.node].name) is down: ", Style(.title, bold: true))
    line.append("\(failing) \(failing == 1 ? "fails" : "fail") at once", Style(failing > 0 ? .bad : .plain, bold: true))
    line.append(", \(lagging) \(lagging == 1 ? "falls" : "fall") behind", Style(lagging > 0 ? .accent : .plain))
    line.append(", \(others) \(others == 1 ? "carries" : "carry") on. " + (needs ?? ""))
    return line
  }

  private var safetyHeadline: StyledLine {
    let graph = report.graph
    let doubling = doubling
    guard doubling.isEmpty else {
      return StyledLine("A retry repeats the effects of \(list(doubling)).", Style(.bad, bold: true))
    }
    let unsafe = graph.nodeIDs.filter { graph[$0].kind != .client && !report.gap.isProgressable($0) }
    guard !unsafe.isEmpty else { return StyledLine("Every node is safe to retry.", Style(.good)) }
    return StyledLine("A retry would repeat the effects of \(list(unsafe)), but none is set up.", Style(.warning))
  }

  private func list(_ nodes: [NodeID]) -> String { list(nodes.map { report.graph[$0].name }) ?? "no node" }

  private func list(_ names: [String]) -> String? { names.isEmpty ? nil : enumerated(names, limit: 5) }

  /// What the glyphs mean, on one line, with the teams that an outage reaches.
  package var legend: String {
    func teams(_ nodes: [NodeID]) -> String {
      let teams = Set(nodes.compactMap(team)).sorted()
      return list(teams).map { " (\(teams.count == 1 ? "team" : "teams") \($0))" } ?? ""
    }
    let signs: [(String, String)] =
      switch content {
      case .coupling(let coupling):
        [
          (glyphs.pick("✗", "x"), "fails" + teams(coupling.failing)),
          (glyphs.pick("≈", "~"), "falls behind" + teams(coupling.lagging)),
          (glyphs.pick("▲", "^"), "must be up" + teams(coupling.needed)), ("bold:", "direct edge"),
        ]
      case .ends: [(glyphs.pick("▶", ">"), "producer"), (glyphs.pick("◀", "<"), "consumer"), ("bold:", "direct edge")]
      case .progress:
        [
          (glyphs.pick("✓", "+"), "safe to retry"), (glyphs.pick("✗", "x"), "a retry repeats its effects"),
          ("!", "unsafe, but not retried"),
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
