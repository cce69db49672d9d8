import Checking
import CouplingAnalysis
import DesignRules
import Documents
import GraphFile
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// Remedies for channels and their consumers.
extension Proposer {
  /// After a run, only for the nodes that failed in it. A durable one pauses its run instead.
  var deadLetters: [Proposal] {
    guard run != nil else { return readers.map(deadLetters(for:)) }
    let pauses = nodes.filter { graph[$0].work == .durable }.map {
      [set("retry", "10", on: $0, .fewerRetries), pause(of: $0)]
    }
    return pauses + readers.filter { nodes.contains(graph[$0.handler].node) }.map(deadLetters(for:))
  }

  /// A workflow waits for an operator when its retries end. A step with an `on_error` still comes to that.
  func pause(of node: NodeID) -> Change {
    let own = graph[node].handlers.flatMap(index.steps)
    let caught = own.filter { !graph.catchers(of: $0).isEmpty }
    let exempt = caught.filter { graph[$0].verb.callee != nil || graph[$0].verb.isActivity }
    let settings =
      [set("exhausted", "pause", on: node, .pause)] + exempt.map { set("exhausted", "fail", on: $0, .pause) }
    var change = Change(.pause, graph[node].name, settings.flatMap(\.operations))
    if own.contains(where: { !exempt.contains($0) && graph.canGiveUp(at: $0) && mayOutlastCaller($0) }) {
      // Beside a new `work`, it takes the place of the same note of that edit.
      let isNewlyDurable = draft.changes.contains { $0.kind == .durable && $0.subject == graph[node].name }
      change = warningOfLateWork(change, beside: isNewlyDurable ? "work" : "exhausted", of: node)
    }
    return change.costing(exempt == caught ? .edit : .lastResort)
  }

  func deadLetters(for reading: Consumption) -> Proposal {
    let (id, node) = (reading.reader.channel, graph[reading.handler].node)
    if reading.reader.deadLetters == nil, index.consumingNodes(of: id).contains(where: joinsWithinWindow) { return [] }
    let policy = [.block, .drop].contains(reading.node.poisonPolicy) ? ["park"] : []
    let counts = reading.channel.counts == .crashes ? [set("counts", "all", on: id, .deadLetters)] : []
    let parking = reading.reader.deadLetters == nil ? [deadLetterQueue(for: reading)] : []
    return parking + counts + policy.map { set("skip_poison", .string($0), on: node, .deadLetters) }
      + (reading.channel.redrive == nil ? [owner(of: id).named(.deadLetters)] : [])
  }

  /// A record that blocks its partition keeps the order of its key, and one that is parked gives that up.
  private func deadLetterQueue(for reading: Consumption) -> Change {
    let id = reading.reader.channel
    let queue = set("dlq", "true", on: id, .deadLetters)
    let settings = queue.operations + index.consumptions(of: id).flatMap(patience) + addedVersions(behind: id)
    let parking = Change(.deadLetters, queue.subject, settings)
    if let join = index.consumptions(of: id).map(\.node).first(where: isJoin) {
      var change = parking.costing(.lastResort)
      change.assumption = Assumption(
        "`\(clipped(join.name))` still finds the partner of a record that is redriven",
        ask: "does `\(clipped(join.name))` still find the partner of a record that is redriven?")
      return change
    }
    guard let key = neededOrder(of: id).map({ clipped(graph[$0]) }) else { return parking }
    let note = "a redriven record must not overwrite a later one with its \(key)"
    let comment = Change.Operation.annotate(.channel(graph[id].name), "dlq", heading: "in code", note)
    var change = Change(.deadLetters, parking.subject, parking.operations + [comment])
    change.assumption = Assumption(
      "the consumers of `\(clipped(graph[id].name))` tolerate records of one `\(key)` out of order",
      ask: "may records of one `\(key)` in `\(clipped(graph[id].name))` be handled out of order?")
    return expectedOrder(of: id) == nil ? change : change.costing(.lastResort)
  }

