import Documents
import Primitives
import ProgressGraph

/// Reports a `busy` in a node whose work cannot be joined, refused or replaced one request at a time.
extension GraphAssembly {
  mutating func checkBusyPolicies() {
    let nodes = graph.nodeIDs.filter { graph[$0].busy != .wait }
    guard !nodes.isEmpty else { return }
    let design = GraphIndex(graph)
    for id in nodes {
      guard let value = sources.nodes[id.index].value.at("serial", "busy"),
        let (obstacle, hint) = obstacle(toBusyOf: graph[id], design)
      else { continue }
      let message = "`busy: \(graph[id].busy.rawValue)` does not go with \(obstacle)"
      findings.error(.conflictingKeys, at: value, message, hint: hint)
    }
  }

  private func obstacle(toBusyOf node: Node, _ design: GraphIndex) -> (text: String, hint: String)? {
    if node.kind == .stream { return ("a stream job", "remove `busy`, or write `kind: service`") }
    if node.hasOneLock, node.busy != .refuse {
      return ("one lock for the node", "add `by: FIELD`, or write `busy: refuse`")
    }
    if !node.hasOneLock, node.handlers.contains(where: { graph[$0].isVisit }) {
      return ("a `scan`", "leave out `by` to lock the whole scan, or move it to a node that calls this one")
    }
    let readers = node.handlers.flatMap { handler in graph[handler].channels.map { graph.reader(handler, of: $0) } }
    if readers.contains(where: { $0.batch > 1 }) {
      return ("batches", "write `trigger: {CHANNEL: {batch: 1}}`, or read them in a node that calls this one")
    }
    guard node.busy != .refuse else { return nil }
    if node.lockLease != nil {
      return ("a `lease`: a stored lock cannot reach its holder", "remove `lease`, or write `busy: refuse`")
    }
    let owesReply = readers.map(\.channel).flatMap(design.publishers).contains { step in
      if case .send(let send) = graph[step].verb { send.replyTo != nil } else { false }
    }
    return owesReply ? ("messages that have a `reply_to`", "`call` this node, or let it answer with a `signal`") : nil
  }
}
