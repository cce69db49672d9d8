import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Tracing

/// Reshapes conventional spans into those of real instrumentation libraries. Other products keep the conventions.
extension RunTracer {
  mutating func imitate(_ span: ExportedSpan, of position: Int) -> [ExportedSpan] {
    let entry = run.entries[position]
    var spans = channel(of: entry).map { imitate(span, of: position, on: graph[$0]) } ?? [span]
    if let callee = entry.step.flatMap({ graph[$0].verb.callee }), isWorkflow(graph[callee].node) {
      (spans[0].name, spans[0].scope) = ("StartWorkflow:\(workflowType(of: callee))", Self.temporal)
      spans[0].attributes = fieldValues(of: position) + [workflowID(of: callee, for: entry)]
    }
    guard isWorkflow(entry.node) else { return spans }
    if let handler = entry.handler { return workflow(spans, of: position, handler) }
    return entry.step.map { activity(spans[0], of: position, $0) } ?? spans
  }

  // MARK: Brokers

  private mutating func imitate(_ span: ExportedSpan, of position: Int, on channel: Channel) -> [ExportedSpan] {
    var span = span
    switch Tracing.of(channel.product).library {
    case .celery: return [celery(span, of: position, queue: channel.name)]
    case .awsSDK: return [sqs(span, of: position, queue: channel.name)]
    case .brave: return brave(span, of: position)
    case .amqplib: return [amqplib(span, of: position, queue: channel.name)]
    case .pubSub: return pubSub(span, of: position, topic: channel.name)
    case .serviceBus:
      span.set("messaging.system", "servicebus")
      let count = run.entries[position].number
      if span.kind == .consumer { span.set("messaging.servicebus.message.delivery_count", number: count) }
    case .temporal, nil: break
    }
    return [span]
  }

  /// The span with only its fields and its message id.
  private func bare(_ span: ExportedSpan, of position: Int, named name: String, scope: String) -> ExportedSpan {
    var span = span
    (span.name, span.scope, span.attributes) = (name, scope, fieldValues(of: position))
    span.set("messaging.message.id", messageID(of: run.entries[position]))
    return span
  }

  private func celery(_ span: ExportedSpan, of position: Int, queue: String) -> ExportedSpan {
    let (action, retries) = (span.kind == .consumer ? "run" : "apply_async", run.entries[position].number - 1)
    var span = bare(span, of: position, named: "\(action)/\(queue)", scope: "opentelemetry.instrumentation.celery")
    span.set("celery.action", action)
    span.set("celery.task_name", queue)
    span.set("messaging.destination", queue)
    if span.kind == .producer { span.set("messaging.destination_kind", "queue") }
    if span.kind == .consumer { span.set("celery.state", span.error == nil ? "SUCCESS" : "FAILURE") }
    if span.kind == .consumer, retries > 0 { span.set("celery.retries", number: retries) }
    return span
  }

  private mutating func sqs(_ span: ExportedSpan, of position: Int, queue: String) -> ExportedSpan {
    let operation = span.kind == .consumer ? "receive" : "send"
    var span = bare(span, of: position, named: "\(queue) \(operation)", scope: "@opentelemetry/instrumentation-aws-sdk")
    span.set("messaging.system", "aws_sqs")
    span.set("messaging.operation.type", operation)
    span.set("messaging.destination.name", queue)
    if span.kind == .consumer { span.startTrace(isLinked: true) }
    contexts[position] = span.context
    return span
  }

  private mutating func brave(_ span: ExportedSpan, of position: Int) -> [ExportedSpan] {
    var span = span
    (span.name, span.scope) = (span.kind == .consumer ? "poll" : "send", "brave")
    span.set("messaging.system", "kafka")
    guard span.kind == .consumer else { return [span] }
    var work = span.companion(1, "on-message", .internal, below: span.context.span)
    (work.error, span.end) = (span.error.take(), span.start)
    contexts[position] = work.context
    return [span, work]
  }

  private func amqplib(_ span: ExportedSpan, of position: Int, queue: String) -> ExportedSpan {
    let name = span.kind == .consumer ? "\(queue) process" : "publish <default>"
    var span = bare(span, of: position, named: name, scope: "@opentelemetry/instrumentation-amqplib")
    span.set("messaging.system", "rabbitmq")
    // The destination is the exchange, and the default one has no name.
    span.set("messaging.destination", "")
    span.set("messaging.rabbitmq.routing_key", queue)
    guard span.kind == .consumer else { return span }
    span.set("messaging.operation", "process")
    if graph[run.entries[position].node].acknowledgement == .before { (span.end, span.error) = (span.start, nil) }
    return span
  }