  /// The versions that earlier edits gave to the consumers' writes. They make a redrive safe, so the edit that parks
  /// records repeats them: pruning could otherwise keep it and drop them.
  private func addedVersions(behind id: ChannelID) -> [Change.Operation] {
    let steps = index.work(of: index.consumers(of: id).flatMap(index.steps)).map { graph.part($0) }
    return draft.changes.filter { $0.kind == .version }.flatMap(\.operations).filter {
      if case .set(let part, _, _) = $0 { steps.contains(part) } else { false }
    }
  }

  /// A consumer with `on_error: retry` is meant to wait out an outage. The default limit of a `dlq` would end that
  /// within minutes, so it gets about an hour.
  private func patience(of reading: Consumption) -> [Change.Operation] {
    let reader = reading.reader
    guard reader.onError == .retry, reader.maxDeliveries == nil else { return [] }
    let limit = setShared("max_deliveries", "10", for: reading, .deadLetters).operations
    guard reader.backoff?.total(ofRetries: 9) ?? .zero < .hours(1) else { return limit }
    let waits = YamlValue.list(Self.firstWaits.map(YamlValue.duration))
    let backoff = setShared("backoff", waits, for: reading, .deadLetters).operations
    let channel = Change.Part.channel(reading.channel.name)
    // A cap shows in the graph only once there is a backoff.
    guard draft.writes("max_backoff", of: channel), let longest = Self.firstWaits.last,
      let edited = draft.editing(backoff)?.reloaded?.graph,
      let cap = edited.reader(reading.handler, of: reader.channel).backoff?.limit, cap < longest
    else { return limit + backoff }
    return limit + backoff + [.set(channel, "max_backoff", .duration(longest))]
  }

  /// True for a stream job that matches the records of several channels. It goes on past one that is parked.
  private func isJoin(_ node: Node) -> Bool {
    node.kind == .stream && node.handlers.flatMap { graph[$0].channels }.withoutRepeats.count > 1
      && node.handlers.flatMap(index.steps).contains { graph[$0].readsRow }
  }

  /// The partner of a parked record expires meanwhile, so a redrive finds nothing and the match is lost unseen. An
  /// earlier edit that ends the expiry does not help, because pruning can drop it again.
  private func joinsWithinWindow(_ node: NodeID) -> Bool {
    let unlimited = draft.changes.filter { $0.kind == .noExpiry }.map(\.subject)
    return isJoin(graph[node])
      && graph.rows.contains { $0.owner == node && ($0.expires != nil || unlimited.contains(graph[$0.name])) }
  }

  /// The field of an `ordered` expectation on the channel or one of its consumers.
  private func expectedOrder(of id: ChannelID) -> NameID? {
    let places = [.channel(id)] + index.consumingNodes(of: id).map(Edge.End.node)
    return graph.expectations.ordered.first { places.contains($0.place) }?.field
  }

  /// The field by which a consumer relies on the order of the channel's records.
  private func neededOrder(of id: ChannelID) -> NameID? {
    let keys = [graph[id].key].compactMap(\.self) + index.publishers(to: id).compactMap { graph[$0].verb.key }
    // Not by how the consumers fail now: an earlier edit may have changed that, and be pruned later.
    guard !graph.isOnPlatform, graph[id].isOrdered, let key = expectedOrder(of: id) ?? keys.first,
      fields.groupsRequests(key)
    else { return nil }
    let effects = index.work(of: index.consumers(of: id).flatMap(index.steps)).filter {
      graph[$0].effect != nil || graph[$0].isTransition && graph[$0].row?.isGuarded == false
    }
    // Consumers that deduplicate by the field take one record for each value.
    return effects.contains { graph[$0].verb.version == nil && graph[$0].verb.key != key } ? key : nil
  }

  func owner(of id: ChannelID) -> Change {
    set("redrive", index.consumingNodes(of: id).first.map(team) ?? "on-call", on: id, .owner)
  }

  var acknowledgements: [Proposal] {
    nodes.filter { graph[$0].handlers.contains { !graph[$0].channels.isEmpty } }.compactMap { id in
      let word: YamlValue? = graph[id].acknowledgement.isEarly ? "after" : graph[id].work == .durable ? "end" : nil
      return word.map { [set("ack", $0, on: id, .acknowledgement)] }
    }
  }

