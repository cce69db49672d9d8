import Checking
import Explaining
import LabEngine
import Primitives
public import ProgressGraph
public import Results
public import Tracing

/// The recorded trace that a branch was fitted to. It belongs to the saved run, so a stored session does not keep it.
extension LabSession {
  /// Ties the present branch to the spans of a trace.
  public mutating func mark(_ seen: SeenRun) {
    seenRuns[point.branch] = seen.placed(in: branches[point.branch].attempts)
  }

  /// The spans of the present branch. One that has left a fitted branch has those of the steps that they share.
  var seen: SeenRun? {
    if let own = seenRuns[point.branch] { return own }
    var (branch, shared) = (point.branch, Int.max)
    while let origin = branches[branch].origin {
      (branch, shared) = (origin.branch, min(shared, origin.step))
      if let run = seenRuns[branch] { return SeenRun(events: run.events.filter { $0.step <= shared }, mismatch: nil) }
    }
    return nil
  }
}

extension SeenRun {
  /// True if a span stands for this event of the run.
  public func shows(_ event: TraceEvent, in graph: Graph) -> Bool {
    events.contains { seen in
      guard seen.step == event.step else { return false }
      if seen.label.isEmpty { return event.beginsWork && event.place.map(graph.name) == seen.node }
      guard let site = event.site, site.index < graph.steps.count, Self.tries.contains(event.verb) else { return false }
      return graph[site].label == seen.label && graph[graph[graph[site].handler].node].name == seen.node
    }
  }

  private static let tries: [TraceEvent.Verb] = [
    .called, .sent, .published, .wrote, .movedRow, .did, .deduplicated, .outdated, .foundRow, .missedRow, .readTable,
  ]
}
