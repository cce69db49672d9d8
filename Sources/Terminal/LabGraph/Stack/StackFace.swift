import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Tracing

/// What one box of a stacked design says at a moment, about all requests together.
struct StackFace {
  /// The most important first. None is wider than the box.
  private(set) var lines: [StyledLine] = []
  private(set) var border = Style(.muted)
  private let width: Int
  private let glyphs: GlyphSet

  /// With the borders: what the name and a fault need, and what shows every line of the run in full.
  static func widths(of place: Edge.End, in design: StackedDesign, hasOverlay: Bool) -> (least: Int, wished: Int) {
    let most = design.tally.places.mostWaiting(at: place)
    let name = min(30, TextWidth.of(design.graph.name(of: place)))
    let least = max(name, design.faulted.contains(place) || most > 1 ? 6 : 3)
    var wished = max(least, most > 1 ? min(max(10, most), 16) : design.faulted.contains(place) ? 9 : 0)
    if case .node(let node) = place {
      let extra = design.tally.totals.started > 1 || design.tally.totals.doubled > 0 ? 5 : 2
      let effects = effects(of: node, in: design).map { TextWidth.of(design.graph[$0.name]) + extra }
      wished = max(wished, min(24, effects.max() ?? 0), hasOverlay ? 10 : 8)
    }
    return (least + 2, wished + 2)
  }

  /// Those that an expectation is about come first. A node's other effects count only if the run applies them.
  private static func effects(of node: NodeID, in design: StackedDesign) -> [PlaceTally.Effect] {
    let expected = design.expected
    let all = design.tally.places.effects[node.index].filter { $0.name.index < design.graph.names.count }
    return all.filter { expected.contains($0.name) }
      + all.filter { !expected.contains($0.name) && $0.count(at: .max) > 0 }
  }

  init(_ mark: OverlayMark, width: Int, glyphs: GlyphSet) {
    self.width = width
    self.glyphs = glyphs
    guard !mark.label.isEmpty else { return }
    add(["\(mark.glyph) \(mark.label)", mark.glyph], mark.style)
    border = mark.style
  }

  init(of place: Edge.End, in design: StackedDesign, at moment: LabMoment, width: Int, rows: Int, glyphs: GlyphSet) {
    self.width = width
    self.glyphs = glyphs
    let status = moment[place]
    if status.health != .up {
      let sign = status.health.glyph(glyphs)
      add(["\(sign) \(status.health.word)", status.health.word, sign], status.health.style)
      border = status.health.style
    }
    // Before the rest, since a box shows only its first lines.
    if moment.anomalies.contains(where: { $0.place == place && $0.code == .lost }) {
      add(["work lost", "lost"], Style(.bad, bold: true))
    }
    let most = design.tally.places.mostWaiting(at: place)
    switch place {
    case .channel:
      addBacklog(status.inHand, of: most, isCounted: rows - lines.count < 2 || status.deadLetters > 0)
      let parked = status.deadLetters
      if parked > 0 {
        add(["\(parked) parked", "\(StepMark.failed.glyph(glyphs)) \(parked)"], Style(.bad, bold: true))
      }
    case .node(let node):
      if design.graph[node].work == .durable { addBacklog(status.inHand, of: most, isCounted: rows - lines.count < 2) }
      addWork(of: node, in: design, at: moment)
    }
  }

  /// One square for each record, or a bar to scale if the most of the run would not fit.
  private mutating func addBacklog(_ count: Int, of most: Int, isCounted: Bool) {
    guard count > 0 else { return }
    let style = Style(.warning, bold: true)
    let top = max(most, count)
    let cells = max(0, isCounted ? width - String(top).count - 1 : width)
    let bar = String(repeating: StepMark.saved.glyph(glyphs), count: min(count, (count * cells + top - 1) / top))
    if lines.isEmpty { border = Style(.warning) }
    add(isCounted ? ["\(bar) \(count)", "\(count)"] : [bar], style)
    if !isCounted { add(["\(count) waiting", "\(count) wait", "\(count)"], style) }
  }

  private mutating func addWork(of node: NodeID, in design: StackedDesign, at moment: LabMoment) {
    let isSingle = design.tally.totals.started <= 1
    let effects = Self.effects(of: node, in: design)
    let repeats = moment.anomalies.filter { $0.place == .node(node) && design.isDoubledEffect($0) }
    for anomaly in repeats {
      let times = glyphs.pick("×", "x") + String(anomaly.applications)
      add(["\(anomaly.effect ?? "") \(times)", times], Style(anomaly.isViolation ? .bad : .warning, bold: true))
    }
    let running = moment.nodes[node.index].inHand
    if design.tally.places.hasFailed(node, at: moment.step), !isSingle || running == 0 {
      if border.role == .muted { border = Style(.bad) }
      add(.failed, ["failed"])
    } else if running > 0, design.graph[node].work != .durable, running > 1 || effects.isEmpty {
      add(.waiting, running > 1 ? ["\(running) open", "\(running)"] : [])
    }
    let undone = effects.filter { $0.isCompensation && $0.count(at: moment.step) > 0 }
    for effect in undone + effects.filter({ !$0.isCompensation }) {
      let name = design.graph[effect.name]
      let count = effect.count(at: moment.step)
      guard !isSingle || !repeats.contains(where: { $0.effect == name }) else { continue }
      let mark: StepMark = count == 0 ? .notReached : effect.isCompensation ? .undone : .done
      add(mark, count == 0 || isSingle && count == 1 ? [name] : ["\(count) \(name)", "\(count)"])
    }
    if lines.isEmpty, moment.nodes[node.index].finished > 0 { add(.done, []) }
  }

  private mutating func add(_ mark: StepMark, _ texts: [String]) {
    let glyph = mark.glyph(glyphs)
    // Without its name, a second effect would be a second number that nobody can tell from the first.
    let isNamed = mark != .failed && !lines.isEmpty
    let forms = texts.flatMap { ["\(glyph) \($0)", glyph + $0] } + [glyph]
    add(isNamed ? Array(forms.prefix(1)) : forms, mark.style)
  }

  /// Adds the first form that fits, if any does.
  private mutating func add(_ forms: [String], _ style: Style) {
    if let text = forms.first(where: { TextWidth.of($0, glyphs: glyphs) <= width }) {
      lines.append(StyledLine(text, style))
    }
  }
}
