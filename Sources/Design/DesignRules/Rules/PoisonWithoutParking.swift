import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// HW103: one record that always fails holds up all that come behind it.
enum PoisonWithoutParking: Rule {
  static let guide = RuleGuide(
    code: "HW103", title: "poison record without a dead-letter queue", grade: .warning,
    what: """
      A queue or topic has no `dlq`, so a consumer retries a failing record forever, or drops it after \
      `max_deliveries` (with a `product`, that is HW110). With `counts: crashes` a failure never reaches the limit, \
      whatever `dlq` and `skip_poison` say. This is an error if a core node reads the records in order: from a FIFO \
      queue, or from a topic without `fifo: false`. An SQS queue is also reported if a failing message expires before \
      it reaches its `dlq`. Exempt are dead-letter queues, `on_error: skip` or `skip_rest`, `skip_poison: drop`, `ack: \
      before` or `poll`, and durable nodes without `ack: end`. A reader with `on_error: later` blocks nothing.
      """,
    onPlatform: .init(
      what: """
        A warning if a queue has a consumer, or a function that may poll it, but no dead-letter queue; if a message \
        expires before it reaches that queue; or if a stream is retried without a limit. A \
        record that is dropped at a limit is reported as `LOST` instead (HW110). A stream with an alarm on \
        its `IteratorAge` gets a note.
        """,
      why: """
        SQS redelivers a failing message until its retention ends, after 4 days by default, and then deletes it \
        without a trace. In Kinesis and DynamoDB Streams, Lambda retries the batch until it expires, and \
        the shard waits.
        """,
      fix: """
        Give the queue a \(PlatformSetting.redrivePolicy.allNames), with a `maxReceiveCount` of at least 5.
        Give the mapping of a stream \(PlatformSetting.retries.allNames), and \(PlatformSetting.onFailure.allNames).
        """),
    why: """
      Sooner or later a record cannot be processed, because a field is missing or a customer was deleted, and it is \
      redelivered forever. In a topic it blocks its partition; in a queue it uses up capacity. The alarm shows only \
      lag, not which record causes it.
      """,
    failing: """
      name: shipping
      channels: {orders: {kind: topic, key: customer_id}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shipping]}
      expect: {once: [parcel]}
      """,
    passing: """
      name: shipping
      channels: {orders: {kind: topic, key: customer_id, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shipping]}
      expect: {once: [parcel]}
      """,
    fix: "add `dlq: true` with a `redrive` owner; if order matters more, hand records to a `work: durable` node",
    references: [
      "Amazon SQS, Dead-letter queues: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html"
    ],
    cause: .failure, blame: .noDeadLetters,
    anomalies: [.stuck], remedies: [.deadLetters])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    let tables = graph.channelIDs.filter { graph[$0].source != nil }
    return graph.channelIDs.compactMap { id in
      let channel = graph[id]
      guard channel.kind != .table, channel.parksFor == nil else { return nil }
      if let finding = expiresFirst(id, in: design) { return finding }
      // Dead letters need no dead letters of their own.
      guard design.index.channels(parkingIn: id).isEmpty || !design.index.publishers(to: id).isEmpty else { return nil }
      let readers = design.index.consumptions(of: id).filter(hasNoWayOut)
      let table = channel.deadLetters == nil ? tables.first { graph[$0].source == id } : nil
      guard let place = readers.first.map({ Place.node(graph[$0.handler].node) }) ?? table.map({ .channel($0) })
      else { return nil }
      let blocksCore = readers.contains { $0.blocksOnFailure && design.index.isCore(graph[$0.handler].node) }
      let isDropped = readers.first?.retriesFailuresForever == false
      let isUncounted = channel.counts == .crashes
      let cause = isUncounted ? "counts only crashes" : "has no `dlq`"
      let what = isDropped ? "a record that keeps failing is dropped" : consequence(in: channel, for: readers)
      let advice =
        isUncounted ? "reject failing records so that they count (`counts: all`), and add a `dlq`" : guide.fix
      let code = readers.lazy.compactMap { channel.deadLetterCode(for: $0.node) }.first
      return Finding(
        channel.name, "`\(channel.name)` \(cause): \(what)", at: .channel(id), names: readers.map(\.node.name),
        related: [
          .init(place, isDropped ? "this consumer reaches the delivery limit" : "this consumer retries it forever")
        ],
        grade: blocksCore ? .error : .warning,
        fix: code.map { "\(advice). \($0)" } ?? advice
      ).predicting(readers.map { $0.retriesFailuresForever ? .stuck : .lost } + (table == nil ? [] : [.stuck]))
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    retriesForever(imported, isWatched: false) + imported.graph.channelIDs.compactMap { expiresFirst($0, in: imported) }
  }

