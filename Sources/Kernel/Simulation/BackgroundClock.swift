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

  mutating func stop(for length: SimDuration) { standstill = standstill + length }
}
