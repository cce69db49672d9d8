import Documents
import GraphFile
import Primitives

/// Checks the queues that a function polls in its own code. They get no edge, because no file says when it polls.
extension PlatformDesign {
  /// Returns the names of the queues without a mapping whose messages a function may receive and delete.
  func checkPolledQueues(besides deadLetters: Set<String>, read: Set<String>) -> [String] {
    let mappings =
      catalog.all("AWS::Lambda::EventSourceMapping").compactMap { $0.values["EventSourceArn"] }
      + workers.compactMap { $0.values["Events"] }
    // A mapping that is switched off needs the same permissions.
    let known = read.union(deadLetters).union(mappings.flatMap { catalog.declared($0, .queue) }.map(\.name))
    let open = catalog.resources.filter { queue in
      queue.kind == .queue && !known.contains(queue.name)
        && !queue.name.nameWords.contains { ["dlq", "dead", "deadletter"].contains($0) }
    }
    guard !open.isEmpty else { return [] }
    let (permissions, names) = (Permissions(catalog, files), Set(open.map(\.name)))
    var polled: Set<String> = []
    for worker in workers where worker.kind == .function {
      let grants = permissions.grants(of: worker).filter { !$0.isBlanket }
      let deleted = Set(grants.filter { $0.action == "sqs:deletemessage" }.flatMap(\.targets).map(\.name))
      for queue in grants.filter({ $0.action == "sqs:receivemessage" }).flatMap(\.targets)
      where names.contains(queue.name) && deleted.contains(queue.name) {
        check(queue, polledBy: worker, isFirst: polled.insert(queue.name).inserted)
      }
    }
    return polled.sorted()
  }

  private func check(_ queue: Resource, polledBy function: Resource, isFirst: Bool) {
    guard let own = channels[queue.name] else { return }
    let told = overlay.entry("channels", queue)
    func warn(_ code: String, _ message: String, hint: String, at item: Item) {
      files.remark(
        Diagnostic(
          code: code, severity: .warning, subject: queue.name, names: [function.name], message: message, hint: hint),
        at: item)
    }
    if isFirst, own["dlq"] ?? told?["dlq"] == nil {
      warn(
        "HW103",
        "`\(queue.name)` has no dead-letter queue (the default): a message on which `\(function.name)`, which may "
          + "poll it, always fails is retried until it expires, and is then lost",
        hint: "give it a redrive policy (\(word(.redrivePolicy, at: queue.key)))", at: queue.key)
    }
    let (lease, runtime) = (told?["lease"] ?? own["lease"], nodes[function.name]?["max_runtime"])
    guard lease?.origin != .guess, runtime?.origin != .guess, let seconds = runtime?.seconds,
      case let hidden = lease?.seconds ?? 30, hidden < seconds
    else { return }
    warn(
      "HW106",
      "`\(queue.name)` hides a message for \(hidden) s, and `\(function.name)`, which may poll it, can run for "
        + "\(seconds) s: a slow message is delivered twice",
      hint: "raise its \(word(.visibilityTimeout, at: queue.key)), unless the code extends it", at: lease ?? queue.key)
  }
}

extension Item {
  /// A duration of the design, in whole seconds.
  var seconds: Int64? { text.flatMap { try? TypedDuration($0).length.microseconds / 1_000_000 } }
}
