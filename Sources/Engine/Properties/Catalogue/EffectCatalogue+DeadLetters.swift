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
    return handlers.flatMap(index.steps(of:)).filter {
      graph[$0].row?.declared != nil && graph.rowStorage(at: $0) != .memory
    }
  }
}