  /// The longest time that a handler takes: in the run, with its faults, or else by the design. Nil without a bound.
  func workTime(of handler: HandlerID) -> SimDuration? {
    run.map { $0.workTime(of: graph[handler].node) + $0.outage } ?? coupling.slowest.work[handler.index]
  }

  /// The same for one batch of records.
  private func attempt(of reading: Consumption) -> SimDuration? {
    let batch = min(reading.reader.batch, run.map { max(1, $0.count(of: .sent, .published)) } ?? .max)
    return workTime(of: reading.handler).map { $0 * Int64(batch) + reading.reader.window }
  }

  /// How much longer the work takes if all slots of the consumer wait for callees that have fewer.
  private func queueingTime(of reading: Consumption) -> SimDuration {
    let slots = (reading.reader.concurrency ?? reading.node.concurrency) * reading.node.instances
    return index.steps(of: reading.handler).reduce(.zero) { sum, step in
      guard case .call(let call) = graph[step].verb, call.isAwaited, graph[call.target].kind != .external,
        let places = deployment.places(of: call.target), let work = coupling.slowest.work[call.handler.index]
      else { return sum }
      return sum + min(work * Int64((slots - 1) / places), call.timeout)
    }
  }

  var leases: [Proposal] {
    // No lease is long enough for a consumer that never answers.
    let broken = run?.nodes(.crashed, .failed) ?? []
    return readers.flatMap { reading -> [Proposal] in
      let (id, channel, node) = (reading.reader.channel, reading.channel, reading.node)
      let stated = run == nil && node.statesRuntime || graph.isOnPlatform ? node.maxRuntime : nil
      guard let work = stated ?? attempt(of: reading) ?? node.maxRuntime else { return [] }
      let recommended = graph.isOnPlatform ? channel.productFacts.leasePerRuntime : nil
      let length =
        recommended.map { work * $0 + reading.reader.window } ?? (work + queueingTime(of: reading)).withMargin
      if channel.lease == .forever { return [[set("lease", .duration(max(length, .seconds(60))), on: id, .lease)]] }
      guard !broken.contains(graph[reading.handler].node) else { return [] }
      let lease = length > channel.lease ? [set("lease", .duration(length), on: id, .lease)] : []
      let hold = length > channel.hold ? [set("max_hold", .duration(length), on: id, .lease)] : []
      let all = (run == nil || channel.hold == channel.lease ? [lease, hold] : [hold, lease]) + [lease + hold]
      // A lease that outlasts an outage also delays the redelivery after every crash.
      let isUnreachable = run?.faults.contains { [.crash, .down, .partition].contains($0.kind.keyword) } == true
      let coversOutage = isUnreachable || run?.isLongOutage == true
      return coversOutage ? all.map { $0.map { $0.costing(.lastResort) } } : all
    }
  }

  var runtimes: [Proposal] {
    nodes.map { id in
      let batches = graph[id].handlers.flatMap { graph[$0].channels }.flatMap(index.consumptions(of:))
        .filter { graph[$0.handler].node == id }
        .map { attempt(of: $0) ?? graph[id].latency.typical * Int64($0.reader.batch) }
      let length = (batches + graph[id].handlers.compactMap(workTime)).reduce(graph[id].maxRuntime ?? .zero, max)
      return [set("max_runtime", .duration(length.withMargin), on: id, .runtime)]
    }
  }

  var retentions: [Proposal] {
    channels.flatMap { id in
      ([id] + index.deadLetters(of: id)).compactMap { kept in
        guard let longest = [graph[kept].retention, graph[id].retention].compactMap(\.self).max() else { return nil }
        let length = run.map { max($0.span(upTo: .expired), $0.outage.withMargin) } ?? max(longest * 2, .hours(14 * 24))
        // Months would only outlast the outage that the search happens to try.
        guard length <= max(longest * 2, .hours(30 * 24)) else {
          return [endlessRetention(of: graph[kept].name).costing(.lastResort)]
        }
        return [set("retention", .duration(length), on: kept, .retention)]
      }
    }
  }

