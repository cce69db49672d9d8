import CouplingAnalysis
import DesignRules
import Primitives
import ProgressGraph

/// What the modifiers of a step say, for each verb that has some.
extension DesignDiff {
  func modifiers(of one: StepID, _ other: StepID) -> Settings {
    let label = new[other].label
    // Steps of two verbs are never the same one.
    let verb = new[other].verb
    switch old[one].verb {
    case .call(let before):
      guard case .call(let after) = verb else { return [:] }
      let retry: Settings = ["retry": retryRemark(before.policy, after.policy, on: one, other)]
      let isDurable = new[new[new[other].handler].node].work == .durable
      let waits = retryWaits(before.policy, after.policy, at: "`\(label)`", isDurable: isDurable)
      return retry + patience(before, after, label) + waits + bonds(before, after, label)
        + errorHandling(of: one, other) + ["is": replyRemark(one, other)]
    case .block(let before):
      guard case .block(let after) = verb else { return [:] }
      return attempts(before, after, of: one, other) + errorHandling(of: one, other)
    case .fail(_, let before):
      guard case .fail(_, let after) = verb else { return [:] }
      return [
        "retry": failureRemark(wasRetryable: before, isRetryable: after, label), "fail": errorNameRemark(one, other),
      ]
    case .reply: return ["reply": replyNameRemark(one, other)]
    case .send(let before):
      guard case .send(let after) = verb else { return [:] }
      return delivery(before, after, label)
    case .write(_, _, let before):
      guard case .write(_, _, let after) = verb else { return [:] }
      return ["version": versionRemark(before.map { old[$0] }, after.map { new[$0] }, label)]
    case .read(_, _, let before):
      guard case .read(_, _, let after) = verb else { return [:] }
      let change = "accepts \(before ?? .forever < after ?? .forever ? "older" : "fresher") data at `\(label)`"
      return [
        "max_age": .shift(
          from: before ?? .forever, to: after ?? .forever,
          up: .risky(change, because: "it may act on stale data"),
          down: .safe(change, because: "it acts on less stale data"))
      ]
    case .transaction(_, let before):
      guard case .transaction(_, let after) = verb else { return [:] }
      return [
        "dedup": .flip(
          from: before, to: after,
          on: .safe("deduplicates its `\(label)`", because: "a second delivery changes nothing"),
          off: .risky(
            "no longer deduplicates its `\(label)`", because: "a second delivery repeats it", by: "HW202"
          ))
      ]
    case .wait(let before):
      guard case .wait(let after) = verb else { return [:] }
      return waiting(before, after, label) + answering(before, after, of: one, other)
    case .choose(let before):
      guard case .choose(let after) = verb else { return [:] }
      return decisions(before, after, label, of: one, other)
    case .parallel(_, let before), .each(_, _, let before):
      return [
        "join": before == verb.join
          ? nil
          : .risky("has a different `join` at `\(label)`", because: "unfinished branches may fail unnoticed")
      ]
    case .compute(let before):
      guard case .compute(let after) = verb else { return [:] }
      return [
        "takes": .shift(
          from: before.typical, to: after.typical,
          up: .risky("takes longer for `\(label)`", because: "its callers may time out", by: "M8"),
          down: .safe("takes less time for `\(label)`", because: "its callers get their reply sooner", by: "M8"))
      ]
    case .publish, .effect, .checkpoint, .signal, .stop: return [:]
    }
  }

  private func delivery(_ before: Send, _ after: Send, _ label: String) -> Settings {
    return [
      "delay": .shift(
        from: before.delay, to: after.delay, up: .safe("sends `\(label)` later", because: "it is stored until then"),
        down: .safe("sends `\(label)` sooner", because: "it is stored until then")),
      "reply_to": before.replyTo.map { old[$0] } == after.replyTo.map { new[$0] }
        ? nil : .risky("has a different `reply_to` at `\(label)`", because: "replies in flight match no `wait`"),
    ]
  }

  private func failureRemark(wasRetryable: Bool, isRetryable: Bool, _ label: String) -> Remark? {
    .flip(
      from: wasRetryable, to: isRetryable,
      on: .risky("fails only its attempt at `\(label)`", because: "a retry repeats the steps before it"),
      off: .risky("fails for good at `\(label)`", because: "the work is no longer retried"))
  }

  private func versionRemark(_ before: String?, _ after: String?, _ label: String) -> Remark? {
    guard before != after else { return nil }
    let change = "has the version \(after ?? "none") at `\(label)` instead of \(before ?? "none")"
    return before == nil
      ? .safe(change, because: "an older write cannot overwrite a newer one")
      : .risky(change, because: "an older write can overwrite a newer one", by: "HW501")
  }

