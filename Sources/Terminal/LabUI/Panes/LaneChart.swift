import LabEngine
import Primitives
import ProgressGraph
import Results
import Stepping
import Tracing

/// The messages of a branch as a Lamport diagram, before anything is drawn: a lane for each place, a row for each step
/// at which something is seen, and for each message the track by which it goes down from the row that sent it to the
/// row where it ended.
///
/// Steps at which nothing is seen have no row. Follows from the branch alone, so it is made once for each.
struct LaneChart: Sendable {
  struct Row: Equatable, Sendable {
    var step: RunStep
    /// Set on a row of its own in front of a step that only time led to: how long nothing happened.
    var idle: SimDuration?
  }

  /// The way of one message. Rows and lanes are positions.
  struct Course: Sendable {
    /// A position in the traffic's passages.
    var passage: Int
    var from: Int
    var to: Int
    var start = 0
    /// Nil while it is under way.
    var end: Int?
    /// Beside the receiver's lane, on the sender's side, counted from that lane; nil where too many are on their way.
    var track: Int?
    var goesRight: Bool { from < to }
    /// The gap beside the receiver's lane in which it goes down: gap `n` is between lanes `n` and `n + 1`.
    var gap: Int { goesRight ? to - 1 : to }
  }

  /// Something that happened at a place.
  struct Mark: Sendable {
    /// A position in the trace.
    var event: Int
    var lane: Int
    var row = 0
  }

  let lanes: [Edge.End]
  private(set) var rows: [Row] = []
  /// In the order in which they begin.
  private(set) var courses: [Course]
  private(set) var marks: [Mark]
  /// By gap: how many tracks there are beside the lane at its left, and beside the one at its right.
  private(set) var tracks: [(left: Int, right: Int)]

  /// Longer than messages and disks take by themselves: only a timer or the next trigger ends such a pause.
  private static let idleTime = SimDuration.milliseconds(100)
  private static let mostTracks = 4

  /// - Parameters:
  ///   - places: those that have a lane in any case, in the order of the file.
  ///   - isWanted: false for messages that are left out.
  ///   - place: where an event happened; nil leaves it out.
  init(
    _ history: LabHistory, places: [Edge.End], isWanted: (Passage) -> Bool = { _ in true },
    place: (TraceEvent) -> Edge.End?
  ) {
    let passages = history.traffic.passages
    let wanted = passages.indices.filter { isWanted(passages[$0]) }
    // Who speaks first stands first: most arrows then point to the right.
    var lanes: [Edge.End] = []
    var laneOf: [Edge.End: Int] = [:]
    let speakers = wanted.flatMap { [passages[$0].from, passages[$0].to] }
    for lane in speakers + places + history.events.compactMap(place) where laneOf[lane] == nil {
      laneOf[lane] = lanes.count
      lanes.append(lane)
    }
    self.lanes = lanes
    tracks = lanes.dropLast().map { _ in (0, 0) }
    courses = wanted.compactMap { position in
      guard let from = laneOf[passages[position].from], let to = laneOf[passages[position].to] else { return nil }
      return Course(passage: position, from: from, to: to)
    }
    marks = Self.marks(history.events) { place($0).flatMap { laneOf[$0] } }
    placeRows(history)
    placeTracks()
  }

  /// Of several things that happened at a place in one step, the one that matters most.
  private static func marks(_ events: [TraceEvent], lane: (TraceEvent) -> Int?) -> [Mark] {
    var marks: [Mark] = []
    for (position, event) in events.enumerated() {
      guard let weight = event.kind.weight, let lane = lane(event) else { continue }
      let sameStep = marks.indices.reversed().prefix { events[marks[$0].event].step == event.step }
      guard let rival = sameStep.first(where: { marks[$0].lane == lane }) else {
        marks.append(Mark(event: position, lane: lane))
        continue
      }
      if weight > events[marks[rival].event].kind.weight ?? 0 { marks[rival].event = position }
    }
    return marks
  }

  /// The last row at or before a step; nil before the first.
  func row(at step: Int) -> Int? { rows.indices.lastOfPrefix { rows[$0].step.number <= step } }

  // MARK: Rows