  func endlessRetention(of channel: String) -> Change {
    var change = Change(.retention, channel, [.set(.channel(channel), "retention", "forever")])
    change.assumption = Assumption(
      "`\(clipped(channel))` keeps each message until it is done, as a table of jobs does",
      ask: "does `\(clipped(channel))` keep each message until it is done?")
    return change
  }

  func settings(of reading: Consumption) -> [Change] {
    let node = graph[reading.handler].node
    let reader = reading.reader
    var changes: [Change] = []
    if reader.resume == .start { changes.append(set("resume", "stored", on: reading, .reader)) }
    if run?.channels(.passedOver).contains(reader.channel) == true {
      changes.append(setShared("start", "earliest", for: reading, .reader))
    }
    if reader.batch > 1, reader.partial != .record, !reader.polls, run?.nodes(.failed).contains(node) != false {
      changes.append(set("partial", "record", on: reading, .reader))
    }
    if reader.commit != .record, run?.nodes(.crashed).contains(node) == true {
      changes.append(set("commit", "record", on: reading, .reader))
    }
    return changes
  }

  /// Settings that move a record's last delivery past the end of the outage: more deliveries, or a longer backoff.
  /// Poison uses up every delivery too, so their number stays small where a backoff can do the rest.
  func deliveries(for reading: Consumption) -> [Change] {
    guard let run, let deliveries = reading.reader.limit(at: reading.node)?.deliveries else { return [] }
    func more(_ count: Int) -> Change { setShared("max_deliveries", .count(count), for: reading, .deliveries) }
    let outage = graph.expectations.ridesOut.map(\.length).reduce(run.outage, max)
    let waits = reading.reader.backoff ?? Backoff([reading.channel.lease], factor: 1)
    let enough = [5, 10, 20, 30, 50, 100].first { $0 > deliveries && waits.total(ofRetries: $0 - 2) >= outage }
    let fewest = [deliveries, 10, 20].first { $0 >= deliveries && Self.waits(for: $0, outlasting: outage).count == 1 }
    let count = fewest ?? max(deliveries, 20)
    let backoffs = [count, deliveries].filter { Self.waits(for: $0, outlasting: outage).count < $0 }.map { count in
      let list = Self.waits(for: count, outlasting: outage).map(YamlValue.duration)
      let backoff = setShared("backoff", .list(list), for: reading, .deliveries)
      return Change(
        .deliveries, backoff.subject, (count > deliveries ? more(count).operations : []) + backoff.operations)
    }
    if let enough, enough <= 20 { return [more(enough)] + backoffs }
    return backoffs + (enough.map { [more($0)] } ?? [])
  }

  private static let firstWaits: [SimDuration] = [.seconds(10), .seconds(60), .seconds(600)]

  /// A `backoff`, whose last wait repeats. Long waits come after short ones, or one brief error would cost hours.
  private static func waits(for deliveries: Int, outlasting outage: SimDuration) -> [SimDuration] {
    func even(_ count: Int) -> SimDuration {
      SimDuration(microseconds: outage.microseconds / Int64(max(1, count))).withMargin
    }
    guard even(deliveries - 1) > .seconds(600) else { return [even(deliveries - 1)] }
    let first = firstWaits.prefix(max(1, deliveries - 2))
    return first + [even(deliveries - 1 - first.count)]
  }

  /// Sets a consumer setting: on the channel if it has one consumer that does not override it, else on the consumer.
  private func setShared(_ key: String, _ value: YamlValue, for reading: Consumption, _ kind: RemedyKind) -> Change {
    let id = reading.reader.channel
    let isOwn =
      index.consumers(of: id).count > 1
      || draft.writes(key, of: .reader(node: reading.node.name, channel: reading.channel.name))
    return isOwn ? set(key, value, on: reading, kind) : set(key, value, on: id, kind)
  }

