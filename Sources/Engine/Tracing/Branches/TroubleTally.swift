import LabEngine
package import ProgressGraph
package import Results

/// What last went wrong at each place: the first thing that somebody asks of one that is not well.
package struct TroubleTally: Sendable {
  /// By place: positions in the trace, the latest last.
  private var positions: [Edge.End: [Int]] = [:]
  /// How many lines of the trace have been looked at.
  private var seen = 0

  /// More would push everything else out of sight.
  private static let most = 3

  /// - Parameter events: those of one step. Of several at one place the first counts.
  mutating func record(_ events: [TraceEvent]) {
    for offset in events.indices where events[offset].kind.isTrouble {
      guard let owner = events[offset].place else { continue }
      let known = positions[owner, default: []]
      if let last = known.last, last >= seen { continue }
      positions[owner] = known.suffix(Self.most - 1) + [seen + offset]
    }
    seen += events.count
  }

  /// The latest first.
  package func latest(at place: Edge.End, in trace: [TraceEvent]) -> [TraceEvent] {
    (positions[place] ?? []).reversed().map { trace[$0] }
  }
}

extension TraceEvent.Kind {
  fileprivate var isTrouble: Bool {
    switch self {
    case .fault, .anomaly, .failure: true
    case .recovery, .effect, .message, .timer, .log, .note: false
    }
  }
}
