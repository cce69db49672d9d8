import CouplingAnalysis
import GraphDrawing
import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Screen
import SessionText
import Stepping
import Tracing

/// Everything about the selected node, channel or edge; what changed in this step shows its old value. A long value
/// goes on in the next row.
struct InspectorPane {
  /// Something with facts: a place, or one of the ways that make up an edge.
  private struct Subject {
    var head: StyledLine
    /// How it is; nil for an edge.
    var state: StyledLine?
    var facts: [Fact] = []

    init(_ name: String, _ kind: String) {
      head = StyledLine(name, Style(.title, bold: true))
      head.append("  (\(kind))", Style(.muted))
    }
  }

  let title: String
  private let subjects: [Subject]
  private let offset: Int
  private let names: MachineNames
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    offset = state.panes.inspector.cursor(in: state)
    names = state.machineNames
    glyphs = state.glyphs
    if let edge = state.selectedEdge {
      title = state.name(of: edge)
      subjects = Self.subjects(of: edge, state)
    } else {
      title = state.name(of: state.selection)
      subjects = [Self.subject(of: state.selection, state)]
    }
  }

  private static func subject(of place: Edge.End, _ state: AppState) -> Subject {
    let kind =
      switch place {
      case .node(let node): state.graph[node].kind.rawValue
      case .channel(let channel): state.graph[channel].kind.rawValue
      }
    var subject = Subject(state.name(of: place), kind)
    let status = state.moment[place]
    var line = StyledLine(status.health.glyph(state.glyphs) + " ", status.health.style)
    line.append(status.health.word, status.health.style)
    let alarms = PlaceStory(of: [place], in: state.graphState).alarms
    if status.health == .up, !alarms.isEmpty {
      line = StyledLine(pieces: alarms.map { StyledLine.Piece($0.text + "  ", $0.style) })
      line.append("up")
    }
    if !status.note.isEmpty { line.append("  " + status.note) }
    subject.state = line
    // What the overlay has to say comes first, because somebody has asked for it.
    subject.facts = (state.overlay?.remarks ?? []).map { Fact($0.label, $0.text) }
    subject.facts +=
      spanFacts(of: place, state)
      + status.facts.filter {
        $0.isTelling && (state.lesson != nil || !$0.isCounter) && (state.showsLogs || !$0.isAboutLog)
      }
    let steps = state.scene.position(of: place).map { state.scene.whole.boxes[$0].steps } ?? []
    subject.facts += steps.enumerated().map { Fact($0 == 0 ? "steps" : "", text(of: $1)) }
    return subject
  }

  /// For a run that was fitted to a trace: the node's latest span up to this step.
  private static func spanFacts(of place: Edge.End, _ state: AppState) -> [Fact] {
    guard let seen = state.history.seen, case .node = place else { return [] }
    let (name, step) = (state.name(of: place), state.moment.step)
    let mismatch = seen.mismatch.map { [Fact("no fit", $0)] } ?? []
    guard let span = seen.events.last(where: { $0.node == name && $0.step <= step }) else { return mismatch }
    let times = [span.start, span.duration].map { clockText(SimInstant(microseconds: $0.microseconds)) }
    return mismatch + [
      Fact("seen", "s\(span.step) \(span.label.isEmpty ? "attempt" : span.label): \(span.result)"),
      Fact("span", span.spanID), Fact("trace", span.traceID), Fact("real time", "\(times[0]) for \(times[1])"),
    ]
  }

  private static func text(of step: Diagram.Step) -> String {
    let key = step.lacksKey ? "no key" : step.key.map { "key \($0)" } ?? ""
    let head = [step.verb, step.object].filter { !$0.isEmpty }.joined(separator: " ")
    return [head, step.policy, key].filter { !$0.isEmpty }.joined(separator: ", ")
  }

  /// An edge through a channel without a box is two: who fills the channel, and who drains it.
  private static func subjects(of edge: DrawnEdge, _ state: AppState) -> [Subject] {
    edge.hops.flatMap { hop in
      // What a channel parks is drawn from whoever failed on it, and moved by the channel.
      var from = hop.from
      if case .channel(let channel) = hop.to, let parent = state.graph[channel].parksFor { from = .channel(parent) }
      return state.history.edges.filter { ($0.edge.from, $0.edge.to) == (from, hop.to) }.map { known in
        let name = "\(state.name(of: from)) -> \(state.name(of: hop.to))"
        var subject = Subject(name, known.edge.kind.rawValue + (known.edge.isOneWay ? " one-way" : ""))
        subject.facts = [state.moment.traffic(on: known.edge)] + known.facts
        return subject
      }
    }
  }

  func lines(width: Int) -> [StyledLine] {
    let widest = subjects.flatMap(\.facts).map { TextWidth.of($0.label, glyphs: glyphs) }.max() ?? 0
    let column = max(9, min(widest, width / 3)) + 1
    // A narrow pane needs its columns for words, not for blanks in front of them.
    let indent = width < 40 ? 2 : column
    return subjects.flatMap { subject in
      ([subject.head, subject.state].compactMap { $0 } + subject.facts.map { line($0, column) }).flatMap {
        $0.wrapped(to: width, indent: indent, glyphs: glyphs)
      }
    }
  }

  private func line(_ fact: Fact, _ column: Int) -> StyledLine {
    let padding = String(repeating: " ", count: max(1, column - TextWidth.of(fact.label, glyphs: glyphs)))
    guard let before = fact.before else {
      var line = StyledLine(fact.label + padding, Style(.muted))
      line.append(names(fact.value))
      return line
    }
    let arrow = glyphs == .unicode ? "→" : "->"
    var line = StyledLine(fact.label + padding, Style(.accent, bold: true))
    line.append(before.isEmpty ? "+ " : "\(before) \(arrow) ", Style(.muted))
    line.append(names(fact.value), Style(.accent, bold: true))
    return line
  }

  func draw(into grid: inout Grid, in outer: Rect) {
    let area = outer.cut(left: 1).1
    let all = lines(width: area.width)
    let first = min(max(0, offset), max(0, all.count - area.height))
    let shown = Array(all[first...])
    for (row, line) in shown.prefix(area.height).enumerated() {
      grid.write(line, at: Point(x: area.x, y: area.y + row), limit: area.width, glyphs: glyphs)
    }
    guard area.height > 0 else { return }
    if first > 0 { grid[area.maxX - 1, area.y] = Cell(glyphs.upArrow, Style(.accent, bold: true)) }
    if shown.count > area.height { grid[area.maxX - 1, area.maxY - 1] = Cell(glyphs.downArrow, Style(.accent)) }
  }
}

