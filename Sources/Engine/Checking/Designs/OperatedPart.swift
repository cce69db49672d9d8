import LabEngine
import Primitives
package import ProgressGraph
import Tracing

/// Something that a team has to deploy, watch or maintain for a design. The raw value is the key in JSON.
package enum OperatedPart: String, CaseIterable, Sendable {
  case services, streamJobs, workflowJournals, queues, topics, deadLetterQueues, tables, outboxes, timers, locks
  case keyStores, undoSteps

  package func count(in graph: Graph) -> Int {
    let index = GraphIndex(graph)
    let channels = graph.channelIDs.filter { index.channels(parkingIn: $0).isEmpty }.map { graph[$0] }
    let own = graph.nodes.filter { $0.kind != .client && $0.kind != .external }
    func nodes(withStep isWanted: (StepID) -> Bool) -> [Node] {
      own.filter { $0.handlers.flatMap(graph.allSteps(of:)).contains(where: isWanted) }
    }
    switch self {
    case .services: return own.count { $0.kind != .stream }
    case .streamJobs: return own.count { $0.kind == .stream }
    case .workflowJournals: return own.count { $0.work == .durable }
    case .queues: return channels.count { $0.kind == .queue }
    case .topics: return channels.count { $0.kind == .topic }
    case .deadLetterQueues: return graph.channels.count - channels.count
    case .tables: return channels.count { $0.kind == .table }
    case .outboxes: return nodes(withStep: graph.isRelayed).count
    case .timers: return own.flatMap(\.handlers).count { graph[$0].isFiredByTimer }
    case .locks: return own.count { $0.serial != nil }
    case .undoSteps: return max(graph.steps.count { $0.undo != nil }, graph.expectations.compensatedBy.count)
    case .keyStores:
      let keyed = nodes { step in
        if case .transaction(_, let dedup) = graph[step].verb { return dedup }
        return graph[step].verb.ownEffect != nil && graph[step].verb.key != nil
      }
      return Set(keyed + own.filter { $0.work == .idempotent || $0.work == .transactional }).count
    }
  }
}
