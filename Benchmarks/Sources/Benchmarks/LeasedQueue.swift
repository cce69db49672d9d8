import Exploration
import Primitives

/// The model of `peers/queue.pml`, statement by statement: a producer, two workers that may crash, a broker that
/// delivers again what was not acknowledged, and all they share as one state.
///
/// A step and a state are what the peer's compiler makes of them. It merges a statement with the local ones that
/// follow, so that `i++` belongs to the guard before it at the broker, and `m = 0` to the acknowledgement at a worker;
/// it keeps no state within an atomic step; and it leaves out `eff`, which is only ever written.
struct LeasedQueue: Fingerprintable {
  enum Move: UInt8 {
    case producerGoesOn, producerEnds, producerPuts, producerCounts
    case firstGoesOn, firstCrashes, secondGoesOn, secondCrashes
    case brokerUp, brokerDown, brokerRedelivers
  }

  /// As the peer's macros of the same names: messages, deliveries again of each, crashes.
  struct Bounds: Equatable {
    var messages: UInt8 = 3
    var redeliveries: UInt8 = 2
    var crashes: UInt8 = 2
  }

  /// Up to eight small numbers.
  struct Bytes: Equatable {
    var word: UInt64 = 0

    subscript(position: UInt8) -> UInt8 {
      get { UInt8(truncatingIfNeeded: word >> (UInt64(position) * 8)) }
      set {
        let shift = UInt64(position) * 8
        word = word & ~(0xFF << shift) | UInt64(newValue) << shift
      }
    }
  }

  enum Place: UInt8 {
    case idle, hasTaken, marked, hasActed, crashesLate, crashesEarly, forgets
  }

  struct Worker: Equatable {
    var place = Place.idle
    var message: UInt8 = 0
  }

  enum Production: UInt8 {
    case looping, putting, counting, ended
  }

  let bounds: Bounds
  private var queue = Bytes()
  private var length: UInt8 = 0
  private var holder = Bytes()
  private var isAcknowledged = Bytes()
  private var tries = Bytes()
  private var crashes: UInt8 = 0
  private var production = Production.looping
  private var produced: UInt8 = 0
  private var first = Worker()
  private var second = Worker()
  private var looksAt: UInt8 = 0

  init(_ bounds: Bounds) { self.bounds = bounds }

  // MARK: What can happen

  /// In the order of the peer's processes.
  func forEachMove(_ take: (Move) -> Void) {
    let isFull = length == bounds.messages
    switch production {
    case .looping: take(produced < bounds.messages ? .producerGoesOn : .producerEnds)
    case .putting: if !isFull { take(.producerPuts) }
    case .counting: take(.producerCounts)
    case .ended: break
    }
    forEachMove(of: first, (.firstGoesOn, .firstCrashes), take)
    forEachMove(of: second, (.secondGoesOn, .secondCrashes), take)
    if looksAt + 1 < bounds.messages { take(.brokerUp) }
    if looksAt > 0 { take(.brokerDown) }
    let isLost = holder[looksAt] != 0 && isAcknowledged[looksAt] == 0
    if isLost, tries[looksAt] < bounds.redeliveries, !isFull { take(.brokerRedelivers) }
  }

  private func forEachMove(of worker: Worker, _ moves: (goesOn: Move, crashes: Move), _ take: (Move) -> Void) {
    switch worker.place {
    case .idle: if length > 0 { take(moves.goesOn) }
    case .hasTaken, .crashesLate, .crashesEarly, .forgets: take(moves.goesOn)
    case .marked, .hasActed:
      take(moves.goesOn)
      if crashes < bounds.crashes { take(moves.crashes) }
    }
  }

  // MARK: What it does

  mutating func make(_ move: Move) {
    switch move {
    case .producerGoesOn: production = .putting
    case .producerEnds: production = .ended
    case .producerPuts:
      put(produced)
      production = .counting
    case .producerCounts:
      produced += 1
      production = .looping
    case .firstGoesOn, .firstCrashes: first = work(first, as: 1, crashing: move == .firstCrashes)
    case .secondGoesOn, .secondCrashes: second = work(second, as: 2, crashing: move == .secondCrashes)
    case .brokerUp: looksAt += 1
    case .brokerDown: looksAt -= 1
    case .brokerRedelivers:
      tries[looksAt] += 1
      holder[looksAt] = 0
      put(looksAt)
    }
  }

  private mutating func put(_ message: UInt8) {
    queue[length] = message
    length += 1
  }

  private mutating func work(_ worker: Worker, as holderID: UInt8, crashing: Bool) -> Worker {
    var worker = worker
    switch worker.place {
    case .idle:
      worker.message = queue[0]
      queue.word >>= 8
      length -= 1
      worker.place = .hasTaken
    case .hasTaken:
      holder[worker.message] = holderID
      worker.place = .marked
    case .marked:
      worker.place = crashing ? .crashesEarly : .hasActed
    case .hasActed:
      guard !crashing else {
        worker.place = .crashesLate
        break
      }
      isAcknowledged[worker.message] = 1
      holder[worker.message] = 0
      return Worker()
    case .crashesLate, .crashesEarly:
      crashes += 1
      worker.place = .forgets
    case .forgets:
      return Worker()
    }
    return worker
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(queue.word | UInt64(length) << 56)
    fingerprinter.feed(holder.word | isAcknowledged.word << 8 * 4)
    fingerprinter.feed(tries.word)
    var places = UInt64(crashes) | UInt64(production.rawValue) << 8 | UInt64(produced) << 16 | UInt64(looksAt) << 24
    places |= UInt64(first.place.rawValue) << 32 | UInt64(first.message) << 36
    places |= UInt64(second.place.rawValue) << 40 | UInt64(second.message) << 44
    fingerprinter.feed(places)
  }
}

/// The queue for the explorer. It is one value that no two states share, so nothing can be looked up: its row is its
/// bytes, and each move is computed, as in the peer.
struct LeasedQueueSpace: StateSpace {
  let bounds: LeasedQueue.Bounds

  var start: (row: [UInt32], fingerprint: UInt64) {
    var row: [UInt32] = []
    append(LeasedQueue(bounds), to: &row)
    return (row, LeasedQueue(bounds).fingerprint)
  }

  func transitions(from row: Row, only choice: Int?, into transitions: inout [Transition<LeasedQueue.Move>]) {
    let queue = queue(in: row)
    queue.forEachMove { move in
      var next = queue
      next.make(move)
      transitions.append(Transition(move, choice: Int(move.rawValue), to: next.fingerprint))
    }
  }

  func apply(_ move: LeasedQueue.Move, to row: Row, into words: inout [UInt32]) {
    var next = queue(in: row)
    next.make(move)
    append(next, to: &words)
  }

  func marks(of row: Row) -> StateMarks { [] }
  func prepare() {}

  private func queue(in row: Row) -> LeasedQueue { UnsafeRawBufferPointer(row).loadUnaligned(as: LeasedQueue.self) }

  private func append(_ queue: LeasedQueue, to words: inout [UInt32]) {
    let start = words.count
    words += repeatElement(0, count: MemoryLayout<LeasedQueue>.stride / 4)
    words.withUnsafeMutableBytes { $0.storeBytes(of: queue, toByteOffset: start * 4, as: LeasedQueue.self) }
  }
}
