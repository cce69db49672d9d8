import Primitives
import ProgressGraph

/// Which anomalies one fault can show in a design, by the tables of failures.
///
/// It must never miss one that a run shows, and may name one that none does: `Scripts/check-forecast` compares it with
/// the fault search over the whole library and tells how often each code came true.
struct Forecast {
  private let wiring: Wiring
  private var graph: Graph { wiring.graph }
  private var index: GraphIndex { wiring.index }
  private let triggers: TriggerPaths
  private let redrive: RedriveHorizon
  /// Indexed by handler: what it does in one stroke, counted; a transaction is one.
  let commits: [Int]
  /// Indexed by handler: a message can come in twice as two, so that no inbox recognises the second.
  private var isAskedAnew: [Bool] = []
  /// Indexed by handler: it changes something when its caller has been answered and will not ask again.
  private let actsAfterReply: [Bool]
  /// A record can come back to whoever sent it: the work feeds itself.
  private let hasEventLoop: Bool

  init(_ wiring: Wiring, _ triggers: TriggerPaths, _ cycles: Cycles, _ redrive: RedriveHorizon) {
    self.wiring = wiring
    self.triggers = triggers
    self.redrive = redrive
    hasEventLoop = !cycles.events.isEmpty
    let graph = wiring.graph
    let strokes = graph.handlerIDs.map { wiring.index.steps(of: $0).filter(graph.isStroke).map { wiring.index[$0] } }
    commits = strokes.map { $0.count { $0.role == .forward } }
    actsAfterReply = strokes.map { $0.contains(where: \.isAfterReply) }
    isAskedAnew = askedAnew()
  }

  /// The codes in the order in which they are printed.
  var codes: [AnomalyCode] {
    AnomalyCode.allCases.filter { code in
      switch code {
      case .diverge: graph.stepIDs.contains { canDecideTwice($0) }
      case .dup: graph.stepIDs.contains { graph.effectName(of: $0) != nil && canRepeat($0) }
      case .lost: canLose
      case .ooo: graph.usualLoad != .single || hasEventLoop || isStartedTwice
      case .orphan: wiring.calls.contains { canOrphan($0) }
      case .parked:
        graph.channelIDs.contains { channel in index.consumers(of: channel).contains { parks($0, from: channel) } }
      case .partial: graph.handlerIDs.contains { canStopHalfWay($0) }
      case .saga:
        graph.expectations.allOrNone.contains { wiring.bearers(of: $0).count > 1 }
          || graph.stepIDs.contains { canAbort(at: $0) }
      case .stale: graph.steps.contains { $0.verb.boundsAge }
      case .stuck: canStick
      }
    }
  }

  // MARK: DUP, DIVERGE

  /// True when a second run of its handler does this again and nobody recognises it.
  func canRepeat(_ id: StepID) -> Bool {
    let handler = graph[id].handler
    let node = graph[graph[handler].node]
    guard triggers.isReached[handler.index] else { return false }
    // To somebody who takes no keys each request is a new one, whoever sends it.
    if case .call(let call) = graph[id].verb, graph[call.target].kind == .external, !graph[call.target].acceptsKeys {
      return true
    }
    guard node.kind != .client, hasMessage(handler) else { return false }
    // It is the callee's memory that keeps a call from happening twice.
    if redrive.outlastsMemory(of: graph[id].verb.callee ?? handler) { return true }
    if let key = graph[id].verb.identity { return graph.isFresh(key) }
    if isInInbox(id) { return isAskedAnew[handler.index] }
    switch node.work {
    case .idempotent: return isAskedAnew[handler.index]
    case .transactional: return graph[id].verb.isOutside || isAskedAnew[handler.index] || isLeftBehind(id)
    case .none, .durable: return true
    }
  }

  /// In a strand that a join does not wait for: it can come after the transaction that it began in.
  private func isLeftBehind(_ id: StepID) -> Bool {
    sequence(first: id) { graph[$0].parent }.contains { step in
      switch graph[step].verb {
      case .parallel(_, let join), .each(_, _, let join): join != .all
      case .compute, .call, .send, .publish, .write, .read, .effect, .transaction, .checkpoint, .wait, .choose, .signal,
        .reply, .fail:
        false
      }
    }
  }

  private func isInInbox(_ id: StepID) -> Bool {
    guard let parent = graph[id].parent, case .transaction(_, let dedup) = graph[parent].verb else { return false }
    return dedup && !graph[id].verb.isOutside
  }

  /// Handlers that only the load starts run once for each trigger, whatever happens.
  private func hasMessage(_ handler: HandlerID) -> Bool {
    graph[handler].triggers.contains { trigger in
      switch trigger {
      case .rpc, .channel, .every: true
      case .cron, .start: false
      }
    }
  }

  /// Spreads from handlers that can repeat a call or a message of theirs under another identity.
  private func askedAnew() -> [Bool] {
    func work(_ id: StepID) -> WorkControl { graph[graph[graph[id].handler].node].work }
    func passesOn(_ id: StepID) -> Bool {
      graph[id].verb.identity == nil && work(id) != .durable && hasMessage(graph[id].handler)
    }
    let origins = graph.stepIDs.filter { passesOn($0) && work($0) == .none && !isInInbox($0) }
    let reached = Set(index.flow(through: passesOn).reached(from: origins.compactMap(index.vertex(after:))))
    return graph.handlers.indices.map(reached.contains)
  }

