import Primitives

/// The clocks that drive background activity, such as heartbeats: one per group of machines, and one for all ungrouped
/// machines. A fault or recovery anywhere keeps the clock of the ungrouped machines running.
///
/// A large graph has thousands of clocks. Nearly all have only routine activity, and are stopped while the run waits
/// for foreground work. Those are "parked": one addition stops them all, so their number does not slow an action.
struct BackgroundClocks<Content: Sendable>: Sendable {
  private enum Status: Equatable {
    /// The clock has no background timer scheduled.
    case idle
    /// The clock was modified, and must be put back into the sorted queue for its new status.
    case changed
    case disturbed
    case quiet
    /// The clock is stopped with all undisturbed clocks. It has yet to be charged their shared stop time beyond
    /// `since`.
    case parked(since: SimDuration)
  }

  private struct Entry: Comparable {
    /// The time and tie-break order of the clock's first scheduled item, minus `standstill` if the clock is parked.
    let turn: Turn
    let clock: Int

    static func < (left: Entry, right: Entry) -> Bool { left.turn < right.turn }
  }

  /// All background clocks. Clock 0 belongs to the machines that are in no group.
  private var stored: [BackgroundClock<Content>]
  private var statuses: [Status]
  private var changed: [Int] = []
  /// One queue of clocks for each status, sorted by the time of each clock's first scheduled item.
  private var disturbed = Deque<Entry>()
  private var quiet = Deque<Entry>()
  private var parked = Deque<Entry>()
  /// The total time for which the parked clocks (those with only routine activity) have been stopped together.
  private var standstill = SimDuration.zero
  /// The index of each machine's background clock.
  private let clockOfMachine: [UInt16]

  /// How long background activity runs after a fault if no machines are grouped: longer than any election timeout.
  private static var usualSettlingTime: SimDuration { .milliseconds(500) }

  init(_ groups: [BackgroundGroup], machineCount: Int) {
    let longest = groups.map { $0.settlingTime }.max() ?? Self.usualSettlingTime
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
    @inline(__always) _modify {
      dequeue(clock)
      yield &stored[clock]
    }
  }

  func clock(of machine: MachineID) -> Int { Int(clockOfMachine[machine.index]) }

  @inline(never)
  mutating func insert(_ due: Due<Content>, of machine: MachineID) { self[clock(of: machine)].insert(due) }

  @inline(never)
  mutating func disturb(_ machine: MachineID, at instant: SimInstant) {
    self[0].disturb(at: instant)
    self[clock(of: machine)].disturb(at: instant)
  }

  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    for clock in indices { self[clock].move(instant) }
  }

  // MARK: Next item

  /// A quick test: false means that no background clock has anything due at or before `instant`.
  @inline(__always)
  func mayBeDue(by instant: SimInstant) -> Bool {
    !changed.isEmpty || !disturbed.isEmpty && disturbed[0].turn.instant <= instant
      || !quiet.isEmpty && quiet[0].turn.instant <= instant || !parked.isEmpty && turn(ofParked: 0).instant <= instant
  }

  /// The first background timer that is due before `next`, the next foreground work, and its clock. A clock
  /// with only routine activity is stopped until that work instead of being returned.
  @inline(__always)
  mutating func first(before next: Turn?, now: SimInstant) -> (clock: Int, turn: Turn)? {
    if let next, !mayBeDue(by: next.instant) { return nil }
    return findFirst(before: next, now: now)
  }

  @inline(never)
  private mutating func findFirst(before next: Turn?, now: SimInstant) -> (clock: Int, turn: Turn)? {
    guard let next else {
      enqueueChanged()
      return disturbed.first.map { ($0.clock, $0.turn) }
    }
    // Background clocks do not stop for work that is scheduled at the end of time, since that wait would never end.
    let gap = next.instant > now && next.instant < .distantFuture ? next.instant - now : nil
    if !parked.isEmpty { stopParked(before: next, now: now, for: gap) }
    if !changed.isEmpty { enqueueChanged() }
    while let gap, !quiet.isEmpty, quiet[0].turn < next {
      let clock = quiet.remove(at: 0).clock
      while let first = stored[clock].first, first < next {
        // After a jump to the horizon, the clock is days behind.
        stored[clock].stop(for: gap * max(1, (next.instant - first.instant).microseconds / gap.microseconds))
      }
      statuses[clock] = .parked(since: standstill)
      parked.insertInOrder(entry(of: clock, since: standstill))
    }
    var earliest = disturbed.first
    if let other = quiet.first { earliest = min(earliest ?? other, other) }
    return earliest.flatMap { $0.turn < next ? ($0.clock, $0.turn) : nil }
  }

  /// Delays all parked clocks by `gap` in one addition, after unparking each clock that needs a different delay.
  private mutating func stopParked(before next: Turn, now: SimInstant, for gap: SimDuration?) {
    while !parked.isEmpty, case let first = turn(ofParked: 0), first < next {
      if let gap, first.instant > now {
        while turn(ofParked: parked.count - 1) > next { dequeue(parked[parked.count - 1].clock) }
        standstill = standstill + gap
        return
      }
      dequeue(parked[0].clock)
    }
  }

  @inline(__always)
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
