import Checking
import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Text

/// Remedies for a node's own work: transactions, durability and the order of its steps.
extension Proposer {
  func work(_ control: WorkControl, _ kind: RemedyKind) -> [Proposal] {
    nodes.filter { id in
      guard [.service, .function, .agent].contains(graph[id].kind), graph[id].work != .durable else { return false }
      // A transaction covers writes and, as an outbox, messages. It cannot roll back calls or external effects.
      return control != .transactional || graph[id].handlers.flatMap { graph[$0].steps }.allSatisfy(fitsTransaction)
    }.map { id in
      let own = graph[id].handlers.flatMap(index.steps)
      let limits = control == .durable ? own.compactMap(retryLimit) : []
      let settings = [set("work", .word(control.rawValue), on: id, kind)] + limits
      var change = Change(kind, graph[id].name, settings.flatMap(\.operations))
      if control == .durable, own.contains(where: beginsAfterCallerGaveUp) {
        change = warningOfLateWork(change, beside: "work", of: id)
      }
      // A saga that is written without a journal needs one, whatever else is wrong with it.
      if control == .durable, hasOnlyWrittenUndos, own.contains(where: { graph[$0].undo != nil }) {
        change.burden = .newPart
      }
      if control == .durable, isGateway(id) { change.burden = .lastResort }
      let unkeyed = own.filter { graph[$0].effect != nil && index.isOutsideEffect($0) && graph[$0].verb.key == nil }
      if control == .idempotent, !unkeyed.isEmpty {
        // The node's own record cannot cover a crash between the effect and that record.
        change.assumption = Assumption(
          "the receiver of \(labels(of: unkeyed)) drops a repeat by the id of the request",
          ask: "does the receiver of \(labels(of: unkeyed)) drop a repeat by the id of the request?")
        change.burden = .newPart
      }
      return [change]
    }
  }

  /// A durable node retries without limit by default. That would switch off a fallback, or do the work long after its
  /// caller has given up.
  private func retryLimit(at step: StepID) -> Change? {
    guard takesDefaultRetry(step) else { return nil }
    if fallsBackInOutage(step) || graph[step].verb.onError == .ignore { return set("retry", "0", on: step, .durable) }
    return hasImpatientCaller(step) && mayEndInError(step) ? set("retry", "3", on: step, .durable) : nil
  }

  private func takesDefaultRetry(_ step: StepID) -> Bool {
    graph.policy(of: step).retry == nil && graph.retry(of: step) == .times(0) && graph[step].verb.callee != nil
  }

  /// True for a call that an outage now refuses before anything has changed, and that a durable node would retry
  /// until after its caller's timeout.
  private func beginsAfterCallerGaveUp(_ step: StepID) -> Bool {
    takesDefaultRetry(step) && retryLimit(at: step) == nil && !graph.isCompensation(step)
      && changes(before: step).isEmpty && mayOutlastCaller(step)
  }

  /// Like `hasImpatientCaller`, but also behind callers that wait without a limit, as a gateway may.
  func mayOutlastCaller(_ step: StepID) -> Bool {
    var (waiting, position) = ([step], 0)
    while position < waiting.count {
      let id = waiting[position]
      if hasImpatientCaller(id) { return true }
      let callers = index[id].isAfterReply ? [] : index.callers(of: graph[id].handler)
      waiting += callers.filter { caller in
        guard case .call(let call) = graph[caller].verb else { return false }
        return call.isAwaited && !waiting.contains(caller)
      }
      position += 1
    }
    return false
  }

  /// A user who is shown a failure tries again, and then has paid twice when the outage ends.
  func warningOfLateWork(_ change: Change, beside key: String, of node: NodeID) -> Change {
    let name = graph[node].name
    let note = "it goes on after a timeout: show the request as pending and send no new one"
    var late = Change(change.kind, name, change.operations + [.annotate(.node(name), key, heading: "in code", note)])
    late.assumption = Assumption(
      "the callers of `\(clipped(name))` treat a timeout as pending, not as a failure",
      ask: "do the callers of `\(clipped(name))` treat a timeout as pending, not as a failure?")
    return late
  }

