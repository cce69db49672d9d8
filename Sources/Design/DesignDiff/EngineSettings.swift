import CouplingAnalysis
import Primitives
import ProgressGraph

/// Compares a node's acknowledgement, retry, deduplication and delivery guarantee settings.
extension DesignDiff {
  func execution(_ before: Node, _ after: Node) -> Settings {
    let guarantee = "guarantees `\(after.guarantee.rawValue)` instead of `\(before.guarantee.rawValue)`"
    return [
      "ack": acknowledgementRemark(before.acknowledgement, after.acknowledgement),
      "engine": .system(from: before.engine, to: after.engine, moving: "runs in progress"),
      "managed": .flip(
        from: before.isManaged, to: after.isManaged,
        on: .risky("is managed now", because: "the check is weaker: no faults are injected into it"),
        off: .safe("is no longer managed", because: "the check is stricter")),
      "dedup_window": startMemoryRemark(before, after),
      "offsets": nil,
      "guarantee": before.guarantee == after.guarantee
        ? nil
        : before.guarantee == .none || after.guarantee == .exactlyOnce
          ? .safe(guarantee, because: "a restart affects its output less")
          : .risky(guarantee, because: "its output can be \(after.guarantee == .none ? "lost or " : "")duplicated"),
      "transaction_timeout": .shift(
        from: before.transactionTimeout ?? .forever, to: after.transactionTimeout ?? .forever,
        up: .safe("has more time to commit its output", because: "it survives a longer outage", by: "HW511"),
        down: .risky("has less time to commit its output", because: "a shorter outage loses output", by: "HW511")),
    ] + retries(before, after) + recovery(before, after)
  }

  private func recovery(_ before: Node, _ after: Node) -> Settings {
    // If the node's `work` mode changed, that change is reported instead of the recovery settings below.
    guard before.work == after.work else {
      return ["attempts": nil, "timeout": nil, "pinned": nil, "takeover": nil, "on_restart": nil, "state": nil]
    }
    let isTimed = before.attemptKeeper == .server && after.attemptKeeper == .server
    return [
      "attempts": .flip(
        from: before.attemptKeeper == .server, to: after.attemptKeeper == .server,
        on: .risky("has its attempts counted by the server", because: "a crash or a slow step uses one up"),
        off: .risky("counts its attempts itself", because: "a crash repeats a step beyond its `retry`")),
      "timeout": .shift(
        from: before.stepTimeout, to: isTimed ? after.stepTimeout : before.stepTimeout,
        up: .safe("gives its steps more time", because: "a slow step is not repeated"),
        down: .risky("gives its steps less time", because: "a slow step overlaps its retry", by: "HW303")),
      "pinned": .flip(
        from: before.isPinned, to: after.isPinned,
        on: .safe("pins runs to their code version", because: "changing its steps breaks no open run"),
        off: .risky("no longer pins runs to their code version", because: "changing its steps breaks open runs")),
      "takeover": .shift(
        from: before.takeover, to: after.takeover,
        up: .risky("takes over from a crashed instance later", because: "its work waits until then"),
        down: .safe("takes over from a crashed instance sooner", because: "its work resumes sooner")),
      "on_restart": .flip(
        from: before.onRestart == .resume, to: after.onRestart == .resume,
        on: .safe("resumes its open runs after a crash", because: "accepted work is finished"),
        off: .risky("abandons its open runs after a crash", because: "accepted work stays half done")),
      "state": .flip(
        from: before.state == .kept, to: after.state == .kept,
        on: .risky("keeps its state on restart", because: "records are counted twice", by: "HW503"),
        off: .safe("rewinds its state on restart", because: "each record changes it once")),
      "transaction_timeout": .shift(
        from: before.openTransactionLimit ?? .forever, to: after.openTransactionLimit ?? .forever,
        up: .safe("has a longer transaction timeout", because: "slower records get through"),
        down: .risky("has a shorter transaction timeout", because: "a slow record restarts the job")),
    ]
  }

  private func acknowledgementRemark(_ before: Acknowledgement, _ after: Acknowledgement) -> Remark? {
    guard before != after else { return nil }
    let loss = "a crash loses the work in progress"
    switch after {
    case .before: return .risky("acknowledges before its work", because: loss)
    case .fetch:
      let change = "acknowledges when it fetches a record"
      return before.isEarly ? .safe(change, because: "a failed record is requeued") : .risky(change, because: loss)
    case .poll: return .risky("may commit a record during its work", because: loss)
    case .end:
      return .risky(
        "acknowledges when its run has ended", because: "a slow or failed run is started again", by: "HW106")
    case .after:
      return before == .end
        ? .risky("acknowledges when its run has begun", because: "the record of a failed run is not redelivered")
        : .safe("acknowledges after its work", because: "work that a crash interrupts is retried")
    }
  }

