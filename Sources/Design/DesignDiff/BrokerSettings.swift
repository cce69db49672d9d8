import CouplingAnalysis
import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// Compares the delivery, redelivery and deduplication settings of a channel and its readers.
extension DesignDiff {
  func broker(_ before: Channel, _ after: Channel) -> Settings {
    // An unset processing limit is derived from `lease` and `fifo`, whose changes are reported separately.
    let hold = Remark.shift(
      from: before.hold, to: after.hold,
      up: .safe("gives a consumer more processing time", because: "slow work is not redelivered", by: "HW106"),
      down: .risky("gives a consumer less processing time", because: "slow work is redelivered", by: "HW106"))
    let counts = Remark.risky(
      "counts `\(after.counts.rawValue)` instead of `\(before.counts.rawValue)` as deliveries",
      because: "the delivery limit is reached sooner, or never")
    return limits(before, after) + [
      "product": .system(from: before.product, to: after.product, moving: "its records"),
      "max_hold": before.maxHold == after.maxHold ? nil : hold,
      "dedup": before.dedup == after.dedup ? nil : dedupRemark(before.sendMemory, after.sendMemory),
      "counts": before.counts == after.counts ? nil : counts,
      "backoff": backoffRemark(before.backoff, after.backoff, of: after), "factor": nil, "max_backoff": nil,
      "start": startRemark(before.start, after.start, of: after),
      "fifo": orderRemark(before.order, after.order),
    ] + consumerFailures(before, after) + deadLetters(before, after) + subscriptions(before, after)
  }

  private func consumerFailures(_ before: Channel, _ after: Channel) -> Settings {
    let crash: Remark =
      switch after.onCrash {
      case .lease:
        .risky("waits for a crashed consumer's lease to expire", because: "later records overtake its records")
      case .requeue: .safe("requeues a crashed consumer's records at once", because: "they do not wait for a lease")
      case .fail:
        .risky("counts a consumer crash as a failed delivery", because: "the record may reach its delivery limit")
      }
    let memory: Remark =
      switch after.remembers {
      case .nothing: .risky("forgets its deliveries on restart", because: "work in progress is redelivered")
      case .counts: .risky("counts a restart as a delivery", because: "work in progress is repeated or abandoned")
      case .deliveries: .risky("keeps its deliveries on restart", because: "a dead consumer's records stay leased")
      }
    return [
      "late_ack": .flip(
        from: before.acceptsLateAcks, to: after.acceptsLateAcks,
        on: .risky("accepts late acknowledgements", because: "every copy of a prefetched record runs", by: "HW202"),
        off: .risky("ignores late acknowledgements", because: "slow work is repeated forever", by: "HW106")),
      "on_crash": before.onCrash == after.onCrash ? nil : crash,
      "on_shutdown": .flip(
        from: before.onShutdown == .requeue, to: after.onShutdown == .requeue,
        on: .risky("requeues unfinished work in a deploy", because: "its first effects are repeated", by: "HW202"),
        off: .risky("kills unfinished work in a deploy", because: "it is lost if it was acknowledged early")),
      "on_timeout": .flip(
        from: before.onTimeout == .stop, to: after.onTimeout == .stop,
        on: .risky("stops a consumer that exceeds `max_hold`", because: "it takes no more records", by: "HW106"),
        off: .safe("keeps a consumer that exceeds `max_hold`", because: "it keeps taking records")),
      "remembers": before.remembers == after.remembers ? nil : memory,
      "delays": .flip(
        from: before.delays == .consumer, to: after.delays == .consumer,
        on: .risky(
          "lets consumers hold delayed messages", because: "a long delay exceeds the hold time", by: "HW106"),
        off: .safe("keeps delayed messages in the broker", because: "no lease runs during a delay")),
    ]
  }

  private func dedupRemark(_ before: SendMemory, _ after: SendMemory) -> Remark? {
    guard before != after else { return nil }
    // Session and window deduplication each catch duplicates that the other misses.
    var isWider = before == .none || after == .forever
    if case (.window(let was), .window(let now)) = (before, after) { isWider = now > was }
    return isWider
      ? .safe("deduplicates more repeated sends", because: "fewer duplicates are stored", by: "HW211")
      : .risky("deduplicates fewer repeated sends", because: "more duplicates are stored", by: "HW211")
  }

  private func orderRemark(_ before: TopicOrder, _ after: TopicOrder) -> Remark? {
    guard before != after else { return nil }
    let scope = after == .none ? "no order" : after == .key ? "the order of each key" : "the order of each partition"
    return before == .none || after == .partition
      ? .safe("keeps \(scope) now", because: "fewer records can overtake each other")
      : .risky("keeps \(scope) now", because: "more records can overtake each other", by: "HW501")
  }