  /// True if an error at the step is better than a late success: nothing has changed yet, or all earlier changes have
  /// an `undo`.
  private func mayEndInError(_ step: StepID) -> Bool {
    let begun = changes(before: step)
    guard !graph.isCompensation(step), begun.allSatisfy({ graph[$0].undo != nil }) else { return false }
    if !begun.isEmpty || graph[step].undo != nil { return true }
    // A failed run stays failed, so the retries of a caller would no longer start the work again.
    let calls = index.callers(of: graph[step].handler).flatMap(graph.scopes)
    return !isChange(step) && calls.allSatisfy { graph.retry(of: $0) == .times(0) }
  }

  private func changes(before step: StepID) -> [StepID] {
    index.steps(of: graph[step].handler).filter {
      $0 < step && !graph.isCompensation($0) && isChange($0) && !graph.nesting(of: step).contains($0)
    }
  }

  private func isChange(_ step: StepID) -> Bool {
    switch graph[step].verb.category {
    case .wait, .signal: true
    case .effect, .message, .call: index.changesSomething(step)
    // A block counts by the steps in it.
    case .query, .checkpoint, .reply, .exit, .group: false
    }
  }

  /// True for a node that passes each request on to one other node, apart from queries. It has no work to resume, so a
  /// journal would only retry for it.
  private func isGateway(_ node: NodeID) -> Bool {
    func changesState(_ step: StepID) -> Bool { graph[step].verb.ownEffect != nil || graph[step].verb.output != nil }
    return graph[node].handlers.allSatisfy { handler in
      let steps = index.steps(of: handler)
      let commands = steps.compactMap { graph[$0].verb.callee }.filter { callee in
        index.steps(of: callee).contains { changesState($0) || graph[$0].verb.callee != nil }
      }
      let isOwn = steps.allSatisfy { graph[$0].verb.callee.map { graph[graph[$0].node].kind != .external } ?? true }
      let waits = steps.contains { if case .wait = graph[$0].verb { true } else { false } }
      return graph[handler].triggers == [.rpc] && commands.count == 1 && isOwn && !waits
        && !steps.contains(where: changesState)
    }
  }

  func fitsTransaction(_ id: StepID) -> Bool {
    let step = graph[id]
    if step.isPlainBlock { return graph.inliningPlainBlocks([id]).allSatisfy(fitsTransaction) }
    if step.writesRow, graph.rowStorage(at: id) == .journal { return false }
    guard step.verb.fitsTransaction, !step.isScan, !step.verb.isUnconfirmed else { return false }
    return graph.blocks(of: id).allSatisfy { block in
      let onlyRefuses = step.writesRow && block.steps.allSatisfy { graph[$0].verb.endsHandler || isReply($0) }
      return block.kind == .alternative && (onlyRefuses || block.steps.allSatisfy(fitsTransaction))
    }
  }

  /// Proposals to wrap adjacent steps in a transaction (`tx`), where they include a write and can commit together.
  var transactions: [Proposal] {
    // Exclude stream jobs: they commit with their checkpoint, so their fix is the `guarantee` key, not a transaction.
    let open = steps.filter {
      fitsTransaction($0) && index[$0].transaction == nil && index[$0].role != .compensating
        && graph[graph.node(of: $0)].kind != .stream
    }
    var runs: [[StepID]] = []
    for id in open {
      let path = graph.path(of: id)
      let previous = path.last.flatMap { Int($0) }.map { Array(path.dropLast()) + [String($0 - 1)] }
      // Test adjacency by file path, not by step id: the ids of a step's nested branches lie between the two.
      if let run = runs.lastIndex(where: { $0.last.map(graph.path) == previous }) {
        runs[run].append(id)
      } else {
        runs.append([id])
      }
    }
    return runs.compactMap { run in
      let changing = run.filter {
        graph.inliningPlainBlocks([$0]).contains { isWrite($0) || graph[$0].verb.output != nil }
      }
      guard graph.inliningPlainBlocks(changing).contains(where: isWrite), let first = changing.first,
        let last = changing.last
      else { return nil }
      let name = graph[graph.node(of: first)].name
      let change = Change(.transaction, name, [.group(graph.part(first), through: graph.part(last))])
      let sends = index.nested(in: changing).contains { graph[$0].verb.output != nil }
      return [change.named(sends ? .outbox : nil)]
    }
  }

  func isUnrecorded(_ id: StepID) -> Bool {
    guard case .choose(let choose) = graph[id].verb else { return !graph[id].isRecorded }
    if choose.isRecorded == nil, !graph.blocks(repeating: id).isEmpty { return true }
    return choose.isRecorded == false || graph[id].itemField.map(graph.loops(renewing:))?.contains(id) == true
  }

