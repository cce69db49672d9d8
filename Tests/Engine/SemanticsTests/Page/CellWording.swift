// What Tests/Engine/failure-tables.md calls each cell. The outcome is always the one that the cell's test compares a
// run with.

private let keyed = "effects have a `key`"
private let noEffect = "no effect yet"
private let allEffects = "all effects done"
private let inFlight = "last effect not yet journaled"
private let persisted = "start already journaled"

extension Control {
  /// A transaction does not roll back an `effect`, so its cells hold only for writes.
  fileprivate var heading: String { self == .transactional ? "`\(word)` writes" : "`\(word)`" }
}

extension Cell {
  var entry: FailureTable.Entry {
    .init(
      fault, column.heading, Expected(of: self),
      [
        "the caller dies": trigger == .rpcCallerDies,
        "called by the consumer": trigger == .rpcBelowQueue,
        "durable caller": caller == .durableNode,
        "the caller waits for the end": waiting == .long,
        "`await: false`": waiting == .oneWay && trigger != .reliable,
        "`must_complete`": mustComplete,
        "slow but alive, within `max_hold`": isWithinHold,
        "long outage": isOutageLong,
        "`dlq`": deadLetters != .none,
        "`max_deliveries: 1`": deadLetters == .after(1),
        "short `retention`": isRetentionShort,
        "limited `retry`": isTerminal && row == .f6,
        "`undo`": ending == .compensated,
        "with a new id": hasFreshID,
        "the call has a `key`": isCallKeyed,
        "`dedup: false`": !hasInbox,
        persisted: isPersisted,
        inFlight: isInFlight,
        // A run that gives up repeats no effect, so its keys make no difference.
        keyed: isKeyed && !isTerminal,
        noEffect: row.dependsOnK && k == 0,
        allEffects: row.dependsOnK && k == n,
      ])
  }

  private var fault: String {
    switch row {
    case .f1: "F1 crash before the work"
    case .f2: "F2 crash during the work"
    case .f3 where trigger == .queueAckBefore || trigger == .topicCommitBefore: "F3 crash after the work"
    case .f3: "F3 crash after the work, before the \(trigger.isCall ? "reply" : "acknowledgement")"
    case .f4: "F4 the \(trigger.isCall ? "request" : "message") arrives twice"
    case .f5: "F5 the work outlasts the \(trigger.isCall ? "timeout" : "lease")"
    case .f6: "F6 a step always fails"
    case .f7: "F7 a dependency is down"
    case .f9: "F9 retries run out"
    }
  }
}

extension OrderCell {
  var entry: FailureTable.Entry {
    let carrier =
      switch trigger {
      case .rpc, .reliable: "call"
      case .queue: "queue"
      case .group: "FIFO queue"
      }
    let fault =
      switch race {
      case .reversed: "arrives second"
      case .overlapped: "takes longer"
      case .redelivered: "is redelivered"
      case .parked: "is parked"
      }
    return .init(
      "\(carrier): the first \(fault)", control.heading, Expected(codes: expected, isFailure: false),
      ["the write has a `version`": hasVersion, "`serial`": isActor])
  }
}

extension StreamCell {
  var entry: FailureTable.Entry {
    let fault =
      switch column {
      case .crash: "F1–F3 crash"
      case .duplicate: "F4 the record arrives twice"
      case .zombie: "F5 a pause outlasts the lease"
      case .poison: "F6 a step always fails"
      case .sinkDown: "F7 a dependency is down"
      case .exhaustion: "F9 a dependency stays down"
      }
    let heading =
      switch location {
      case .keyedState, .keyedStateWithIDs: "state"
      case .transactionalSink, .idempotentSink, .plainSink: location.rawValue
      case .offsetsAfter: "no checkpoint"
      case .offsetsBefore: "state, `ack: before`"
      }
    return .init(
      fault, heading, expected,
      [
        "`work: idempotent`": location == .keyedStateWithIDs, "`dlq`": hasSideOutput,
        noEffect: k == 0 && column != .duplicate, allEffects: k == Self.n,
      ])
  }
}

extension TimerCell {
  var entry: FailureTable.Entry {
    let subject =
      switch waker {
      case .sleepAfterReply, .sleepAfterAck, .durableWait: "`wait: 10s`"
      case .memoryTimer: "`cron`"
      case .durableTimer: "`every`"
      case .signal: "signal"
      case .reply: "reply to a message"
      }
    let fault =
      switch column {
      case _ where outage == .overDeadline: "the node is down at that time"
      case .crash: "the node crashes"
      case .duplicate: "comes twice"
      case .early: "comes before the wait"
      case .late: "comes after the timeout"
      }
    let countsEffects = column == .crash && outage == .brief && waker != .signal && waker != .reply
    return .init(
      "\(subject): \(fault)", (control == .none && isKeyed ? .idempotent : control).heading, TimerTable.lookup(self),
      [
        noEffect: countsEffects && k == 0, allEffects: countsEffects && k == n, persisted: isPersisted,
        inFlight: isInFlight, keyed: isKeyed, "an effect follows the wait": waker == .reply && k > 0,
      ])
  }
}

extension AgentCell {
  var entry: FailureTable.Entry {
    let heading =
      switch memory {
      case .none: "`none`"
      case .journalled: "`durable`"
      case .outside: "`durable`, `recorded: false`"
      }
    return .init(
      "crash \(isDuring ? "during" : "after") the chosen step", heading, Expected(codes: expected, isFailure: false),
      ["that step has a `key`": hasKey])
  }
}

extension ExternalTests.Cell {
  var entry: FailureTable.Entry {
    .init(
      "`idempotency: \(acceptsKeys)`", hasKey ? "call with a `key`" : "call without",
      Expected(codes: expected, isFailure: false))
  }
}

extension ClientCell {
  var entry: FailureTable.Entry {
    .init(
      client == .script ? "a script retries" : "a person clicks twice", control.heading,
      Expected(codes: expected, isFailure: false), ["the call has a `key`": client == .personWithToken, keyed: isKeyed])
  }
}

extension WorkflowCell {
  var entry: FailureTable.Entry {
    let countsEffects = mishap == .coordinatorDies && design != .outbox && design != .dualWrite
    let (hasKeys, cancels) = (variant == .afterCommitWithKeys, variant == .givesUpAndCancels)
    return .init(
      design.rawValue, mishap.rawValue, WorkflowTable.lookup(self),
      [
        (hasKeys ? .afterCommit : cancels ? .givesUp : variant).rawValue: variant != .plain, keyed: hasKeys,
        WorkflowVariant.cancels.rawValue: cancels,
        "at the first step": position == (countsEffects ? 0 : 1),
        allEffects: countsEffects && position == 3,
        "nothing to publish": variant == .afterCommit && position == 3,
        "the next one publishes too": hasKeys && position == 1,
      ])
  }
}
