import LabEngine
import LabGraph
import Primitives
import Reporting
import Results
import Screen
import Stepping

/// The trace of the branch, or those lines of it that match; what is still to come is dim. The present step is kept in
/// the middle.
struct EventsPane {
  private let events: [TraceEvent]
  /// Positions of the events that are listed; nil for all of them.
  private let listed: [Int]?
  private let step: Int
  private let names: MachineNames
  private let requestNames: RequestNames
  private let query: EventQuery
  private let glyphs: GlyphSet
  /// Whether a recorded span stands for an event; nil unless the run was fitted to a trace.
  private let isSeen: ((TraceEvent) -> Bool)?

  init(_ state: AppState) {
    let all = state.history.events
    events = state.hidesFuture ? Array(all.prefix { $0.step <= state.moment.step }) : all
    step = state.moment.step
    names = state.machineNames
    requestNames = state.digest.requestNames
    query = state.query
    glyphs = state.glyphs
    isSeen = state.history.seen.map { [graph = state.graph] seen in { seen.shows($0, in: graph) } }
    let (events, query) = (events, query)
    listed =
      state.showsMatchesOnly
      ? events.indices.filter { query.matches(events[$0]) }
      : state.followedRoot.map { root in events.indices.filter { events[$0].root == root } }
        ?? (state.showsLogs || !state.find.isEmpty ? nil : state.digest.eventsOfDesign)
  }

  private var count: Int { listed?.count ?? events.count }
  private func event(_ line: Int) -> TraceEvent { events[listed?[line] ?? line] }

  /// The last line that has happened; nil before the first.
  private var present: Int? { (0..<count).lastOfPrefix { event($0).step <= step } }

  private func line(_ position: Int, _ actorWidth: Int, _ timeWidth: Int, mark: String) -> StyledLine {
    let event = event(position)
    let isPast = event.step <= step
    let faded = Style(.muted, dim: true)
    let number = String(event.step)
    let stepWidth = String(events.last?.step ?? 0).count
    let column = String(repeating: " ", count: max(0, stepWidth - number.count)) + number
    var line = StyledLine(query.matches(event) ? "/" : " ", Style(.accent, bold: true))
    if let isSeen {
      line.append(isSeen(event) ? mark : String(repeating: " ", count: mark.count), isPast ? Style(.accent) : faded)
    }
    line.append(event.kind.glyph(glyphs) + " ", isPast ? event.kind.style : faded)
    let time = clockText(event.time)
    line.append(
      column + String(repeating: " ", count: 2 + max(0, timeWidth - time.count)) + time + "  ",
      isPast ? Style(.muted) : faded)
    line.append(
      TextWidth.padded(
        TextWidth.cut(names(event.actor), to: actorWidth, glyphs: glyphs), to: actorWidth, glyphs: glyphs) + "  ",
      isPast ? Style(.title) : faded)
    line.append(names(requestNames.naming(event).text), isPast ? event.kind.style : faded)
    return line
  }

  func draw(into grid: inout Grid, in area: Rect) {
    guard count > 0 else {
      let words = events.isEmpty ? "nothing has happened" : "no event matches"
      return grid.write(note: words, in: area, glyphs: glyphs)
    }
    // Only the visible lines are composed: a long run has tens of thousands.
    let first = ScrolledList.offset(count: count, cursor: present ?? 0, height: area.height)
    let visible = first..<min(count, first + area.height)
    let actors = visible.map { TextWidth.of(names(event($0).actor), glyphs: glyphs) }
    let actorWidth = min(max(10, actors.max() ?? 0), max(10, area.width / 3))
    // No time of the run is wider than the last one, or than the last before an hour.
    let end = events.last?.time ?? .start
    let timeWidth = max(clockText(end).count, clockText(min(end, .start + .seconds(3_599))).count)
    let list = ScrolledList(
      visible.map { line($0, actorWidth, timeWidth, mark: area.width < 60 ? "s " : "seen ") },
      cursor: present.flatMap { visible.contains($0) ? $0 - first : nil })
    list.draw(into: &grid, in: area, glyphs: glyphs)
    grid.markOverflow(of: area, above: first > 0, below: visible.upperBound < count, glyphs: glyphs)
  }
}

extension EventsPane {
  struct State: PaneState {
    func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      let (events, step) = (lab.history.events, lab.moment.step)
      switch input {
      case .scroll(let rows):
        let others =
          rows < 0
          ? Array(events.prefix { $0.step < step }.suffix(-rows).reversed())
          : Array(events.drop { $0.step <= step }.prefix(rows))
        return [.seek(others.last?.step ?? (rows < 0 ? 0 : nil))]
      case .jump(let target): return [.seek(target)]
      case .open: return events.last { $0.step <= step }?.place.map { [.select(.place($0))] } ?? []
      case .shift, .click: return []
      }
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { EventsPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matchingSteps }
    func cursor(in lab: AppState) -> Int { lab.moment.step }
  }
}
