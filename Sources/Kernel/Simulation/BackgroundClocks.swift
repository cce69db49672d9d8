import Primitives

/// One clock per group, and one for all ungrouped machines, which every disturbance affects.
///
/// A large graph has thousands of clocks, nearly all of them quiet and stopped before every piece of work. Those are
/// parked: one addition stops them all, so the cost of an action does not depend on their number.
struct BackgroundClocks<Content: Sendable>: Sendable {
  private enum Status: Equatable {
    /// The clock has no scheduled item.
    case idle
    /// The clock was modified, and is in none of the sorted queues of clocks.
    case changed
    case disturbed
    case quiet
    /// The clock is stopped with all quiet clocks. Their shared stop time beyond `since` is not yet applied to it.
    case parked(since: SimDuration)
  }

  private struct Entry: Comparable {
    /// The time and order of the clock's first item; for a parked (stopped) clock, minus the shared `standstill`.
    let turn: Turn
    let clock: Int

    static func < (left: Entry, right: Entry) -> Bool { left.turn < right.turn }
  }

  /// Clock 0 belongs to the ungrouped machines.
  private var stored: [BackgroundClock<Content>]
  private var statuses: [Status]
  private var changed: [Int] = []
  /// The clocks of each status, earliest first.
  private var disturbed = Deque<Entry>()
  private var quiet = Deque<Entry>()
  private var parked = Deque<Entry>()
  /// The total time for which the quiet clocks have been stopped together.
  private var standstill = SimDuration.zero
  /// Indexed by machine.
  private let clockOfMachine: [UInt16]

  /// The recovery time allowed after a disturbance if no machines are grouped: longer than any election timeout.
  private static var usualSettlingTime: SimDuration { .milliseconds(500) }

  init(_ groups: [BackgroundGroup], machineCount: Int) {
    let longest = groups.map(\.settlingTime).max() ?? Self.usualSettlingTime
    stored = [BackgroundClock(settlingTime: longest)] + groups.map { BackgroundClock(settlingTime: $0.settlingTime) }
    statuses = Array(repeating: .idle, count: stored.count)
    var clockOfMachine = Array(repeating: 0 as UInt16, count: machineCount)
    for (position, group) in groups.enumerated() {
      for machine in group.machines { clockOfMachine[machine] = UInt16(position + 1) }
    }
    self.clockOfMachine = clockOfMachine
  }

  var indices: Range<Int> { stored.indices }
  var clocks: [BackgroundClock<Content>] { indices.map { self[$0] } }

  subscript(clock: Int) -> BackgroundClock<Content> {
    get {
      var current = stored[clock]
      if case .parked(let since) = statuses[clock] { current.stop(for: standstill - since) }
      return current
    }
    _modify {
      dequeue(clock)
      yield &stored[clock]
    }
  }

  func clock(of machine: MachineID) -> Int { Int(clockOfMachine[machine.index]) }

  /// A message's clock: the receiver's, or the sender's if the receiver is ungrouped.
  func clock(from sender: MachineID, to receiver: MachineID) -> Int {
    let own = clock(of: receiver)
    return own == 0 ? clock(of: sender) : own
  }

  mutating func disturb(_ machine: MachineID, at instant: SimInstant) {
    self[0].disturb(at: instant)
    self[clock(of: machine)].disturb(at: instant)
  }

  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    for clock in indices { self[clock].move(instant) }
  }

  // MARK: Next item

  /// False if no clock has anything due at or before an instant.
  func mayBeDue(by instant: SimInstant) -> Bool {
    !changed.isEmpty || !disturbed.isEmpty && disturbed[0].turn.instant <= instant
      || !quiet.isEmpty && quiet[0].turn.instant <= instant || !parked.isEmpty && turn(ofParked: 0).instant <= instant
  }

  /// The first background item due before the next piece of work, and its clock. A quiet clock with such an item is
  /// stopped until that work instead.
  mutating func first(before next: Turn?, now: SimInstant) -> (clock: Int, turn: Turn)? {
    guard let next else {
      enqueueChanged()
      return disturbed.first.map { ($0.clock, $0.turn) }
    }
    guard mayBeDue(by: next.instant) else { return nil }
    // Clocks do not stop for work at the end of time, since that wait would never end.
    let gap = next.instant > now && next.instant < .distantFuture ? next.instant - now : nil
    stopParked(before: next, now: now, for: gap)
    enqueueChanged()
    while let gap, !quiet.isEmpty, quiet[0].turn < next {
      let clock = quiet.remove(at: 0).clock
      while let first = stored[clock].first, first < next { stored[clock].stop(for: gap) }
      statuses[clock] = .parked(since: standstill)
      parked.insertInOrder(entry(of: clock, since: standstill))
    }
    var earliest = disturbed.first
    if let other = quiet.first { earliest = min(earliest ?? other, other) }
    return earliest.flatMap { $0.turn < next ? ($0.clock, $0.turn) : nil }
  }

  /// Stops all quiet clocks with one addition, after taking out each that would not stop exactly once.
  private mutating func stopParked(before next: Turn, now: SimInstant, for gap: SimDuration?) {
    while !parked.isEmpty, turn(ofParked: 0) < next, gap == nil || turn(ofParked: 0).instant <= now {
      dequeue(parked[0].clock)
    }
    guard let gap, !parked.isEmpty, turn(ofParked: 0) < next else { return }
    while turn(ofParked: parked.count - 1) > next { dequeue(parked[parked.count - 1].clock) }
    standstill = standstill + gap
  }

  private func turn(ofParked position: Int) -> Turn {
    Turn(instant: parked[position].turn.instant + standstill, sequence: parked[position].turn.sequence)
  }

  private func entry(of clock: Int, since: SimDuration = .zero) -> Entry {
    guard var turn = stored[clock].first else { preconditionFailure("only a clock with something due is in a queue") }
    turn.instant = turn.instant + (.zero - since)
    return Entry(turn: turn, clock: clock)
  }

  private mutating func dequeue(_ clock: Int) {
    switch statuses[clock] {
    case .changed: return
    case .idle: break
    case .disturbed: disturbed.remove(at: disturbed.rank(of: entry(of: clock)))
    case .quiet: quiet.remove(at: quiet.rank(of: entry(of: clock)))
    case .parked(let since):
      parked.remove(at: parked.rank(of: entry(of: clock, since: since)))
      stored[clock].stop(for: standstill - since)
    }
    statuses[clock] = .changed
    changed.append(clock)
  }

  private mutating func enqueueChanged() {
    while let clock = changed.popLast() {
      if stored[clock].first == nil {
        statuses[clock] = .idle
      } else if stored[clock].isQuiet {
        statuses[clock] = .quiet
        quiet.insertInOrder(entry(of: clock))
      } else {
        statuses[clock] = .disturbed
        disturbed.insertInOrder(entry(of: clock))
      }
    }
  }
}
