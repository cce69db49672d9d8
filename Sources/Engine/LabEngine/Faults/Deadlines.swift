import MachineContract
package import Primitives

/// Observes a run under a long outage, and derives the shorter outages that would have a different outcome.
///
/// During the outage the design passes its deadlines one by one: a call makes its last attempt, a record is
/// dead-lettered, a wait times out, a timer starts new work. Outages that end between the same two deadlines leave the
/// same work undone, so the longest represents them all. It also outlasts the most deduplication windows.
package struct Deadlines: Sendable {
  /// Identifies one series of attempts: those of one call or block, or the deliveries of one record to one consumer.
  private struct Key: Equatable, Fingerprintable {
    var step: StepID?
    var channel: ChannelID?
    var consumer: NodeID?
    let root: UInt64

    init(_ update: RowUpdate) {
      root =
        update.root ^ (UInt64(update.row) << 32 ^ UInt64(UInt32(bitPattern: update.state))).fingerprint
        &+ UInt64(update.age.microseconds)
    }

    init(_ unit: WorkUnit, _ step: StepID) { (self.step, root) = (step, unit.root) }
    init(deadlineOf step: StepID, _ unit: WorkUnit) { (self.step, root) = (step, ~unit.root) }
    init(_ record: StoredTrigger) { (channel, consumer, root) = (record.channel, record.consumer, record.root) }

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(root)
      fingerprinter.feed(step?.index ?? -1)
      fingerprinter.feed(channel?.index ?? -1)
      fingerprinter.feed(consumer?.index ?? -1)
    }
  }

  private struct Work: Hashable {
    let handler: HandlerID
    let root: UInt64
  }

  private struct Attempts {
    var number = 0
    /// The start time of the latest attempt. `previous` is the start time of the attempt before it.
    var last = SimInstant.start
    var previous = SimInstant.start
    /// The time at which the latest attempt failed; nil while that attempt is in progress.
    var failedAt: SimInstant?
    /// True once this call or delivery has used up its attempts, and an upstream retry has started it again.
    var hasRunOut = false
    /// Of a block, whose attempts have no event of their own: the number of the next one, and its earliest start.
    var next: (number: Int, start: SimInstant)?

    var hasFailedAgain: Bool { failedAt != nil && number > 1 }
    var isExhausted: Bool { hasFailedAgain && !hasRunOut }
  }

  /// A time range in which an outage can end so that the design just meets one of its deadlines.
  private struct Window {
    let start: SimInstant
    let end: SimInstant
  }

  private var positions = LookupTable<Key, Int>()
  private var attempts: [Attempts] = []
  private var windows: [Window] = []
  /// The series of attempts that reached their retry limit and were then started again by an upstream retry.
  private var exhausted: [Attempts] = []
  private var passed = LookupTable<Key, Bool>()
  /// The work that has been killed at its `max_runtime`, each with the position in `windows` of its latest repetition.
  private var killed: [Work: Int?] = [:]
  /// How many kills between the first and the last gave no length.
  package private(set) var omittedKills = 0
  /// The steps of stream jobs that found a window closed. That shows only after the outage, and so gives no instant.
  package private(set) var lateSteps: [StepID] = []
  /// The time of the latest failure or passed deadline.
  private var lastEvent: SimInstant
  /// True once the recovery has begun, which no outage lasts into.
  private var isOver = false
  private var hasFailedBlock = false

  /// An event less than this long after a missed deadline counts as a reaction to it, not as a new deadline.
  private static let reaction = SimDuration.milliseconds(50)

  init(from start: SimInstant) { lastEvent = start }

  mutating func observe(_ observation: WorkObservation, at now: SimInstant) {
    guard !isOver else { return }
    switch observation {
    case .recovery(let event): isOver = event == .began
    case .called(let unit, let step, _, let number): begin(attempt: number, of: Key(unit, step), at: now)
    case .delivered(let record, let number): begin(attempt: number, of: Key(record), at: now)
    case .callFailed(let unit, let step, _, _): fail(Key(unit, step), at: now)
    case .leaseExpired(let record), .parked(let record), .dropped(let record): fail(Key(record), at: now)
    case .answered(let unit, let step, _): succeed(Key(unit, step))
    case .acknowledged(let record): succeed(Key(record))
    case .timedOut(let unit, let step): pass(Key(unit, step), at: now)
    case .effect(let effect): pass(Key(effect.unit, effect.step), at: now)
    case .row(let event):
      if event.outcome == .wrote { pass(Key(event.unit, event.step), at: now) }
      if event.outcome == .expired, !lateSteps.contains(event.step) { lateSteps.append(event.step) }
    case .rowUpdated(let update): if update.age > .zero { pass(Key(update), at: now) }
    case .expired(let record): pass(Key(record), at: now)
    case .failed(let unit, _, .killed): kill(unit, at: now)
    case .outputAborted, .missed, .lock(_, .expired): pass(nil, at: now)
    case .control(let unit, let step, let event): observe(event, of: step, unit, at: now)
    case .performed(let unit, let step): if hasFailedBlock { succeed(Key(unit, step)) }
    case .retrying(let unit, let step, let number):
      if hasFailedBlock, let position = positions[Key(unit, step)] { attempts[position].next = (number, now) }
    case .arrived, .attached, .accepted, .began, .ended, .replayed, .chose, .finished, .checkpointed,
      .rewound, .failed, .strandFailed, .aborted, .compensating, .waiting, .signalled, .signalTaken,
      .deduplicated, .outdated, .read, .replied, .replyIgnored, .stored, .started, .due, .suspended, .checkpointStored,
      .storedAgain, .passedOver, .client, .lock, .secondStart:
      break
    }
  }

  private mutating func observe(_ event: ControlEvent, of step: StepID, _ unit: WorkUnit, at now: SimInstant) {
    switch event {
    case .deadlinePassed: pass(Key(deadlineOf: step, unit), at: now)
    case .blockFailed(let inner, _):
      hasFailedBlock = true
      let key = Key(unit, step)
      if inner == step { pass(key, at: now) }
      let position = position(of: key)
      let retry = attempts[position].next.take()
      // To save an attempt, an outage has to end before the step that fails in it begins.
      let innerStart = inner == step ? nil : positions[Key(unit, inner)].map { attempts[$0].last }
      begin(attempt: retry?.number ?? 1, of: key, at: innerStart ?? retry?.start ?? now)
      fail(key, at: now)
    case .branched, .caught, .interrupted, .restarted, .resultLost: break
    }
  }

  /// When the deadlines passed, other than those of single attempts. In order.
  package var instants: [SimInstant] { windows.map(\.end).sorted() }

  /// The outage durations worth trying: each ends just before one of the design's deadlines. Shortest first.
  package func lengths(shorterThan length: SimDuration, from start: SimInstant) -> [SimDuration] {
    // Of the series that upstream retries begin, the first and the last count: they can overlap, and end differently.
    let last = exhausted + attempts.filter(\.hasFailedAgain)
    return Self.lengths(in: windows + last.map { Window(start: $0.previous, end: $0.last) }, length, start)
  }

  /// The outage durations that last through every attempt of a call, but end before its last attempt times out.
  package func lengthsOfAllAttempts(shorterThan length: SimDuration, from start: SimInstant) -> [SimDuration] {
    let all = (exhausted + attempts.filter(\.isExhausted)).map { attempts in
      let end = attempts.failedAt ?? attempts.last
      return Window(start: attempts.last + SimDuration(microseconds: (end - attempts.last).microseconds / 2), end: end)
    }
    return Self.lengths(in: all, length, start)
  }

  /// The fewest outage durations such that one ends inside each time window. Each is as round a number as possible.
  private static func lengths(in all: [Window], _ length: SimDuration, _ start: SimInstant) -> [SimDuration] {
    var open: [(low: SimDuration, high: SimDuration)] = []
    for window in all.sorted(by: { ($0.end, $0.start) < ($1.end, $1.start) }) {
      let (low, high) = (max(.zero, window.start - start), window.end - start)
      guard high - low > .milliseconds(1), high < length else { continue }
      if let last = open.last, last.high - low > .milliseconds(1) {
        open[open.count - 1].low = max(last.low, low)
      } else {
        open.append((low, high))
      }
    }
    return open.map { SimDuration.roundest(above: $0.low, below: $0.high) }
  }

  private mutating func position(of key: Key) -> Int {
    let position = positions.value(for: key, default: attempts.count)
    if position == attempts.count { attempts.append(Attempts()) }
    return position
  }

  private mutating func begin(attempt number: Int, of key: Key, at now: SimInstant) {
    let position = position(of: key)
    if number < attempts[position].number, attempts[position].isExhausted {
      exhausted.append(attempts[position])
      attempts[position].hasRunOut = true
    }
    attempts[position].previous = attempts[position].last
    (attempts[position].number, attempts[position].last, attempts[position].failedAt) = (number, now, nil)
  }

  private mutating func fail(_ key: Key, at now: SimInstant) {
    attempts[position(of: key)].failedAt = now
    lastEvent = now
  }

  private mutating func succeed(_ key: Key) {
    if let position = positions[key] { attempts[position].number = 0 }
  }

  /// Work that is killed in each attempt passes one deadline again and again. As with other failed attempts, only the
  /// first and the last count.
  private mutating func kill(_ unit: WorkUnit, at now: SimInstant) {
    let next = windows.count
    pass(nil, at: now)
    guard windows.count > next else { return }
    let work = Work(handler: unit.handler, root: unit.root)
    switch killed[work] {
    case nil: killed[work] = .some(nil)
    case .some(nil): killed[work] = next
    case .some(let latest?):
      windows[latest] = windows.removeLast()
      omittedKills += 1
    }
  }

  private mutating func pass(_ key: Key?, at now: SimInstant) {
    if let key, passed.updateValue(true, forKey: key) != nil { return }
    let quiet = now - lastEvent
    if quiet > Self.reaction {
      windows.append(Window(start: now + SimDuration(microseconds: quiet.microseconds / -4), end: now))
    }
    lastEvent = now
  }
}

extension SimDuration {
  private static let roundSteps: [SimDuration] =
    [240, 24, 6, 1].map(hours) + [600, 60, 10, 1].map(seconds) + [100, 10, 1].map(milliseconds)

  /// The roundest duration strictly between the bounds: the largest multiple of the largest time unit that has one.
  package static func roundest(above low: SimDuration, below high: SimDuration) -> SimDuration {
    let multiples = roundSteps.lazy.map { $0 * ((high.microseconds - 1) / $0.microseconds) }
    return multiples.first { $0 > low } ?? high
  }
}
