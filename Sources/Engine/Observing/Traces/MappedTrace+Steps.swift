import GraphFile
import Primitives
import ProgressGraph
import Results
import Spans

/// Decides which handler an attempt runs, and which steps an operation may stand for.
extension MappedTrace {
  func identifyHandler(of attempt: Attempt) {
    guard let node = attempt.node else { return }
    var handlers =
      attempt.span.role == .server
      ? design.requestHandlers[node.index] : design.graph[node].handlers.filter { !design.graph[$0].isBackgroundTask }
    if attempt.isDelivery {
      attempt.channel = channel(readBy: attempt, of: node)
      handlers = attempt.channel.map { design.index.consumers(of: $0).filter(handlers.contains) } ?? []
    }
    if handlers.count > 1 {
      let selected = attempt.span.handler ?? attempt.span.step.map { design.graph[$0].handler }
      handlers.removeAll { selected != nil ? $0 != selected : design.methods[$0.index] != attempt.span.method }
    }
    if handlers.count == 1 { attempt.handler = handlers[0] }
  }

  private func channel(readBy attempt: Attempt, of node: NodeID) -> ChannelID? {
    let read = design.channelsOfNode[node.index]
    // A broker routes from an exchange to a queue, and the design may know only one of the names.
    guard let named = attempt.span.channel ?? attempt.cause?.span.channel else {
      guard read.count == 1 else { return nil }
      return attempt.span.target == 0 || namesSubscriptions(read[0]) ? read[0] : nil
    }
    return read.contains(named) ? named : read.first { design.graph[$0].subscriptions.contains(named) } ?? named
  }

  private func namesSubscriptions(_ channel: ChannelID) -> Bool {
    design.graph[channel].kind == .topic && Tracing.of(design.graph[channel].product).namesSubscriptions
  }

  func identifySteps(of attempt: Attempt) {
    if attempt.operations.count > 1 { attempt.operations.sort { $0.span.start < $1.span.start } }
    if attempt.handler == nil, !attempt.isDelivery, let handler = attempt.cause.flatMap(onlyCallee) {
      attempt.handler = handler
    }
    let own =
      attempt.handler.map { design.stepsOfAttempt[$0.index] } ?? attempt.node.map { design.stepsOfNode[$0.index] } ?? []
    for operation in attempt.operations {
      operation.steps = steps(of: operation, in: attempt, among: own)
      guard operation.isCall else { continue }
      // The span of a call also stands for the effect of a callee.
      if let step = operation.span.step, !operation.steps.contains(step) {
        add(step, for: operation.span, .certain, to: attempt)
      } else if let handler = onlyCallee(of: operation), design.graph[design.graph[handler].node].kind == .external,
        operation.callees.isEmpty, let step = onlyEffect(of: handler)
      {
        add(step, for: operation.span, .guessed, to: attempt)
      }
    }
    if attempt.hasSpan, !attempt.isPoll, attempt.result == .succeeded, let step = attempt.handler.flatMap(onlyEffect) {
      add(step, for: attempt.span, .guessed, to: attempt)
    } else if let step = detachedEffect(of: attempt) {
      attempt.root.isStray = true
      add(step, for: attempt.span, .guessed, to: attempt)
    }
  }

  /// Where a thread pool or a library loses the context, the span of an effect is the top of a trace.
  private func detachedEffect(of attempt: Attempt) -> StepID? {
    guard attempt.parent == .top, attempt.span.role == .plain, attempt.result == .succeeded, isBackground(attempt),
      let node = attempt.node
    else { return nil }
    return design.steps(named: attempt.span.word, in: node).first { step in
      design[step].effect != nil && design.fits(step, .plain) && !design[step].hasSelector
        && !attempt.operations.contains { $0.steps.contains(step) }
    }
  }

  private func add(_ step: StepID, for span: SpanRecord, _ certainty: Certainty, to attempt: Attempt) {
    let operation = Operation(span)
    (operation.steps, operation.certainty, operation.isRequest) = ([step], certainty, true)
    attempt.operations.append(operation)
  }

  private func onlyCallee(of call: Operation) -> HandlerID? {
    let callee = call.steps.first.flatMap { design.graph[$0].verb.callee }
    return call.steps.allSatisfy { design.graph[$0].verb.callee == callee } ? callee : nil
  }

  /// The effect that the success of a handler stands for, if no span shows it better.
  private func onlyEffect(of handler: HandlerID) -> StepID? {
    guard let step = design.onlyEffects[handler.index], design[step].isMandatory, lacksSpans(step) else { return nil }
    if case .write = design.graph[step].verb, tally.nodes[design[step].node.index].hasQueries { return nil }
    return step
  }

  /// True for a call that ends in an ignored span. An external may lie behind an ignored proxy.
  func isIgnored(_ call: Operation) -> Bool {
    call.span.flags.contains(.hasIgnoredServer) && call.callees.isEmpty && call.span.step == nil
      && call.span.peer.map { design.graph[$0].kind } != .external
  }

  func lacksSpans(_ step: StepID) -> Bool { !design[step].hasSelector && !tally.steps[step.index].isNamed }

  private func steps(of operation: Operation, in attempt: Attempt, among own: [StepID]) -> [StepID] {
    let span = operation.span
    if let step = span.step, design[step].node == attempt.node || !operation.isCall { return [step] }
    guard let node = attempt.node, !isIgnored(operation) else { return [] }
    if span.role == .send { return sends(of: operation, among: own) }
    if operation.isCall, let peer = operation.peer ?? span.step.map({ design[$0].node }) {
      return calls(of: operation, to: peer, among: own)
    }
    let named = design.steps(named: span.word, in: node).filter { step in
      design.fits(step, span.role) && !design[step].hasSelector && (attempt.handler == nil || own.contains(step))
    }
    guard named.isEmpty, span.role.isDatabase, !operation.isInner else { return named }
    // A statement whose table cannot be told may be any write.
    let isOpaque = span.role == .write && span.target == 0 && !span.flags.contains(.cache)
    let unnamed = own.filter { step in
      if case .effect = design.graph[step].verb {
        false
      } else {
        design.fits(step, span.role) && !design.graph.usesRowInNode(step) && (lacksSpans(step) || isOpaque)
      }
    }
    guard unnamed.count == 1 else { return [] }
    operation.certainty.insert(.guessed)
    return unnamed
  }

  private func sends(of operation: Operation, among own: [StepID]) -> [StepID] {
    if let channel = operation.span.channel { return own.filter { design.graph[$0].verb.output == channel } }
    guard operation.span.target == 0 else { return [] }
    operation.certainty.insert(.guessed)
    let taken = operation.callees.first?.attempt.channel
    let all = own.filter { design.graph[$0].verb.output.map { taken == nil || $0 == taken } ?? false }
    return all.count == 1 ? all : []
  }

  private func calls(of operation: Operation, to peer: NodeID, among own: [StepID]) -> [StepID] {
    let span = operation.span
    if operation.server == nil, span.step == nil,
      span.flags.contains(.peerByAddress) || design.hasIgnores && design.graph[peer].kind != .external
    {
      operation.certainty.insert(.refutable)
    }
    let all = own.filter { design[$0].peer == peer }
    let handlers = design.graph[peer].handlers
    guard handlers.count > 1,
      let handler = operation.server?.handler ?? span.handler ?? span.step.map({ design.graph[$0].handler })
        ?? handlers.first(where: { design.methods[$0.index] == span.method })
    else { return all }
    return all.filter { design.graph[$0].verb.callee ?? handler == handler }
  }
}
