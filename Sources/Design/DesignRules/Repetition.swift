import CouplingAnalysis
import Primitives
import ProgressGraph

/// Why one trigger can start a handler more than once.
enum Repetition: Equatable, Sendable {
  /// A queue or topic delivers until it is told that the work is done.
  case delivery(ChannelID)
  /// A caller, or its engine, asks again after a time-out: it cannot know that the first attempt worked.
  case retry(StepID)
  /// The caller itself can run again and repeat this call.
  case rerun(StepID)
  /// Every instance has its own `cron` timer.
  case timerInEachInstance
  /// A scan selects a row for as long as it matches.
  case scan(StepID)
  /// A block runs from its top again, after an error or a wait at one of its steps.
  case block(StepID, after: StepID)
}

extension Design {
  /// Indexed by handler. Direct causes come first, so that a finding names the nearest one.
  func findRepetitions() -> [Repetition?] {
    var repetitions: [Repetition?] = graph.handlerIDs.map { directRepetition(of: $0) }
    var waiting = graph.handlerIDs.filter { repetitions[$0.index] != nil }
    var next = 0
    while next < waiting.count {
      for step in index.steps(of: waiting[next]) {
        guard case .call(let call) = graph[step].verb, repetitions[call.handler.index] == nil else { continue }
        if graph.isOnPlatform, node(of: step).isManaged, node(of: step).work == .durable { continue }
        if isMarked(step) || claimInCallee(before: step) != nil || index.isUnreachable(step) { continue }
        repetitions[call.handler.index] = .rerun(step)
        waiting.append(call.handler)
      }
      next += 1
    }
    return repetitions
  }

  private func directRepetition(of handler: HandlerID) -> Repetition? {
    for case .channel(let channel) in graph[handler].triggers
    where Consumption(of: channel, by: handler, in: graph).canRunTwice {
      return .delivery(channel)
    }
    if let scan = graph.scan(of: handler) { return .scan(scan) }
    let (node, callers) = (node(of: handler), index.callers(of: handler).filter { !index.isUnreachable($0) })
    if node.instances > 1, node.work != .durable, graph[handler].triggers.contains(where: \.isInMemory) {
      return .timerInEachInstance
    }
    return callers.first { isRetried($0) }.map { .retry($0) }
      ?? callers.lazy.compactMap(repetitionByBlock).first ?? callers.first(where: isRecovered).map { .rerun($0) }
  }

  /// True for a call that a durable run makes again after a crash, whatever its `retry` says.
  private func isRecovered(_ step: StepID) -> Bool {
    let caller = node(of: step)
    guard case .call(let call) = graph[step].verb, caller.resumesRuns, !caller.isManaged else { return false }
    let isCountedByServer = graph.scopes(of: step).contains { graph.serverTimeout(of: $0) != nil }
    return call.lateResult != .joins && !isCountedByServer && !isMarked(step) && !graph.isOnPlatform
  }

  /// True for a call that is made again although it may have done something. One that was refused has not.
  func isRetried(_ step: StepID) -> Bool {
    // A platform reports a lost answer as an error of its own, just as a refusal.
    isRetried(step, after: .timeout) || isRetried(step, after: .failed)
      || graph.isOnPlatform && isRetried(step, after: .refused)
  }

  func isRetried(_ step: StepID, after kind: ErrorKind) -> Bool {
    guard case .call(let call) = graph[step].verb, kind != .timeout || call.timeout != .forever else { return false }
    return graph.retry(of: step, after: kind) != .times(0)
  }

  /// What makes a retried call ask again, in words.
  func causeOfRetry(_ step: StepID) -> String { isRetried(step, after: .timeout) ? "a timeout" : "a failure" }

  /// The place that repeats a handler, in words.
  func explanation(of repetition: Repetition, of handler: HandlerID) -> Finding.Related {
    switch repetition {
    case .delivery(let channel):
      let place = trigger(of: handler)
      return Finding.Related(place, "`\(graph[channel].name)` redelivers unacknowledged records")
    case .retry(let step):
      return Finding.Related(
        .step(step, key: "retry"), "`\(node(of: step).name)` retries after \(causeOfRetry(step))")
    case .rerun(let step):
      return Finding.Related(.step(step), "`\(node(of: step).name)` can run again and repeat this call")
    case .scan(let step):
      return Finding.Related(.step(step), "the next scan selects the row again, unless its state has changed")
    case .block(let block, let cause):
      let event = graph[cause].verb.category == .wait ? "the wait for" : "an error at"
      return Finding.Related(
        .step(block, key: "retry"), "this block starts again after \(event) `\(graph[cause].label)`")
    case .timerInEachInstance:
      let node = graph[handler].node
      return Finding.Related(.node(node, key: "instances"), "the timer fires in each instance of `\(graph[node].name)`")
    }
  }

  func protection(of step: StepID) -> Protection { coupling.wiring.protections[step] }

  /// False for a write or an effect that the rules report when its handler can run again.
  func isRecognised(_ step: StepID) -> Bool {
    guard graph[step].verb.ownEffect != nil, !graph.usesMemory(step) else { return true }
    // A provider's key depends on the call, so the rules judge it there.
    return !protection(of: step).subtracting(.providerKey).isEmpty || onlySetsRow(step) || isLeftToOtherChecks(step)
      || claimInCallee(before: step) != nil
  }

  /// True for an unprotected step with which the rules are lenient on purpose. A key that protects nothing has its own
  /// rules, and `work` leaves a gap so narrow that only a run of the search should report it.
  private func isLeftToOtherChecks(_ step: StepID) -> Bool {
    let node = node(of: step)
    if graph[step].verb.identity != nil { return true }
    if repetitionByBlock(of: step) != nil { return false }
    if isWrite(step) { return node.work != .none }
    // Behind a mapping each delivery starts a new execution of a durable function, with an empty journal.
    let startsWithEmptyJournal = graph.isOnPlatform && node.kind == .function && node.startMemory == .none
    return node.work == .durable && !startsWithEmptyJournal
  }

  /// The writes and effects of a handler that only the id of its trigger protects.
  func effectsKnownByID(in handler: HandlerID) -> [StepID] {
    index.steps(of: handler).filter {
      graph[$0].effect != nil && graph[$0].verb.identity == nil && isRecognised($0) && guards[$0] == nil
        && !onlySetsRow($0) && claimInCallee(before: $0) == nil
    }
  }

  /// True for a write that sets a row without having read it, so that a second one changes nothing, unless the design
  /// counts its writes.
  func onlySetsRow(_ step: StepID) -> Bool {
    guard graph[step].writesRow, let name = graph[step].rowName else { return false }
    if let change = graph[step].row?.change { return if case .add = change { false } else { true } }
    let expected = graph.expectations
    return !(expected.once + expected.atMostOnce).contains(name) && !expected.never.contains(.dup)
      && !index.steps(of: graph[step].handler).contains { graph[$0].readsRow && guards.isSameRow($0, step) }
  }

  /// The test of a row in memory that is meant to skip this step; nil if there is none.
  func markerInMemory(before step: StepID) -> StepID? {
    index.steps(of: graph[step].handler).first { test in
      graph.usesMemory(test) && (index.steps(guardedBy: test).contains(step) || guards.isGated(step, by: test))
    }
  }

  /// True for a step that the mark of a row keeps from being repeated.
  func isMarked(_ step: StepID) -> Bool { protection(of: step).contains(.rowGuard) }

  func isWrite(_ step: StepID) -> Bool { graph.isStoredWrite(step) }
}
