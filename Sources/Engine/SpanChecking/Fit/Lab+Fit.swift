import GraphNodes
public import LabEngine
import Primitives
public import ProgressGraph
public import Results
public import Tracing

/// From a recorded trace to a saved run (docs/lab.md#a-recorded-trace).
extension Lab {
  /// Searches for the run with the fewest faults that has every attempt and try of a trace.
  ///
  /// - Parameters:
  ///   - code: a run that fits and shows this anomaly is preferred, even if it needs more faults.
  ///   - triesPairs: false to stop after the single faults.
  ///   - pace: asked before each run.
  /// - Returns: the run that fits, else the closest one. It is nil if `pace` stops the search before any run fits.
  public static func fit(
    _ seen: SeenTrace, showing code: AnomalyCode?, in loaded: LoadedGraph, _ options: RunOptions, triesPairs: Bool,
    pace: () -> Pace
  ) -> (fit: SpanReport.Fit, run: RunFile?) {
    var fit = SpanReport.Fit()
    guard let graph = loaded.graph else { return (fit, nil) }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let outline = TraceOutline(seen, in: deployment.graph)
    var search = FitSearch(outline, showing: code, in: deployment, seed: options.seed)
    search.run(triesPairs: triesPairs, pace: pace)
    fit.isExhaustive = search.isExhaustive && !outline.isCut
    let all = search.best
    guard let best = all.first, best.differences == 0 || !search.isStopped else { return (fit, nil) }
    let mismatch = best.mismatch
    fit.mismatch = mismatch?.clause
    if mismatch == nil { fit.faults = all.map { $0.plan.faults.map(\.text) } }
    guard var run = record(loaded, best.plan, options) else { return (fit, nil) }
    let events = best.seenEvents
    run.seen = SeenRun(events: events, mismatch: fit.mismatch)
    let (step, node) = mismatch.map { ($0.step, $0.node) } ?? best.anomaly ?? (events.last?.step ?? 0, nil)
    let name = node.map { deployment.graph[$0].name } ?? events.last { $0.step <= step }?.node
    run.view = RunFile.View(
      step: min(step, run.actions.count), branches: [], screen: name.map { ["select=\($0)"] } ?? [])
    return (fit, run)
  }
}

extension FitCandidate {
  fileprivate var seenEvents: [SeenRun.Event] {
    let graph = match.outline.graph
    let steps = AttemptSteps(match.entries, in: graph)
    let events = zip(match.outline.events, match.entryOfEvent).compactMap { event, position -> SeenRun.Event? in
      // An attempt that is only inferred from the spans below it has no span.
      guard let position, !event.spanID.isEmpty else { return nil }
      var seen = SeenRun.Event(match.entries[position], result: event.result.word, in: graph)
      seen.nth = steps[seen].firstIndex(of: seen.step).map { $0 + 1 }
      (seen.traceID, seen.spanID) = (event.traceID, event.spanID)
      (seen.start, seen.duration) = (event.start, event.duration)
      return seen
    }
    return events.sorted { $0.step < $1.step }
  }

  /// The first difference between the trace and the run, and the step up to which the two agree.
  fileprivate var mismatch: (clause: String, step: Int, node: NodeID?)? {
    let outline = match.outline
    let lacking = outline.events.indices.filter { match.entryOfEvent[$0] == nil }
    // A different result spreads to every caller, so the deepest one tells most. Parents come first.
    guard let event = lacking.first(where: { !outline.isPossible[$0] }) ?? lacking.first ?? missing.last else {
      guard differences > 0, let entry = unseen.first.map({ match.entries[$0] }) else { return nil }
      return ("no span shows that \(outline.clause(for: entry.step, at: entry.node))", entry.shownAt, entry.node)
    }
    let parent = outline.events[event].parent.flatMap { (0..<event).contains($0) ? $0 : nil }
    let siblings = (parent.map { outline.children[$0] } ?? outline.tops).filter { $0 <= event }
    let before = siblings.compactMap { match.entryOfEvent[$0] }.map { match.entries[$0].end.step }.max()
    let step = before ?? parent.flatMap { match.entryOfEvent[$0] }.map { match.entries[$0].shownAt } ?? 0
    return (outline.clause(for: event), step, outline.node(of: event) ?? parent.flatMap(outline.node))
  }
}

extension SeenTrace.Result {
  fileprivate var word: String {
    switch self {
    case .succeeded: "succeeded"
    case .failed: "failed"
    case .timedOut: "timed out"
    case .unknown: "unknown"
    }
  }
}
