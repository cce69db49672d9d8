package import ProgressGraph

/// The events by which a trace shows each fault.
extension TraceEvent.Verb {
  package var begunFault: FaultKeyword? { Self.beginnings[self] }
  package var endedFault: FaultKeyword? { Self.endings[self] }

  /// A deploy shows as an outage and a crash, and as itself only where it changes code. A reordering shows as a delay.
  private static let beginnings: [Self: FaultKeyword] = [
    .crashed: .crash, .wiped: .crash, .paused: .pause, .refusing: .down, .slowed: .slow, .clockAhead: .skew,
    .poisoned: .poison, .codeChanged: .deploy, .severed: .partition, .dropped: .drop, .duplicated: .duplicate,
    .storingTwice: .duplicate, .delayed: .delay, .heldBack: .delay, .resultLost: .drop,
  ]
  private static let endings: [Self: FaultKeyword] = [
    .restarted: .crash, .resumed: .pause, .accepting: .down, .spedUp: .slow, .clockBack: .skew, .healed: .partition,
  ]

  /// False if that fault cannot have made this event.
  package func mayBegin(_ fault: FaultKeyword?) -> Bool {
    // These have one event each, which no other fault makes.
    let distinct: [FaultKeyword?] = [.pause, .slow, .skew, .poison, .partition]
    return begunFault == fault || !distinct.contains(begunFault) && !distinct.contains(fault)
  }
}
