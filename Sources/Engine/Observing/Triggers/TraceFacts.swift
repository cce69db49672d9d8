import Primitives
import ProgressGraph
import Results
import Spans

/// Turns the attempts of one trace into facts about their triggers.
struct TraceFacts {
  private let trace: MappedTrace
  private let design: ObservedDesign
  private let store: FactStore
  /// The attempts whose effects are orphans, with the handler whose caller was told of the failure.
  private var abandoned: [ObjectIdentifier: HandlerID] = [:]
  /// The first send of each message that its consumer sent again.
  private var firstSenders: [UInt64: UInt64] = [:]
  /// The facts of the current attempt's steps. They are stored after its own, which depend on them.
  private var stepFacts: [(fact: Fact, key: UInt64?)] = []

  static func add(_ trace: MappedTrace, to store: FactStore) {
    var facts = TraceFacts(trace: trace, design: trace.design, store: store)
    for attempt in trace.attempts { facts.add(attempt) }
  }

  private mutating func add(_ attempt: Attempt) {
    findAbandoned(below: attempt)
    stepFacts.removeAll(keepingCapacity: true)
    for tries in attempt.triesByStep { addSteps(tries, in: attempt) }
    if attempt.isDelivery { addMessages(.delivery, attempt.span, of: attempt) }
    if attempt.node != nil, !attempt.isPoll, !attempt.root.isBatch,
      attempt.hasSpan || attempt.hasSteps || attempt.span.role == .workflowEnd
    {
      var own = fact(.attempt, attempt.span, in: attempt)
      (own.result, own.value) = (attempt.result, attempt.routeKey)
      if attempt.caller?.node == nil, attempt.parent != .missing || attempt.certainty.isEmpty { own.flags.insert(.top) }
      if !attempt.isDelivery, attempt.cause?.steps.isEmpty == false { own.flags.insert(.called) }
      if !attempt.span.flags.isDisjoint(with: [.cutOff, .rejected]) { own.flags.insert(.interrupted) }
      own.root.certainty.formUnion(attempt.certainty)
      store.add(own)
    }
    for operation in attempt.operations {
      if operation.span.role == .send { addSend(operation, in: attempt) }
      guard operation.hasSucceeded else { continue }
      if operation.span.role == .ack { addMessages(.ack, operation.span, of: attempt) }
      if operation.span.role == .deadLetter { addMessages(.parked, operation.span, of: attempt) }
    }
    for (fact, key) in stepFacts {
      if let key { store.add(fact, under: key) } else { store.add(fact) }
    }
  }

  private func fact(_ kind: Fact.Kind, _ span: SpanRecord, in attempt: Attempt) -> Fact {
    var fact = Fact(kind, span, in: attempt)
    guard let field = design.businessKey else { return fact }
    fact.businessKey = span.fields[field]
    // A step's span is not enough: a failed or rolled-back step may leave no fact under which to judge the attempt.
    if kind == .attempt || kind == .delivery, fact.businessKey == 0, stepFacts.allSatisfy({ $0.fact.businessKey == 0 })
    {
      fact.flags.insert(.anonymous)
    }
    return fact
  }

  // MARK: Messages

  private func addMessages(_ kind: Fact.Kind, _ span: SpanRecord, of attempt: Attempt) {
    guard let channel = attempt.channel ?? span.channel, let node = attempt.node else { return }
    var fact = fact(kind, span, in: attempt)
    (fact.channel, fact.deliveryNumber) = (channel, span.deliveryNumber)
    fact.value = span.messageID == 0 ? attempt.messageID : span.messageID
    fact.source &+= UInt32(span.role.rawValue)
    if kind == .delivery {
      fact.result = attempt.operations.contains { $0.span.role == .nack } ? .failed : attempt.result
    }
    if attempt.isPoll { fact.flags.insert(.poll) }
    if !attempt.hasChildren { fact.flags.insert(.empty) }
    if attempt.isBatch { (fact.flags, fact.value, fact.businessKey) = (fact.flags.union(.batch), 0, 0) }
    if kind == .delivery, fact.result == .succeeded, span.offset != 0 {
      store.noteFinished(offset: span.offset, in: partitionKey(span.partition, of: channel, at: node))
    }
    if attempt.cause == nil, attempt.parent != .missing, !attempt.senders.isEmpty { fact.flags.insert(.linked) }
    var senders = attempt.senders
    if senders.isEmpty, fact.value != 0 { senders = [messageKey(fact.value, channel)] }
    if senders.isEmpty, kind == .delivery {
      guard !attempt.isPoll else { return }
      trace.tally.hasUnjoinedDeliveries[channel.index] = true
      senders = [span.key]
    }
    for sender in senders {
      fact.sender = firstSenders[sender] ?? sender
      if attempt.isBatch || !attempt.isDelivery {
        fact.root = Root(key: sender, isPending: true, messageID: fact.value)
      }
      store.add(fact)
    }
  }

