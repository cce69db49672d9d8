import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// The patterns that store the rest of a request as a message: the outbox, and a queue before the reply.
extension Proposer {
  /// One `tx` around a write and its messages. The relay can send them twice, so their consumers are protected too.
  var outboxes: [Proposal] {
    let commits = transactions.joined().filter { $0.pattern == .outbox } + steps.compactMap(joiningCommit(of:))
    return commits.flatMap { commit -> [Proposal] in
      let handlers = index.node(named: commit.subject).map { graph[$0].handlers } ?? []
      let consumers = handlers.flatMap(index.outputs).withoutRepeats.flatMap(index.consumptions(of:))
      let protections = consumers.flatMap { keys(toRepeat: graph[$0.handler].steps) + deadLetters(for: $0) }
      return [[commit], [commit] + protections]
    }
  }

  /// Commits a message with the write before it, if that has a `tx` already, or only queries lie between the two.
  private func joiningCommit(of message: StepID) -> Change? {
    guard graph[message].verb.output != nil, fitsTransaction(message), index[message].transaction == nil else {
      return nil
    }
    let earlier = siblings(of: message).filter { $0 < message }
    guard let commit = earlier.last(where: index.changesSomething), isCommit(commit), let previous = earlier.last,
      graph[graph.node(of: message)].kind != .stream
    else { return nil }
    let between = earlier.filter { $0 > commit }
    var operations = committing(graph.part(message), with: [commit])
    var assumption: Assumption?
    if between.allSatisfy(isReply) {
      guard !between.isEmpty || graph[commit].verb.isTransaction else { return nil }
      operations = between.map { .move(graph.part($0), behind: graph.part(message)) } + operations
    } else {
      // The message may carry what the queries return, so the write waits for them.
      let areQueries = index.work(of: between).allSatisfy {
        [.query, .call].contains(graph[$0].verb.category) && graph[$0].row == nil
      }
      let written = index.nested(in: [commit]).compactMap { graph[$0].verb.ownEffect }
      let readsBack = index.work(of: between).contains {
        if case .read(let name, _, _) = graph[$0].verb { written.contains(name) } else { false }
      }
      assumption = Assumption(
        "nothing in \(labels(of: between)) needs \(labels(of: [commit])) first",
        ask: "can \(labels(of: between)) come before \(labels(of: [commit]))?")
      guard areQueries, !readsBack, !between.allSatisfy(fitsTransaction), !index.canRefuse(commit) else { return nil }
      operations = [.move(graph.part(commit), behind: graph.part(previous))] + operations
    }
    var change = Change(.transaction, graph[graph.node(of: message)].name, operations)
    change.assumption = assumption
    return change.named(.outbox)
  }

  /// For a write with outside effects after it: the write commits a message, and a new consumer has the effects.
  var outboxesWithConsumer: [Proposal] {
    finalLists.flatMap { list -> [Proposal] in
      let lastWrites = list.filter { step in
        isCommit(step) && list.first { $0 > step && index.changesSomething($0) }.map(isCommit) != true
      }
      return lastWrites.prefix(2).compactMap { write in
        let before = list.filter { $0 < commitRun(endingAt: write)[0] }
        let notices = before.reversed().prefix { finality(of: $0) == .notice && canMove($0, past: write) }
        return outbox(at: write, deferring: notices.reversed())
      }
    }
  }

  /// - Parameter deferred: steps right before the commit, which move behind it and into the consumer.
  func outbox(at write: StepID, deferring deferred: [StepID]) -> Proposal? {
    let list = siblings(of: write)
    let rest = deferred + list.filter { $0 > write }
    guard finalLists.contains(list), rest.contains(where: index.actsOutside),
      let (handoff, send) = handoff(of: rest, queueSuffix: "outbox")
    else { return nil }
    let moves = deferred.reversed().map { Change.Operation.move(graph.part($0), behind: graph.part(write)) }
    let writes = commitRun(endingAt: write).filter { !deferred.contains($0) }
    var change = Change(.consumer, graph[graph.node(of: write)].name, moves + handoff + committing(send, with: writes))
    change.assumption = assumption(deferring: rest)
    // A reply that is written after a payment reports it.
    let defersPayment = awaitedSteps(among: rest).contains { index.actsOutside($0) && finality(of: $0) == .payment }
    if defersPayment, index.steps(of: graph[write].handler).contains(where: { $0 > write && isReply($0) }) {
      change.burden = .lastResort
    }
    return keys(toRepeat: rest) + [change.named(.outbox)] + retention(after: handoff)
  }