  // MARK: Calls

  func retryRemark(_ before: RetryPolicy, _ after: RetryPolicy, on one: StepID, _ other: StepID) -> Remark? {
    let caller = new[new[new[other].handler].node]
    // Where the file is silent the node's `work` decides, and its change is told.
    if before.retry == after.retry, before.byKind == after.byKind { return nil }
    let change = Self.decisiveAttempts(from: { old.retry(of: one, after: $0) }, to: { new.retry(of: other, after: $0) })
    guard let attempts = change else { return nil }
    let label = new[other].label
    let less =
      new.retry(of: other) == .times(0) ? "no longer retries `\(label)`" : "retries `\(label)` less often"
    return .shift(
      from: attempts.0, to: attempts.1,
      up: .safe("retries `\(label)` more often", because: "it survives a longer outage, but adds load", by: "M9"),
      down: .risky(
        less,
        because: caller.kind == .client
          ? "only the client knows of the request, so a lost request loses the work" : "a shorter outage makes it fail",
        by: caller.kind == .client ? "M11" : nil))
  }

  private func patience(_ before: Call, _ after: Call, _ label: String) -> Settings {
    limits(before, after) + [
      "timeout": .shift(
        from: before.timeout, to: after.timeout,
        up: after.timeout == .forever
          ? .risky("has no timeout for `\(label)`", because: "a lost reply blocks it forever")
          : .safe("has a longer timeout for `\(label)`", because: "slower replies are now accepted", by: "M8"),
        down: .risky(
          "has a shorter timeout for `\(label)`", because: "it gives up on work that still completes", by: "HW303")),
      "backoff": backoffRemark(before.backoff, after.backoff, label),
    ]
  }

  func backoffRemark(_ before: SimDuration, _ after: SimDuration, _ label: String) -> Remark? {
    .shift(
      from: before, to: after, up: .safe("retries `\(label)` later", because: "the callee has time to recover"),
      down: .risky("retries `\(label)` sooner", because: "a shorter outage uses up its attempts"))
  }

  /// How the fate of the called node is the caller's.
  private func bonds(_ before: Call, _ after: Call, _ label: String) -> Settings {
    [
      "await": .flip(
        from: before.isAwaited, to: after.isAwaited,
        on: .safe("waits for the reply from `\(label)`", because: "it sees whether the call succeeded"),
        off: .risky("does not wait for the reply from `\(label)`", because: "a failure goes unnoticed")),
      "reliable": .flip(
        from: before.isReliable, to: after.isReliable,
        on: .safe("calls `\(label)` through the engine", because: "the call survives a crash of its caller"),
        off: .risky("calls `\(label)` directly", because: "the call is lost if its caller crashes", by: "M11")),
    ]
  }

  // MARK: Waits and decisions

  private func waiting(_ before: Wait, _ after: Wait, _ label: String) -> Settings {
    [
      "timeout": .shift(
        from: before.limit ?? .forever, to: after.limit ?? .forever,
        up: after.limit == nil
          ? .risky("waits forever at `\(label)`", because: "a lost signal blocks it forever", by: "HW407")
          : .safe("waits longer at `\(label)`", because: "a late signal still counts"),
        down: before.limit == nil
          ? firstTimeoutRemark(after, label)
          : .risky("waits a shorter time at `\(label)`", because: "a slow signal now comes too late")),
      "early": .flip(
        from: before.early == .dropped, to: after.early == .dropped,
        on: .risky("drops a signal that comes before `\(label)`", because: "the wait does not see it"),
        off: .safe("keeps a signal that comes before `\(label)`", because: "the wait still sees it")),
    ]
  }

  private func decisions(_ before: Choose, _ after: Choose, _ label: String, of one: StepID, _ other: StepID)
    -> Settings
  {
    func weights(_ choose: Choose) -> [String] { choose.branches.map { "\($0.name) \($0.weight)" }.sorted() }
    return [
      "recorded": before.isRecorded == after.isRecorded
        ? nil
        : .flip(
          from: old.recordsDecision(at: one), to: new.recordsDecision(at: other),
          on: .safe("records its decision at `\(label)`", because: "a resumed run decides the same"),
          off: .risky(
            "no longer records its decision at `\(label)`", because: "a resumed run may differ", by: "HW507")),
      "loop": .shift(
        from: before.loop ?? 1, to: after.loop ?? 1,
        up: .risky("may loop more often at `\(label)`", because: "each iteration repeats its work"),
        down: .safe("may loop less often at `\(label)`", because: "each iteration repeats its work")),
      "weights": before.branches.count != after.branches.count || weights(before) == weights(after)
        ? nil : .safe("has different weights at `\(label)`", because: "every branch is still checked"),
    ]
  }
}
