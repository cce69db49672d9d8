import DesignRules
import Primitives
import ProgressGraph

/// What starts a node, and the numbers it is set to: most have a better and a worse direction.
extension DesignDiff {
  func triggers(_ before: Node, _ after: Node) -> Settings {
    let channels = (before.handlers.flatMap(old.channels), after.handlers.flatMap(new.channels))
    var remarks: [Remark] = []
    for name in channels.0 where !channels.1.contains(name) {
      guard let channel = newIndex.channel(named: name) else { continue }
      let change = "no longer reads `\(name)`"
      remarks.append(
        newIndex.consumingNodes(of: channel).isEmpty
          ? .breaking(change, because: "it was the last consumer, so records pile up")
          : .risky(change, because: "its part of the work is no longer done"))
    }
    for name in channels.1 where !channels.0.contains(name) && oldIndex.channel(named: name) != nil {
      remarks.append(.unused("reads `\(name)` now"))
    }
    if timers(of: before, in: old) != timers(of: after, in: new) {
      remarks.append(.risky("has a different timer", because: "its work is done at other times, or not at all"))
    }
    return Settings(remarks, at: "trigger")
  }

  private func timers(of node: Node, in graph: Graph) -> [Trigger] {
    node.handlers.flatMap { graph[$0].triggers }.filter(\.isTimer)
  }

  // MARK: Settings

  func settings(_ before: Node, _ after: Node) -> Settings {
    execution(before, after) + health(before, after) + capacity(before, after) + [
      "serial": serialRemark(before, after),
      "serial": leaseRemark(before, after),
      "serial": busyRemark(before, after),
      "skip_poison": poisonRemark(before.poisonPolicy, after.poisonPolicy),
      "idempotency": .flip(
        from: before.acceptsKeys, to: after.acceptsKeys,
        on: .safe("accepts idempotency keys now", because: "retries are deduplicated"),
        off: .risky("no longer accepts idempotency keys", because: "each retry repeats the work", by: "HW204")),
      "dedup_window": .shift(
        from: before.dedupWindow ?? .forever, to: after.dedupWindow ?? .forever,
        up: .safe("has a longer `dedup_window`", because: "later retries are still deduplicated", by: "HW208"),
        down: .risky("has a shorter `dedup_window`", because: "a later retry repeats the work", by: "HW208")),
      "team": before.team == after.team
        ? nil
        : .safe("belongs to the team \(after.team)", because: "another team is paged when it fails", by: "M18"),
      "journal": logRemark(before.journal, after.journal),
    ]
  }

  /// What the design reckons with: how often, and for how long.
  private func health(_ before: Node, _ after: Node) -> Settings {
    [
      "availability": .shift(
        from: before.availability, to: after.availability,
        up: .safe("has a higher availability", because: "its callers fail less often", by: "M5"),
        down: .risky("has a lower availability", because: "its callers fail more often", by: "M5")),
      "latency": .shift(
        from: before.latency.typical, to: after.latency.typical,
        up: .risky("has a higher latency", because: "its callers may time out", by: "M8"),
        down: .safe("has a lower latency", because: "its callers get their reply sooner", by: "M8")),
      "fails": .shift(
        from: before.failureShare, to: after.failureShare,
        up: .risky("fails more often", because: "more of its work has to be repeated"),
        down: .safe("fails less often", because: "less of its work has to be repeated")),
      "checkpoint": .shift(
        from: before.checkpointInterval, to: after.checkpointInterval,
        up: .risky("checkpoints less often", because: "more work is repeated after a crash", by: "M26"),
        down: .safe("checkpoints more often", because: "less work is repeated after a crash", by: "M26")),
      "max_runtime": .shift(
        from: before.maxRuntime ?? .forever, to: after.maxRuntime ?? .forever,
        up: .safe("has a longer `max_runtime`", because: "slow work is killed later"),
        down: .risky("has a shorter `max_runtime`", because: "slower work is killed halfway")),
    ]
  }

  /// One at a time keeps an order that several do not.
  private func capacity(_ before: Node, _ after: Node) -> Settings {
    let loses = before.concurrency * before.instances == 1 && !after.isSerial
    let more: Remark =
      loses
      ? .risky(
        "handles several triggers at once", because: "two updates of one entity can overtake each other", by: "HW501"
      ) : .safe("has a higher concurrency", because: "the backlog is shorter")
    let less = Remark.risky("has a lower concurrency", because: "the backlog is longer")
    return limits(before.admission, after.admission) + [
      "concurrency": .shift(from: before.concurrency, to: after.concurrency, up: more, down: less),
      "instances": .shift(
        from: before.instances, to: after.instances, up: more,
        down: .risky("has fewer instances", because: "fewer are left after a crash", by: "HW310")),
    ]
  }

  private func serialRemark(_ before: Node, _ after: Node) -> Remark? {
    func value(_ node: Node, _ graph: Graph) -> String {
      node.serial.map { graph[$0] } ?? (node.hasOneLock ? "true" : "none")
    }
    let (was, now) = (value(before, old), value(after, new))
    guard was != now else { return nil }
    let change = "has `serial: \(now)` instead of `serial: \(was)`"
    if after.hasOneLock { return .risky(change, because: "all its work waits for one lock") }
    guard before.isSerial else { return .safe(change, because: "triggers with one `\(now)` stay in order") }
    let triggers = before.hasOneLock ? "its triggers" : "triggers with one `\(was)`"
    return .risky(change, because: "\(triggers) can overtake each other", by: "HW501")
  }

  private func busyRemark(_ before: Node, _ after: Node) -> Remark? {
    guard after.isSerial, before.busy != after.busy else { return nil }
    let change = "has `busy: \(after.busy.rawValue)` instead of `busy: \(before.busy.rawValue)`"
    return switch (before.busy, after.busy) {
    case (_, .join): .risky(change, because: "the work of a second start is not done")
    case (_, .refuse): .risky(change, because: "a second start fails unless it is retried after the open run")
    case (_, .replace): .risky(change, because: "a second start can end a run halfway")
    case (.replace, .wait): .risky(change, because: "an open run can no longer be cancelled")
    case (.join, .wait): .risky(change, because: "a second start does the work again")
    case (.refuse, .wait), (.wait, .wait): .safe(change, because: "a second start is no longer turned away")
    }
  }

  private func poisonRemark(_ before: PoisonPolicy?, _ after: PoisonPolicy?) -> Remark? {
    guard before != after else { return nil }
    switch after {
    case .drop: return .risky("drops poison records", because: "they are lost silently")
    case .block: return .risky("blocks on a poison record", because: "all later records wait", by: "HW103")
    case .park: return .safe("dead-letters poison records", because: "other records continue, and nothing is lost")
    case nil:
      return .risky("leaves poison records to its channel", because: "they may block others", by: "HW103")
    }
  }
}