  private func backoffRemark(_ before: Backoff?, _ after: Backoff?, of channel: Channel) -> Remark? {
    guard before != after else { return nil }
    let listed = max(before?.waits.count ?? 0, after?.waits.count ?? 0)
    let waits = (0..<listed + 64).map { retries in
      (
        old: before?.wait(afterRetries: retries) ?? channel.lease,
        new: after?.wait(afterRetries: retries) ?? channel.lease
      )
    }
    let change = "retries a failed record of `\(channel.name)`"
    if waits.contains(where: { $0.new < $0.old }) {
      return .risky("\(change) sooner", because: "a shorter outage uses up its deliveries")
    }
    return waits.contains { $0.new > $0.old }
      ? .safe("\(change) later", because: "a failed dependency has time to recover") : nil
  }

  private func startRemark(_ before: StartPosition, _ after: StartPosition, of channel: Channel) -> Remark? {
    .flip(
      from: before == .latest, to: after == .latest,
      on: .risky("starts at the end of `\(channel.name)`", because: "a new subscriber misses earlier records"),
      off: .safe("starts at the beginning of `\(channel.name)`", because: "a new subscriber misses nothing"))
  }

  private func deadLetters(_ before: Channel, _ after: Channel) -> Settings {
    let bothPark = before.deadLetters != nil && after.deadLetters != nil
    return [
      "dlq": bothPark ? parkingRemark(before.deadLetters, after.deadLetters, of: after) : nil,
      "dlq_expired": .flip(
        from: before.parksExpired, to: after.parksExpired,
        on: .safe("dead-letters expired records", because: "they can still be redriven"),
        off: .risky("deletes expired records", because: "they are lost silently")),
      "keeps_age": .flip(
        from: before.keepsAge, to: after.keepsAge,
        on: .risky("keeps the age of dead-lettered records", because: "they expire sooner", by: "HW111"),
        off: .safe("resets the age of dead-lettered records", because: "they expire later", by: "HW111")),
    ]
  }

  private func parkingRemark(_ before: ChannelID?, _ after: ChannelID?, of channel: Channel) -> Remark? {
    let (was, now) = (before.map { old[$0].name }, after.map { new[$0].name })
    guard was != now else { return nil }
    guard let now else {
      return .risky(
        "no longer dead-letters records of `\(channel.name)`", because: "a poison record stays or is lost", by: "HW103")
    }
    let change = "dead-letters records of `\(channel.name)` to `\(now)`"
    return was.map { .risky(change, because: "monitoring of `\($0)` misses them", by: "HW104") }
      ?? .safe(change, because: "a poison record blocks no others", by: "HW103")
  }

  private func subscriptions(_ before: Channel, _ after: Channel) -> Settings {
    let (was, now) = (before.subscriptions.map { old[$0].name }, after.subscriptions.map { new[$0].name })
    let gone = was.filter { !now.contains($0) }.map { topic in
      Remark.breaking("no longer subscribes to `\(topic)`", because: "its consumers miss those records")
    }
    let added = now.filter { !was.contains($0) }.map { topic in
      Remark.risky("subscribes to `\(topic)` now", because: "its consumers act on those records, too")
    }
    return Settings(gone + added, at: "from")
  }

  // MARK: Readers

  func readerChanges(of handler: HandlerID, to same: HandlerID) -> [DesignChange] {
    let place: Place = new[same].name == nil ? .node(new[same].node, key: "trigger") : .handler(same)
    return new[same].channels.flatMap { id -> [DesignChange] in
      guard let known = oldIndex.channel(named: new[id].name), old[handler].channels.contains(known) else { return [] }
      let (before, after) = (Consumption(of: known, by: handler, in: old), Consumption(of: id, by: same, in: new))
      let channel = "`\(new[id].name)`"
      return (batching(before.reader, after.reader, channel) + overrides(before, after))
        .completed(from: old.settings(of: before.reader), to: new.settings(of: after.reader), at: " for \(channel)")
        .changes(of: new[new[same].node].name) { _ in place }
    }
  }

  private func batching(_ before: Reader, _ after: Reader, _ channel: String) -> Settings {
    let batch = "reads \(channel) in batches of \(after.batch) instead of \(before.batch)"
    return [
      "batch": .shift(
        from: before.batch, to: after.batch,
        up: .risky(batch, because: "the whole batch must finish within the hold time", by: "HW106"),
        down: .safe(batch, because: "fewer records share one attempt")),
      "window": .shift(
        from: before.window, to: after.window,
        up: .risky("has a longer batch window for \(channel)", because: "the lease runs meanwhile", by: "HW106"),
        down: .safe("has a shorter batch window for \(channel)", because: "more of the lease is left for the work")),
      "partial": .shift(
        from: before.partial.caseIndex, to: after.partial.caseIndex,
        up: .risky("returns more of a failed batch to \(channel)", because: "finished work is repeated", by: "HW210"),
        down: .safe("returns less of a failed batch to \(channel)", because: "less work is repeated", by: "HW210")),
      "on_error": before.onError == after.onError ? nil : errorRemark(before.onError, after.onError, channel),
      "isolation": .flip(
        from: before.isolation == .readCommitted, to: after.isolation == .readCommitted,
        on: .safe("reads only committed records of \(channel)", because: "it never sees aborted output"),
        off: .risky("reads uncommitted records of \(channel)", because: "it sees a restarted job's output twice")),
      "commit": .shift(
        from: before.commit.lag, to: after.commit.lag,
        up: .risky("commits to \(channel) less often", because: "more work is repeated after a crash", by: "HW202"),
        down: .safe("commits to \(channel) more often", because: "less work is repeated after a crash")),
    ]
  }