  private func pubSub(_ span: ExportedSpan, of position: Int, topic: String) -> [ExportedSpan] {
    let entry = run.entries[position]
    var span = span
    span.scope = "@google-cloud/pubsub"
    span.set("messaging.system", "gcp_pubsub")
    guard span.kind == .consumer else { return [span] }
    span.set("messaging.gcp_pubsub.message.delivery_attempt", number: entry.number)
    let isEarly = graph[entry.node].acknowledgement == .before
    guard isEarly || entry.isAcknowledged || entry.outcome == .failed else { return [span] }
    let operation = isEarly || entry.isAcknowledged ? "ack" : "nack"
    var settle = span.companion(1, "\(operation) \(topic)", .client, below: span.context.span)
    (settle.start, settle.end) = isEarly ? (span.start, span.start) : (span.end, span.end)
    settle.set("messaging.system", "gcp_pubsub")
    settle.set("messaging.operation.type", "settle")
    settle.set("messaging.operation.name", operation)
    settle.set("messaging.destination.name", topic)
    settle.set("messaging.message.id", messageID(of: entry))
    return [span, settle]
  }

  // MARK: Temporal

  private static let temporal = "temporalio.contrib.opentelemetry._interceptor"

  private func isWorkflow(_ node: NodeID) -> Bool { Tracing.of(graph[node].engine).library == .temporal }

  private func workflowType(of handler: HandlerID) -> String { graph[handler].name ?? graph[graph[handler].node].name }

  private func workflowID(of handler: HandlerID, for entry: RunAttempts.Entry) -> ExportedSpan.Attribute {
    let item = entry.items == .none ? "" : ".\(entry.items.raw)"
    return .init("temporalWorkflowID", "\(workflowType(of: handler))-\(entry.root)\(item)")
  }

  private func marked(_ span: ExportedSpan, asPartOf attempt: Int) -> ExportedSpan {
    let entry = run.entries[attempt]
    var span = span
    span.scope = Self.temporal
    if let handler = entry.handler { span.attributes.append(workflowID(of: handler, for: entry)) }
    span.set("temporalRunID", hexadecimal(id(UInt64(entry.resumes ?? attempt))))
    return span
  }

  /// A workflow has no span that lasts. Its start, its activities and its end all stand below what started it.
  private mutating func workflow(_ spans: [ExportedSpan], of position: Int, _ handler: HandlerID) -> [ExportedSpan] {
    let (entry, type) = (run.entries[position], workflowType(of: handler))
    let isCalled = spans[0].kind == .server
    if let above = entry.resumes ?? (isCalled ? entry.parent : nil) { contexts[position] = contexts[above] }
    var whole = spans[0]
    whole.context.trace = contexts[position].trace
    var start = whole.companion(2, "RunWorkflow:\(type)", .server, below: contexts[position].span)
    (start.end, start.attributes) = (start.start, fieldValues(of: position))
    var end = whole.companion(3, "CompleteWorkflow:\(type)", .internal, below: contexts[position].span)
    (end.start, end.end) = (entry.end.nanoseconds, entry.end.nanoseconds)
    end.error = entry.outcome == .failed ? "failed" : nil
    let first = entry.resumes != nil ? [] : (isCalled ? [] : spans) + [marked(start, asPartOf: position)]
    return first + (entry.outcome == .succeeded || entry.outcome == .failed ? [marked(end, asPartOf: position)] : [])
  }

  private mutating func activity(_ span: ExportedSpan, of position: Int, _ step: StepID) -> [ExportedSpan] {
    guard let attempt = run.entries[position].parent else { return [span] }
    let (workflow, label) = (run.entries[attempt].resumes ?? attempt, graph[step].label)
    var all = activities[workflow] ?? []
    var spans: [ExportedSpan] = []
    let repeated = all.lastIndex { activity in
      let before = run.entries[activity.latestTry]
      let hasFailed = before.outcome != .succeeded && before.end.nanoseconds < span.start
      return before.step == step && (hasFailed || graph.mostExecutions(of: step) == 1)
    }
    if repeated == nil {
      var start = span.companion(2, "StartActivity:\(label)", .client, below: span.parent)
      start.end = start.start
      spans.append(marked(start, asPartOf: attempt))
      all.append(Activity(number: all.count + 1, span: start.context.span, latestTry: position))
    }
    let index = repeated ?? all.count - 1
    all[index].latestTry = position
    activities[workflow] = all
    var work = marked(span.companion(3, "RunActivity:\(label)", .server, below: all[index].span), asPartOf: attempt)
    work.set("temporalActivityID", String(all[index].number))
    var span = span
    // The server times an activity out, and its worker never learns of it.
    if run.entries[position].outcome == .timedOut, graph[step].verb.callee != nil { span.error = nil }
    (work.error, span.parent) = (span.error, work.context.span)
    return spans + [work, span]
  }
}
