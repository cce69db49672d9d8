import Primitives

/// When something is due.
struct Turn: Comparable, Sendable {
  var instant: SimInstant
  /// Breaks ties: of two things due at one instant the one scheduled first comes first. Unique in a schedule.
  let sequence: UInt64

  /// Later than all that is scheduled.
  static var never: Turn { Turn(instant: .distantFuture, sequence: .max) }

  /// Both fields as one number, which compares in two instructions.
  @inline(__always)
  private var rank: Int128 { Int128(instant.microseconds) << 64 | Int128(sequence) }

  @inline(__always)
  static func < (left: Turn, right: Turn) -> Bool {
    left.rank < right.rank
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
/// A binary heap would do, but most entries would pass through all its levels. So sorted lists take the common cases.
/// Where an entry is kept decides nothing but the speed.
struct Schedule<Content: Sendable>: Sendable {
  private enum Source {
    case heap, foreseen
    case queue(UInt8)
  }

  /// A few entries, latest first: those that are due soon, and all of a small schedule.
  private var soon: [Due<Content>] = []
  private var soonEnds = SimInstant.start
  /// Each has entries that came in the order in which they are due, as timeouts of one length do.
  private var queues: [Deque<Due<Content>>] = []
  /// What was known from the start, earliest first. Copies share it, since only `foreseenTaken` changes.
  private var foreseen: [Due<Content>] = []
  private var foreseenTaken = 0
  private var heap: [Due<Content>] = []
  /// The earliest entry outside `soon`.
  private var later = (turn: Turn.never, source: Source.heap)
  /// The earliest of all.
  private var earliest = Turn.never

  private static var mostSoon: Int { 48 }
  /// While `soon` has fewer entries, it also takes late ones.
  private static var fewSoon: Int { 20 }
  private static var mostQueues: Int { 6 }

  /// Nil where nothing is due.
  var first: Turn? { @inline(__always) get { isEmpty ? nil : earliest } }

  var isEmpty: Bool { @inline(__always) get { earliest.sequence == Turn.never.sequence } }
  var count: Int { queues.reduce(soon.count + foreseen.count - foreseenTaken + heap.count) { $0 + $1.count } }

  /// Everything in the order in which it is due. O(n log n).
  var inOrder: [Due<Content>] { unordered.sorted { $0.precedes($1) } }

  private var unordered: [Due<Content>] {
    var all: [Due<Content>] = []
    all.reserveCapacity(count)
    for due in soon.reversed() { all.append(due) }
    for due in foreseen[foreseenTaken...] { all.append(due) }
    for due in heap { all.append(due) }
    for queue in queues { for due in queue { all.append(due) } }
    return all
  }

  /// Adds many at once: costs a sort, and nothing when others come and go.
  mutating func foresee(_ dues: consuming [Due<Content>]) {
    dues += unordered
    replaceAll(with: consume dues)
  }

  @inline(__always)
  mutating func insert(_ due: Due<Content>) {
    if due.turn < earliest { earliest = due.turn }
    if due.turn.instant <= soonEnds, soon.count < Self.mostSoon { insertSoon(due) } else { insertLater(due) }
  }

  @inline(__always)
  mutating func popFirst() -> Due<Content>? {
    guard !isEmpty else { return nil }
    let due = earliest.sequence == later.turn.sequence ? popLater() : soon.removeLast()
    earliest = later.turn
    if let next = soon.last?.turn, next < earliest { earliest = next }
    soonEnds = due.turn.instant + .milliseconds(50)
    return due
  }

  /// Takes out what is meant, in the order in which it was due. O(n log n).
  mutating func remove(where isMeant: (Due<Content>) -> Bool) -> [Due<Content>] {
    var all = unordered
    let kept = all.partition(by: isMeant)
    guard kept < all.count else { return [] }
    let taken = all[kept...].sorted { $0.precedes($1) }
    all.removeLast(taken.count)
    replaceAll(with: consume all)
    return taken
  }

  /// Moves everything to another instant. O(n log n).
  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    replaceAll(with: unordered.map { Due(instant: instant($0), sequence: $0.turn.sequence, content: $0.content) })
  }

  private mutating func replaceAll(with dues: consuming [Due<Content>]) {
    dues.sort { $0.precedes($1) }
    self = Schedule()
    foreseen = dues
    findLater()
    earliest = later.turn
  }

  @inline(never)
  private mutating func insertSoon(_ due: Due<Content>) {
    var hole = soon.count
    if soon.capacity == 0 { soon.reserveCapacity(Self.fewSoon) }
    soon.append(due)
    guard hole > 0, soon[hole - 1].precedes(due) else { return }
    repeat {
      soon[hole] = soon[hole &- 1]
      hole &-= 1
    } while hole > 0 && soon[hole &- 1].precedes(due)
    soon[hole] = due
  }

  @inline(never)
  private mutating func insertLater(_ due: Due<Content>) {
    var queue = 0
    while queue < queues.count, let last = queues[queue].last?.turn, due.turn < last { queue &+= 1 }
    if queue == queues.count {
      if soon.count < Self.fewSoon { return insertSoon(due) }
      if queue < Self.mostQueues { queues.append(Deque()) }
    }
    if queue < queues.count { queues[queue].append(due) } else { push(due) }
    if due.turn < later.turn { later = (due.turn, queue < queues.count ? .queue(UInt8(queue)) : .heap) }
  }

  @inline(never)
  private mutating func popLater() -> Due<Content> {
    let due: Due<Content>
    switch later.source {
    case .heap: due = popHeap()
    case .queue(let queue): due = queues[Int(queue)].removeFirst()
    case .foreseen:
      due = foreseen[foreseenTaken]
      foreseenTaken &+= 1
    }
    findLater()
    return due
  }

  @inline(__always)
  private mutating func findLater() {
    var found = (turn: heap.isEmpty ? .never : heap[0].turn, source: Source.heap)
    for queue in queues.indices where !queues[queue].isEmpty && queues[queue][0].turn < found.turn {
      found = (queues[queue][0].turn, .queue(UInt8(truncatingIfNeeded: queue)))
    }
    if foreseenTaken < foreseen.count, foreseen[foreseenTaken].turn < found.turn {
      found = (foreseen[foreseenTaken].turn, .foreseen)
    }
    later = found
  }

  private mutating func push(_ due: Due<Content>) {
    heap.append(due)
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
