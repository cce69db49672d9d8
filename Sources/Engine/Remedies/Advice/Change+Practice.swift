import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// What an edit of the design means in the real system.
extension Change {
  /// For each edited key, the real setting, general words for one, or the code to write.
  ///
  /// - Parameter graph: the edited design.
  func inPractice(in graph: Graph) -> [String] {
    // `TemplateSuggestion` has the property, in the spelling of the infrastructure file.
    guard !graph.isOnPlatform else { return kind.needs.map { ["code to write: \($0)"] } ?? [] }
    return operations.flatMap { inPractice($0, in: graph) }.withoutRepeats
  }

  private func inPractice(_ operation: Operation, in graph: Graph) -> [String] {
    if case .annotate = operation { return [] }
    var setting: EditedSetting?
    if case .set(let part, let key, let value) = operation {
      setting = EditedSetting(kind == .sync ? "sync" : key, to: value.text(isJSON: false), of: part, in: graph)
    }
    let names = setting?.realNames ?? [nil]
    // Users know what their own edits mean.
    guard ![.structure, .setting].contains(kind) else { return names.compactMap(\.self) }
    // New retries are more than a limit.
    let general = kind == .retry && setting?.key == "retry" ? nil : setting?.generalWords
    return names.map { $0 ?? general ?? words(for: operation, in: graph) }
  }

  private func words(for operation: Operation, in graph: Graph) -> String {
    let kind = kind(of: operation)
    if let words = Self.wordsWithoutCode[kind] { return words }
    let code: String? =
      if [.key, .providerKeys].contains(kind), pattern != .namedRun {
        keyCode(at: operation.part, in: graph)
      } else if kind == .reorder {
        "do the commit first"
      } else if kind == .commitLast {
        "do the step before the transaction begins"
      } else {
        (kind == self.kind ? pattern?.code : nil) ?? kind.needs ?? Self.codeByKind[kind]
      }
    return "code to write: \(code ?? kind.purpose)"
  }

  /// Some keys accompany edits of several kinds, and mean the same in each.
  private func kind(of operation: Operation) -> RemedyKind {
    guard case .set(let part, let key, let value) = operation else { return kind }
    if case .path = part { return kind }
    switch key {
    // For an order, it selects the partition.
    case "key": return kind == .order ? kind : .key
    case "work": return value.text(isJSON: false) == WorkControl.idempotent.rawValue ? .idempotent : kind
    case "version": return .version
    case "timeout", "within": return .timeouts
    case "exhausted": return .pause
    case "early": return .earlySignals
    default: return kind
    }
  }

  private static let wordsWithoutCode: [RemedyKind: String] = [
    .counting: "nothing to change: only the expectation was wrong",
    .owner: "an alarm on the dead letters, and someone who redrives them",
    .lockLease: "set the expiry of the lock in the code that takes it",
    .timeouts: "a timeout in the configuration or code of the caller",
    .expiry: "a setting, or else code to write: the time to live of the row",
    .noExpiry: "a setting, or else code to write: the time to live of the row",
    .log: "a setting of the log: how many replicas must have a record before it is confirmed",
  ]

  private func keyCode(at part: Part, in graph: Graph) -> String {
    let steps = ([part] + operations.map(\.part)).lazy.compactMap { part -> StepID? in
      guard case .step(_, _, let label) = part else { return nil }
      // A later edit may have moved the step to a new consumer.
      return graph.step(part) ?? graph.stepIDs.last { graph[$0].label == label }
    }
    guard let step = steps.first, case .write = graph[step].verb else {
      return "send the same idempotency key with every attempt"
    }
    return "store the key with the row, under a unique index"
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
    .order: "keep the work for one value of the field together, and do it in turn",
    .recorded: "store the result before acting on it",
    .pause: "after the last retry, wait for a person in place of failing, unless the engine can pause a run",
    .precondition: "move the step",
    .retryInPlace: "retry a failed record before taking the next",
    .resume: "resume the open runs at each start",
    .storedRow: "keep the row in storage that outlives the process",
    .sweep: "a scheduled job that finds old rows, and queues their work again",
  ]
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
    case .idempotencyKey, .inbox, .conditionalWrite, .claimAndSweep, .sweep, .deadLetters, .saga: nil
    }
  }
}