  /// Edits that move a reply after the work it acknowledges, and a non-transactional step after the commit.
  var reorderings: [Proposal] {
    steps.compactMap { id in
      // Never move a step out of a `found`, `missing` or `else` branch, because it would then run unconditionally.
      guard graph.nesting(of: id).allSatisfy({ graph[$0].row == nil }) else { return nil }
      // A step that left a block or an arm would also lose its condition, its retries and its error handling.
      let owners = graph.nesting(of: id).dropFirst()
      let left = owners.prefix { $0 != index[id].transaction }
      let canLeave = left.allSatisfy { graph[$0].isPlainBlock && graph[$0].when == nil }
      var target = fitsTransaction(id) || !canLeave ? nil : index[id].transaction
      if case .reply = graph[id].verb, owners.allSatisfy({ graph[$0].verb.isBlock }) {
        target = siblings(of: id).first { later in
          if case .transaction = graph[later].verb { return later > id }
          return later > id && (isWrite(later) || graph[later].verb.output != nil)
        }
      }
      guard let target else { return nil }
      let move = Change.Operation.move(graph.part(id), behind: graph.part(target))
      guard isReply(id) else { return leaving(target, with: id, move) }
      return [Change(.reorder, graph[graph.node(of: id)].name, [move]).named(.storeThenReply)]
    }
  }

  /// Puts a step after its transaction, or before it if it has to come first. Nil if a guard there has to come earlier.
  private func leaving(_ transaction: StepID, with step: StepID, _ move: Change.Operation) -> Proposal? {
    guard isAnnounced(step, in: transaction) else { return [Change(.reorder, subject(of: step), [move])] }
    let earlier = index.nested(in: [transaction]).filter { $0 > transaction && $0 < step }
    guard !earlier.contains(where: index.canRefuse) else { return nil }
    let commitLast = Change.Operation.move(graph.part(transaction), behind: graph.part(step))
    return [Change(.commitLast, subject(of: step), [move, commitLast])]
  }

  /// True if a later message of the transaction may report that the step has succeeded, and so must not overtake it.
  private func isAnnounced(_ step: StepID, in transaction: StepID) -> Bool {
    finality(of: step) != .notice
      && index.nested(in: [transaction]).contains { $0 > step && graph[$0].verb.output != nil }
  }

  func durableTimers(of node: NodeID) -> Proposal {
    let triggers = graph[node].handlers.filter { !graph[$0].isNested }.flatMap { graph[$0].triggers }
    let words = triggers.map { trigger -> YamlValue in
      switch trigger {
      case .every(let interval), .cron(let interval): .string("every \(interval.written)")
      case .channel(let channel): .string(graph[channel].name)
      case .rpc: "rpc"
      case .start: "start"
      case .boot, .scan: "on boot"
      }
    }
    guard triggers.contains(where: { if case .cron = $0 { true } else { false } }) else { return [] }
    return [set("trigger", words.count == 1 ? words[0] : .list(words), on: node, .durableTimer)]
  }

  /// An exactly-once job keeps its guarantee: `at_least_once` would hand repeats to every consumer.
  var guarantees: [Proposal] {
    nodes.filter { graph[$0].kind == .stream }.flatMap { id -> [Proposal] in
      guard graph[id].guarantee == .exactlyOnce else {
        return ["exactly_once", "at_least_once"].map { [set("guarantee", $0, on: id, .guarantee)] }
      }
      func timeout(_ length: SimDuration?) -> Change {
        var change = set("transaction_timeout", length.map(YamlValue.duration) ?? "none", on: id, .guarantee)
        change.assumption =
          length == nil
          ? Assumption(
            "no outage outlasts the real transaction timeout",
            ask: "does the real transaction timeout outlast every outage?")
          : Assumption(
            "the broker lets a transaction stay open that long",
            ask: "does the broker let a transaction stay open that long?")
        return change
      }
      guard let current = graph[id].transactionTimeout ?? graph[id].openTransactionLimit else { return [] }
      guard let outage = [run?.outage, graph.maxOutage].compactMap(\.self).max() else { return [[timeout(nil)]] }
      // Without `max_outage`, the search finds an outage that outlasts any timeout.
      let longer = outage.withMargin > current ? [[timeout(outage.withMargin)]] : []
      return longer + [[timeout(nil).costing(.lastResort)]]
    }
  }
}
