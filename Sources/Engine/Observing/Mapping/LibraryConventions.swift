import Results
import Spans

/// What a span means, by the semantic conventions and by the habits of the libraries that differ from them.
extension RecordedSpan {
  /// By a part of the instrumentation scope: when the library ends its consumer span.
  private static let consumerEnds: [(scope: StaticString, end: SpanRecord.Flags)] = [
    ("amqplib", .endsWithAck), ("confluent_kafka", .lastsUntilNextPoll),
  ]
  private static let settlements: [(name: StaticString, role: SpanRecord.Role)] = [
    ("ack", .ack), ("complete", .ack), ("nack", .nack), ("abandon", .nack), ("dead_letter", .deadLetter),
  ]
  private static let caches: [StaticString] = ["redis", "valkey", "memcached"]
  /// The codes of gRPC that stand for a 4xx, by their numbers.
  private static let refusals: [(number: UInt64, name: StaticString)] = [
    (3, "INVALID_ARGUMENT"), (5, "NOT_FOUND"), (6, "ALREADY_EXISTS"), (7, "PERMISSION_DENIED"),
    (8, "RESOURCE_EXHAUSTED"), (9, "FAILED_PRECONDITION"), (10, "ABORTED"), (11, "OUT_OF_RANGE"),
    (16, "UNAUTHENTICATED"),
  ]

  var role: SpanRecord.Role {
    switch workflowPart {
    case .runsWorkflow: return .workflow
    case .endsWorkflow: return .workflowEnd
    case .startsActivity, .startsChild: return .schedule
    case .runsActivity: return .activity
    case .startsWorkflow, nil: break
    }
    if let messaging = messagingRole { return messaging }
    if kind == .server { return isRedirect ? .housekeeping : .server }
    switch access {
    case .read: return .read
    case .write: return .write
    case .unknown: return .access
    case .commit: return .commit
    case .rollback: return .rollback
    case .housekeeping: return .housekeeping
    case nil: return kind != .client ? .plain : isRedirect || self[.messagingSystem] != nil ? .housekeeping : .call
    }
  }

  private var messagingRole: SpanRecord.Role? {
    let isProcessing = self[.operation].map { $0 == "process" } ?? false
    if !isProcessing, let verb = self[.disposition] ?? self[.operationName] ?? self[.operation],
      let settlement = Self.settlements.first(where: { verb == $0.name })
    {
      return settlement.role
    }
    if let operation = self[.operation], operation == "settle" { return .housekeeping }
    // pika and aio-pika name the span of their callback `receive`.
    if isTaking, scope.contains("pika") { return .process }
    if isTaking {
      return self[.operation].map { $0 == "receive" } == true || name == "poll" || name == "recv" ? .receive : .process
    }
    guard isSending else { return nil }
    // It transports messages that have `create` spans of their own.
    return !links.isEmpty && (kind == .client || self[.batchCount] != nil) ? .housekeeping : .send
  }

  /// The request is made again elsewhere. A 302 or 303 is the usual answer to a form that was processed.
  private var isRedirect: Bool {
    let status = self[.httpStatus]?.number
    return status == 301 || status == 307 || status == 308
  }

  private var isRefused: Bool {
    if let code = self[.rpcStatus], Self.refusals.contains(where: { code.number == $0.number || code == $0.name }) {
      return true
    }
    return (400..<500).contains(self[.httpStatus]?.number ?? 0)
  }

  /// Many spans fail without an error status: a server's refusal, a Celery task, and a Temporal run in Python.
  func result(as role: SpanRecord.Role) -> SeenTrace.Result {
    if isTimeout { return .timedOut }
    let hasTaskFailed = self[.celeryState].map { $0 == "RETRY" || $0 == "FAILURE" || $0 == "REJECTED" } ?? false
    let hasBadStatus = isRefused || self[.httpStatus]?.number ?? 0 >= 500
    return isError || hasTaskFailed || hasBadStatus || role == .workflowEnd && hasException ? .failed : .succeeded
  }

  func flags(as role: SpanRecord.Role) -> SpanRecord.Flags {
    var flags: SpanRecord.Flags = []
    if self[.batchCount]?.number ?? 0 > 1 { flags.insert(.batch) }
    if self[.resendCount]?.number ?? 0 > 0 { flags.insert(.resent) }
    if role == .write, let system = self[.databaseSystem], Self.caches.contains(where: { system == $0 }) {
      flags.insert(.cache)
    }
    if self[.rpcSystem] != nil { flags.insert(.coversRetries) }
    if isRefused { flags.insert(.rejected) }
    if isError, let type = self[.errorType], type == "crash" || type == "unfinished" { flags.insert(.cutOff) }
    if role.isTaking, let library = Self.consumerEnds.first(where: { scope.contains($0.scope) }) {
      flags.insert(library.end)
    }
    return flags
  }
}
