public import Primitives

/// Machines whose background activity belongs together, as that of the replicas of one log does: what disturbs one of
/// them concerns the others, and nobody else.
public struct BackgroundGroup: Equatable, Sendable {
  /// Their numbers.
  public var machines: Range<Int>
  /// How long their background activity runs on after a disturbance whether or not work is due: longer than whatever of
  /// it gets them going again takes, such as an election time-out or the end of a session.
  public var settlingTime: SimDuration

  public init(machines: Range<Int>, settlingTime: SimDuration) {
    self.machines = machines
    self.settlingTime = settlingTime
  }
}

/// The background activity of a group, by a clock of its own: while nothing disturbs the group the clock stands still
/// wherever work is waited for, as if the quiet stretch had been longer or shorter.
struct BackgroundClock<Content: Sendable>: Sendable {
  let settlingTime: SimDuration
  /// By the clock itself, which is behind by `standstill`: to stop it moves nothing.
  private var schedule = Schedule<Content>()
  /// How long it has stood still so far.
  private var standstill = SimDuration.zero
  /// When a machine or link last failed or came back, or a replica saw a new epoch.
  private(set) var lastDisturbance = SimInstant(microseconds: -.max)

  init(settlingTime: SimDuration) { self.settlingTime = settlingTime }

  /// Nothing is due, or only what an undisturbed group does for ever.
  var isQuiet: Bool {
    guard let next = first else { return true }
    return next.instant > lastDisturbance + settlingTime
  }

  /// Nil where nothing is due.
  var first: Turn? {
    guard var turn = schedule.first else { return nil }
    turn.instant = turn.instant + standstill
    return turn
  }

  /// Everything in the order in which it is due. O(n log n).
  var inOrder: [Due<Content>] { schedule.inOrder.map { $0.later(by: standstill) } }

  mutating func disturb(at instant: SimInstant) { lastDisturbance = instant }

  mutating func insert(_ due: Due<Content>) { schedule.insert(due.later(by: .zero - standstill)) }

  mutating func popFirst() -> Due<Content>? { schedule.popFirst()?.later(by: standstill) }

  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    let standstill = standstill
    schedule.move { instant($0.later(by: standstill)) + (.zero - standstill) }
  }

  mutating func remove(where isMeant: (Due<Content>) -> Bool) {
    let standstill = standstill
    _ = schedule.remove { isMeant($0.later(by: standstill)) }
  }

  /// Stands still from now until work is due.
  mutating func stop(from now: SimInstant, until instant: SimInstant) { standstill = standstill + (instant - now) }
}

/// Every group's clock, and one for all machines of no group, which anything disturbs.
struct BackgroundClocks<Content: Sendable>: Sendable {
  /// The first one is that of no group.
  private(set) var clocks: [BackgroundClock<Content>]
  /// When the first piece of background activity of each clock is due. Before every action somebody asks all clocks,
  /// and a large graph has hundreds: this much of them lies side by side.
  private var firsts: [SimInstant]
  /// Indexed by machine.
  private let clockOfMachine: [UInt16]

  /// Longer than any election time-out of machines about which nothing else is said.
  private static var usualSettlingTime: SimDuration { .milliseconds(500) }

  init(_ groups: [BackgroundGroup], machineCount: Int) {
    let longest = groups.map(\.settlingTime).max() ?? Self.usualSettlingTime
    clocks = [BackgroundClock(settlingTime: longest)] + groups.map { BackgroundClock(settlingTime: $0.settlingTime) }
    firsts = Array(repeating: .distantFuture, count: clocks.count)
    var clockOfMachine = Array(repeating: 0 as UInt16, count: machineCount)
    for (position, group) in groups.enumerated() {
      for machine in group.machines { clockOfMachine[machine] = UInt16(position + 1) }
    }
    self.clockOfMachine = clockOfMachine
  }

  subscript(clock: Int) -> BackgroundClock<Content> {
    _read { yield clocks[clock] }
    _modify {
      defer { firsts[clock] = clocks[clock].first?.instant ?? .distantFuture }
      yield &clocks[clock]
    }
  }

  var indices: Range<Int> { clocks.indices }

  /// False where this clock has nothing due before or at an instant.
  func mayBeDue(_ clock: Int, by instant: SimInstant) -> Bool { firsts[clock] <= instant }

  func clock(of machine: MachineID) -> Int { Int(clockOfMachine[machine.index]) }

  /// What a group sends to somebody of none is part of what it does.
  func clock(from sender: MachineID, to receiver: MachineID) -> Int {
    let own = clock(of: receiver)
    return own == 0 ? clock(of: sender) : own
  }

  mutating func disturb(_ machine: MachineID, at instant: SimInstant) {
    clocks[0].disturb(at: instant)
    clocks[clock(of: machine)].disturb(at: instant)
  }

  mutating func move(_ instant: (Due<Content>) -> SimInstant) {
    for clock in indices { self[clock].move(instant) }
  }
}
