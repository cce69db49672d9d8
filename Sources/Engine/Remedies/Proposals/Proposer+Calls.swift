import Checking
import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Text

/// Remedies for the connections between nodes: retries, timeouts, and messages in place of calls.
extension Proposer {
  private var unawaitedCalls: [StepID] {
    steps.filter { if case .call(let call) = graph[$0].verb { !call.isAwaited && !call.isReliable } else { false } }
  }

  var confirmations: [Proposal] {
    (steps.filter { graph[$0].verb.isUnconfirmed } + unawaitedCalls.filter(isAnsweredInTime)).map {
      [confirmation(of: $0)]
    }
  }

  /// A call that starts long work is not awaited on purpose.
  private func isAnsweredInTime(_ id: StepID) -> Bool {
    guard case .call(let call) = graph[id].verb else { return false }
    return graph[call.target].latency.typical < call.timeout
      && index.steps(of: call.handler).allSatisfy { step in
        if case .compute(let takes) = graph[step].verb { return takes.typical < call.timeout }
        return if case .wait = graph[step].verb { false } else { true }
      }
  }

  /// Removes an `on_error` that only hides the error. A fallback with steps of its own stays.
  var propagations: [Proposal] {
    steps.filter { id in
      let onError = graph[id].verb.onError
      guard case .steps(let fallback) = onError else { return onError == .ignore }
      return fallback.allSatisfy { if case .stop = graph[$0].verb { true } else { false } }
    }.map { [Change(.propagation, subject(of: $0), [.remove(graph.part($0), "on_error")])] }
  }

  var reliableCalls: [Proposal] {
    (run == nil ? calls.map(\.step) : unawaitedCalls).map { step in
      var change = set("reliable", "true", on: step, .reliable)
      if !graph.nodes.contains(where: { $0.work == .durable }) { change.burden = .newCapability }
      if graph[graph.node(of: step)].kind == .client { change.burden = .newInterface }
      return [change]
    }
  }

  /// Proposals to add retries to calls that give up at the first failure, as a non-durable caller's do by default.
  var retries: [Proposal] { calls.filter { $0.attempts == 1 }.map { [retry("3", of: $0.step, on: $0.step)] } }

  /// Proposals to lower retry limits. Among other harms, a durable node that retries forever never compensates.
  var fewerRetries: [Proposal] {
    let ofCalls = calls.flatMap { call in
      let owners = (call.attempts == 1 ? [] : [call.step]) + graph.bodies(around: call.step)
      // Nobody sends a request again that its client has given up.
      let kept: [Retry] = graph[call.from].kind == .client ? [.times(0), .forever] : [.times(0)]
      return owners.filter { !kept.contains(graph.retry(of: $0)) }.map {
        // Without any retry, what was done twice is lost instead.
        graph.retry(of: $0) == .forever
          ? set("retry", "3", on: $0, .fewerRetries) : set("retry", "0", on: $0, .fewerRetries).costing(.lastResort)
      }
    }
    let endless = nodes.filter { graph[$0].work == .durable && graph[$0].policy.retry ?? .forever == .forever }
    return (ofCalls + endless.map { set("retry", "10", on: $0, .fewerRetries) }).map { [$0] }
  }

  var timeouts: [Proposal] {
    let endless = steps.filter { step in
      // A timeout on a person's answer would take silence for an answer, which only the design's owner can decide.
      !graph[step].verb.awaitedSignals.isEmpty && !graph[step].verb.waitsForOutside
        && graph.timeLimit(ofWait: step) == nil && !gatesLaterWork(step)
    }
    // A timeout alone would only hide that an early signal was dropped.
    let waits = [true, false].map { keepsSignals in
      endless.map { step in
        var timeout = set("timeout", graph[graph.node(of: step)].work == .durable ? "7d" : "1h", on: step, .timeouts)
        guard let kept = keepingEarlySignals(at: step) else { return timeout }
        timeout.burden = .lastResort
        return keepsSignals ? Change(kept.kind, kept.subject, kept.operations + timeout.operations) : timeout
      }
    }
    return [graph.isOnPlatform ? shorterRuntimes : nestedTimeouts] + waits + [longerDeadlines]
  }

  /// After a timeout, that work would run without the signal: a tenancy would begin on an unsigned lease.
  private func gatesLaterWork(_ wait: StepID) -> Bool {
    index.forwardSteps(of: graph[wait].handler).contains {
      $0 > wait && !graph.nesting(of: $0).contains(wait) && index.changesSomething($0)
    }
  }

  /// Edits that lower a function's timeout to that of its API, because a cloud platform limits how long an API waits.
  private var shorterRuntimes: Proposal {
    nodes.filter { graph[$0].kind == .function }.compactMap { id in
      let limits = coupling.wiring.calls.filter { $0.to == id && graph[$0.from].kind == .client }.compactMap { wired in
        if case .call(let call) = graph[wired.step].verb, call.isAwaited { call.timeout } else { SimDuration?.none }
      }
      // A function's timeout is a whole number of seconds.
      guard let limit = limits.min()?.finite, limit < graph[id].maxRuntime ?? .forever, limit >= .seconds(1) else {
        return nil
      }
      return set("max_runtime", .duration(.seconds(limit.microseconds / 1_000_000)), on: id, .timeouts)
    }
  }