  private mutating func addSend(_ send: Operation, in attempt: Attempt) {
    let span = send.span
    let channel = span.channel ?? send.steps.first.flatMap { design.graph[$0].verb.output }
    let root = attempt.root.isBatch ? Root(key: span.key) : attempt.root
    var (sender, keys) = (span.key, [span.key] + send.innerSends)
    // A shared context leads to the trigger, but to only one of its messages. The others would seem never to arrive.
    if !span.flags.contains(.sharesContext) || !store.options.isComplete { keys += send.contexts }
    if trace.isRedelivery(send, in: attempt), let first = attempt.senders.first {
      sender = firstSenders[first] ?? first
      firstSenders[span.key] = sender
    } else if let channel {
      if span.messageID != 0 {
        keys += ([channel] + design.index.subscribers(of: channel)).map { messageKey(span.messageID, $0) }
      }
      var fact = fact(.send, span, in: attempt)
      (fact.root, fact.channel, fact.step, fact.sender) = (root, channel, send.steps.first, sender)
      (fact.value, fact.offset, fact.source) = (span.messageID, span.offset, span.partition)
      fact.root.certainty.formUnion(send.certainty)
      if span.flags.contains(.batch) { fact.flags.insert(.batch) }
      if send.hasSucceeded { store.add(fact) }
    }
    for key in keys {
      store.add(Sending(key: key, sender: sender, root: root, path: send.path, isBatch: span.flags.contains(.batch)))
    }
  }

  // MARK: Steps

  private mutating func addStepFact(_ fact: Fact, under key: UInt64? = nil) { stepFacts.append((fact, key)) }

  private mutating func addSteps(_ tries: [Operation], in attempt: Attempt) {
    let steps = tries[0].steps
    for (operation, certainty) in committed(tries, in: attempt) {
      // The server knows better than its caller whether it did the work.
      let isAnswered = operation.isCall && design.graph[steps[0]].verb.callee != nil && !operation.callees.isEmpty
      let isEffect = design[steps[0]].effect != nil
      for callee in operation.callees where isAnswered && isEffect && callee.attempt.result == .succeeded {
        addEffect(of: operation, callee.attempt.span, in: attempt, certainty)
      }
      // A timeout is no failure: the receiver may have done the work.
      if isEffect, operation.span.role == .call, operation.span.result == .timedOut, operation.callees.isEmpty {
        addEffect(of: operation, operation.span, in: attempt, .guessed)
      }
      if isEffect, !isAnswered, operation.span.role != .send { addFailure(of: operation, in: attempt) }
      guard operation.hasSucceeded || isAnswered && operation.server?.result == .succeeded else { continue }
      for name in design.graph.expectations.forbidden where steps.allSatisfy(design.steps(doing: name).contains) {
        let doubts = certainty.union(trace.doubts(aboutMappingOf: attempt))
        trace.tally.add(.forbidden(name, steps[0]), doubts, at: operation.span.place)
      }
      var others = steps[...]
      if isEffect, !isAnswered {
        addEffect(of: operation, operation.span, in: attempt, certainty)
        others.removeFirst()
      }
      for step in others where !attempt.root.isBatch {
        var done = fact(.step, operation.span, in: attempt)
        (done.step, done.result) = (step, .succeeded)
        if steps.count > 1 { done.root.certainty.insert(.guessed) }
        addStepFact(done)
      }
      if case .call(let call) = design.graph[steps[0]].verb, !call.isAwaited, operation.callees.isEmpty, !isEffect {
        addStepFact(fact(.unfinished, operation.span, in: attempt))
      }
    }
  }

  private mutating func addFailure(of operation: Operation, in attempt: Attempt) {
    guard operation.span.result == .failed, !operation.span.flags.contains(.rejected), !attempt.root.isBatch,
      !design[operation.steps[0]].isProtected
    else { return }
    var failure = fact(.failure, operation.span, in: attempt)
    failure.step = design[operation.steps[0]].effect
    addStepFact(failure)
  }

  /// Leaves out the writes that were rolled back, and the further statements of one write.
  private func committed(_ tries: [Operation], in attempt: Attempt) -> [(Operation, Certainty)] {
    let step = tries[0].steps[0]
    guard tries[0].span.role.isDatabase else { return tries.map { ($0, $0.certainty) } }
    // Many drivers have no span for a commit.
    let mayHaveCommitted =
      design.isTransactional(step)
      && (design.index[step].transaction == nil || !trace.tally.nodes[design[step].node.index].hasCommits)
      && (attempt.result == .succeeded || mayHaveFailedAfterCommit(of: step, in: attempt))
    var writes: [(Operation, Certainty)] = []
    for write in tries where write.hasSucceeded {
      let end = attempt.transactionEnd(after: write)
      guard let own = end == nil && mayHaveCommitted ? .guessed : certainty(ofWrite: step, endedBy: end, in: attempt)
      else { continue }
      writes.append((write, write.certainty.union(own)))
    }
    if writes.count < 2 || attempt.isBatch || design.graph[design[step].node].work == .durable { return writes }
    // The same request twice is no second statement of one write, if nothing can have rolled the first one back.
    // Nor is it in a block with `retry`, where the count of tries does not report it.
    let repeats = writes.filter { $0.0.span.flags.contains(.commitsAtOnce) || design[step].passes != 1 }.grouped(
      by: \.0.span.route)
    let executions = tries[0].steps.reduce(0) { $0 + design[$1].executions }
    if let same = repeats.first(where: { $0.count > executions }) { return same }
    return writes.sorted { $0.1.contains(.guessed) && !$1.1.contains(.guessed) }.suffix(executions)
  }