  private func errorRemark(_ before: Reader.ErrorResponse?, _ after: Reader.ErrorResponse?, _ channel: String) -> Remark
  {
    let record = "a failed record of \(channel)"
    return switch after {
    case nil: .risky("no longer says what follows \(record)", because: "its client may skip or postpone it")
    case .retry where before == nil: .safe("retries \(record) in place", because: "it is neither skipped nor overtaken")
    case .retry: .risky("retries \(record) in place", because: "a poison record holds up later ones", by: "HW103")
    case .skip where before == .skipRest: .safe("skips only \(record)", because: "the rest of its batch is processed")
    case .skip: .risky("skips \(record)", because: "its work is lost")
    case .skipRest: .risky("skips \(record) and the rest of its batch", because: "their work is lost")
    case .later: .risky("postpones \(record)", because: "later records overtake it", by: "HW501")
    }
  }

  /// Describes changes in the settings that a channel's consumer overrides. Inherited ones are reported elsewhere.
  private func overrides(_ before: Consumption, _ after: Consumption) -> Settings {
    let (was, now, channel) = (before.reader, after.reader, after.channel)
    let inherited = (Reader(of: was.channel, in: old), Reader(of: now.channel, in: new))
    func own(_ setting: KeyPath<Reader, some Equatable>, _ remark: Remark?) -> Remark? {
      was[keyPath: setting] == inherited.0[keyPath: setting] && now[keyPath: setting] == inherited.1[keyPath: setting]
        ? nil : remark
    }
    let tries = "tries a record of `\(channel.name)`"
    let limit = Remark.shift(
      from: was.maxDeliveries ?? .max, to: now.maxDeliveries ?? .max,
      up: now.maxDeliveries == nil
        ? .risky("\(tries) forever", because: "a poison record is retried forever", by: "HW103")
        : .safe("\(tries) more often", because: "it survives a longer outage"),
      down: .risky("\(tries) less often", because: "a shorter outage uses up its deliveries"))
    let places = was.concurrency ?? before.node.concurrency
    let more = "has a higher concurrency for `\(channel.name)`"
    let concurrency = Remark.shift(
      from: places, to: now.concurrency ?? after.node.concurrency,
      up: places * before.node.instances == 1 && !after.node.isSerial
        ? .risky(more, because: "records can overtake each other", by: "HW501")
        : .safe(more, because: "the backlog is shorter"),
      down: .risky("has a lower concurrency for `\(channel.name)`", because: "the backlog is longer"))
    let prefetch = Remark.shift(
      from: was.prefetch, to: now.prefetch,
      up: .risky("prefetches more of `\(channel.name)`", because: "their leases run while they wait"),
      down: .risky("prefetches less of `\(channel.name)`", because: "it may have to wait for the next record"))
    return [
      "dlq": own(\.deadLetters, parkingRemark(was.deadLetters, now.deadLetters, of: channel)),
      // Adding or removing a dead-letter queue implies a change of the delivery limit, so report only the former.
      "max_deliveries": own(\.maxDeliveries, (was.deadLetters == nil) == (now.deadLetters == nil) ? limit : nil),
      "backoff": own(\.backoff, backoffRemark(was.backoff, now.backoff, of: channel)),
      "jitter": own(\.backoff, jitter(was.backoff?.jitter, now.backoff?.jitter)),
      "start": own(\.start, startRemark(was.start, now.start, of: channel)),
      "concurrency": own(\.concurrency, concurrency),
      "prefetch": own(\.prefetch, prefetch),
      "resume": .flip(
        from: was.resume == .stored, to: now.resume == .stored,
        on: .safe("stores its offset in `\(channel.name)`", because: "a restart goes on where it stopped"),
        off: .risky("stores no offset in `\(channel.name)`", because: "a restart skips or repeats records")),
      "pull": .flip(
        from: was.pulls, to: now.pulls,
        on: .safe("pulls from `\(channel.name)` when it is free", because: "no duplicate waits behind slow work"),
        off: .risky("takes records of `\(channel.name)` while busy", because: "duplicates wait behind slow work")),
    ]
  }
}

extension Reader.Commit {
  /// A sort key for how rarely a consumer commits: `batch` ranks between `record` and any interval.
  fileprivate var lag: SimDuration {
    switch self {
    case .record: .zero
    case .batch: .microseconds(1)
    case .every(let interval): interval
    }
  }
}