  /// Edits that raise each caller's timeout above its callee's worst response time, repeated up the call chain.
  private var nestedTimeouts: Proposal {
    var (changed, touched) = (graph, [StepID]())
    var impatient = coupling.slowest.impatient
    // Stop after 12 rounds of raising timeouts, because in a call cycle they would grow forever.
    for _ in 0..<12 {
      let bounded = impatient.compactMap { late in late.answer.map { (step: late.call.step, answer: $0) } }
      if bounded.isEmpty { break }
      for (step, answer) in bounded {
        guard case .call(var call) = changed[step].verb else { continue }
        call.timeout = answer.withMargin
        changed.steps[step.index].verb = .call(call)
        touched.append(step)
      }
      impatient = SlowestAnswer(Wiring(changed)).impatient
    }
    return eachOnce(touched).compactMap { step in
      guard case .call(let call) = changed[step].verb else { return nil }
      return set("timeout", .duration(call.timeout), on: step, .timeouts)
    }
  }

  /// Replaces a call by a record in a new channel that triggers the callee. Not possible for an external, which reads
  /// none of our queues, or for a caller that needs the result.
  func message(insteadOf wired: WiredCall, _ kind: ChannelKind) -> Change? {
    guard !needsResult(of: wired), !awaitsSaga(wired) else { return nil }
    return rerouting(wired, through: kind, settings: PatternParts.endlessRetention)
  }

  /// True if a client waits for work that can be undone. Behind a queue, it would never learn that it was.
  private func awaitsSaga(_ wired: WiredCall) -> Bool {
    guard graph[wired.from].kind == .client, dependsOnAnswer(wired) else { return false }
    let awaited = index.steps(of: wired.callee).filter { !index[$0].isAfterReply }
    return index.work(of: awaited).contains { graph[$0].undo != nil && !index[$0].isAfterReply }
  }

  private func dependsOnAnswer(_ wired: WiredCall) -> Bool {
    guard case .call(let call) = graph[wired.step].verb else { return false }
    return call.isAwaited && call.onError != .ignore
  }

  /// Like `message(insteadOf:_:)`, even if the caller then goes without a result that it needs.
  func rerouting(_ wired: WiredCall, through kind: ChannelKind, settings: [YamlValue.Entry] = []) -> Change? {
    let (callee, handler, step) = (graph[wired.to], graph[wired.callee], graph.part(wired.step))
    let isOnlyCaller = index.callers(of: wired.callee) == [wired.step]
    // A named handler is triggered by the channel of the same name, so name the new channel after the handler.
    let isShared = graph.handlers.count { $0.name == handler.name } > 1
    let name =
      handler.name.map { isShared ? "\(callee.name)-\($0)" : $0 }
      ?? "\(callee.name)-\(kind == .queue ? "requests" : "events")"
    guard callee.kind != .external, graph[wired.step].verb.arms.isEmpty, handler.triggers == [.rpc],
      isOnlyCaller || handler.name == nil,
      index.channel(named: name) == nil, name == handler.name || !graph.handlers.contains(where: { $0.name == name })
    else { return nil }
    let callOnly = [
      "timeout", "retry", "backoff", "jitter", "retry_budget", "breaker", "cache", "factor", "max_backoff", "exhausted",
      "await", "reliable", "on_error", "late", "within",
    ]
    var operations = callOnly.filter { draft.writes($0, of: step) }.map { Change.Operation.remove(step, $0) }
    operations.append(.replace(step, verb: "call", by: kind == .queue ? "send" : "publish", object: name))
    let channel = PatternParts.channel(kind, owner: team(of: wired.to), settings)
    operations.append(.set(.path(["channels"]), name, channel))
    if let old = handler.name, old != name {
      operations.append(.rename(.path(["nodes", callee.name, "handlers"]), old, to: name))
    } else if handler.name == nil {
      operations.append(
        .set(.node(callee.name), "trigger", isOnlyCaller ? .string(name) : .list(["rpc", .string(name)])))
    }
    var change = Change(kind == .queue ? .queue : .event, subject(of: wired.step), operations)
    if graph[wired.from].kind == .client {
      change.burden = .newInterface
      change.assumption = Assumption(
        "`\(clipped(graph[wired.from].name))` can reach the broker, and needs no answer",
        ask: "can `\(clipped(graph[wired.from].name))` reach the broker, and do without an answer?")
    }
    return change
  }

  /// True if a call cannot become a message: its caller handles the outcome, or needs an answer or a possible refusal.
  func needsResult(of wired: WiredCall) -> Bool {
    guard case .call(let call) = graph[wired.step].verb, !graph.steps.contains(where: { $0.parent == wired.step }),
      !handlesOutcome(of: wired.step)
    else { return true }
    guard dependsOnAnswer(wired) else { return false }
    var (handlers, position) = ([wired.callee], 0)
    while position < handlers.count {
      handlers += index.steps(of: handlers[position]).compactMap { graph[$0].verb.callee }.filter {
        !handlers.contains($0)
      }
      position += 1
    }
    let verbs = handlers.flatMap(index.steps).map { graph[$0].verb }
    let isQuery = !verbs.isEmpty && verbs.allSatisfy { $0.ownEffect == nil && $0.output == nil }
    let mayRefuse = verbs.contains(where: \.isFail)
    let reportsFailure = index.steps(of: wired.callee).contains {
      index[$0].role == .fallback && (graph[$0].verb.isStop || isReply($0))
    }
    // The caller needs the result if it has later steps and the workflow's `goal` depends on the callee.
    let gatesWork =
      graph.workflow.core.contains(wired.to) && index.forwardSteps(of: wired.caller).contains { $0 > wired.step }
    return isQuery || mayRefuse || reportsFailure || gatesWork || call.cache != nil
      || index.splitsWorkAtReply(wired.callee)
  }

  /// The team that owns a node's dead letters.
  func team(of node: NodeID) -> YamlValue {
    .string(graph[node].team == "default" ? "\(graph[node].name)-team" : graph[node].team)
  }
}
