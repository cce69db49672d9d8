import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// What became of the channels: they hold records that somebody wrote for the old version.
extension DesignDiff {
  func channelChanges() -> [DesignChange] {
    // Dead-letter queues come and go with the channel whose records they hold.
    let gone = old.channelIDs.filter { newIndex.channel(named: old[$0].name) == nil && old[$0].parksFor == nil }
    let removal = Remark.breaking("was removed", because: "its unprocessed records are lost")
    return gone.map { DesignChange(old[$0].name, removal, at: .channel($0), inOld: true) }
      + new.channelIDs.filter { new[$0].parksFor == nil }.flatMap(changes(to:))
  }

  private func changes(to id: ChannelID) -> [DesignChange] {
    let after = new[id]
    guard let before = oldIndex.channel(named: after.name).map({ old[$0] }) else {
      return [DesignChange(after.name, .unused("is new"), at: .channel(id))]
    }
    guard before.kind == after.kind else {
      let remark = Remark.breaking(
        "is a \(after.kind.rawValue) instead of a \(before.kind.rawValue)",
        because: "old and new consumers read it in different ways")
      return [DesignChange(after.name, remark, at: .channel(id, key: "kind"))]
    }
    let settings =
      ordering(before, after) + schema(before, after) + lifetime(before, after) + parking(before, after)
      + feeding(before, after) + broker(before, after) + ["log": logRemark(before.log, after.log)]
    return settings.completed(from: old.settings(of: before), to: new.settings(of: after))
      .changes(of: after.name) { .channel(id, key: $0) }
  }

  private func ordering(_ before: Channel, _ after: Channel) -> Settings {
    let (was, now) = (before.key.map { old[$0] }, after.key.map { new[$0] })
    let key = "has the key \(now ?? "none") instead of \(was ?? "none")"
    let rekeying: Remark =
      was == nil
      ? .safe(key, because: "records of one key keep their order now")
      : .risky(key, because: "records are ordered by another key, or not at all")
    let partitions = "has \(after.partitions) partitions instead of \(before.partitions)"
    let resizing: Remark =
      was == nil
      ? .safe(partitions, because: "its records have no order that could be lost")
      : .risky(partitions, because: "a key moves to another partition while its older records are still waiting")
    return [
      "key": was == now ? nil : rekeying,
      "partitions": was == now && before.partitions != after.partitions ? resizing : nil,
      "fifo": .flip(
        from: before.isFifo, to: after.isFifo,
        on: .safe("delivers its messages in order", because: "messages with one key cannot overtake each other"),
        off: .risky(
          "delivers its messages in any order", because: "messages with one key can overtake each other", by: "HW501")),
    ]
  }

  private func schema(_ before: Channel, _ after: Channel) -> Settings {
    guard let schema = before.schema else {
      guard let schema = after.schema else { return [:] }
      return [
        "schema": .safe("has the schema \(schema) now", because: "its readers know what to expect", by: "HW309"),
        "compat": nil,
      ]
    }
    let earlier = before.compatibility ?? "none"
    let isPromised = earlier != "none"
    if schema != after.schema {
      let change = "uses \(after.schema ?? "no schema") instead of \(schema)"
      return [
        "schema": isPromised
          ? .risky(change, because: "it must be \(earlier) compatible, which only a schema registry can check")
          : .breaking(change, because: "nothing guarantees that old consumers can read it"),
        "compat": nil,
      ]
    }
    guard before.compatibility != after.compatibility else { return [:] }
    let promise = after.compatibility ?? "none"
    let change = "has the compatibility rule `\(promise)` instead of `\(earlier)`"
    let remark: Remark =
      promise == "none"
      ? .risky(change, because: "the registry no longer rejects a breaking schema", by: "HW309")
      : isPromised
        ? .risky(change, because: "readers and writers have to be updated in another order", by: "HW309")
        : .safe(change, because: "the registry rejects a schema that breaks its readers", by: "HW309")
    return ["compat": remark]
  }

