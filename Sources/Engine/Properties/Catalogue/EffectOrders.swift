import Primitives
import ProgressGraph

/// Which triggers have an order at all: those that share the value of a field by which the design goes.
extension EffectCatalogue {
  /// The fields by which a handler's triggers are ordered: what `ordered` declares of its node and of the channels that
  /// trigger it, the node's `serial`, and the ordering keys of those channels and of what is put there. A lock with a
  /// lease promises no order.
  func orderFields(of handler: HandlerID) -> [NameID] {
    let node = graph[handler].node
    var fields = graph.expectations.ordered.filter { $0.place == .node(node) }.map(\.field)
    if let serial = graph[node].serial, graph[node].lockLease == nil { fields.append(serial) }
    for case .channel(let channel) in graph[handler].triggers {
      fields += graph.expectations.ordered.filter { $0.place == .channel(channel) }.map(\.field)
      if let key = graph[channel].key { fields.append(key) }
      fields += index.publishers(to: channel).compactMap { graph[$0].verb.key }
    }
    return fields.filter { !graph.isFresh($0) }.withoutRepeats
  }

  /// True when an ordering covers what this handler does for its triggers.
  func covers(_ ordering: Expectations.Ordering, _ handler: HandlerID) -> Bool {
    switch ordering.place {
    case .node(let node): graph[handler].node == node
    case .channel(let channel): graph[handler].triggers.contains(.channel(channel))
    }
  }
}
