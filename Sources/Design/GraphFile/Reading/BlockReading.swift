import Documents
import Primitives
import ProgressGraph

/// Reads `do` blocks and deadlines.
extension GraphAssembly {
  mutating func block(_ body: Item, _ item: Item, _ id: StepID) -> BlockStep {
    let handler = graph[id].handler
    let isActivity = item["retry"] != nil
    let wasInActivity = isInActivity
    isInActivity = wasInActivity || isActivity
    var block = BlockStep(steps: readSteps(body, handler, parent: id))
    isInActivity = wasInActivity
    if isActivity { readActivity(item, id, into: &block) } else { reportKeysOfActivity(in: item) }
    (block.onError, block.catches) = errorHandling(item["on_error"], of: id)
    return block
  }

  /// The node's defaults for a call or a block. An engine retries an activity, but not what the activity does.
  func inheritedSettings(from node: NodeID) -> Settings {
    isInActivity ? settings(of: node).without(["retry", "exhausted", "late"]) : settings(of: node)
  }

  mutating func readDeadline(of id: StepID, _ item: Item) {
    guard let value = item["within"] else { return }
    guard value.duration != .zero else {
      return findings.error(
        .outOfRange, at: value, "`within` must be longer than zero", hint: "leave it out for no deadline")
    }
    graph.steps[id.index].within = value.duration
  }

  /// Reads a task, and reports what else would need a journal entry in the middle of an activity.
  mutating func readStepOfActivity(_ id: StepID, _ item: Item, verb: Pair) {
    if verb.name == "checkpoint" {
      findings.error(
        .misplacedKey, at: verb.key, "a block with `retry` always repeats from its top, so it has no `checkpoint`",
        hint: "split the block in two here")
    } else if verb.name != "choose", let recorded = item.pair("recorded") {
      readTask(id, recorded, verb: verb.name)
    }
    if let ending = item["exhausted"], ending.word(Exhaustion.self) == .pause {
      findings.error(
        .misplacedKey, at: ending, "a run cannot pause in the middle of a block with `retry`",
        hint: "move `exhausted: pause` to that block")
    }
  }

  private mutating func readTask(_ id: StepID, _ recorded: Pair, verb: String) {
    if !["call", "effect", "write", "send", "publish"].contains(verb) {
      findings.error(
        .misplacedKey, at: recorded.key,
        "in a block with `retry`, only a `choose`, a `call`, an `effect`, a `write` or a message can be `recorded`",
        hint: "leave it out; to journal this step, move it out of the block")
    } else if isWrittenInTransaction(id) {
      findings.error(
        .misplacedKey, at: recorded.key, "a step in a `tx` cannot be `recorded` by itself",
        hint: "leave it out, or move the step out of the `tx`")
    } else {
      requireDurable(graph[graph[id].handler].node, for: "recorded", at: recorded.key)
      graph.steps[id.index].isTask = recorded.value.flag ?? false
    }
  }

  /// Precondition: the steps of the body are the last that were read.
  private mutating func readActivity(_ item: Item, _ id: StepID, into block: inout BlockStep) {
    let node = graph[graph[id].handler].node
    // Budgets and breakers protect a callee, so they stay with the calls in the block.
    let keys = inheritedSettings(from: node).without(["retry_budget", "breaker"]).overridden(by: item)
    block.policy = keys.retryPolicy(in: graph[node])
    block.restartsAfterWait = graph[node].work == .durable && keys["resume"]?.text == "checkpoint"
    checkRetries(in: item, of: node)
    let hasServer = graph[node].attemptKeeper == .server
    if hasServer, !isInActivity, !isWrittenInTransaction(id), graph[id].isRecorded {
      let waitsForSignal = graph.steps[id.index...].contains { !$0.verb.awaitedSignals.isEmpty }
      block.timeout = item["timeout"]?.limit ?? (waitsForSignal ? .forever : graph[node].stepTimeout)
    } else if let timeout = item.pair("timeout") {
      let message =
        hasServer
        ? "the server does not time a block that is in a `tx`, in another activity, or not `recorded`"
        : "only a durable node with `attempts: server` has a `timeout` for each attempt at a block"
      findings.error(
        .misplacedKey, at: timeout.key, message,
        hint: "write `within` to limit all attempts together, or put `timeout` on the calls in the block")
    }
  }

  private mutating func reportKeysOfActivity(in item: Item) {
    if let timeout = item.pair("timeout") {
      findings.error(
        .conflictingKeys, at: timeout.key, "`timeout` limits one attempt, and this block has no `retry`",
        hint: "write `within: \(EverydayWords.written(timeout.value) ?? "30s")` for a deadline")
    }
    for pair in StepTables.activityKeys.compactMap(item.pair) {
      findings.error(
        .conflictingKeys, at: pair.key, "`\(pair.name)` on a block needs `retry`",
        hint: "add `retry: N` to repeat the whole block, or move `\(pair.name)` to a call in it")
    }
  }
}
