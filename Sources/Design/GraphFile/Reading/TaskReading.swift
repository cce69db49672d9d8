import Documents
import Primitives
import ProgressGraph

/// Reads a `do` with `await: false` as a local call of a nested handler, whose only step is the block.
extension GraphAssembly {
  mutating func task(_ verb: Pair, _ item: Item, _ id: StepID) -> Verb? {
    let node = graph[graph[id].handler].node
    guard let handler = claimHandler(of: verb, in: node), let key = item.pair("await")?.key else { return nil }
    graph.steps[id.index].label = "task"
    if let (place, hint) = obstacle(toTaskAt: id) {
      findings.error(.misplacedKey, at: key, "a block in \(place) cannot have `await: false`", hint: hint)
    } else if graph[node].kind == .function {
      findings.warning(
        .misplacedKey, at: key,
        "a platform can freeze a function once its handler has returned, and no run shows this task stopping then",
        hint: "await the block, or `send` the work to a queue")
    }
    var call = Call(target: node, handler: handler)
    (call.isAwaited, call.isLocal, call.policy.retry) = (false, true, .times(0))
    return .call(call)
  }

  /// Reports what belongs to the handler's request, which a task does not have.
  mutating func checkStepOfTask(_ item: Item, verb: Pair) {
    if let when = item.pair("when") {
      findings.error(
        .misplacedKey, at: when.key, "`when` cannot be inside a block with `await: false`",
        hint: "put it on that block, and write one block for each event")
    }
    guard verb.name == "reply" || verb.name == "checkpoint" else { return }
    findings.error(
      .misplacedKey, at: verb.key, "`\(verb.name)` cannot be inside a block with `await: false`",
      hint: "move it to the handler: nothing waits for a task, and nothing resumes it")
  }

  private func obstacle(toTaskAt id: StepID) -> (place: String, hint: String)? {
    let node = graph[graph[graph[id].handler].node]
    if node.kind == .stream { return ("a stream job", "`publish` the work for another node, or leave out `await`") }
    if node.work == .durable {
      return ("a durable node", "use `parallel`, or `call` another handler with `await: false, reliable: true`")
    }
    return isWrittenInTransaction(id) ? ("a `tx`", "start it before or after the `tx`, or `send` the work in it") : nil
  }
}

extension Item {
  /// For a `do` step with `await: false`: its verb, with a list of the same block as an ordinary step.
  var backgroundTask: Pair? {
    guard self["await"]?.flag == false, let pairs, let verb = pair("do"), verb.value.elements != nil,
      StepTables.steps.verbs(among: pairs).map(\.name) == ["do"]
    else { return nil }
    var block = self
    block.content = .map(pairs.filter { !["await", "when", "recorded"].contains($0.name) })
    return Pair(key: verb.key, value: Item(content: .list([block]), place: verb.value.place))
  }
}