  /// The finding on a dead-letter queue that no message reaches, because the retention ends before the deliveries do.
  ///
  /// Only SQS hides a failed message for the whole lease; other brokers redeliver it sooner.
  private static func expiresFirst(_ id: ChannelID, in design: Design) -> Finding? {
    let (channel, readers) = (design.graph[id], design.index.consumptions(of: id))
    guard channel.productFacts.isSQSQueue, !channel.parksExpired, let parked = channel.deadLetters,
      let deliveries = channel.maxDeliveries, let retention = channel.retention,
      readers.allSatisfy({ $0.returnsAfterFailure && $0.reader.backoff == nil && $0.limit?.deliveries == deliveries }),
      channel.lease * Int64(deliveries) > retention
    else { return nil }
    var finding = Finding(
      channel.name,
      "no message of `\(channel.name)` reaches `\(design.graph[parked].name)`: \(deliveries) deliveries, "
        + "\(channel.lease.words) apart, outlast its retention of \(retention.words)",
      at: .channel(id, key: "max_deliveries"), names: readers.map(\.node.name),
      related: [.init(.channel(id, key: "retention"), "a failing message expires first")], grade: .warning,
      fix: "lower `max_deliveries` or the `lease`, or raise the `retention`")
    finding.cannotWork = true
    return finding.predicting([.lost])
  }

  static func expiresFirst(_ id: ChannelID, in imported: ImportedDesign) -> Finding? {
    let isKnown = ["lease", "retention", "max_deliveries"].allSatisfy { !imported.isGuess(.channel(id, key: $0)) }
    guard isKnown, imported.isConfigured(id), var finding = expiresFirst(id, in: imported.design) else { return nil }
    let (lease, retention) = (
      imported.word(.visibilityTimeout, at: .channel(id)), imported.word(.retention, at: .channel(id))
    )
    finding.fix = "lower `maxReceiveCount` or \(lease), or raise \(retention)"
    return finding
  }

  /// - Parameter isWatched: selects the streams with an alarm on their lag, for which a note is enough.
  static func retriesForever(_ imported: ImportedDesign, isWatched: Bool) -> [Finding] {
    imported.readersWithoutDeadLetters.filter { reading in
      let hasAlarm =
        reading.channel.kind != .queue && imported.isGuess(.channel(reading.reader.channel, key: "redrive"))
      return reading.limit == nil && hasAlarm == isWatched
    }.map { reading in
      let (channel, node) = (reading.channel, reading.node.name)
      guard channel.kind == .queue else {
        let format = imported.format(at: imported.mapping(of: reading))
        let settings = [PlatformSetting.retries, .onFailure].map { $0.name(in: format) }.joined(separator: " and ")
        return imported.finding(
          aboutFailuresOf: reading,
          "`\(node)` retries without a limit (the default): one bad record stops its shard of `\(channel.name)` "
            + "until it expires",
          fix: channel.product != nil || channel.isOrdered
            ? "set \(settings) at the event source" : "limit the retries, and add a destination for failures")
      }
      let setting =
        channel.productFacts.isSQSQueue
        ? " (\(imported.word(.redrivePolicy, at: .channel(reading.reader.channel))))" : ""
      return imported.finding(
        aboutFailuresOf: reading,
        "`\(channel.name)` has no dead-letter queue (the default): a message on which `\(node)` always fails "
          + "is retried until it expires, and is then lost",
        fix: "give it a \(channel.productFacts.deadLetterSetting)\(setting)")
    }
  }

  private static func hasNoWayOut(_ consumption: Consumption) -> Bool {
    guard consumption.returnsAfterFailure else { return false }
    if consumption.channel.counts == .crashes { return true }
    guard consumption.reader.deadLetters == nil, consumption.node.poisonPolicy ?? .block == .block else { return false }
    // What a product drops is the subject of HW110.
    return consumption.limit == nil || consumption.channel.product == nil
  }

  private static func consequence(in channel: Channel, for readers: [Consumption]) -> String {
    let blocks = readers.isEmpty ? channel.isOrdered : readers.contains(where: \.blocksOnFailure)
    guard blocks else { return "a message that always fails is retried forever" }
    return "a record that always fails blocks all later ones\(channel.order == .key ? " with its key" : "")"
  }
}
