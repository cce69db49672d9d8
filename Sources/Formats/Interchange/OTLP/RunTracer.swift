import Documents
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Tracing

/// Makes the spans of a run's attempts and tries, by the OpenTelemetry semantic conventions.
struct RunTracer {
  /// The execution of a step in a Temporal workflow, which its tries share.
  struct Activity {
    let number: Int
    let span: UInt64
    var latestTry: Int
  }

  let run: RunAttempts
  /// Indexed like the entries so far: the span that the children of each stand below.
  var contexts: [ExportedSpan.Context] = []
  /// By the first attempt of their workflow. For lookup only.
  var activities: [Int: [Activity]] = [:]
  private let style: SpanStyle
  private let salt: UInt64
  /// The fields whose value is fixed for a trigger.
  private let fields: [NameID]

  var graph: Graph { _read { yield run.deployment.graph } }

  init(_ run: RunAttempts, style: SpanStyle, salt: UInt64) {
    (self.run, self.style, self.salt) = (run, style, salt)
    let graph = run.deployment.graph
    var used = graph.steps.flatMap { [$0.verb.key, $0.verb.version] }
    used += graph.channels.map(\.key)
    used += graph.nodes.map(\.serial)
    used += graph.expectations.ordered.map { $0.field }
    used += graph.expectations.oncePerValue.map { $0.field }
    fields = eachOnce(used.compactMap { $0 } + run.deployment.sharedFields).filter { !graph.isFresh($0) }
  }

  /// Must be called for every entry, in their order.
  mutating func spans(of position: Int) -> [ExportedSpan] {
    let entry = run.entries[position]
    let above = entry.parent.map { contexts[$0] }
    // The start of a task is no span of its own.
    if let above, entry.handler == nil, entry.step.map({ graph[$0].verb.startsTask }) == true {
      contexts.append(above)
      return []
    }
    let context = ExportedSpan.Context(trace: above?.trace ?? id(~entry.root), span: id(UInt64(position)))
    var span = ExportedSpan(
      machine: entry.machine, context: context, parent: above?.span, start: entry.start.nanoseconds,
      end: entry.end.nanoseconds, error: entry.outcome.errorType)
    describe(entry, in: &span)
    if span.kind == .consumer, style == .links || style == .ids { span.startTrace(isLinked: style == .links) }
    contexts.append(span.context)
    guard entry.outcome != .discarded else { return [] }
    span.attributes += fieldValues(of: position)
    return style == .library ? imitate(span, of: position) : [span]
  }

  func id(_ number: UInt64) -> UInt64 { (salt ^ number.fingerprint).fingerprint }

  func fieldValues(of position: Int) -> [ExportedSpan.Attribute] {
    let entry = run.entries[position]
    let itemFields = graph.itemFields(in: entry.items).map(\.name)
    let known = fields.filter { graph.itemField($0) == nil || itemFields.contains($0) }
    let lasting = known.map { field in
      let value = run.deployment.value(of: field, for: Lineage(root: entry.root, items: entry.items))
      return ExportedSpan.Attribute("app.\(graph[field])", graph.label(ofKey: value.packed))
    }
    guard let key = entry.step.flatMap({ graph[$0].verb.key }), graph.isFresh(key) else { return lasting }
    return lasting + [.init("app.\(graph[key])", hexadecimal(id(UInt64(position))))]
  }

  func channel(of entry: RunAttempts.Entry) -> ChannelID? {
    entry.message?.channel ?? entry.step.flatMap { graph[$0].verb.output }
  }

  private func describe(_ entry: RunAttempts.Entry, in span: inout ExportedSpan) {
    if let channel = channel(of: entry) { return describe(entry, on: channel, in: &span) }
    switch entry.subject {
    case .attempt(let handler):
      let isRequest = entry.parent != nil && !graph[handler].isBackgroundTask
      (span.name, span.kind) = (name(of: handler), isRequest ? .server : .internal)
      if span.kind == .server { span.set("rpc.method", graph[handler].name) }
    // No database sees a row that lives in a node.
    case .step(let step) where graph.usesRowInNode(step): span.name = graph[step].label
    case .step(let step): describe(graph[step], in: &span)
    case .commit: describe(query: "COMMIT", of: nil, in: &span)
    case .parking: preconditionFailure("a dead letter has a channel")
    }
  }

  private func describe(_ step: Step, in span: inout ExportedSpan) {
    switch step.verb {
    case .call(let call):
      (span.name, span.kind) = (name(of: call.handler), .client)
      span.set(style == .ids ? "peer.service" : "service.peer.name", graph[call.target].name)
      span.set("rpc.method", graph[call.handler].name)
      // A `hold` stops the caller's timer, because it stands for another order of events and not for a wait.
      if call.isAwaited, !call.isReliable, (span.end - span.start) / 1_000 > call.timeout.microseconds {
        span.end = span.start + UInt64(call.timeout.microseconds) * 1_000
      }
    case .read: describe(query: "SELECT", of: step.label, in: &span)
    case .write: describe(query: "INSERT", of: step.label, in: &span)
    case .effect, .compute, .send, .publish, .transaction, .block, .checkpoint, .wait, .choose, .parallel, .each,
      .signal, .reply, .fail, .stop:
      span.name = step.label
    }
  }

  private func describe(query verb: String, of table: String?, in span: inout ExportedSpan) {
    (span.name, span.kind) = (table.map { "\(verb) \($0)" } ?? verb, .client)
    span.set(style == .ids ? "db.system" : "db.system.name", "other_sql")
    span.set(style == .ids ? "db.operation" : "db.operation.name", verb)
    span.set(style == .ids ? "db.sql.table" : "db.collection.name", table)
  }

  private func describe(_ entry: RunAttempts.Entry, on channel: ChannelID, in span: inout ExportedSpan) {
    let isOld = style == .ids
    let operation = entry.handler != nil ? "process" : isOld ? "publish" : "send"
    (span.name, span.kind) = ("\(operation) \(graph[channel].name)", entry.handler == nil ? .producer : .consumer)
    span.set(isOld ? "messaging.operation" : "messaging.operation.type", operation)
    span.set(isOld ? "messaging.destination" : "messaging.destination.name", graph[channel].name)
    span.set("messaging.message.id", messageID(of: entry))
    guard let (partition, offset) = entry.message?.position else { return }
    span.set("messaging.destination.partition.id", String(partition))
    span.set(isOld ? "messaging.kafka.message.offset" : "messaging.kafka.offset", number: offset)
  }

  func messageID(of entry: RunAttempts.Entry) -> String? { entry.message.map { hexadecimal(id($0.id)) } }

  private func name(of handler: HandlerID) -> String {
    graph[graph[handler].node].name + (graph[handler].name.map { "/\($0)" } ?? "")
  }
}

extension ExportedSpan {
  mutating func startTrace(isLinked: Bool) {
    if isLinked { link = parent.map { Context(trace: context.trace, span: $0) } }
    (context.trace, parent) = ((~context.span).fingerprint, nil)
  }
}

extension RunAttempts.Outcome {
  fileprivate var errorType: String? {
    switch self {
    case .succeeded, .discarded: nil
    case .failed: "failed"
    case .refused: "refused"
    case .timedOut: "timeout"
    case .crashed: "crash"
    case .unfinished: "unfinished"
    }
  }
}