  var orders: [Proposal] {
    // `serial` alone only keeps the order of arrival.
    let isReordered = run?.count(of: .heldBack, .delayed) ?? 0 > 0
    return graph.expectations.ordered.flatMap { order -> [Proposal] in
      let field = YamlValue.string(graph[order.field])
      switch order.place {
      case .node(let id): return isReordered ? [] : [serial(by: graph[order.field], on: id, .order)]
      case .channel(let id):
        let keyed = index.publishers(to: id).filter { graph[$0].verb.key != order.field }
        let delivery = keyed.map { set("key", field, on: $0, .order) } + [set("fifo", "true", on: id, .order)]
        let consumers = index.consumingNodes(of: id).flatMap { serial(by: graph[order.field], on: $0, .order) }
        // With a `version`, a parked record that comes back late overwrites nothing.
        let writes = index.consumers(of: id).flatMap(index.steps).filter {
          isWrite($0) && graph[$0].verb.version == nil
        }
        let versions = writes.map { set("version", "version", on: $0, .version) }
        let versioned = Proposer(draft.making(versions), about: [])
        let parking = versioned.index.consumptions(of: id).flatMap(versioned.deadLetters(for:))
        return [delivery, delivery + consumers, delivery + versions + parking]
      }
    }
  }

  /// Edits that remove a log's custom settings, because every protocol's defaults keep acknowledged records.
  var logs: [Proposal] {
    let ofChannels = channels.map { (graph[$0].name, ["channels", graph[$0].name, "log"], graph[$0].log) }
    let ofNodes = nodes.map { (graph[$0].name, ["nodes", graph[$0].name, "journal"], graph[$0].journal) }
    let defaults = (ofChannels + ofNodes).compactMap { owner, path, log -> Proposal? in
      guard let log, path[0] == "nodes" || index.channel(named: owner).flatMap({ graph[$0].product }) == nil else {
        return nil
      }
      let keys = log.settings.map(\.key) + (log.weakened.isEmpty ? [] : ["weaken"])
      return keys.map { Change(.log, owner, [.remove(.path(log.name.map { ["logs", $0] } ?? path), $0)]) }
    }
    return defaults + channels.filter { graph[$0].product != nil }.flatMap(safeLogs)
  }

  /// A product keeps its protocol and its replicas. Only what its own configuration decides is changed.
  private func safeLogs(ofProduct id: ChannelID) -> [Proposal] {
    guard let log = graph[id].log else { return [] }
    let own = log.settings.filter { !["sync", "unsynced"].contains($0.key) }
    func setting(_ kept: [LogSpecification.Entry], _ kind: RemedyKind) -> Proposal {
      var entries = [("protocol", log.protocol.rawValue)] + kept.map { ($0.key, $0.value.written) }
      if kind == .sync { entries.append(("sync", "always")) }
      // It is the default, but without it the edit would not say what to configure.
      if kind == .log, own.contains(where: { $0.key == "acks" }) { entries.append(("acks", "all")) }
      var change = set("log", .map(entries.map { .init(key: $0, value: .word($1)) }), on: id, kind)
      change.assumption = Assumption(
        "your \(graph[id].product ?? "broker") can be configured like this",
        ask: "can your \(graph[id].product ?? "broker") be configured like this?")
      return kept.count < log.settings.count ? [change] : []
    }
    return [setting(own, .sync), log.protocol == .raft ? [] : setting(own.filter { $0.key == "replicas" }, .log)]
  }

  var freshness: [Proposal] {
    steps.flatMap { step -> [Proposal] in
      guard case .read(_, let table?, let age?) = graph[step].verb else { return [] }
      let share = YamlValue.duration(.milliseconds(max(1, age.microseconds / 4_000)))
      let jobs = graph.nodeIDs.filter { graph[$0].kind == .stream && graph[$0].checkpointInterval * 4 > age }
      let commits = set("every", share, on: table, .freshness)
      return [[commits], [commits] + jobs.map { set("checkpoint", share, on: $0, .freshness) }]
    }
  }

  func contract(of id: ChannelID) -> Proposal {
    let (key, value) = graph[id].schema == nil ? ("schema", graph[id].name + ".v1") : ("compat", "backward")
    return [set(key, .string(value), on: id, .contract)]
  }
}

extension LogSpecification.Setting {
  fileprivate var written: String { if case .duration(let length) = self { length.written } else { text } }
}
