import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// The events of a trace by verb, for questions about which parts of a design did what.
package struct TraceIndex {
  private let events: [TraceEvent]
  private let positions: [TraceEvent.Verb: [Int]]

  package init(_ events: [TraceEvent]) {
    self.events = events
    positions = Dictionary(grouping: events.indices) { events[$0].verb }
  }

  package func count(of verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)? = nil) -> Int {
    select(verbs, where: fits) { $0.verb }.count
  }

  package func lastTime(of verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> SimInstant? {
    select(verbs, where: fits) { $0.time }.max()
  }

  package func steps(_ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> [StepID] {
    eachOnce(select(verbs, where: fits) { $0.site })
  }

  package func nodes(_ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?) -> [NodeID] {
    eachOnce(select(verbs, where: fits) { if case .node(let node) = $0.place { node } else { nil } })
  }

  /// The nodes that have this event more than once for one request.
  package func nodes(repeating verb: TraceEvent.Verb) -> [NodeID] {
    var roots: [Edge.End?: Set<UInt64?>] = [:]
    return nodes([verb]) { !roots[$0.place, default: []].insert($0.root).inserted }
  }

  package func channels(_ verbs: [TraceEvent.Verb]) -> [ChannelID] {
    eachOnce(select(verbs, where: nil) { if case .channel(let channel) = $0.place { channel } else { nil } })
  }

  package var hasCompensation: Bool { events.contains { $0.detail == .compensation } }

  /// Takes one verb after the other, and the events of each in the order of the trace.
  private func select<Value>(
    _ verbs: [TraceEvent.Verb], where fits: ((TraceEvent) -> Bool)?, _ value: (TraceEvent) -> Value?
  ) -> [Value] {
    var values: [Value] = []
    for verb in verbs {
      for position in positions[verb] ?? [] where fits?(events[position]) ?? true {
        if let value = value(events[position]) { values.append(value) }
      }
    }
    return values
  }
}
