import Explaining
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// The blames of work that is not done: where did its flow break?
extension BlameRule {
  var missingWork: Blame? {
    weakLog ?? unconfirmed ?? earlyAcknowledgement ?? interruption ?? timer ?? deadLetters(needsPoison: false)
      ?? failedCall
  }

  private var fault: Fault? { run.faults.first }
  private var ends: [FaultTarget] { fault?.kind.ends(in: graph) ?? [] }

  // MARK: Settings

  /// The run has recorded that the channel gave up on the message, or never did, so no replay has to show that.
  func deadLetters(needsPoison: Bool) -> Blame? {
    guard !needsPoison || run.faults.contains(where: \.kind.isPoison) else { return nil }
    let id = Blame.ID(.noDeadLetters)
    // A full channel that drops its oldest message gives its limit as the detail.
    let drops = trace.filter { $0.isOne(of: .discarded) && $0.detail == nil }
    if case .channel(let channel)? = (drops.first { $0.root == run.root } ?? drops.first)?.place, sites.has(channel) {
      return Blame(id, if: .drops(channel: graph[channel].name), at: sites.span(of: channel))
    }
    let kept = run.anomalies.first { $0.reason == .recordKept }
    guard needsPoison, case .channel(let channel)? = kept?.subject, sites.has(channel),
      trace.contains(where: { $0.isOne(of: .delivered) && $0.place == .channel(channel) })
    else { return nil }
    return Blame(id, if: .retriesForever(channel: graph[channel].name), at: sites.span(of: channel))
  }

  private var weakLog: Blame? {
    guard case .crash(let target, _, let disk)? = fault?.kind else { return nil }
    let log: LogSpecification? =
      switch target {
      case .logReplica(let channel, _): sites.has(channel) ? graph[channel].log : nil
      case .channel(let channel): sites.has(channel) && disk != .keep ? graph[channel].log : nil
      case .journalReplica(let node, _): sites.has(node) ? graph[node].journal : nil
      case .node: nil
      }
    // A log that is only away for long loses nothing.
    guard let log, run.anomalies.contains(where: { $0.reason == .recordGone || $0.reason == .journalLost }) else {
      return nil
    }
    let condition = Blame.Condition.replicaCrashes(of: graph.owner(of: target), isOnly: log.layout.machineCount == 1)
    var blame = Blame(Blame.ID(.weakLog), if: condition, at: sites.span(of: target))
    blame.product = graph.channel(named: graph.owner(of: target)).flatMap(sites.productOfLog)
    return blame
  }

  private var unconfirmed: Blame? {
    let hitsChannel = ends.contains { $0.node == nil }
    let lost = trace.indices.filter { position in
      guard trace[position].isOne(of: .sentUnconfirmed), trace.isNeverStored(position) else { return false }
      // A crash at no step is one that takes the sender's buffer with it.
      return hitsChannel || fault?.step == nil && step(of: trace[position]).flatMap(graph.bufferTimeout) != nil
    }
    guard let send = lost.first(where: { trace[$0].root == run.root }) ?? lost.first, let step = step(of: trace[send])
    else { return nil }
    return blame(Blame.ID(.unconfirmed), if: .unconfirmed(channel: trace[send].object), at: step)
  }

  private var earlyAcknowledgement: Blame? {
    let readers = ends.compactMap(\.node).filter { node in
      sites.has(node) && [.before, .fetch, .poll].contains(graph[node].acknowledgement)
        && graph[node].handlers.contains { !graph[$0].channels.isEmpty }
    }
    let reader = readers.first { node in run.passes { $0.nodes[node.index].acknowledgement = .after } }
    guard let node = reader else { return nil }
    let span = sites.span(of: node, key: "ack")
    var blame = Blame(Blame.ID(.earlyAck), if: .acknowledgesEarly, in: graph[node].name, at: span)
    blame.product = sites.productOfAcknowledgement(node)
    return blame
  }

  private var timer: Blame? {
    guard ends.count == 1, fault?.kind.isPoison == false, let node = ends[0].node, sites.has(node),
      graph[node].handlers.contains(where: { graph[$0].isFiredByTimer }),
      run.anomalies.contains(where: { $0.reason == .timerLost })
        || trace.contains(where: { $0.isOne(of: .timerMissed) && $0.place == .node(node) })
    else { return nil }
    let name = graph[node].name
    return Blame(Blame.ID(.timer, at: name), if: .faults, in: name, at: sites.span(of: node, key: "trigger"))
  }

  // MARK: Gaps

  /// A crash or poison between two lasting steps.
  private var interruption: Blame? {
    guard let fault, let step = fault.step, sites.has(step), let omitted = firstStep(omittedBy: fault, at: step) else {
      return nil
    }
    let gap = sites.gap(at: omitted)
    let isBeforeWrite = if case .write = graph[omitted].verb { true } else { false }
    return blame(gap.id, if: .interrupted(isBeforeWrite: isBeforeWrite), at: gap.step)
  }

  private func firstStep(omittedBy fault: Fault, at step: StepID) -> StepID? {
    if fault.kind.isPoison { return step }
    guard fault.kind.keyword == .crash else { return nil }
    let isBefore = fault.point == .before(.step(step))
    let earlier = sites.index.steps(of: graph[step].handler).filter {
      ($0 < step || $0 == step && !isBefore) && !sites.index.areForDifferentEvents($0, step)
    }
    let hasBegun = earlier.map { graph[$0].verb }.contains {
      $0.hasSideEffect || $0.isTransaction || $0.category == .reply
    }
    let unconfirmed = earlier.last { graph[$0].verb.isUnconfirmed }
    guard hasBegun, unconfirmed != step else { return unconfirmed }
    return isBefore && graph[step].verb.hasSideEffect ? step : sites.lastingSteps(after: step).first ?? unconfirmed
  }

  /// A call or message across the fault that was given up, or never answered.
  private var failedCall: Blame? {
    let attempts = trace.filter { $0.isOne(of: .called, .gaveUp, .failed, .retrying) && crossesFault($0) }
    // A client that gives up only passes on what has happened below it.
    let inner = attempts.filter { event in step(of: event).map { graph[sites.node(of: $0)].kind != .client } ?? false }
    let candidates = inner.isEmpty ? attempts : inner
    let failure = candidates.last { $0.isOne(of: .gaveUp, .failed) }
    guard let step = (failure ?? candidates.last).flatMap(step(of:)), let other = receiver(of: step) else { return nil }
    let name = graph.owner(of: other)
    let waits = run.anomalies.contains { $0.reason == .waiting || $0.reason == .triggerKept }
    let condition: Blame.Condition = failure != nil ? .givesUp(on: name) : waits ? .waitsForever(for: name) : .faults
    guard condition != .faults else {
      return Blame(sites.gap(at: step).id, if: .faults, at: sites.span(of: step))
    }
    return blame(sites.gap(at: step).id, if: condition, at: step)
  }

  private func receiver(of step: StepID) -> FaultTarget? {
    graph[step].verb.callee.map { .node(graph[$0].node) } ?? graph[step].verb.output.map { .channel($0) }
  }

  private func crossesFault(_ event: TraceEvent) -> Bool {
    guard let step = step(of: event), let receiver = receiver(of: step) else { return false }
    let names = ends.filter { sites.span(of: $0) != nil }.map(graph.owner(of:))
    return names.contains(graph.owner(of: receiver)) && (names.count == 1 || names.contains(event.node))
  }
}
