import LabEngine
public import Results
import Tracing

/// The events that occur in only one of two runs, regardless of their timing.
public struct TraceDifference: Equatable, Sendable {
  /// The effects, faults and failures that only the old run has, in trace order.
  public let onlyOld: [TraceEvent]
  public let onlyNew: [TraceEvent]

  private struct Identity: Hashable {
    let lane: TraceEvent.Lane
    let verb: TraceEvent.Verb
    let subject: TraceEvent.Subject?
    let key: String?

    init(_ event: TraceEvent) { (lane, verb, subject, key) = (event.lane, event.verb, event.subject, event.key) }
  }

  public init(from old: [TraceEvent], to new: [TraceEvent]) {
    (onlyOld, onlyNew) = (Self.events(of: old, beyond: new), Self.events(of: new, beyond: old))
  }

  private static func events(of trace: [TraceEvent], beyond other: [TraceEvent]) -> [TraceEvent] {
    var unmatched: [Identity: Int] = [:]
    for event in other where event.kind.isNotable { unmatched[Identity(event), default: 0] += 1 }
    return trace.filter(\.kind.isNotable).filter { event in
      unmatched[Identity(event), default: 0] -= 1
      return unmatched[Identity(event), default: 0] < 0
    }
  }
}
