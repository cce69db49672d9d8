import Primitives
import ProgressGraph
import Spans

/// Finds the nodes, edges and database accesses that the design lacks (HW601).
extension MappedTrace {
  typealias Unknown = (deviation: Deviation, certainty: Certainty)

  func unknown(_ attempt: Attempt) -> Unknown? {
    let span = attempt.span
    guard let node = attempt.node else {
      if attempt.isDelivery, let channel = span.channel {
        return (.unknownEdge(from: .channel(channel), to: party(of: attempt)), attempt.certainty)
      }
      return span.service == 0 ? nil : (.unknownService(tally.names.printable(span.service)), .guessed)
    }
    if attempt.isDelivery {
      guard attempt.handler == nil, attempt.channel != nil || span.target != 0 else { return nil }
      if let channel = attempt.channel, design.index.readingNodes(of: channel).contains(node) { return nil }
      return (.unknownEdge(from: party(attempt.channel, span), to: .node(node)), attempt.certainty)
    }
    // The caller has no span for the call.
    guard let caller = attempt.caller, attempt.cause?.isOutgoing != true, caller.node != node, attempt.hasSpan,
      caller.node.map({ design.stepsOfNode[$0.index].contains { design[$0].peer == node } }) != true
    else { return nil }
    return (.unknownEdge(from: party(of: caller), to: .node(node)), attempt.certainty.union(.refutable))
  }

  func unknown(_ operation: Operation, in attempt: Attempt) -> Unknown? {
    guard operation.steps.isEmpty, !isIgnored(operation) else { return nil }
    let span = operation.span
    var certainty = attempt.certainty.union(operation.certainty)
    // A missing span can change how often it was done, but not that the node does it.
    if span.flags.contains(.inferred), !operation.isGuessed, !isSentElsewhere(span) { certainty = attempt.certainty }
    if operation.isCall, let server = operation.server, server.node != nil || attempt.node != nil {
      if server.node == nil, operation.isInner { return nil }
      // The design says nothing about who starts it.
      if attempt.node == nil, server.handler.map({ design.graph.startsTraces($0) }) == true { return nil }
      return (.unknownEdge(from: party(of: attempt), to: party(of: server)), certainty)
    }
    if span.role == .send, span.target != 0, attempt.node != nil || span.channel != nil {
      if isRedelivery(operation, in: attempt) || operation.isInner && span.channel == nil { return nil }
      if let channel = span.channel, !design.index.channels(parkingIn: channel).isEmpty { return nil }
      return (.unknownEdge(from: party(of: attempt), to: party(span.channel, span)), certainty)
    }
    guard let node = attempt.node else { return nil }
    if operation.lacksSavepoint { return (.unknownStatement(node, .lacksSavepoint), .certain) }
    if span.role == .send, !operation.isInner, !isRedelivery(operation, in: attempt) {
      return (.unnamedSend(node), .guessed)
    }
    if operation.isCall, let peer = span.peer {
      return (.unknownEdge(from: .node(node), to: .node(peer)), certainty.union(.refutable))
    }
    guard !operation.isInner, operation.isCall && span.target != 0 || span.role.isDatabase else { return nil }
    if span.role == .unknownStatement {
      let cause: Deviation.Obstacle = span.flags.contains(.beyondLimit) ? .tooLong : .notUnderstood
      return operation.hasStatements ? nil : (.unknownStatement(node, cause), .certain)
    }
    if span.flags.contains(.mailbox), hasMailbox(node) { return nil }
    // Without a table, it is usually a cache or the bookkeeping of a library.
    if span.target == 0 || mayImplementStep(span, in: attempt, of: node) { certainty.insert(.guessed) }
    let name = tally.names.printable(span.target)
    guard operation.isCall else { return (.unknownAccess(node, table: name, isWrite: span.role != .read), certainty) }
    let peer: Deviation.Party = span.flags.contains(.peerByAddress) ? .address(name) : .peer(name)
    return (.unknownEdge(from: .node(node), to: peer), certainty.union(.refutable))
  }

  /// Celery retries a task by sending it again, under the same id.
  func isRedelivery(_ send: Operation, in attempt: Attempt) -> Bool {
    attempt.isDelivery && send.steps.isEmpty && send.span.messageID != 0 && send.span.messageID == attempt.messageID
      && (send.span.channel ?? attempt.channel) == attempt.channel
  }

  private func isSentElsewhere(_ span: SpanRecord) -> Bool {
    span.channel.map { !design.index.publishers(to: $0).isEmpty } ?? false
  }

  private func hasMailbox(_ node: NodeID) -> Bool {
    design.graph[node].work != .none || design.stepsOfNode[node.index].contains(where: design.isTransactional)
  }

  /// True if the span may be how an effect is done, or the inbox, outbox or journal that protects one.
  private func mayImplementStep(_ span: SpanRecord, in attempt: Attempt, of node: NodeID) -> Bool {
    if span.role.isDatabase, design.graph[node].work != .none { return true }
    return (attempt.handler.map(design.index.steps) ?? design.stepsOfNode[node.index]).contains { step in
      guard !design.graph.usesRowInNode(step) else { return false }
      let verb = design.graph[step].verb
      if span.role.isDatabase, design.isTransactional(step) || verb.ownEffect != nil && verb.key != nil { return true }
      if case .write = verb, !span.role.isDatabase { return false }
      return verb.ownEffect != nil && (lacksSpans(step) || attempt.span.step == step)
    }
  }

  private func party(of attempt: Attempt) -> Deviation.Party {
    attempt.node.map { .node($0) } ?? .service(tally.names.printable(attempt.span.service))
  }

  private func party(_ channel: ChannelID?, _ span: SpanRecord) -> Deviation.Party {
    channel.map { .channel($0) } ?? .destination(tally.names.printable(span.target))
  }
}