  /// A handler of requests checks each, puts it on a queue and replies. A new consumer does the work.
  var storedRequests: [Proposal] {
    finalLists.compactMap { list in
      let handler = graph[list[0]].handler
      let callers = index.callers(of: handler)
      var rest = Array(list.drop { isQuickCheck($0, for: callers) })
      if assumption(deferring: rest) != nil, index.splitsWorkAtReply(handler) {
        rest = Array(rest.drop { !isReply($0) })
      }
      let work = rest.filter(index.changesSomething)
      guard graph[handler].channels.isEmpty, graph[handler].triggers.contains(.rpc), !rest.contains(where: isHandoff),
        work.contains(where: { graph[$0].verb.output == nil }),
        let (operations, _) = handoff(of: rest, queueSuffix: "jobs")
      else { return nil }
      var change = Change(.consumer, graph[graph[handler].node].name, operations).named(.storeThenReply)
      change.assumption = assumption(deferring: rest)
      // The sender of a webhook asks only for a receipt. Any other caller that waits would be told less than before.
      if change.assumption != nil { change.burden = .lastResort }
      if rest.first.map(isReply) == true, work.contains(where: index.actsOutside) { change.burden = .edit }
      return keys(toRepeat: rest) + [change] + retention(after: operations)
    }
  }

  /// True for the `send` that an earlier edit has left in place of work.
  private func isHandoff(_ step: StepID) -> Bool {
    guard let queue = graph[step].verb.output else { return false }
    return draft.changes.flatMap(\.operations).contains {
      if case .handOff(let handoff) = $0 { handoff.queue == graph[queue].name } else { false }
    }
  }

  // MARK: What can move

  /// The lists of steps after which their handler only replies, in the suspects that can hand work to a consumer.
  private var finalLists: [[StepID]] {
    func lists(in list: [StepID]) -> [[StepID]] {
      guard let last = list.last(where: { !isReply($0) }) else { return [] }
      let branches = graph.blocks(of: last).filter { $0.kind == .alternative || graph[last].isPlainBlock }
      return [list] + (graph[last].verb.iterations == nil ? branches.flatMap { lists(in: $0.steps) } : [])
    }
    return nodes.flatMap { graph[$0].handlers }.filter(canHandOff).flatMap { lists(in: graph[$0].steps) }
  }

  private func canHandOff(_ handler: HandlerID) -> Bool {
    let node = graph[graph[handler].node]
    let isPlainCode = [.service, .function, .agent].contains(node.kind) && [.none, .idempotent].contains(node.work)
    let keepsOrder =
      graph[handler].channels.contains { graph[$0].key != nil }
      || graph.expectations.ordered.contains { order in
        order.place == .node(graph[handler].node) || graph[handler].channels.contains { order.place == .channel($0) }
      }
    // A failure in the consumer would no longer start the compensations.
    let compensates = (index.steps(of: handler) + index.callers(of: handler)).contains { graph[$0].undo != nil }
    let isNewConsumer = draft.moves.contains { $0.destination == node.name }
    return isPlainCode && node.busy == .wait && !keepsOrder && !compensates && !isNewConsumer
  }

  /// True if the step means the same in another node, to which all of `moved` go.
  private func canLeaveNode(_ id: StepID, with moved: [StepID]) -> Bool {
    let step = graph[id]
    let node = graph[graph.node(of: id)]
    let belongsToRequest = [.reply, .signal].contains(step.verb.category) || !step.verb.awaitedSignals.isEmpty
    guard !belongsToRequest, step.when == nil, !step.isScan, step.cancels == nil, step.cancelledBy.isEmpty else {
      return false
    }
    guard step.row != nil || isWrite(id) else { return true }
    guard !node.isSerial, !graph.usesRowInNode(id) else { return false }
    // Only a declared row is shared between nodes, and a condition refers to the reads of its own attempt.
    if step.row?.declared != nil, step.row?.isConditional == false { return true }
    let table = step.rowName ?? step.effect
    return node.handlers.flatMap(index.steps).allSatisfy {
      moved.contains($0) || (graph[$0].rowName ?? graph[$0].effect) != table
    }
  }

  /// True if a caller, or a caller of that, goes on to other work because the handler has done its own.
  private func isPrerequisite(_ handler: HandlerID) -> Bool {
    let waiting = graph.stepIDs.filter { graph[$0].verb.callee != nil }.filter { call in
      index.steps(of: graph[call].handler).contains { $0 > call && graph[$0].verb.hasSideEffect }
    }
    return index.work(of: waiting).contains { graph[$0].verb.callee == handler }
  }

