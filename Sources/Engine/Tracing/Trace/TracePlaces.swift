import GraphFile
package import LabEngine
import MachineContract
import Primitives
import ProgressGraph
package import Results

/// Where in its file each line of a trace has its reason.
package struct TracePlaces {
  private struct Place: Hashable {
    let step: StepID?
    let actor: Edge.End?
  }

  private let loaded: LoadedGraph
  private var lines: QuotedLines
  /// The spans found so far, since a long trace has thousands of events at each place. For lookup only.
  private var spans: [Place: SourceSpan] = [:]

  package init(_ loaded: LoadedGraph) {
    self.loaded = loaded
    lines = QuotedLines(source: loaded.decoded.source)
  }

  package mutating func located(_ trace: [TraceEvent]) -> [TraceEvent] {
    var trace = trace
    for position in trace.indices { trace[position].span = span(of: trace[position]) }
    return trace
  }

  private mutating func span(of event: TraceEvent) -> SourceSpan? {
    let place = Place(step: event.site, actor: event.place)
    if let known = spans[place] { return known }
    spans[place] = span(of: place)
    return spans[place]
  }

  private mutating func span(of place: Place) -> SourceSpan? {
    guard let graph = loaded.graph else { return nil }
    let sources = loaded.decoded.sources
    // Steps that a deployment adds stand behind those of the file, and nowhere in it.
    if let step = place.step, step.index < graph.steps.count { return lines.span(sources.span(of: step)) }
    switch place.actor {
    case .node(let node): return lines.span(sources.span(of: node))
    case .channel(let channel): return lines.span(sources.span(of: channel))
    case nil: return nil
    }
  }
}
