import Documents
import GraphFile
import Primitives
import ProgressGraph
import Reporting

/// Writes broker, reader and engine settings, including product defaults. Durations are strings: `30000ms`, `forever`.
///
/// These fields are released, and stay. A new key needs none: `settings` has every key.
extension GraphJSON {
  static func writeSettings(of node: Node, in graph: Graph, to writer: inout JSONWriter) {
    writer.field("engine", node.engine)
    writer.field("managed", node.isManaged)
    writer.field("instances", node.instances)
    writer.field("ack", node.acknowledgement.rawValue)
    writer.field("startMemory", node.work == .durable ? word(for: node.startMemory) : nil)
    writer.field("guarantee", node.kind == .stream ? node.guarantee.rawValue : nil)
    writer.field("transactionTimeout", (node.transactionTimeout ?? node.openTransactionLimit).map(time))
    writer.field("state", node.kind == .stream ? node.state.rawValue : nil)
    writer.field("attempts", node.work == .durable ? node.attemptKeeper.rawValue : nil)
    writer.field("takeover", node.work == .durable || node.kind == .stream ? time(node.takeover) : nil)
    let readers = node.handlers.flatMap { handler in graph[handler].channels.map { graph.reader(handler, of: $0) } }
    writer.list("readers", readers) { writer, reader in
      writer.field("channel", graph[reader.channel].name)
      writer.field("batch", reader.batch)
      writer.field("window", time(reader.window))
      writer.field("partial", reader.partial.rawValue)
      writer.field("commit", word(for: reader.commit))
      writer.field("concurrency", reader.concurrency ?? node.concurrency)
      writer.field("pull", reader.pulls)
      writer.field("maxDeliveries", reader.maxDeliveries)
      writer.field("deadLetters", reader.deadLetters.map { graph[$0].name })
      writer.field("start", reader.start.rawValue)
      write(reader.backoff, to: &writer)
      write(graph.settings(of: reader), to: &writer)
    }
    let steps = graph.stepIDs.filter { node.handlers.contains(graph[$0].handler) }
    writer.words("unrecorded", steps.filter { !graph[$0].isRecorded }.map { graph[$0].label })
    writer.list("calls", steps.filter { graph[$0].verb.remoteCallee != nil }) { writer, step in
      guard case .call(let call) = graph[step].verb else { return }
      writer.field("step", graph[step].label)
      writer.field("timeout", time(call.timeout))
      writer.object("retry") { writer in
        for kind in ErrorKind.allCases { writer.field(kind.rawValue, word(for: graph.retry(of: step, after: kind))) }
      }
      write(graph.backoff(of: step), to: &writer)
      writer.field("exhausted", call.policy.exhausted.rawValue)
      writer.field("late", node.work == .durable ? call.lateResult.rawValue : nil)
    }
    writeRows(of: node, among: steps, in: graph, to: &writer)
  }

  /// Writes a node's version pinning, lock, `stop` steps and row accesses as JSON fields, omitting unused ones.
  private static func writeRows(of node: Node, among steps: [StepID], in graph: Graph, to writer: inout JSONWriter) {
    func labels(_ steps: [StepID]) -> [String] { steps.map { graph[$0].label } }
    if node.isPinned { writer.field("pinned", true) }
    let accesses = steps.compactMap { step in graph[step].row.map { (step: graph[step], row: $0) } }
    if node.isSerial, node.hasOneLock || node.lockLease != nil || !accesses.isEmpty {
      writer.object("lock") { writer in
        writer.field("by", node.serial.map { graph[$0] })
        writer.field("lease", node.lockLease.map(time))
      }
    }
    let stops = steps.filter { graph[$0].verb.isStop }
    if !stops.isEmpty { writer.words("stops", labels(stops)) }
    guard !accesses.isEmpty else { return }
    writer.list("rows", accesses) { writer, access in
      writer.field("handler", graph[access.step.handler].name)
      writer.field("step", access.step.label)
      writer.field(access.step.readsRow ? "read" : "write", access.step.rowName.map { graph[$0] })
      writer.field("row", graph[access.row.field])
      if access.step.readsRow {
        writer.words("found", labels(access.row.found))
        writer.words("missing", labels(access.row.missing))
      } else {
        writer.field("if", access.row.isConditional ? "unchanged" : nil)
        if let otherwise = access.row.otherwise { writer.words("else", labels(otherwise)) } else { writer.null("else") }
      }
    }
  }

  static func writeSettings(of channel: Channel, in graph: Graph, to writer: inout JSONWriter) {
    guard channel.kind != .table else { return }
    writer.field("product", channel.product)
    writer.words("subscriptions", channel.subscriptions.map { graph[$0].name })
    writer.field("lease", time(channel.lease))
    writer.field("maxHold", time(channel.hold))
    writer.field("retention", time(channel.retention ?? .forever))
    writer.field("maxDeliveries", channel.maxDeliveries)
    writer.field("counts", channel.counts.rawValue)
    writer.field("lateAck", channel.acceptsLateAcks ? "accepted" : "ignored")
    writer.field("onCrash", channel.onCrash.rawValue)
    writer.field("onTimeout", channel.onTimeout.rawValue)
    writer.field("remembers", channel.remembers.rawValue)
    writer.field("delays", channel.delays.rawValue)
    write(channel.backoff, to: &writer)
    writer.field("dedup", word(for: channel.sendMemory))
    writer.field("order", word(for: channel.kind == .topic ? channel.order : channel.isFifo ? .key : .none))
    writer.field("start", channel.start.rawValue)
    writer.field("parksExpired", channel.parksExpired)
    writer.field("keepsAge", channel.keepsAge)
  }

  private static func write(_ backoff: Backoff?, to writer: inout JSONWriter) {
    guard let backoff else { return writer.null("backoff") }
    writer.object("backoff") { writer in
      writer.words("waits", backoff.waits.map(time))
      writer.field("factor", backoff.factor)
      writer.field("limit", time(backoff.limit))
    }
  }

  private static func time(_ duration: SimDuration) -> String {
    duration.finite.map { "\($0.microseconds / 1_000)ms" } ?? "forever"
  }

  private static func word(for retry: Retry) -> String {
    if case .times(let count) = retry { String(count) } else { "forever" }
  }

  private static func word(for commit: Reader.Commit) -> String {
    switch commit {
    case .record: "record"
    case .batch: "batch"
    case .every(let interval): time(interval)
    }
  }

  private static func word(for order: TopicOrder) -> String {
    switch order {
    case .partition: "partition"
    case .key: "key"
    case .none: "none"
    }
  }

  private static func word(for memory: SendMemory) -> String {
    switch memory {
    case .none: "none"
    case .session: "session"
    case .window(let window): time(window)
    case .forever: "forever"
    }
  }

  private static func word(for memory: StartMemory) -> String {
    switch memory {
    case .none: "none"
    case .running: "running"
    case .window(let window): time(window)
    case .keyed(let window): "\(time(window)) with a key"
    case .forever: "forever"
    }
  }
}