  /// A transactional node commits with its success, and a `tx` after its last statement.
  private func mayHaveFailedAfterCommit(of step: StepID, in attempt: Attempt) -> Bool {
    design.index[step].transaction != nil && attempt.passes(throughTransactionOf: step, design) > 0
  }

  /// Nil if the write did not last.
  private func certainty(ofWrite step: StepID, endedBy end: Operation?, in attempt: Attempt) -> Certainty? {
    let hasFailed = attempt.result != .succeeded && !attempt.span.flags.contains(.cutOff)
    // Only the promise lets a rollback count here: losing its span must not add an error.
    guard hasFailed || design.isTransactional(step) else {
      return store.options.isComplete && end != nil && end?.span.role != .commit ? nil : .certain
    }
    // A missing span may be a rollback before the commit.
    if let end { return end.span.role == .commit && end.hasSucceeded ? .refutable : nil }
    return design.isTransactional(step) ? nil : .refutable
  }

  private mutating func addEffect(
    of operation: Operation, _ span: SpanRecord, in attempt: Attempt, _ certainty: Certainty
  ) {
    let (step, traits) = (operation.steps[0], design[operation.steps[0]])
    var fact = fact(.step, span, in: attempt)
    (fact.step, fact.path, fact.flags) = (step, operation.path, .applied)
    fact.ownCertainty = certainty.union(trace.doubts(aboutMappingOf: attempt))
    // Two sends with different ids are two messages, whatever the broker remembers.
    fact.value = span.role == .send ? span.messageID : traits.keyField.map { span.fields[$0] } ?? 0
    // A request to a node that recognises requests succeeds without doing the work again.
    let work = design.graph[traits.node].work
    let isRecognised = operation.isRequest && work != .none && (work != .durable || span.role != .activity)
    if traits.reliesOnInbox, span.role.isDatabase {
      fact.ownCertainty.insert(.guessed)
    } else if isRecognised || operation.steps.contains(where: { design[$0].isProtected }) {
      fact.flags.insert(.protected)
    } else if operation.steps.allSatisfy(design.setsState) {
      fact.flags.insert(.setsState)
    }
    fact.root.certainty.formUnion(fact.ownCertainty)
    if span.id == attempt.span.id, attempt.parent != .missing, attempt.node == traits.node { fact.flags.insert(.entry) }
    if let handler = abandoned[ObjectIdentifier(attempt)] ?? abandoned[ObjectIdentifier(operation)] {
      (fact.flags, fact.handler) = (fact.flags.union(.orphaned), handler)
    }
    if let field = traits.countingField, span.fields[field] != 0 {
      var counted = fact
      counted.flags.insert(.perValue)
      addStepFact(counted, under: mixed(span.fields[field], UInt64(field)))
      fact.flags.remove(.applied)
      if attempt.root.isBatch { return }
    }
    guard attempt.root.isBatch else { return addStepFact(fact) }
    guard fact.businessKey == 0 else { return addStepFact(fact, under: fact.businessKey) }
    trace.tally.add(.inBatch(step), .certain, at: span.place)
  }

  private mutating func findAbandoned(below attempt: Attempt) {
    var handler = abandoned.isEmpty ? nil : abandoned[ObjectIdentifier(attempt)]
    var calls = attempt.operations
    if handler == nil {
      guard attempt.result == .failed || attempt.result == .timedOut, !attempt.isDelivery, let own = attempt.handler,
        !attempt.span.flags.contains(.cutOff), design.graph[design.graph[own].node].work != .durable,
        attempt.parent == .top
          || attempt.caller?.parent == .top && attempt.caller?.hasSpan == false && attempt.cause?.hasSucceeded == false
      else { return }
      handler = own
      // Nobody waits for a handler that starts itself, so only its own failed calls count.
      if design.graph.startsTraces(own), attempt.span.role != .server {
        calls = attempt.triesByStep.filter { !$0.contains(where: \.hasSucceeded) }.flatMap { $0 }
      }
    }
    for call in calls where call.isCall || call.span.role == .call {
      abandoned[ObjectIdentifier(call)] = handler
      for callee in call.callees { abandoned[ObjectIdentifier(callee.attempt)] = handler }
    }
  }
}