  private func lifetime(_ before: Channel, _ after: Channel) -> Settings {
    [
      "retention": .shift(
        from: before.retention ?? .forever, to: after.retention ?? .forever,
        up: .safe("has a longer retention", because: "a consumer may be down for longer"),
        down: .risky("has a shorter retention", because: "a consumer that is down for longer loses records")
      ),
      "lease": .shift(
        from: before.lease, to: after.lease,
        up: after.lease == .forever
          ? .risky(
            "waits forever for an acknowledgement", because: "a dead consumer keeps its records", by: "HW112")
          : .safe(
            "has a longer lease", because: "slow work is not redelivered", by: "HW106"),
        down: .risky(
          "has a shorter lease", because: "work that takes longer is redelivered",
          by: "HW106")),
    ]
  }

  private func parking(_ before: Channel, _ after: Channel) -> Settings {
    let parks = (before.deadLetters != nil, after.deadLetters != nil)
    let owner: Remark? =
      before.redrive == after.redrive
      ? nil
      : after.redrive.map {
        .safe("has its dead letters redriven by \($0)", because: "they have an owner", by: "HW104")
      } ?? .risky("has no owner for its dead letters", because: "they are never redriven", by: "HW104")
    return [
      "dlq": .flip(
        from: parks.0, to: parks.1,
        on: .safe(
          "has a dead-letter queue now", because: "a poison record blocks no others", by: "HW103"),
        off: .risky(
          "no longer has a dead-letter queue", because: "a poison record blocks others or is lost",
          by: "HW103")),
      "redrive": owner,
      // A dead-letter queue brings a limit with it.
      "max_deliveries": parks.0 != parks.1
        ? nil
        : .shift(
          from: before.maxDeliveries ?? .max, to: after.maxDeliveries ?? .max,
          up: after.maxDeliveries == nil
            ? .risky("has no delivery limit", because: "a poison record is retried forever", by: "HW103")
            : .safe("has a higher delivery limit", because: "its consumers survive a longer outage"),
          down: .risky(
            "has a lower delivery limit",
            because: parks.1
              ? "a shorter outage uses up its deliveries" : "a record is dropped after its last delivery")),
    ]
  }

  /// What a table is made from.
  private func feeding(_ before: Channel, _ after: Channel) -> Settings {
    let sources = (
      before.source.map { "`\(old[$0].name)`" } ?? "nothing", after.source.map { "`\(new[$0].name)`" } ?? "nothing"
    )
    return [
      "from": sources.0 == sources.1
        ? nil : .breaking("is built from \(sources.1) instead of \(sources.0)", because: "it has different rows"),
      "every": .shift(
        from: before.commitInterval, to: after.commitInterval,
        up: .risky("is updated less often", because: "its readers see older data", by: "M26"),
        down: .safe("is updated more often", because: "its readers see fresher data", by: "M26")),
    ]
  }

  // MARK: Logs

  /// Of a channel, or the journal of a node.
  func logRemark(_ log: LogSpecification?, _ other: LogSpecification?) -> Remark? {
    guard let log, let other else { return nil }
    if log.protocol != other.protocol {
      return .breaking(
        "runs on \(other.protocol.rawValue) instead of \(log.protocol.rawValue)",
        because: "its records have to be moved")
    }
    let weakened = other.weakened.filter { !log.weakened.contains($0) }
    if !weakened.isEmpty {
      return .risky(
        "has a weakened log: \(listed(weakened.map(\.text)))", because: "it can lose acknowledged records", by: "HW105")
    }
    let settings = (Self.settings(of: log), Self.settings(of: other))
    if settings.0 != settings.1 {
      return .risky(
        "has other log settings: \(listed(settings.1.filter { !settings.0.contains($0) }))",
        because: "it may tolerate a different number of failed replicas")
    }
    guard log.weakened.contains(where: { !other.weakened.contains($0) }) else { return nil }
    return .safe("has fewer disabled rules in its log", because: "it loses less data", by: "HW105")
  }

  /// In words, and in an order that is not the file's. A size that the file leaves out has its default.
  private static func settings(of log: LogSpecification) -> [String] {
    let sizes = log.sizes.map { "\($0.key): \($0.value)" }
    return sizes + log.settings.map(\.text).filter { !sizes.contains($0) }.sorted()
  }
}
