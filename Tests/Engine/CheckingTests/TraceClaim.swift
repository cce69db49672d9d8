import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results

/// What a report says about one anomaly, beside the trace of the same run. It knows nothing of the checker's ledger.
struct TraceClaim {
  let graph: Graph
  let trace: [TraceEvent]
  let subject: String
  let key: String
  var count: Int
  var account: AnomalyAccount

  /// Whether the events show everything that the sentence of this reason says.
  var isShown: Bool { namesWhatItSays && isShownByEvents && account.waits.indices.allSatisfy(isWaitShown) }

  // MARK: Names

  private var namesWhatItSays: Bool {
    switch account.reason {
    case .repeated, .differentKeys, .repeatedForValue, .staleWrite:
      graph.steps.contains { $0.verb.ownEffect.map { graph[$0] } == subject }
    case .sentTwice, .recordGone, .outputLost, .recordKept, .notAcknowledged, .deadLetter, .storedOutOfOrder,
      .staleRead, .unconfirmed, .recordSkipped:
      graph.channels.contains { $0.name == subject }
    case .calledTwice, .journalLost, .timerLost, .repliedEarly, .notAwaited, .runShared, .requestFailed,
      .requestTimedOut, .unfinished, .abandoned, .triggerKept, .waiting, .suspended, .partlyDone, .runAborted,
      .callFailed, .replyIgnored, .signalUnused, .decidedTwice, .skipped, .lockHeld, .restSkipped, .omitted,
      .swallowed, .notRiddenOut, .notResumed:
      graph.nodes.contains { $0.name == subject }
    case .parkedAgain: (graph.channels.map(\.name) + graph.nodes.map(\.name)).contains(subject)
    case .rowStuck, .rowCycles, .outOfRange, .rowExpired, .rowNotInMemory:
      graph.rows.contains { graph[$0.name] == account.row }
    case .forbiddenEffect: graph.expectations.forbidden.contains { graph[$0] == subject }
    case .consequenceMissing, .preconditionMissing, .contradiction: !graph.expectations.implies.isEmpty
    case .keyShared, .groupSplit, .overwritten, .parkedBehind, .bothExclusive, .endless, .overloaded: true
    }
  }

  // MARK: Events

  private var isShownByEvents: Bool {
    let worker = account.worker ?? subject
    let isRepeated = applications.contains { if case .repeated(count, _) = $0.detail { true } else { false } }
    return switch account.reason {
    case .repeated, .sentTwice, .calledTwice: isRepeated
    case .repeatedForValue: trace.count { $0.isEffect && $0.subject == .name(subject) } > 1
    case .staleWrite: trace.contains { $0.verb == .overwrote && $0.subject == .name(subject) }
    case .lockHeld: trace.count { $0.verb == .locked } > trace.count { $0.verb == .unlocked }
    case .skipped, .restSkipped, .omitted:
      trace.contains { [.stopped, .foundRow, .missedRow, .writeRefused, .chose].contains($0.verb) }
    case .differentKeys: isRepeated && Set(applications.map(\.key)).count > 1
    case .recordGone, .recordSkipped:
      has(.acknowledged, by: worker) || has(.discarded) || has(.expired) || has(.passedOver) || has(.parked)
        || trace.contains { $0.verb == .crashed || $0.verb == .wiped }
    case .outputLost: !applications.contains { $0.isBy(worker) && $0.root == root }
    case .journalLost: has(.journaled, by: subject)
    case .timerLost: has(.timerFired, by: subject) || has(.timerMissed, by: subject)
    case .repliedEarly: has(.replied, by: subject)
    case .notAwaited: has(.called) && !has(.replied, by: subject)
    case .keyShared: has(.deduplicated, by: worker) && !applications.contains { $0.root == root }
    case .runShared: !own.contains { $0.isBy(subject) && $0.isEffect }
    case .requestFailed: !hasTimedOut && (has(.failed, by: subject) || has(.gaveUp, by: subject))
    case .requestTimedOut: hasTimedOut
    case .unfinished: has(.aborted, by: subject) || has(.failed, by: subject)
    case .swallowed, .notRiddenOut: trace.contains { $0.kind == .failure || $0.kind == .fault }
    case .abandoned: has(.aborted, by: subject) || has(.gaveUp, by: subject)
    case .recordKept: !own.contains { $0.verb == .acknowledged && $0.isBy(worker) && $0.subject == .name(subject) }
    case .notAcknowledged: has(.leaseExpired)
    case .triggerKept, .notResumed: has(.journaled) || has(.storedInvocation) || has(.durableTimerFired) || has(.began)
    case .waiting: !account.waits.isEmpty
    case .deadLetter: has(.parked, by: subject)
    case .suspended: has(.suspended, by: subject)
    case .parkedAgain:
      trace.drop { $0.verb != .recoveryBegan }.contains { [.parked, .suspended].contains($0.verb) && $0.isBy(subject) }
    case .partlyDone: account.effects.allSatisfy(hasHappened) && (!account.effects.isEmpty || has(.deduplicated))
    case .groupSplit: !account.effects.isEmpty && account.effects.allSatisfy(hasHappened)
    case .runAborted: has(.aborted, by: subject) && !account.effects.isEmpty && account.effects.allSatisfy(hasHappened)
    case .overwritten, .storedOutOfOrder: applications.count > 1
    case .parkedBehind: trace.contains { $0.verb == .parked } && !applications.isEmpty
    case .callFailed: events(.gaveUp, by: subject).contains { callee(at: $0.site) == account.other }
    case .replyIgnored: trace.contains { $0.verb == .ignoredReply && $0.isBy(subject) }
    case .signalUnused: signals(.receivedSignal) > signals(.tookSignal)
    case .decidedTwice: Set(events(.chose, by: subject).map(\.subject)).count > 1
    case .bothExclusive: Set(own.filter(\.isEffect).map(\.subject)).count >= count
    case .staleRead: events(.readTable, by: worker).contains { $0.subject == .name(subject) }
    case .endless, .overloaded: !trace.isEmpty
    case .unconfirmed: !applications.contains { $0.root == root }
    case .rowStuck, .rowCycles, .outOfRange: account.state.map(wasReached) == true
    case .rowExpired, .rowNotInMemory: trace.contains { $0.subject == account.row.map { .name($0) } }
    case .forbiddenEffect: !applications.isEmpty
    case .consequenceMissing, .preconditionMissing, .contradiction:
      account.history?.last(where: { !$0.hasPrefix("(") }).map(wasReached) != false
    }
  }

