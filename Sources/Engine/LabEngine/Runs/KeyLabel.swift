package import GraphNodes
package import Primitives
package import ProgressGraph

extension Graph {
  package func label(ofRoot root: UInt64) -> String { label(ofKey: KeyValue(field: nil, root: root).packed) }

  /// How people read a key: the field without its `_id`, and the number of the root trigger (`order-1`); a root without
  /// a field by the node that started it (`web-1`), and a timer's by the node that it triggers. An item adds
  /// its own number (`part-1.2`).
  package func label(ofKey packed: UInt64) -> String {
    let key = KeyValue(packed: packed)
    guard key.item != .none else { return label(ofRequest: key) }
    let decision = key.item.earlierDecisions == 0 ? "" : "#\(key.item.earlierDecisions + 1)"
    let number = key.item.number - (itemField(key.field)?.numbers.lowerBound ?? 1) + 1
    return "\(label(ofRequest: key)).\(number)\(decision)"
  }

  private func label(ofRequest key: KeyValue) -> String {
    let field = key.field.map { self[$0] }
    let word = field.map { $0.hasSuffix("_id") && $0.count > 3 ? String($0.dropLast(3)) : $0 }
    switch RootNumber(key.root) {
    case .load(let number):
      return "\(word ?? workflow.start.map { self[$0].name } ?? "trigger")-\(number)"
    case .entry(_, let number):
      return "\(word ?? entryPoint(ofRoot: key.root)?.name ?? "trigger")-\(number)"
    case .tick(let handler, let number):
      let node = handler.index < handlers.count ? self[self[handler].node].name : "timer"
      return (word.map { "\($0)-" } ?? "") + "\(node)-\(number)"
    }
  }
}

extension Deployment {
  /// What the lock of a node's `serial` is on: a value such as `order-1`, or the node itself.
  package func label(ofLockIn node: NodeID, for lineage: Lineage) -> String {
    graph[node].hasOneLock ? graph[node].name : graph.label(ofKey: value(of: graph[node].serial, for: lineage).packed)
  }
}
