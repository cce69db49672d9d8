package import CouplingAnalysis
package import CouplingRuns
import GraphDrawing
import LabEngine
import Primitives
package import ProgressGraph
import Reporting
package import Screen
import SessionText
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
  private let isCoupling: Bool
  private let study: CouplingStudy
  private let selection: Edge.End
  private let moment: LabMoment
  private let glyphs: GlyphSet
  /// Of a selected node.
  private var coupling: NodeCoupling?
  /// Indexed by node, for an outage of the selection. Empty for a client.
  private var brief: [ImpactClaim] = []
  private var long: [ImpactClaim] = []

  private var report: CouplingReport { study.report }
  private var isASCII: Bool { glyphs == .ascii }

  /// Nil where none is.
  package init?(
    _ overlay: Overlay, of selection: Edge.End, _ study: CouplingStudy, at moment: LabMoment, glyphs: GlyphSet
  ) {
    guard overlay != .state else { return nil }
    isCoupling = overlay == .coupling
    self.study = study
    (self.selection, self.moment, self.glyphs) = (selection, moment, glyphs)
    if isCoupling, case .node(let node) = selection { coupling = study.report.node(node) }
    guard isCoupling, study.graph.canBeDown(selection) else { return }
    brief = study.impacts(of: selection, .brief)
    long = study.impacts(of: selection, .long)
  }

  /// The run behind the worst claim about the selection.
  package var witness: Witness? {
    if !isCoupling, case .node(let node) = selection { return study.retry(of: node).witness }
    return long.filter { $0.witness != nil }.max { $0.impact < $1.impact }?.witness
  }

  // MARK: Places

  /// A node that is not up says so below the label.
  func face(of place: Edge.End, width: Int) -> Face {
    let mark = mark(of: place)
    let health = moment[place].health
    var lines = [mark.label.isEmpty ? "" : "\(mark.glyph) \(mark.label)"]
    if lines[0].count > width { lines[0] = mark.label.count <= width ? mark.label : mark.glyph }
    if health != .up { lines.append("\(health.glyph(glyphs)) \(health.word)") }
    if !mark.label.isEmpty { lines += mark.words.dropFirst() }
    return Face(lines: lines, text: mark.style, border: mark.style, isSelected: place == selection)
  }

  package func mark(of place: Edge.End) -> OverlayMark {
    if isCoupling, place == selection {
      let label = long.isEmpty ? "client" : "down?"
      return OverlayMark(glyphs.pick("◎", "@"), label, ["selected"], Style(.accent, bold: true))
    }
    return switch place {
    case .node(let node): isCoupling ? impact(on: node) : safety(of: node)
    case .channel(let channel): isCoupling ? part(of: channel) : stock(of: channel)
    }
  }

  private var apart: OverlayMark { OverlayMark(glyphs.pick("·", "."), "", [], Impact.unaffected.style) }

  private func team(of node: NodeID) -> String? { report.graph[node].team == "default" ? nil : report.graph[node].team }

  private func impact(on node: NodeID) -> OverlayMark {
    let impact = long.isEmpty ? .unaffected : long[node.index].impact
    let label = impact == .starved ? "no work" : impact.label
    var mark = OverlayMark(
      impact.glyph(isASCII: isASCII), label, long.isEmpty ? [] : [impact.words()], impact.style)
    if impact <= .starved, coupling?.needed.contains(node) == true {
      mark = OverlayMark(glyphs.pick("△", "^"), "needed", ["must be up"] + mark.words, Style(.warning, bold: true))
    }
    if !brief.isEmpty, brief[node.index].impact != impact {
      mark.words.append("\(report.graph.duration(of: .brief).written): \(brief[node.index].impact.words())")
    }
    if let team = team(of: node) { mark.words.append("team \(team)") }
    if coupling?.boundary.contains(node) == true { mark.words.append("also retried") }
    return mark
  }

  private func part(of channel: ChannelID) -> OverlayMark {
    guard let coupling, case .channel(channel)? = report.trigger(of: coupling.node) else { return apart }
    return OverlayMark(glyphs.pick("↻", "r"), "retries", ["retries it"], Style(.good, bold: true))
  }

  private func safety(of node: NodeID) -> OverlayMark {
    if report.graph[node].kind == .client { return OverlayMark(glyphs.pick("▸", ">"), "client", ["client"], .plain) }
    let claim = study.retry(of: node)
    let (glyph, style) =
      switch claim.verdict {
      case .safe: (glyphs.pick("✓", "+"), Style(.good))
      case .unsafe: ("!", Style(.warning, bold: true))
      case .repeats: (glyphs.pick("✗", "x"), Style(.bad, bold: true))
      }
    return OverlayMark(
      claim.witness == nil || claim.isDoubtful ? "?" : glyph, claim.verdict.rawValue, [claim.words], style)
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
    guard isCoupling else { return nil }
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
  package var headline: StyledLine { !isCoupling ? safetyHeadline : long.isEmpty ? clientHeadline : outageHeadline }

  private var clientHeadline: StyledLine {
    let needed = coupling?.needed ?? []
    let share = Int((needed.reduce(1) { $0 * report.graph[$1].availability } * 10_000).rounded())
    let percent = "\(share / 100).\(share / 10 % 10)\(share % 10)%"
    let opening = study.graph.outagePlaces.allSatisfy(study.isMeasured) ? "" : "Estimate. "
    let needs =
      switch needed.count {
      case 0: "no other node"
      case 1: "only \(report.graph[needed[0]].name), up \(percent)"
      default: "\(needed.count) nodes, all up \(percent)"
      }
    var line = StyledLine(opening + "A request needs \(needs). ", Style(.title, bold: true))
    line.append("Select one to see its outage.", Style(.muted))
    return line
  }

  private var outageHeadline: StyledLine {
    let graph = report.graph
    var line = StyledLine(study.isMeasured(selection) ? "" : "\(study.estimateWords). ", Style(.warning))
    line.append(
      "If \(graph.name(of: selection)) is down for \(graph.duration(of: .long).written): ", Style(.title, bold: true))
    let groups = suffering
    for (position, group) in groups.enumerated() {
      let subject = group.nodes.count == 1 ? graph[group.nodes[0]].name : String(group.nodes.count)
      line.append("\(subject) \(group.impact.words(count: group.nodes.count))", group.impact.style)
      line.append(position + 1 < groups.count ? ", " : ".")
    }
    if groups.isEmpty {
      line.append(
        study.isUnused(selection) ? "nothing uses it until something else fails." : "no other node is affected.")
    }
    return line
  }

  /// Worst first.
  private var suffering: [(impact: Impact, nodes: [NodeID])] {
    Impact.allCases.dropFirst().reversed().map { impact in
      (impact, long.indices.filter { long[$0].impact == impact }.map { NodeID($0) })
    }.filter { !$0.nodes.isEmpty }
  }

  private var safetyHeadline: StyledLine {
    let graph = report.graph
    let claims = graph.nodeIDs.filter { graph[$0].kind != .client }.map {
      (name: graph[$0].name, claim: study.retry(of: $0))
    }
    func names(_ verdict: RetryVerdict) -> String? {
      list(claims.filter { $0.claim.verdict == verdict }.map(\.name))
    }
    let estimates = claims.count { $0.claim.witness == nil }
    let caveat =
      !study.isFinal
      ? "\(study.estimateWords). " : estimates > 0 ? "Estimate for \(estimates) of \(claims.count). " : ""
    var line = StyledLine(caveat, Style(.warning))
    if let repeating = names(.repeats) {
      line.append("A retry repeats the effects of \(repeating).", Style(.bad, bold: true))
    } else if let exposed = names(.unsafe) {
      line.append("A retry would repeat the effects of \(exposed), but none is set up.", Style(.warning))
    } else if let doubtful = list(claims.filter(\.claim.isDoubtful).map(\.name)) {
      line.append(
        "One retry is safe, but a late, concurrent or compensating one of \(doubtful) may not be.", Style(.warning))
    } else {
      line.append("Every node is safe to retry.", Style(.good))
    }
    return line
  }

  private func list(_ names: [String]) -> String? { names.isEmpty ? nil : enumerated(names, limit: 5) }

  /// What the glyphs mean, on one line, with the teams that an outage reaches.
  package var legend: String {
    guard isCoupling else {
      return
        "\(glyphs.pick("✓", "+")) safe to retry  \(glyphs.pick("✗", "x")) a retry repeats its effects  ! unsafe, but not retried  ? not certain"
    }
    func teams(_ nodes: [NodeID]) -> String {
      let teams = Set(nodes.compactMap(team)).sorted()
      return teams.count > 2
        ? " (\(teams.count) teams)" : list(teams).map { " (\(teams.count == 1 ? "team" : "teams") \($0))" } ?? ""
    }
    var signs = suffering.map { "\($0.glyph(isASCII: isASCII)) \($0.words())\(teams($1))" }
    if let needed = coupling?.needed, !needed.isEmpty {
      signs.append("\(glyphs.pick("△", "^")) must be up\(teams(needed))")
    }
    return (signs + ["bold: direct edge"]).joined(separator: "  ")
  }

  /// What the inspector lists before the state of the selection.
  package var remarks: [NodeCoupling.Remark] {
    if isCoupling { return study.remarks(on: selection) }
    guard case .node(let node) = selection, report.graph[node].kind != .client else { return [] }
    let claim = study.retry(of: node)
    let trigger = report.trigger(of: node)?.words(in: report.graph) ?? "nothing stored"
    return [.init(label: "retry via", text: trigger), .init(label: "result", text: claim.words)]
      + (claim.witness?.plan.faults ?? []).map { .init(label: "tested by", text: $0.text) }
  }
}

extension Impact {
  package var style: Style {
    switch self {
    case .unaffected: Style(.muted, dim: true)
    case .behind, .starved: Style(.accent)
    case .degraded, .waits: Style(.warning, bold: true)
    case .compensates, .fails: Style(.bad, bold: true)
    }
  }
}