  private func wasReached(_ state: String) -> Bool {
    state == "missing" || trace.contains { $0.subject == account.row.map { .name($0) } && $0.detail == .state(state) }
  }

  /// The work in the way may be that of another trigger.
  private func isWaitShown(_ position: Int) -> Bool {
    let wait = account.waits[position]
    let events = trace.filter { event in event.site.map { title(graph[$0].handler) } == wait.waiter }
    let calls = events.filter { $0.site.flatMap { graph[$0].verb.callee }.map(title) == wait.target }
    return switch wait.kind {
    case .reply: calls.count { $0.verb == .called } > calls.count { $0.verb == .receivedReply || $0.verb == .gaveUp }
    case .retry: events.contains { $0.verb == .retrying }
    case .signal: events.count { $0.verb == .waiting } > events.count { $0.verb == .tookSignal }
    case .confirmation: trace.contains { $0.kind == .fault }
    case .start: own.allSatisfy { $0.verb == .started }
    }
  }

  /// Nil where the key is that of a field.
  private var root: UInt64? {
    trace.first { [.started, .timerFired, .durableTimerFired, .timerMissed].contains($0.verb) && $0.key == key }?.root
  }

  private var own: [TraceEvent] {
    let root = root
    return trace.filter { $0.root == root }
  }

  private var applications: [TraceEvent] { trace.filter { $0.isEffect && $0.subject == .name(subject) } }

  private var hasTimedOut: Bool { events(.gaveUp, by: subject).last?.detail == .failure(.timedOut) }

  private func events(_ verb: TraceEvent.Verb, by actor: String?) -> [TraceEvent] {
    own.filter { $0.verb == verb && actor.map($0.isBy) ?? true }
  }

  private func has(_ verb: TraceEvent.Verb, by actor: String? = nil) -> Bool { !events(verb, by: actor).isEmpty }

  private func signals(_ verb: TraceEvent.Verb) -> Int {
    trace.count { $0.verb == verb && $0.isBy(subject) && $0.subject == account.other.map { .name($0) } }
  }

  /// An expectation may call a published record by its event.
  private func hasHappened(_ effect: String) -> Bool {
    own.filter(\.isEffect).contains { event in
      if case .publish(let publish)? = event.site.map({ graph[$0].verb }), publish.event.map({ graph[$0] }) == effect {
        return true
      }
      return event.subject == .name(effect)
    }
  }

  private func callee(at step: StepID?) -> String? {
    step.flatMap { graph[$0].verb.callee }.map { graph[graph[$0].node].name }
  }

  private func title(_ handler: HandlerID) -> String {
    graph[graph[handler].node].name + (graph[handler].name.map { ".\($0)" } ?? "")
  }
}

extension TraceEvent {
  /// Also by an instance, the broker or a replica of that name.
  func isBy(_ name: String) -> Bool { actor == name || actor.hasPrefix(name + "/") }

  fileprivate var isEffect: Bool { [.did, .wrote, .sent, .published].contains(verb) }
}