  private func canDecideTwice(_ id: StepID) -> Bool {
    guard case .choose(let choose) = graph[id].verb, hasMessage(graph[id].handler) else { return false }
    let isRecorded = choose.isRecorded ?? (graph[graph[graph[id].handler].node].work == .durable)
    return !isRecorded && choose.branches.count { !$0.steps.isEmpty } > 1
  }

  /// One trigger can lead to a handler in two ways, or more than once in one: then the older can come last.
  private var isStartedTwice: Bool {
    var isStarted = Array(repeating: false, count: graph.handlers.count)
    for id in graph.stepIDs {
      let receivers = index.receivers(of: id)
      if !receivers.isEmpty, graph.mostExecutions(of: id) > 1 { return true }
      for receiver in receivers {
        if isStarted[receiver.index] { return true }
        isStarted[receiver.index] = true
      }
    }
    return false
  }

  // MARK: LOST, STUCK, PARKED

  private var canLose: Bool {
    // Whoever asks once loses the work with the message; whoever asks again outlasts a single fault.
    if graph.workflow.mustComplete,
      wiring.calls.contains(where: {
        isCore($0.callee) && $0.attempts == 1 && (isUnprotected($0.callee) || isUnprotected($0.caller))
      })
    {
      return true
    }
    if wiring.calls.contains(where: isSentAway) || graph.stepIDs.contains(where: waitsInMemory) { return true }
    // What nobody can finish is deleted before the run is judged.
    let isShort = graph.channelIDs.contains { id in
      !index.consumers(of: id).isEmpty && graph[id].retention.map { $0 <= graph.horizon } ?? false
    }
    if isShort { return true }
    return graph.handlerIDs.contains { handler in
      let node = graph[graph[handler].node]
      guard triggers.isReached[handler.index], node.kind != .client else { return false }
      if actsAfterReply[handler.index], node.work != .durable { return true }
      return graph[handler].triggers.contains { trigger in
        switch trigger {
        case .channel: node.acknowledgement == .before || node.poisonPolicy == .drop
        case .cron: true
        case .rpc, .every, .start: false
        }
      }
    }
  }

  private func isCore(_ handler: HandlerID) -> Bool { index.isCore(graph[handler].node) }

  private func isUnprotected(_ handler: HandlerID) -> Bool {
    triggers.isReached[handler.index] && triggers.roots[handler.index] == nil
  }

  /// By somebody who does not look back.
  private func isSentAway(_ call: WiredCall) -> Bool {
    !call.isStored && (!call.isAwaited || call.isAfterReply) && triggers.isReached[call.caller.index]
  }

  private func waitsInMemory(_ id: StepID) -> Bool {
    guard case .wait = graph[id].verb else { return false }
    let node = graph[graph[graph[id].handler].node]
    return node.work != .durable && node.kind != .client
  }

  private func parks(_ handler: HandlerID, from channel: ChannelID) -> Bool {
    switch graph[graph[handler].node].poisonPolicy {
    case .block, .drop: false
    case .park: true
    case nil: graph[channel].deadLetters != nil
    }
  }

  private var canStick: Bool {
    // An engine keeps what it was told, and goes on for ever.
    if hasEventLoop || graph.nodes.contains(where: { $0.work == .durable }) { return true }
    if wiring.calls.contains(where: \.isStored) || graph.handlers.contains(where: \.isFiredByTimer) { return true }
    if graph.channels.contains(where: { $0.kind == .table }) { return true }
    return graph.channelIDs.contains { channel in
      index.consumers(of: channel).contains { handler in
        let node = graph[graph[handler].node]
        guard node.acknowledgement == .after else { return false }
        switch node.poisonPolicy {
        case .block: return true
        case .park, .drop: return false
        case nil: return graph[channel].deadLetters == nil
        }
      }
    }
  }

  // MARK: PARTIAL, ORPHAN, SAGA

  private func canStopHalfWay(_ handler: HandlerID) -> Bool {
    let kind = graph[graph[handler].node].kind
    return kind != .client && kind != .stream && triggers.isReached[handler.index] && commits[handler.index] > 1
  }

  /// The caller gives up and something has happened: an outage of the way back outlasts any number of attempts. Who is
  /// asked again itself asks again, and has its answer then.
  private func canOrphan(_ call: WiredCall) -> Bool { call.isSynchronous && isUnprotected(call.caller) }

  /// A journalled run that gives up leaves what it has done, unless it undoes all of it.
  private func canAbort(at id: StepID) -> Bool {
    let handler = graph[id].handler
    guard graph[graph[handler].node].work == .durable, triggers.isReached[handler.index] else { return false }
    switch graph[id].verb {
    case .fail: return true
    case .call(let call): if case .times? = call.retry { return true } else { return false }
    case .compute, .send, .publish, .write, .read, .effect, .transaction, .checkpoint, .wait, .choose, .parallel, .each,
      .signal, .reply:
      return false
    }
  }
}

extension Graph {
  /// True for a step that changes something by itself: in a transaction the transaction does.
  fileprivate func isStroke(_ id: StepID) -> Bool {
    if let parent = self[id].parent, case .transaction = self[parent].verb { return false }
    if case .transaction = self[id].verb { return true }
    return effectName(of: id) != nil
  }
}

extension Verb {
  /// No commit of the node covers it.
  fileprivate var isOutside: Bool {
    switch self {
    case .effect, .call: true
    case .compute, .send, .publish, .write, .read, .transaction, .checkpoint, .wait, .choose, .parallel, .each, .signal,
      .reply, .fail:
      false
    }
  }

  fileprivate var boundsAge: Bool {
    if case .read(_, .some, .some) = self { return true }
    return false
  }
}
