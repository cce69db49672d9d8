import Primitives

/// The workers of a durable node with a `concurrency`. A run occupies one only while it spends processing time.
struct WorkerPool: Equatable, Sendable {
  struct Job: Equatable, Sendable {
    /// Of its unit.
    let serial: UInt32
    /// Names it in the load metrics.
    let ticket: UInt32
    let time: DurationRange
  }

  /// Nil for a node that has no pool.
  private let size: Int?
  private(set) var busy = 0
  /// Oldest first.
  private var queue = Deque<Job>()

  init(size: Int?) { self.size = size }

  var isLimited: Bool { size != nil }
  var isFull: Bool { busy == size }
  var waiting: Int { queue.count }
  /// No job waits for an idle worker.
  var isConsistent: Bool { queue.isEmpty || isFull }

  /// Takes a worker; false if all are busy.
  mutating func acquire() -> Bool {
    guard !isFull else { return false }
    if isLimited { busy += 1 }
    return true
  }

  /// Frees a worker, or hands it to the oldest job and returns that.
  mutating func release() -> Job? {
    guard queue.isEmpty else { return queue.removeFirst() }
    if isLimited { busy -= 1 }
    return nil
  }

  mutating func enqueue(_ job: Job) { queue.append(job) }

  /// Removes a unit's job from the queue; nil if it is not waiting.
  mutating func cancel(_ serial: UInt32) -> Job? {
    queue.firstIndex { $0.serial == serial }.map { queue.remove(at: $0) }
  }
}

extension WorkerPool: Fingerprintable {
  /// Left out: tickets, and `busy`, which follows from the units.
  func feed(into fingerprinter: inout Fingerprinter) {
    for job in queue { fingerprinter.feed(~UInt64(job.serial)) }
  }
}
