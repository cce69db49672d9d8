import CouplingAnalysis
import Documents
import GraphFile
import Primitives
import ProgressGraph

/// HW106: a message that is given to somebody else while its work is still going on.
enum LeaseTooShort: Rule {
  static let guide = RuleGuide(
    code: "HW106", title: "lease shorter than the work", grade: .error,
    what: """
      A consumer's worst-case time (M8), for a whole `batch` and its `window`, is longer than it may hold a delivery: \
      `max_hold`, or else a queue's `lease`. Topics are checked if they have a `product`, `max_hold` or batches, or a \
      consumer with `ack: end`. Other durable nodes are exempt, because they accept a record at once. So are stream \
      jobs, and consumers that acknowledge before the work. A function's `max_runtime`, where it is written, counts as \
      its worst case. With `delays: consumer`, the `delay` of a message must not exceed the hold either. A poll is a \
      batch; a durable node counts one record.
      """,
    onPlatform: .init(
      what: """
        Only SQS queues that a function reads are checked. It is an error if the visibility timeout is shorter than \
        the function's timeout, because Lambda rejects such a mapping; if the function may poll the queue itself, a \
        warning. For a mapping, AWS recommends six times the function's timeout, plus the batching window. Less than \
        that is a warning if the queue has the default, or less than twice the timeout plus the window; else, without \
        `expect`, a note. A visibility timeout that is not known is not judged.
        """, isReproducible: false,
      why: """
        The visibility timeout runs from the moment that Lambda receives a message: during the batching window, while \
        the function is throttled, and while it works. When it ends, a second invocation gets the same message.
        """,
      fix: """
        Raise the queue's \(PlatformSetting.visibilityTimeout.allNames), or lower the function's \
        \(PlatformSetting.timeout.allNames).
        """),
    why: """
      A queue cannot distinguish a slow worker from a dead one. When the lease expires it redelivers the message, and \
      both workers finish it. This doubles the load just when the system is already slow.
      """,
    failing: """
      name: exports
      channels: {exports: {kind: queue, lease: 30s, dlq: true, redrive: reports}}
      nodes:
        web: {kind: client, do: [{send: exports}]}
        exporter: {trigger: exports, latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    passing: """
      name: exports
      channels: {exports: {kind: queue, lease: 3m, dlq: true, redrive: reports}}
      nodes:
        web: {kind: client, do: [{send: exports}]}
        exporter: {trigger: exports, latency: 60s, do: [{write: report, key: report_id}]}
      expect: {once: [report]}
      """,
    fix: "make the `lease` longer than the slowest run, split the work, or hand it to a `work: durable` node",
    references: [
      "Amazon SQS, Visibility timeout: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html"
    ],
    cause: .slowWork,
    anomalies: [.dup], remedies: [.lease, .batch, .durable])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      let channel = graph[id]
      let slow = design.index.consumptions(of: id).first { timeHeld(by: $0, design) > channel.hold }
      guard let slow else { return longDelay(in: id, design) }
      let key =
        channel.hold == channel.lease && (channel.maxHold == nil || channel.product != nil) ? "lease" : "max_hold"
      let isBatch = slow.reader.batch > 1 && slow.node.work != .durable
      let work = isBatch ? " for a batch of \(slow.reader.batch)" : ""
      let other = isBatch ? "make the `batch` or its `window` smaller" : "split the work"
      return Finding(
        channel.name,
        "`\(slow.node.name)` can take longer\(work) than the \(key == "lease" ? key : "`max_hold`") of "
          + "`\(channel.name)`, which then redelivers",
        at: .channel(id, key: key), names: [slow.node.name],
        related: [.init(.node(graph[slow.handler].node), "still working at that time")],
        fix: isPlain(slow) ? nil : "make `\(key)` longer than the slowest run, or \(other)")
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    imported.index.consumptions().compactMap { shortfall(of: $0, in: imported) }.filter { $0.grade != nil }
  }

  /// The note on a visibility timeout that is below what AWS recommends, but far from harm.
  static func note(on reading: Consumption, in imported: ImportedDesign) -> Finding? {
    shortfall(of: reading, in: imported).flatMap { $0.grade == nil ? $0 : nil }
  }

  /// The finding on a visibility timeout below what AWS recommends. It has no grade if a note is enough.
  private static func shortfall(of reading: Consumption, in imported: ImportedDesign) -> Finding? {
    let (channel, node, id) = (reading.channel, reading.node, reading.reader.channel)
    let place = Place.channel(id, key: "lease")
    guard imported.isConfigured(id), let runtime = imported.runtime(of: node),
      let factor = channel.productFacts.leasePerRuntime
    else { return nil }
    let advised = runtime.length * factor + reading.reader.window
    guard channel.lease < advised else { return nil }
    let isRejected = channel.lease < runtime.length
    let origin = imported.sources.origin(at: ["channels", channel.name, "lease"])
    let isDefault = origin != .fact && origin != .guess
    let timeout = Place.node(imported.graph[reading.handler].node, key: "max_runtime")
    let isGuess = origin == .guess || imported.isGuess(timeout)
    let isClose = isDefault && !isGuess || channel.lease < runtime.length * 2 + reading.reader.window
    guard isClose || !isGuess else { return nil }
    let isOnce = reading.limit.map { $0.deliveries == 1 && $0.then == .park } ?? false
    let harm =
      (isClose ? "a throttled or slow batch " : "a batch that is throttled for long ")
      + (isOnce ? "goes to the dead-letter queue" : "is delivered twice")
    let window = reading.reader.window
    let gathering = window > .zero && !isRejected ? "gather a batch for \(imported.words(window)) and then " : ""
    var finding = Finding(
      channel.name,
      "`\(channel.name)` hides a message for \(imported.words(channel.lease, isDefault: isDefault)), and "
        + "`\(node.name)` may \(gathering)run for \(runtime.words): "
        + (isRejected ? "Lambda rejects such a mapping" : harm),
      at: place, names: [node.name],
      related: [.init(timeout, "the function's timeout")],
      grade: isRejected ? .error : isClose ? .warning : nil,
      fix: "AWS recommends a \(imported.word(.visibilityTimeout, at: .channel(id))) of \(imported.words(advised)): "
        + "\(factor) times the function's timeout, plus the batching window")
    finding.cannotWork = !isGuess && window >= channel.lease
    if !isRejected, !finding.cannotWork { finding.unlessHandler = "ends early and is never throttled" }
    if isRejected, imported.isGuess(imported.mapping(of: reading)) { finding.guess = imported.mapping(of: reading) }
    return finding
  }

  private static func longDelay(in id: ChannelID, _ design: Design) -> Finding? {
    let (graph, channel) = (design.graph, design.graph[id])
    guard channel.delays == .consumer, let consumer = design.index.consumptions(of: id).first?.node else { return nil }
    let step = graph.stepIDs.first { step in
      if case .send(let send) = graph[step].verb { send.channel == id && send.delay > channel.hold } else { false }
    }
    let key = channel.hold == channel.lease ? "lease" : "max_hold"
    return step.map { step in
      Finding(
        channel.name,
        "`\(consumer.name)` holds a message of `\(channel.name)` during its `delay`, which outlasts the `\(key)`",
        at: .channel(id, key: key), names: [consumer.name], related: [.init(.step(step), "delayed here")],
        fix: "make `\(key)` longer than the longest `delay`, or wait in a `work: durable` node")
    }
  }

  /// From a delivery to its acknowledgement at the slowest; zero where the work does not hold the record.
  private static func timeHeld(by consumption: Consumption, _ design: Design) -> SimDuration {
    let (node, reader) = (consumption.node, consumption.reader)
    let work = node.statedRuntime ?? design.coupling.slowest.work[consumption.handler.index] ?? .forever
    guard consumption.awaitsOutcome, !node.acknowledgement.isEarly else { return .zero }
    if isPlain(consumption) { return consumption.channel.kind == .queue ? work : .zero }
    guard node.kind != .stream else { return .zero }
    // A durable node starts a run for each record.
    let all = work * Int64(node.work == .durable ? 1 : reader.batch)
    return reader.window + min(all, node.maxRuntime ?? .forever)
  }

  /// True where the design says nothing about holding records but the `lease`.
  private static func isPlain(_ consumption: Consumption) -> Bool {
    consumption.channel.product == nil && consumption.channel.maxHold == nil && consumption.reader.batch == 1
      && [.after, .before].contains(consumption.node.acknowledgement)
  }
}