  /// True for a step that should stay before the reply, such as the check of a signature.
  private func isQuickCheck(_ step: StepID, for callers: [StepID]) -> Bool {
    guard case .compute(let takes) = graph[step].verb else {
      return graph[step].verb.isDecision && !index.changesSomething(step)
    }
    return callers.allSatisfy {
      if case .call(let call) = graph[$0].verb { takes.typical * 4 < call.timeout } else { true }
    }
  }

  func isReply(_ step: StepID) -> Bool { graph[step].verb.category == .reply }

  private func isCommit(_ step: StepID) -> Bool {
    guard graph[step].when == nil else { return false }
    guard graph[step].verb.isTransaction else { return isWrite(step) && fitsTransaction(step) }
    return index.nested(in: [step]).contains(where: isWrite) && !index.actsOutside(step)
  }

  /// A `tx` alone, or a write with the writes and messages right before it.
  private func commitRun(endingAt write: StepID) -> [StepID] {
    guard !graph[write].verb.isTransaction else { return [write] }
    let earlier = siblings(of: write).filter { $0 < write }
    return earlier.reversed().prefix { fitsTransaction($0) && graph[$0].verb.isEffectOrMessage }.reversed() + [write]
  }

  // MARK: Parts of a proposal

  /// The operations that move the end of a list to a new consumer, and the `send` that they leave. A reply among these
  /// steps stays, after the `send`. Nil if a caller depends on their outcome.
  private func handoff(of rest: [StepID], queueSuffix: String) -> ([Change.Operation], Change.Part)? {
    let work = rest.filter { !isReply($0) }
    guard let first = work.first, let last = work.last else { return nil }
    let handler = graph[first].handler
    let moved = index.nested(in: work)
    let awaited = awaitedSteps(among: work)
    guard moved.allSatisfy({ canLeaveNode($0, with: moved) }), !work.contains(where: decidesAnswer),
      awaited.isEmpty || !isPrerequisite(handler)
    else { return nil }
    let node = graph[graph[handler].node].name
    let handoff = Handoff(
      first: graph.part(first), last: graph.part(last), queue: index.freeName(like: "\(node)-\(queueSuffix)"),
      consumer: index.freeName(like: "\(node)-worker"), owner: team(of: graph[handler].node))
    let replies = rest.prefix { $0 != last }.filter(isReply)
    let operations = replies.map { Change.Operation.move(graph.part($0), behind: graph.part(last)) }
    return (operations + [.handOff(handoff)], .step(node: node, handler: graph[handler].name, label: handoff.queue))
  }

  /// Even the sender of a webhook learns of a `fail` before the reply.
  private func decidesAnswer(_ step: StepID) -> Bool {
    guard awaitedSteps(among: [step]).isEmpty else { return index.canRefuse(step) }
    return graph[graph[step].handler].triggers.contains(.rpc) && !index[step].isAfterReply
      && index.canFailTerminally([step])
  }

  /// An edit of its own, which pruning removes if the new queue's default loses no work.
  private func retention(after operations: [Change.Operation]) -> [Change] {
    operations.compactMap { if case .handOff(let handoff) = $0 { endlessRetention(of: handoff.queue) } else { nil } }
  }

  /// - Parameter writes: one `tx`, or the steps right before the message.
  private func committing(_ message: Change.Part, with writes: [StepID]) -> [Change.Operation] {
    if case .transaction(let steps, _) = graph[writes[0]].verb, let last = steps.last {
      return [.move(message, behind: graph.part(last))]
    }
    return [.group(graph.part(writes[0]), through: message)]
  }

  /// The steps for which a caller waits, other than the sender of a webhook.
  private func awaitedSteps(among steps: [StepID]) -> [StepID] {
    steps.filter { step in
      let handler = graph[step].handler
      let callers = index.nodes(of: index.callers(of: handler))
      let isWebhook = !callers.isEmpty && callers.allSatisfy { graph[$0].kind == .external }
      return graph[handler].triggers.contains(.rpc) && !isWebhook && !index[step].isAfterReply
    }
  }

  private func assumption(deferring steps: [StepID]) -> Assumption? {
    let awaited = awaitedSteps(among: steps).filter(index.changesSomething)
    return awaited.first.map { first in
      let (node, work) = ("`\(clipped(graph[graph.node(of: first)].name))`", labels(of: awaited))
      return Assumption("the answer of \(node) needs no result of \(work)", ask: "may \(node) answer before \(work)?")
    }
  }

  func labels(of steps: [StepID]) -> String {
    Text.enumerated(steps.map { "`\(clipped(graph[$0].label))`" }.withoutRepeats, limit: 3)
  }
}
