import DesignRules
import LabEngine
public import ProgressGraph
public import Results

/// What engineers usually do about one kind of mistake, and which edits fit it. No run has tried it.
///
/// An edit that does not fit can still end a run: a workflow engine ends nearly any. It would teach the wrong lesson.
public struct UsualRemedy: Sendable {
  /// The kinds of edit that fit besides the usual ones.
  private enum Others {
    case only([RemedyKind])
    case allBut([RemedyKind])
  }

  /// It begins in lower case, and has no full stop.
  public let words: String
  /// Its patterns, by the words under which `headway explain` has them.
  public let patterns: [String]
  /// Nil where the mistake is not known, so that any edit that helps is as usual as another.
  private let kinds: [RemedyKind]?
  private let others: Others

  private init(_ words: String, see patterns: [String], _ kinds: [RemedyKind]?, or others: Others) {
    (self.words, self.patterns, self.kinds, self.others) = (words, patterns, kinds, others)
  }

  /// - Parameter blame: nil for a run that has none, which gets the remedy of its anomaly.
  public init(for blame: Blame?, against code: AnomalyCode) {
    let usual = blame.flatMap { Self.of($0, against: code) } ?? Self.of(code, or: .allBut([]))
    let words = blame?.failedRemedy.map(Self.words(beyond:)) ?? usual.words
    self.init(words, see: usual.patterns, usual.kinds, or: usual.others)
  }

  /// True if one of these edits answers the mistake, and the rest only complete it, as a key does a retry.
  package func admits(_ changes: [Change]) -> Bool {
    // A saga needs an engine, to remember what it has to undo.
    let isSaga = changes.contains { $0.kind == .undo }
    return changes.contains(where: fits)
      && changes.allSatisfy { fits($0) || $0.isModest || isSaga && $0.kind == .durable }
  }

  /// True if these edits are this remedy, so that it need not be named beside them.
  package func isMade(by changes: [Change]) -> Bool { changes.contains { kinds?.contains($0.kind) ?? true } }

  private func fits(_ change: Change) -> Bool {
    if kinds?.contains(change.kind) == true { return true }
    return switch others {
    case .only(let kinds): kinds.contains(change.kind)
    case .allBut(let kinds): !kinds.contains(change.kind)
    }
  }

  // MARK: By blame

  /// These only carry work through a fault.
  private static let againstFaults: [RemedyKind] = [
    .durable, .reliable, .resume, .requeue, .pause, .deadLetters, .owner, .log, .sync, .durableTimer, .instances,
  ]
  private static let againstRaces: [RemedyKind] = [.conditionalWrite, .transition, .lock, .isolation]
  private static let keys: [RemedyKind] = [.key, .providerKeys, .counting, .idempotent]

  private static func of(_ blame: Blame, against code: AnomalyCode) -> Self? {
    switch blame.id.kind {
    case .path where code == .dup || blame.condition == .faults: of(code, or: .allBut(againstFaults))
    case .path where blame.run.distance != nil:
      Self(
        "store a final state, and refuse a request that comes again after it", see: ["row"],
        [.transition, .conditionalWrite], or: .allBut(againstFaults))
    case .path:
      Self(
        "compensation: on this path, undo what is already done, or finish the work in another way",
        see: ["compensation"], [.undo, .cancels], or: .allBut(againstFaults))
    case .expiry:
      Self(
        "keep the row longer than any request or retry can take", see: ["expires"], [.expiry, .noExpiry],
        or: .only(keys))
    case .race:
      Self(
        "a conditional write (`if: unchanged` or `from`), or a lock (`serial`)", see: ["conditional write"],
        againstRaces, or: .allBut(againstFaults + [.queue, .event, .retry, .deliveries, .undo]))
    case .noDeadLetters:
      Self(
        "dead letters (`dlq: true`, and an owner under `redrive`)", see: ["dead letters"], [.deadLetters, .owner],
        or: .only([.deliveries, .retryInPlace, .reader, .lease, .batch, .timeouts, .runtime, .sweep]))
    case .replay:
      Self(
        "exactly-once output (`guarantee`), or a `key` on what the job does outside", see: ["idempotency key"],
        [.exactlyOnce, .guarantee] + keys, or: .only([.version, .readCommitted, .recorded, .storedRow, .transition]))
    case .repetition where blame.condition == .firesOnEachInstance:
      Self(
        "one timer for all instances (`every` in place of `cron`), or a `key` for each firing", see: ["trigger"],
        [.durableTimer] + keys, or: .only([.durable, .lock]))
    case .repetition:
      Self(
        "an idempotency key (`key` on the step), which its receiver has to honour", see: ["idempotency key"],
        keys + [.transaction, .transactional], or: .allBut(againstFaults + [.queue, .event, .retry, .undo]))
    case .weakLog:
      Self(
        "a broker with `replicas` that `sync` their writes, or a sweep that sends it again", see: ["log", "sweep"],
        [.log, .sync, .sweep], or: .only([]))
    case .unconfirmed:
      Self(
        "wait for the confirmation (`await: true`)", see: ["await"], [.confirmation],
        or: .only([.transaction, .transactional, .sweep]))
    case .earlyAck:
      Self(
        "acknowledge after the work (`ack: after`)", see: ["ack"], [.acknowledgement],
        or: .only([.reader, .requeue, .sweep]))
    case .timer:
      Self("a durable timer (`every` in place of `cron`)", see: ["trigger"], [.durableTimer], or: .only([.durable]))
    case .gap: ofGap(if: blame.condition)
    case .other, .rule: nil
    }
  }

