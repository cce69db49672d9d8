import GraphFile
import MachineContract
package import Primitives
import ProgressGraph
package import Results

/// Where in its file each line of a trace has its reason.
package struct TracePlaces {
  private let loaded: LoadedGraph
  private var lines: QuotedLines

  package init(_ loaded: LoadedGraph) {
    self.loaded = loaded
    lines = QuotedLines(source: loaded.decoded.source)
  }

  package mutating func located(_ trace: [TraceEvent]) -> [TraceEvent] {
    trace.map { event in
      var event = event
      event.span = span(of: event)
      return event
    }
  }

  private mutating func span(of event: TraceEvent) -> SourceSpan? {
    guard let graph = loaded.graph else { return nil }
    let sources = loaded.decoded.sources
    // Steps that a deployment adds stand behind those of the file, and nowhere in it.
    if let site = event.site, site.index < graph.steps.count { return lines.span(sources.span(of: site)) }
    switch event.place {
    case .node(let node): return lines.span(sources.span(of: node))
    case .channel(let channel): return lines.span(sources.span(of: channel))
    case nil: return nil
    }
  }
}

extension WorkObservation {
  /// The step that it is about; nil where it is about a unit or a trigger as a whole.
  package var step: StepID? {
    switch self {
    case .began(_, let step), .performed(_, let step), .ended(_, let step), .replayed(_, let step),
      .chose(_, let step, _, _), .strandFailed(_, let step, _), .retrying(_, let step, _), .waiting(_, let step),
      .timedOut(_, let step), .signalTaken(_, let step, _), .deduplicated(_, let step), .outdated(_, let step),
      .read(_, let step, _, _), .called(_, let step, _, _), .answered(_, let step, _), .callFailed(_, let step, _, _):
      step
    case .failed(_, let step, _): step
    case .effect(let effect): effect.step
    case .row(let event): event.step
    case .arrived, .accepted, .finished, .checkpointed, .rewound, .aborted, .attached, .compensating, .signalled,
      .replied, .replyIgnored, .stored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started,
      .due, .missed, .suspended, .checkpointStored, .outputAborted, .storedAgain, .passedOver, .lock:
      nil
    }
  }
}