  private func startMemoryRemark(_ before: Node, _ after: Node) -> Remark? {
    let (was, now) = (before.startMemory.spans, after.startMemory.spans)
    // If `dedup_window` sets both the start and the effect deduplication, its change is already reported.
    let isTold = was.plain == before.dedupWindow ?? .forever && now.plain == after.dedupWindow ?? .forever
    guard before.work == .durable, after.work == .durable, was != now, !isTold else { return nil }
    return now.plain < was.plain || now.keyed < was.keyed
      ? .risky("deduplicates starts for less time", because: "a repeated start begins a second run", by: "HW208")
      : .safe("deduplicates starts for longer", because: "more repeated starts join the existing run", by: "HW208")
  }

  // MARK: Retries

  private func retries(_ before: Node, _ after: Node) -> Settings {
    guard before.policy != after.policy else { return [:] }
    func retry(_ node: Node, _ kind: ErrorKind) -> Retry {
      node.policy.byKind?[kind] ?? node.policy.retry ?? (node.work == .durable ? .forever : .times(0))
    }
    let attempts = Self.decisiveAttempts(from: { retry(before, $0) }, to: { retry(after, $0) }) ?? (0, 0)
    // Each call inherits the policy, and reports these itself.
    let hasCalls = after.handlers.flatMap(newIndex.steps).contains { new[$0].verb.callee != nil }
    return [
      "jitter": hasCalls ? nil : jitter(before.policy.jitter, after.policy.jitter), "retry_budget": nil, "breaker": nil,
      "retry": endurance(from: attempts.0, to: attempts.1, "retries its steps", "more often", "less often"),
      "backoff": endurance(
        from: before.policy.backoff, to: after.policy.backoff, "retries its steps", "later", "sooner"),
    ] + retryWaits(before.policy, after.policy, at: "its steps", isDurable: after.work == .durable)
  }

  /// The old and new retry limits of the first error kind whose limit fell, or else of the first whose limit rose.
  static func decisiveAttempts(from old: (ErrorKind) -> Retry, to new: (ErrorKind) -> Retry) -> (Int, Int)? {
    func count(_ retry: Retry) -> Int { if case .times(let count) = retry { count } else { .max } }
    let pairs = ErrorKind.allCases.map { (count(old($0)), count(new($0))) }
    return pairs.first { $0.1 < $0.0 } ?? pairs.first { $0.1 > $0.0 }
  }

  /// Compares backoff, the handling of late results, and the behaviour after the last attempt.
  func retryWaits(_ before: RetryPolicy, _ after: RetryPolicy, at steps: String, isDurable: Bool) -> Settings {
    let usualCap = isDurable ? after.backoff * 100 : .forever
    let (was, now) = (before.late, after.late)
    let late = "has `late: \(now.rawValue)` instead of `\(was.rawValue)` at \(steps)"
    return [
      "late": was == now || !isDurable
        ? nil
        : now == .joins || was == .ignored
          ? .safe(late, because: "a slow attempt still counts")
          : .risky(late, because: was == .joins ? "a retry is new work" : "a slow attempt never counts"),
      "backoff": before.backoff != after.backoff
        ? nil
        : endurance(
          from: before.furtherWaits.reduce(.zero, +), to: after.furtherWaits.reduce(.zero, +),
          "has retry delays for \(steps) that are", "longer", "shorter"),
      "factor": endurance(from: before.factor, to: after.factor, "backs off from \(steps)", "faster", "slower"),
      "max_backoff": endurance(
        from: before.maxBackoff ?? usualCap, to: after.maxBackoff ?? usualCap, "caps the backoff of \(steps)",
        "higher",
        "lower"),
      "exhausted": .flip(
        from: before.exhausted == .pause, to: after.exhausted == .pause,
        on: .risky("pauses after the last attempt at \(steps)", because: "nothing is undone until an operator acts"),
        off: .risky("fails after the last attempt at \(steps)", because: "the run cannot be resumed")),
    ]
  }

  /// Describes a change to a retry setting for which a larger value lets a step survive a longer outage.
  private func endurance<Value: Comparable>(
    from before: Value, to after: Value, _ change: String, _ more: String, _ less: String
  ) -> Remark? {
    .shift(
      from: before, to: after, up: .safe("\(change) \(more)", because: "it survives a longer outage"),
      down: .risky("\(change) \(less)", because: "a shorter outage uses up its attempts"))
  }
}

extension StartMemory {
  /// How long after a workflow run ends a duplicate start is ignored, without and with a key; negative for never.
  fileprivate var spans: (plain: SimDuration, keyed: SimDuration) {
    let never = SimDuration.microseconds(-1)
    return switch self {
    case .none: (never, never)
    case .running: (.zero, .zero)
    case .window(let window): (window, window)
    case .keyed(let window): (never, window)
    case .forever: (.forever, .forever)
    }
  }
}