extension Fact {
  /// Lessons ask for these; otherwise the map says as much.
  fileprivate var isCounter: Bool { [.timers, .attempts, .finished].contains(key) }

  /// False for a count of nothing, and for what the line of the state has said, unless this step has changed it.
  fileprivate var isTelling: Bool {
    guard before == nil else { return true }
    if count == 0 { return reading.contains { $0.isNumber && $0 != "0" } }
    return (key, reading) != (.state, "up") && (key, reading) != (.work, "none")
  }
}

extension InspectorPane {
  struct State: PaneState {
    /// The first visible line, which counts only for the selection that it was scrolled for.
    private var scrolled: (selection: Selection, offset: Int)?

    mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      switch input {
      case .scroll(let rows):
        // The offset ends where the last line is in view.
        let count = lines(in: lab).count + 1 - lab.area(of: .inspector).height
        scrolled = (lab.selected, (cursor(in: lab).clamped(toCount: count) + rows).clamped(toCount: count))
      case .jump(let line): scrolled = (lab.selected, line)
      case .shift, .open, .click: break
      }
      return []
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { InspectorPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matches(among: lines(in: lab)) }
    func cursor(in lab: AppState) -> Int { scrolled.flatMap { $0.selection == lab.selected ? $0.offset : nil } ?? 0 }

    private func lines(in lab: AppState) -> [StyledLine] {
      InspectorPane(lab).lines(width: lab.area(of: .inspector).width - 1)
    }
  }
}
