import GraphNodes
import Primitives
import ProgressGraph

/// How far apart the requests of a load may come in a search.
///
/// Some request is too late for any window of a stream job, so that is left to the faults.
struct DistanceLimits: Sendable {
  /// Indexed like `Workflow.entryPoints`.
  private let ofEntryPoints: [SimDuration]
  private let ofDefaultStart: SimDuration

  init(_ deployment: Deployment) {
    let graph = deployment.graph
    let index = GraphIndex(graph)
    let flow = index.flow()
    func steps(from handlers: [HandlerID]) -> [Step] {
      let reached = Set(flow.reached(from: handlers.map(\.index)))
      return graph.steps.filter { $0.row != nil && reached.contains($0.handler.index) }
    }
    func limit(of steps: [Step]) -> SimDuration {
      let windows = steps.compactMap(\.row?.declared).filter { graph.storage(ofRow: $0) == .job }
        .compactMap { graph.rows[$0].expires?.permille(500) }
      return windows.min().map { .milliseconds($0.microseconds / 1_000) } ?? TypedDuration.longest
    }
    let limits = graph.workflow.entryPoints.map { limit(of: steps(from: index.handlers(of: $0))) }
    ofEntryPoints = limits
    ofDefaultStart = graph.defaultEntryPoint.map { limits[$0] } ?? limit(of: graph.steps)
  }

  subscript(load: Load) -> SimDuration { load.starts.map { ofEntryPoints[$0] }.min() ?? ofDefaultStart }
}
