import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// What an edit of the design means in the real system.
extension Change {
  /// The product's own setting, or the code to write. Nil if there is nothing to add to the diff.
  ///
  /// - Parameter graph: the edited design.
  func inPractice(in graph: Graph) -> String? {
    // `TemplateSuggestion` has the property, in the spelling of the infrastructure file.
    guard !graph.isOnPlatform else { return kind.needs.map { "code to write: \($0)" } }
    let code = codeToWrite(in: graph).map { "code to write: \($0)" }
    if let code, pattern != nil, pattern != .namedRun { return code }
    let settings = settings(in: graph)
    let named = settings.compactMap(\.realName).withoutRepeats
    guard named.isEmpty else { return named.joined(separator: "; ") }
    // The other keys of dead letters only send each failure to the `dlq`.
    let isSecondary = kind == .deadLetters && settings.first?.key != "dlq"
    guard !isSecondary, ![.structure, .setting].contains(kind) else { return nil }
    return Self.wordsWithoutCode[kind] ?? code ?? settings.first?.generalWords
  }

  private static let wordsWithoutCode: [RemedyKind: String] = [
    .counting: "nothing to change: only the expectation was wrong",
    .owner: "an alarm on the dead letters, and someone who redrives them",
    .lockLease: "set the expiry of the lock in the code that takes it",
    .timeouts: "a timeout in the configuration or code of the caller",
  ]

  private func codeToWrite(in graph: Graph) -> String? {
    // These accompany several patterns, and mean the same in each.
    if [.deadLetters, .owner, .deliveries, .counting].contains(kind) { return nil }
    if [.key, .providerKeys].contains(kind), pattern != .namedRun { return keyCode(in: graph) }
    if kind == .retry, settings(in: graph).contains(where: { $0.key == "key" }) {
      return "retry with backoff, and send the same key with every attempt"
    }
    if kind == .reorder { return "do the commit first" }
    if kind == .commitLast { return "do the step before the transaction begins" }
    return pattern?.code ?? kind.needs ?? Self.codeByKind[kind]
  }

  private func keyCode(in graph: Graph) -> String {
    let steps = operations.compactMap { operation -> StepID? in
      guard case .step(_, _, let label) = operation.part else { return nil }
      // A later edit may have moved the step to a new consumer.
      return graph.step(operation.part) ?? graph.stepIDs.last { graph[$0].label == label }
    }
    let isOwnWrite = steps.contains { if case .write = graph[$0].verb { true } else { false } }
    return isOwnWrite
      ? "store the key with the row, under a unique index" : "send the same idempotency key with every attempt"
  }

  /// For lookup only.
  private static let codeByKind: [RemedyKind: String] = [
    .idempotent: "store the id of each finished request, and skip a repeat",
    .durable: "the handler becomes a workflow, and each step an activity",
    .confirmation: "wait for the answer, and fail without one",
    .propagation: "pass the error on",
    .retry: "retry with backoff",
    .reliable: "make the call through the workflow engine",
    .optional: "catch the error and go on",
    .event: "publish an event, and turn the callee into its consumer",
    .queue: "send a message, and turn the callee into its consumer",
    .undo: "an action that takes the step back, and is safe to repeat",
    .cancels: "remember each undo, and refuse a request that arrives after it",
    .acknowledgement: "acknowledge only after the work",
    .version: "write only what is newer than what is stored",
    .recorded: "store the result before acting on it",
    .pause: "after the last retry, wait for a person in place of failing, unless the engine can pause a run",
    .precondition: "move the step",
    .retryInPlace: "retry a failed record before taking the next",
    .resume: "resume the open runs at each start",
    .storedRow: "keep the row in storage that outlives the process",
    .sweep: "a scheduled job that finds old rows, and queues their work again",
  ]

  private func settings(in graph: Graph) -> [EditedSetting] {
    operations.compactMap { operation in
      if case .remove(let part, let key) = operation { return EditedSetting(key, to: nil, of: part, in: graph) }
      guard case .set(let part, let key, let value) = operation else { return nil }
      return EditedSetting(kind == .sync ? "sync" : key, to: value.text(isJSON: false), of: part, in: graph)
    }
  }
}

extension RemedyPattern {
  /// Nil where the kind of each edit says more.
  fileprivate var code: String? {
    switch self {
    case .outbox: "commit the message and the request's unique id with the writes, for a relay to send"
    case .uniqueInsert: "insert the row under a unique index, and stop on a conflict"
    case .storeThenReply: "queue the request, reply, and do the rest in a worker"
    case .irreversibleStepLast: "move the step behind those that can fail"
    case .namedRun: "derive the id of the run from the key, so that the engine refuses a second start"
    case .idempotencyKey, .inbox, .conditionalWrite, .claimAndSweep, .deadLetters, .saga: nil
    }
  }
}