  /// What takes room in a row. An arrival comes first, what it leads to after it.
  private enum Item {
    case arrival(Int)
    case mark(Int)
    case sending(Int)
    var rank: Int {
      switch self {
      case .arrival: 0
      case .mark: 1
      case .sending: 2
      }
    }
  }

  private mutating func placeRows(_ history: LabHistory) {
    var items: [(step: RunStep, item: Item)] = []
    for (position, course) in courses.enumerated() {
      let passage = history.traffic.passages[course.passage]
      items.append((passage.sent, .sending(position)))
      if let ended = passage.ended { items.append((ended, .arrival(position))) }
    }
    for (position, mark) in marks.enumerated() {
      let event = history.events[mark.event]
      items.append((RunStep(event.step, at: event.time), .mark(position)))
    }
    let order = items.indices.sorted {
      (items[$0].step.number, items[$0].item.rank, $0) < (items[$1].step.number, items[$1].item.rank, $1)
    }
    // Of the present step: for each of its rows the half lanes that are taken.
    var taken: [[ClosedRange<Int>]] = []
    for (step, item) in order.lazy.map({ items[$0] }) {
      if rows.last?.step.number != step.number {
        if let last = rows.last, step.time - last.step.time >= Self.idleTime {
          rows.append(Row(step: last.step, idle: step.time - last.step.time))
        }
        taken = []
      }
      let extent = extent(of: item)
      let row = taken.firstIndex { !$0.contains { $0.overlaps(extent) } } ?? taken.count
      if row == taken.count {
        taken.append([])
        rows.append(Row(step: step))
      }
      taken[row].append(extent)
      place(item, in: rows.count - taken.count + row)
    }
  }

  private mutating func place(_ item: Item, in row: Int) {
    switch item {
    case .arrival(let course): courses[course].end = row
    case .mark(let mark): marks[mark].row = row
    case .sending(let course): courses[course].start = row
    }
  }

  /// In half lanes: lane `n` is at `2n`, the gap behind it at `2n + 1`.
  private func extent(of item: Item) -> ClosedRange<Int> {
    switch item {
    case .arrival(let position):
      let gap = 2 * courses[position].gap + 1
      return gap...gap
    case .mark(let position): return 2 * marks[position].lane...2 * marks[position].lane + 1
    case .sending(let position):
      let course = courses[position]
      return 2 * min(course.from, course.to) + 1...2 * max(course.from, course.to) - 1
    }
  }

  // MARK: Tracks

  private mutating func placeTracks() {
    courses.sort { ($0.start, $0.passage) < ($1.start, $1.passage) }
    /// By gap and side: the last row in which each track is taken.
    var taken = tracks.map { _ in (left: [Int](), right: [Int]()) }
    for position in courses.indices {
      let course = courses[position]
      let end = course.end ?? rows.count
      let track =
        course.goesRight
        ? Self.take(&taken[course.gap].right, from: course.start, to: end)
        : Self.take(&taken[course.gap].left, from: course.start, to: end)
      courses[position].track = track
    }
    tracks = taken.map { ($0.left.count, $0.right.count) }
  }

  private static func take(_ tracks: inout [Int], from start: Int, to end: Int) -> Int? {
    if let free = tracks.firstIndex(where: { $0 < start }) {
      tracks[free] = end
      return free
    }
    guard tracks.count < mostTracks else { return nil }
    tracks.append(end)
    return tracks.count - 1
  }
}

extension TraceEvent.Kind {
  /// Nil for what an arrow says already.
  fileprivate var weight: Int? {
    switch self {
    case .anomaly: 5
    case .fault: 4
    case .effect: 3
    case .recovery, .failure: 2
    case .log: 1
    case .message, .timer, .note: nil
    }
  }
}

extension Range<Int> {
  /// The last index that satisfies a predicate, by binary search. The predicate must hold for a prefix of the range.
  func lastOfPrefix(where isInPrefix: (Int) -> Bool) -> Int? {
    var (low, high) = (lowerBound, upperBound)
    while low < high {
      let middle = (low + high) / 2
      if isInPrefix(middle) { low = middle + 1 } else { high = middle }
    }
    return low > lowerBound ? low - 1 : nil
  }
}
