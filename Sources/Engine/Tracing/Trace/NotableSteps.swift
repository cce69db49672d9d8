import LabEngine
public import Results

/// Queries on a trace of up to 100,000 events. They must be cheap, as the terminal UI makes them in every frame.
extension [TraceEvent] {
  /// The nearest step after `step` (before it, unless `isAfter`) with a notable event, such as a fault or an effect.
  package func notableStep(after isAfter: Bool, _ step: Int) -> Int? {
    let position =
      isAfter
      ? indices.first { self[$0].step > step && self[$0].kind.isNotable }
      : indices.last { self[$0].step < step && self[$0].kind.isNotable }
    return position.map { self[$0].step }
  }
}

extension TraceEvent.Kind {
  /// True for the kinds of event that a user stepping through a run wants to stop at, unlike routine traffic.
  public var isNotable: Bool {
    switch self {
    case .fault, .recovery, .effect, .anomaly, .failure: true
    case .message, .timer, .log, .note: false
    }
  }
}
