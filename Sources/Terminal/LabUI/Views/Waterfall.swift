import LabEngine
import Primitives
import ProgressGraph
import Results
import Tracing

/// One request as a tree of the handlers and channels that worked on it, with their attempts over time.
struct Waterfall: Sendable {
  /// A step of the run with its time.
  struct Moment: Sendable {
    let step: Int
    let time: SimInstant
  }

  /// An attempt, or a record's time in a channel.
  struct Bar: Sendable {
    let start: Moment
    var end: Moment
    /// True if the run ends before it does.
    var isOpen = false
    var hasFailed = false
  }

  struct Mark: Sendable {
    /// From weak to strong: in one cell the stronger hides the weaker.
    enum Kind: Comparable, CaseIterable, Sendable { case effect, timeout, failure, fault, repeated }
    let kind: Kind
    let at: Moment
  }

  /// A few words about a row, such as `charge twice`.
  struct Note: Sendable {
    /// `damage` is a result that the design must not have; `trouble` may be overcome.
    enum Weight: Comparable, Sendable { case plain, trouble, damage }
    /// A later note on the same topic replaces an earlier one.
    let topic: String
    var text: String
    var weight: Weight
  }

  struct Row: Sendable {
    let place: Edge.End
    let handler: HandlerID?
    let parent: Int?
    let depth: Int
    let name: String
    var attempts = 0
    var bars: [Bar] = []
    var marks: [Mark] = []
    var notes: [Note] = []

    var weight: Note.Weight { notes.map(\.weight).max() ?? .plain }
  }

  /// The trigger's name, such as `web-1`.
  let name: String
  let start: SimInstant
  /// When the first node makes its call, if the work of others begins with that; else `start`.
  let asked: SimInstant
  private(set) var end: SimInstant
  /// Each row is followed by the rows that it started. The first is where the request began.
  private(set) var rows: [Row] = []

  /// The first of the rows with the worst note.
  var worstRow: Int {
    let worst = rows.map(\.weight).max()
    return rows.firstIndex { $0.weight == worst } ?? 0
  }

  init(
    _ request: RunDigest.Request, in trace: [TraceEvent], _ attempts: RunAttempts, guarded: Set<String>, _ graph: Graph
  ) {
    let first = request.events[0]
    (name, start, end) = (trace[first].key ?? trace[first].actor, trace[first].time, trace[first].time)
    let handover = request.events.first { trace[$0].verb == .called || trace[$0].place != trace[first].place }
    asked = handover.flatMap { trace[$0].verb == .called ? trace[$0].time : nil } ?? start
    var reader = WaterfallReader(of: request.root, in: attempts, graph: graph, guarded: guarded)
    for index in request.events { reader.read(trace[index], at: index) }
    reader.addAttempts()
    let found = reader.rows
    var waiting = Array(found.indices.filter { found[$0].parent == nil }.reversed())
    while let next = waiting.popLast() {
      rows.append(found[next])
      waiting += found.indices.filter { found[$0].parent == next }.reversed()
    }
    end = rows.flatMap { $0.bars.map(\.end.time) + $0.marks.map(\.at.time) }.max() ?? start
    for index in rows.indices { conclude(index) }
  }

  private mutating func conclude(_ index: Int) {
    let row = rows[index]
    if let bar = row.bars.last, bar.isOpen {
      rows[index].bars[row.bars.count - 1].end = Moment(step: bar.end.step, time: end)
      rows[index].notes.append(Note(topic: "", text: "unfinished", weight: .trouble))
    }
    if row.bars.isEmpty { rows[index].notes.append(Note(topic: "", text: "never started", weight: .trouble)) }
    if row.attempts > 1 { rows[index].notes.append(Note(topic: "", text: "\(row.attempts) attempts", weight: .plain)) }
    let notes = rows[index].notes
    rows[index].notes = [Note.Weight.damage, .trouble, .plain].flatMap { weight in notes.filter { $0.weight == weight }
    }
  }
}
