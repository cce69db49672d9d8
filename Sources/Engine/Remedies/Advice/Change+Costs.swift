import DesignRules
import Documents
import Primitives
import ProgressGraph
import Results
import Text

/// The part of a remedy's price that follows from the edit itself. `RemedyPrice` has the measured part.
extension Change {
  /// What the team has to run besides, as noun phrases.
  ///
  /// - Parameter graph: the edited design.
  func newParts(in graph: Graph) -> [String] {
    var parts = hasOutbox(in: graph) ? ["an outbox with its relay"] : []
    if needsEngine { parts.append("a workflow engine") }
    if kind == .idempotent || kind == .transactional || pattern == .inbox || wrapsOneStep {
      parts.append("a table of request ids")
    }
    for case .handOff(let handoff) in operations {
      parts += ["the queue `\(clipped(handoff.queue))`", "the worker `\(clipped(handoff.consumer))`"]
    }
    return (parts + operations.compactMap { newPart(of: $0, in: graph) }).withoutRepeats
  }

  /// What gets worse, as a clause.
  var drawback: String? {
    if sets("retry", to: "forever") { return "a step that always fails is retried without end" }
    return assumption?.price ?? Self.drawbacks[kind]
  }

  /// What the user has to answer with yes before making it; nil if it is safe.
  var question: String? {
    if let assumption { return assumption.question }
    if isLastResort { return "is a last resort acceptable here: \(drawback ?? kind.title)?" }
    return needsEngine && !isModest ? "can you run a workflow engine for `\(clipped(subject))`?" : nil
  }

  /// A later acknowledgement repeats work after a crash. That is no new error where the effect could happen twice
  /// before, so no trial rejects the edit.
  func repeatQuestion(beside failures: [FailureID], in graph: Graph) -> String? {
    guard kind == .acknowledgement, let node = graph.node(named: subject) else { return nil }
    let index = GraphIndex(graph)
    let (reached, protections) = (index.flow().reached(from: graph[node].handlers.map(\.index)), Protections(index))
    let unprotected = graph.stepIDs.filter { reached.contains(graph[$0].handler.index) && protections[$0].isEmpty }
    let effects = unprotected.compactMap { graph[$0].effect }.map { graph[$0] }.withoutRepeats
    let repeated = effects.filter { failures.contains(FailureID(.dup, $0)) }
    return repeated.isEmpty ? nil : "may \(enumerated(repeated.map { "`\(clipped($0))`" })) happen twice after a crash?"
  }

  /// For lookup only.
  private static let drawbacks: [RemedyKind: String] = [
    .deliveries: "a record that always fails is also retried for longer",
    .queue: "the sender no longer learns whether the work was done",
    .event: "the sender no longer learns whether the work was done",
    .pause: "a paused run waits for a person",
    .lease: "a record whose consumer hangs comes back later",
    .retryInPlace: "a record that fails holds up those behind it",
    .conditionalWrite: "a request that loses a race is refused",
    .transition: "a write that finds the row in another state is refused",
    .propagation: "the caller now gets that error",
    .fewerRetries: "a request fails sooner",
    .limit: "requests beyond the limit are refused",
    .lock: "work on the same row waits for the lock",
    .lockLease: "the lock of a crashed holder is released later",
    .isolation: "transactions that conflict are aborted and retried",
    .order: "work waits for the work before it",
    .sync: "each write waits for the disk",
    .retention: "more records are stored",
    .expiry: "more rows are stored",
    .noExpiry: "the rows pile up",
    .pinned: "old code stays deployed while its runs are open",
    .exactlyOnce: "output waits for each checkpoint",
  ]

  private var needsEngine: Bool { kind == .durable || kind == .reliable && burden != .edit }

  private func sets(_ key: String, to word: String) -> Bool {
    operations.contains { if case .set(_, key, let value) = $0 { value.text(isJSON: false) == word } else { false } }
  }

  private func hasOutbox(in graph: Graph) -> Bool {
    guard kind == .transactional else { return pattern == .outbox }
    return graph.stepIDs.contains { graph[graph.node(of: $0)].name == subject && graph[$0].verb.output != nil }
  }

  private func newPart(of operation: Operation, in graph: Graph) -> String? {
    func channel(_ name: String) -> String? {
      graph.channel(named: name).map { "the \(graph[$0].kind == .queue ? "queue" : "topic") `\(clipped(name))`" }
    }
    if case .replace(_, "call", _, let name) = operation { return channel(name) }
    guard case .set(let part, let key, _) = operation else { return nil }
    if part == .path(["nodes"]) { return "the \(kind == .sweep ? "scheduled job" : "worker") `\(clipped(key))`" }
    if part == .path(["channels"]) { return channel(key) }
    return key == "dlq" ? "a dead-letter queue" : nil
  }
}
