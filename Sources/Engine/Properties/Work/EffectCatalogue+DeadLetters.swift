import Primitives
import ProgressGraph

/// Who deals with work that has failed: an operator, or the design itself.
extension EffectCatalogue {
  /// True for a queue that nobody reads, and whose owner starts the work again.
  func isOperatorQueue(_ id: ChannelID) -> Bool {
    graph[id].redrive != nil && graph[id].keepsUnread && index.consumers(of: id).isEmpty
      && index.subscribers(of: id).isEmpty
  }

  /// True if some dead-letter queue has a consumer.
  var hasReadDeadLetters: Bool {
    graph.channelIDs.contains { !index.channels(parkingIn: $0).isEmpty && !index.recipients(of: $0).isEmpty }
  }

  /// The steps on declared rows in this handler, and in those that its calls and messages start.
  func declaredRowSteps(below handler: HandlerID) -> [StepID] {
    guard !graph.rows.isEmpty else { return [] }
    var handlers = [handler]
    var next = 0
    while next < handlers.count {
      for receiver in index.steps(of: handlers[next]).flatMap(index.receivers(of:)) where !handlers.contains(receiver) {
        handlers.append(receiver)
      }
      next += 1
    }
    return handlers.flatMap(index.steps(of:)).filter { graph[$0].row?.declared != nil }
  }

  /// The dead-letter queues whose consumers finish or undo the work. All others only raise an alert.
  func queuesThatTakeOver() -> IdentifierSet<ChannelID> {
    let queues = graph.channelIDs.filter { !index.channels(parkingIn: $0).isEmpty && !index.recipients(of: $0).isEmpty }
    guard !queues.isEmpty else { return IdentifierSet() }
    let (expected, flow) = (graph.expectations, index.flow())
    let related =
      expected.compensatedBy.map(\.undoneBy) + expected.exclusive.joined() + expected.allOrNone.joined()
      + expected.implies.flatMap(\.terms).map(graph.name(in:))
    func steps(below vertices: [Int]) -> [StepID] {
      index.handlers(below: vertices, in: flow).flatMap(index.steps(of:))
    }
    return IdentifierSet(
      queues.filter { queue in
        var work = IdentifierSet(related)
        let parking = index.channels(parkingIn: queue).flatMap(index.consumers(of:))
        for handler in parking { work.formUnion(reach[handler.index]) }
        let rows = steps(below: parking.map(\.index)).compactMap { graph[$0].row?.declared }
        return steps(below: [index.vertex(of: queue)]).contains { step in
          graph[step].writesRow && graph[step].row?.declared.map(rows.contains) == true
            || names[step.index].contains(where: work.contains)
        }
      })
  }
}