  private static func ofGap(if condition: Blame.Condition) -> Self {
    let others = Others.allBut([.log, .sync, .durableTimer, .lock, .isolation, .order, .version, .freshness])
    let commits: [RemedyKind] = [.transaction, .transactional, .consumer, .sweep]
    if case .interrupted(let isBeforeWrite) = condition {
      return isBeforeWrite
        ? Self(
          "one `tx` for these steps, or a sweep that finishes them", see: ["transaction", "sweep"], commits, or: others)
        : Self("an outbox, or a sweep that finishes the work", see: ["outbox", "sweep"], commits, or: others)
    }
    let first = if case .waitsForever = condition { "a `timeout`, and a retry" } else { "a retry" }
    return Self(
      "\(first) with a key until it succeeds, or a sweep that finishes the work", see: ["retry", "sweep"],
      [.retry, .timeouts, .deliveries, .sweep], or: others)
  }

  private static func words(beyond remedy: Blame.FailedRemedy) -> String {
    switch remedy {
    case .key: "keep the step's `key` the same in each attempt, and have it remembered (`work: idempotent`)"
    case .compensation(let row): "compensation: undo `\(row)` outside the `tx`, since the failure rolls that back"
    case .owner: "a sweep that sends it again, or a higher `max_deliveries` if the product retries this failure"
    }
  }

  // MARK: By anomaly

  private static func of(_ code: AnomalyCode, or others: Others) -> Self {
    Self(words(against: code), see: [code.rawValue], nil, or: others)
  }

  private static func words(against code: AnomalyCode) -> String {
    switch code {
    case .dup:
      "give the step a `key` and its node `work: idempotent`, or put a `write` or message inside a `tx`. "
        + "Against a race, write a row with `if: unchanged` before the step"
    case .lost:
      "store the work until it is done: send it through a queue, or make the node `work: durable`"
    case .state:
      "guard each transition with `from` or `if: unchanged`, act only after it, and write related rows in one `tx`. "
        + "For an approval, put the effect in the arm of that answer, or `stop` in every other arm and in `else`"
    case .stuck:
      "give the channel `dlq: true`, or the node `skip_poison: park`, so that one bad trigger does not block the rest. "
        + "Give every call and wait a `timeout` and every stored lock a `lease`, and make durable nodes `pinned`"
    case .parked:
      "give parked work an owner (`redrive`). If an outage has parked it, raise `max_deliveries` to outlast that"
    case .partial:
      "make the node `work: durable`, so that it resumes where it stopped, or put its steps into one `tx`"
    case .saga:
      "make the coordinator `work: durable` and give each step an `undo` that `cancels` it"
    case .ooo:
      "order by `key`, serialise with `serial`, or reject older writes with `version`"
    case .orphan:
      "let the caller `retry` with a `key`, or send the request through a queue"
    case .overload:
      "refuse what cannot be served in time (`max_waiting`, `max_wait`), or limit retries (`retry_budget`)"
    case .diverge:
      "record the choice: `work: durable`, with the `choose` in a step of its own"
    case .stale:
      "read closer to the decision, or lower the table's `every`. "
        + "Write a row with `if: unchanged`, or lock it with `serial`"
    }
  }
}
