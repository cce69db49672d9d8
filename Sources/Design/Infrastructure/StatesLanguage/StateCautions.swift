import Documents
import GraphFile

/// Warns about the partial work that a failure leaves in a state machine. The warnings rest on state names alone, so
/// they are only notes. If the design has `expect`, simulation decides instead.
struct StateCautions {
  private static let trades = "buy sell purchase transfer debit credit withdraw deposit".pieces(" ")
  private static let holds = trades + "charge pay payment payout book reserve".pieces(" ")
  private static let reversals = "cancel refund release revert rollback undo compensate".pieces(" ")
  private static let messages = ["sqs:sendMessage", "sns:publish", "events:putEvents"]

  private let definition: Item
  private let machine: String
  private let files: TemplateFiles
  private let graph: StateGraph

  init(_ definition: Item, of machine: String, _ files: TemplateFiles) {
    (self.definition, self.machine, self.files) = (definition, machine, files)
    graph = StateGraph(definition, files)
  }

  func write() {
    let forward = work(from: definition.all("StartAt"))
    noteHalfDone(forward)
    forward.forEach(noteRetriedTrade)
    let usual = Set(forward.map(\.name))
    for state in work(from: forward.flatMap { $0.value.all("Catch") }.compactMap { $0["Next"] })
    where !usual.contains(state.name) {
      noteLastResort(state)
    }
  }

  /// Warns if a failure can leave a state's change uncompensated. A change counts if its name suggests it, or if the
  /// machine has any compensating state.
  private func noteHalfDone(_ forward: [Pair]) {
    let changes = forward.filter { !isMessage($0) && !says(TaskReading.lookups + ["check", "validate"], $0.name) }
      .filter { !says(Self.reversals, $0.name) }
    let reversal = definition.entries("States").first { isWork($0) && says(Self.reversals, $0.name) }
    guard let first = changes.first(where: isHold) ?? reversal.flatMap({ _ in changes.first }) else { return }
    let exposed = work(from: first.value.all("Next")).filter {
      $0.name != first.name && !isMessage($0) && !says(Self.reversals, $0.name) && !unhandled(in: $0).isEmpty
    }
    // Prefer to report a state that has a timeout, because the machine's authors expect such a state to fail.
    guard
      let state = exposed.first(where: { $0.value["TimeoutSeconds"] ?? $0.value["HeartbeatSeconds"] != nil })
        ?? exposed.first
    else { return }
    let how = unhandled(in: state).map { $0 == "failed" ? "fails" : "times out" }.joined(separator: " or ")
    files.note(
      "guess: if \(state.key.kindText) \(how), `\(machine)` ends without compensating \(first.key.kindText)"
        + (exposed.count > 1 ? " (one of \(exposed.count) such states)" : ""),
      at: state.key.guessed,
      hint: "route a `Catch` of `States.ALL` to the compensation; to test it, set `all_or_none` in headway.yaml")
  }

  /// Warns about a retried state that moves money, unless a verb in its name already causes a duplicate-effect finding.
  private func noteRetriedTrade(_ state: Pair) {
    guard isAbout(Self.trades, state.name), NameMeaning(state.name) == .unknown,
      !isMessage(state), let retry = state.value.pair("Retry"),
      TaskErrors(retriers: retry.value.children).isRetried
    else { return }
    files.note(
      "guess: \(state.key.kindText) moves money, and is retried after errors even if it succeeded",
      at: retry.key.guessed, hint: "pass an idempotency key, and name it as the step's `key` in headway.yaml")
  }

  private func noteLastResort(_ state: Pair) {
    guard state.value["Resource"]?.text?.hasSuffix("sqs:sendMessage") == true,
      state.value["Retry"] ?? state.value["Catch"] == nil
    else { return }
    files.caution(
      "\(state.key.kindText) queues failed input, and has no `Retry`: if it fails too, the input is in no queue",
      at: state.key, hint: "add a `Retry`, and an alarm on failed executions")
  }

  /// The error kinds of a state for which no `Catch` leads to a state that does work.
  private func unhandled(in state: Pair) -> [String] {
    let isTimed = state.value.entries().contains { $0.name.hasPrefix("Timeout") || $0.name.hasPrefix("Heartbeat") }
    return (isTimed ? ["failed", "timeout"] : ["failed"]).filter { kind in
      let catcher = state.value.all("Catch").first { TaskErrors.errors(of: $0).contains(kind) }
      return work(from: catcher?.all("Next") ?? [], atMost: 1).isEmpty
    }
  }

  /// The states that do work and are reachable from `starts` without an error, nearest first.
  private func work(from starts: [Item], atMost limit: Int = .max) -> [Pair] {
    var (open, seen, found) = (starts[...], Set<String>(), [Pair]())
    while found.count < limit, let jump = open.popFirst(), files.spend(at: jump) {
      guard let state = jump.text.flatMap({ graph[$0] }), seen.insert(state.name).inserted else { continue }
      if isWork(state) { found.append(state) }
      open += StateGraph.successors(of: state.value)
    }
    return found
  }

  private func isWork(_ state: Pair) -> Bool { ["Task", "Map", "Parallel"].contains(state.value["Type"]?.text) }

  private func isHold(_ state: Pair) -> Bool {
    let inner = state.value.everything(named: "States").flatMap { $0.entries() }
    return ([state] + inner).contains { isWork($0) && isAbout(Self.holds, $0.name) }
  }

  private func isMessage(_ state: Pair) -> Bool {
    Self.messages.contains { state.value["Resource"]?.text?.hasSuffix($0) == true }
  }

  /// True if `name` begins or ends with one of `words`: `Buy stock` and `Process payment`, not `Send purchase mail`.
  private func isAbout(_ words: [String], _ name: String) -> Bool {
    (name.nameWords.prefix(1) + name.nameWords.suffix(1)).contains(where: words.contains)
  }

  private func says(_ words: [String], _ name: String) -> Bool { name.nameWords.contains(where: words.contains) }
}
