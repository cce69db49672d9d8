import Primitives

/// When something is due.
struct Turn: Comparable, Sendable {
  var instant: SimInstant
  /// Breaks ties: of two things due at one instant the one scheduled first comes first.
  let sequence: UInt64

  /// Later than all that is scheduled.
  static var never: Turn { Turn(instant: .distantFuture, sequence: .max) }

  static func < (left: Turn, right: Turn) -> Bool {
    left.instant != right.instant ? left.instant < right.instant : left.sequence < right.sequence
  }
}

/// What a simulator will do, and when.
struct Due<Content: Sendable>: Sendable {
  var turn: Turn
  let content: Content

  init(instant: SimInstant, sequence: UInt64, content: Content) {
    turn = Turn(instant: instant, sequence: sequence)
    self.content = content
  }

  func precedes(_ other: Due) -> Bool { turn < other.turn }

  func later(by distance: SimDuration) -> Due {
    var due = self
    due.turn.instant = turn.instant + distance
    return due
  }
}

/// What is due, earliest first.
///
/// A binary heap would do, but most entries would pass through all its levels. So three sorted lists take the common
/// cases. Which of the four holds an entry decides nothing but the speed.
struct Schedule<Content: Sendable>: Sendable {
  private enum Source { case heap, ascending, foreseen }

  /// A few entries that are due soon, latest first.
  private var soon: [Due<Content>] = []
  private var soonEnds = SimInstant.start
  /// Entries that came in the order in which they are due, as timeouts of one length do.
  private var ascending = Deque<Due<Content>>()
  /// What was known from the start, earliest first. Copies share it, since only `foreseenTaken` changes.
  private var foreseen: [Due<Content>] = []
  private var foreseenTaken = 0
  private var heap: [Due<Content>] = []
  /// The earliest entry outside `soon`.
  private var later = (turn: Turn.never, source: Source.heap)
  /// The earliest of all.
  private var earliest = Turn.never

  /// Nil where nothing is due.
  var first: Turn? { @inline(__always) get { isEmpty ? nil : earliest } }

  var isEmpty: Bool { @inline(__always) get { earliest.sequence == Turn.never.sequence } }
  var count: Int { soon.count + ascending.count + foreseen.count - foreseenTaken + heap.count }

  /// Everything in the order in which it is due. O(n log n).
  var inOrder: [Due<Content>] { unordered.sorted { $0.precedes($1) } }

  private var unordered: [Due<Content>] {
    var all: [Due<Content>] = []
    all.reserveCapacity(count)
    for due in soon.reversed() { all.append(due) }
    for due in foreseen[foreseenTaken...] { all.append(due) }
    for due in heap { all.append(due) }
    for due in ascending { all.append(due) }
    return all
  }

  /// Adds many at once: costs a sort, and nothing when others come and go.
  mutating func foresee(_ dues: [Due<Content>]) { replaceAll(with: unordered + dues) }

  mutating func insert(_ due: Due<Content>) {
    if due.turn < earliest { earliest = due.turn }
    if due.turn.instant <= soonEnds, soon.count < 32 { return insertSoon(due) }
    let isAscending = ascending.isEmpty || ascending[ascending.count - 1].precedes(due)
    if isAscending { ascending.append(due) } else { push(due) }
    if due.turn < later.turn { later = (due.turn, isAscending ? .ascending : .heap) }
  }

  @inline(__always)
  mutating func popFirst() -> Due<Content>? {
    guard !isEmpty else { return nil }
    let due = earliest == later.turn ? popLater() : soon.removeLast()
    earliest = soon.isEmpty ? later.turn : min(later.turn, soon[soon.count - 1].turn)
    soonEnds = due.turn.instant + .milliseconds(50)
    return due
  }

  /// Takes out what is meant, in the order in which it was due. O(n log n).
  mutating func remove(where isMeant: (Due<Content>) -> Bool) -> [Due<Content>] {
    var (taken, kept): ([Due<Content>], [Due<Content>]) = ([], [])
    for due in unordered { if isMeant(due) { taken.append(due) } else { kept.append(due) } }
    if !taken.isEmpty { replaceAll(with: kept) }
    return taken.sorted { $0.precedes($1) }
  }

  /// Moves everything to another instant. O(n log n).
  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    replaceAll(with: unordered.map { Due(instant: instant($0), sequence: $0.turn.sequence, content: $0.content) })
  }

  private mutating func replaceAll(with dues: [Due<Content>]) {
    self = Schedule()
    foreseen = dues.sorted { $0.precedes($1) }
    findLater()
    earliest = later.turn
  }

  @inline(__always)
  private mutating func insertSoon(_ due: Due<Content>) {
    var hole = soon.count
    soon.append(due)
    guard hole > 0, soon[hole - 1].precedes(due) else { return }
    var soon = soon.mutableSpan
    while hole > 0, soon[hole - 1].precedes(due) {
      soon[hole] = soon[hole - 1]
      hole -= 1
    }
    soon[hole] = due
  }

  private mutating func popLater() -> Due<Content> {
    defer { findLater() }
    switch later.source {
    case .heap: return popHeap()
    case .ascending: return ascending.removeFirst()
    case .foreseen:
      foreseenTaken += 1
      return foreseen[foreseenTaken - 1]
    }
  }

  @inline(__always)
  private mutating func findLater() {
    later = (heap.isEmpty ? .never : heap[0].turn, .heap)
    if !ascending.isEmpty, ascending[0].turn < later.turn { later = (ascending[0].turn, .ascending) }
    if foreseenTaken < foreseen.count, foreseen[foreseenTaken].turn < later.turn {
      later = (foreseen[foreseenTaken].turn, .foreseen)
    }
  }

  private mutating func push(_ due: Due<Content>) {
    heap.append(due)
    var heap = heap.mutableSpan
    var hole = heap.count - 1
    while hole > 0, due.precedes(heap[(hole - 1) / 2]) {
      heap[hole] = heap[(hole - 1) / 2]
      hole = (hole - 1) / 2
    }
    heap[hole] = due
  }

  private mutating func popHeap() -> Due<Content> {
    let (first, last) = (heap[0], heap.removeLast())
    guard !heap.isEmpty else { return first }
    var heap = heap.mutableSpan
    var hole = 0
    while case var child = 2 &* hole &+ 1, child < heap.count {
      if child &+ 1 < heap.count, heap[child &+ 1].turn < heap[child].turn { child &+= 1 }
      guard heap[child].turn < last.turn else { break }
      heap[hole] = heap[child]
      hole = child
    }
    heap[hole] = last
    return first
  }
}
