import Primitives
import ProgressGraph

/// Words the steps of a graph's nodes.
struct StepReader {
  private let graph: Graph
  private let routes: SignalRoutes
  private let index: GraphIndex
  private let protections: Protections
  /// The effects that must not happen twice.
  private let guarded: Set<NameID>

  init(_ graph: Graph) {
    self.graph = graph
    routes = SignalRoutes(graph)
    index = GraphIndex(graph)
    protections = Protections(index)
    guarded = Set(graph.expectations.once + graph.expectations.atMostOnce)
  }

  func steps(of node: NodeID) -> [(step: Diagram.Step, edge: Edge?)] {
    var steps: [(step: Diagram.Step, edge: Edge?)] = []
    for handler in graph[node].handlers {
      if graph[node].handlers.count > 1, let heading = Diagram.Step(heading: handler, in: graph) {
        steps.append((heading, nil))
      }
      for id in index.steps(of: handler) {
        steps.append((step(id), graph.edge(of: graph[id], routes)))
        steps += emptyArms(of: id).map { ($0, nil) }
      }
    }
    return steps
  }

  func slot(ofRow position: Int) -> Diagram.Step {
    let row = graph.rows[position]
    var step = Diagram.Step(kind: .other, verb: "keeps", object: graph[row.name])
    step.policy = row.expires.map { "expires after \($0.rounded)" } ?? ""
    step.row = Diagram.RowSlot(
      position: position, longestState: row.values.map(row.name).max { $0.count < $1.count } ?? "",
      hasCheckpoint: graph.storage(ofRow: position) == .job && row.owner.map { graph[$0].state } == .rewound)
    return step
  }

  private func step(_ id: StepID) -> Diagram.Step {
    var step = wording(of: id)
    step.id = id
    step.isUndoable = graph[id].undo != nil
    step.depth = graph.nesting(of: id).count - 1
    step.condition = condition(of: id)
    step.effect = graph[id].effect.map { graph[$0] }
    step.isGuarded = isGuarded(id)
    let protection = protections[id]
    guard step.isGuarded || isGuardedAtProvider(id) else {
      step.key = graph[id].verb.identity.map { graph[$0] }
      return step
    }
    step.lacksKey = protection.isEmpty
    if !step.lacksKey {
      step.key = graph[id].verb.identity.map { graph[$0] } ?? (protection.contains(.requestID) ? "request id" : nil)
    }
    return step
  }

  /// The first step of a branch says which alternative it begins.
  private func condition(of id: StepID) -> String {
    guard let block = index.block(around: id) else { return "" }
    let (owner, isFirst) = (graph[block.owner].verb, block.steps.first == id)
    switch block.kind {
    case .transaction, .body, .strand: return ""
    case .compensation: return "undo"
    case .alternative:
      // The branches of an agent are its tools, and are known by their names.
      let isAgent = graph[graph[graph[id].handler].node].kind == .agent
      guard case .choose(let choose) = owner, !isAgent else { return isFirst ? "\(block.name):" : "" }
      guard isFirst else { return " then" }
      return choose.branches.prefix(block.position).allSatisfy(\.steps.isEmpty) ? "either" : "or"
    case .fallback:
      if case .wait = owner { return "else:" }
      return isFirst ? "on \(owner.catches.isEmpty ? "error" : block.name):" : ""
    }
  }

  private func isGuarded(_ step: StepID) -> Bool { graph[step].effect.map(guarded.contains) == true }

  /// True for a call to a provider that can drop the repeat of a guarded effect only by the key or id of that call.
  private func isGuardedAtProvider(_ step: StepID) -> Bool {
    guard let callee = graph[step].verb.callee else { return false }
    return index.steps(of: callee).contains { isGuarded($0) && protections[$0] == .providerKey }
  }

  private func wording(of id: StepID) -> Diagram.Step {
    func other(_ verb: String, _ object: String = "") -> Diagram.Step {
      Diagram.Step(kind: .other, verb: verb, object: object)
    }
    let transition = graph.transition(of: id).map { " \($0)" } ?? ""
    let by = graph[id].itemField.map { " by \(graph[$0])" } ?? ""
    return switch graph[id].verb {
    case .call(let call): call.isLocal ? other("start", graph[call.handler].name ?? "") : wording(of: call, at: id)
    case .block(let block): wording(of: block, at: id)
    case .send(let send): message("send", to: send.channel)
    case .publish(let publish): message("publish", to: publish.channel)
    case .effect(let name, _): Diagram.Step(kind: .effect, verb: "effect", object: graph[name])
    case .write(let name, _, _): other("write", graph[name] + transition)
    case .read(let name, _, _): other(graph[id].isScan ? "scan" : "read", graph[name] + transition)
    case .compute: other("compute")
    case .transaction(_, let dedup): transaction(id, skipsRepeats: dedup)
    case .checkpoint: other("checkpoint")
    case .wait(let wait): wording(of: wait)
    case .choose(let choose):
      other("choose", (choose.branches.contains(where: \.steps.isEmpty) ? "or skip" : "one") + by)
    case .parallel: other("parallel")
    case .each(let count, _, _): other("each", "of \(count)" + by)
    case .signal(let name, _): other("signal", graph[name])
    case .reply(let value): other("reply", graph[value])
    case .fail(let reason, let isRetryable): other(isRetryable ? "fail attempt" : "fail", graph[reason])
    case .stop(let reason): other("stop", graph[reason])
    }
  }

  private func transaction(_ id: StepID, skipsRepeats: Bool) -> Diagram.Step {
    let isOutbox = index.steps(of: graph[id].handler).contains {
      graph[$0].parent == id && graph.isRelayed($0)
    }
    var step = Diagram.Step(kind: .other, verb: isOutbox ? "with outbox" : "transaction", object: "")
    step.policy = skipsRepeats ? "skips repeats" : ""
    return step
  }

  private func wording(of wait: Wait) -> Diagram.Step {
    if case .duration(let length) = wait.subject {
      return Diagram.Step(kind: .other, verb: "wait", object: length.rounded)
    }
    let object = wait.isFromOutside ? "for a person" : wait.arms.isEmpty ? graph[wait.signals[0]] : "for a signal"
    return Diagram.Step(kind: .other, verb: "wait", object: object)
  }

  private func wording(of block: BlockStep, at id: StepID) -> Diagram.Step {
    let verb = block.policy != nil ? "activity" : block.onError == .fail ? "do" : "try"
    var step = Diagram.Step(kind: .block, verb: verb, object: graph[id].when.map { "when \(graph[$0])" } ?? "")
    step.retries = retries(of: id)
    step.policy = [step.retries, deadline(of: id)].filter { !$0.isEmpty }.joined(separator: ", ")
    step.isUsual = step.policy.isEmpty
    return step
  }

  private func retries(of id: StepID) -> String {
    switch graph.retry(of: id) {
    case .times(let count): count == 0 ? "" : "retry \(count)"
    case .forever: "retry forever"
    }
  }

  private func deadline(of id: StepID) -> String { graph[id].within.map { "within \($0.rounded)" } ?? "" }

  /// An answer without steps would otherwise be missing from the box.
  private func emptyArms(of id: StepID) -> [Diagram.Step] {
    graph[id].verb.arms.filter(\.steps.isEmpty).map { arm in
      Diagram.Step(
        kind: .other, verb: "go on", object: "", condition: "\(graph[arm.name]):", depth: graph.nesting(of: id).count)
    }
  }

  private func wording(of call: Call, at id: StepID) -> Diagram.Step {
    var step = Diagram.Step(kind: .call, verb: "call", object: graph[call.target].name)
    if call.isAwaited || call.isReliable { step.retries = retries(of: id) }
    let timeout = call.isAwaited ? call.timeout.finite?.rounded ?? "no timeout" : ""
    step.policy = [timeout, step.retries, deadline(of: id)].filter { !$0.isEmpty }.joined(separator: ", ")
    let hasUsualTimeout = call.timeout == Call(target: call.target, handler: call.handler).timeout
    step.isUsual = step.retries.isEmpty && hasUsualTimeout && graph[id].within == nil
    return step
  }

  private func message(_ verb: String, to channel: ChannelID) -> Diagram.Step {
    var step = Diagram.Step(kind: .message, verb: verb, object: graph[channel].name)
    step.policy = graph[channel].product ?? graph[channel].kind.rawValue
    step.isUsual = graph[channel].product == nil
    return step
  }
}

extension Diagram.Step {
  /// The line above the steps of a handler; nil if it has no name. That of a task says which handler starts it.
  init?(heading handler: HandlerID, in graph: Graph) {
    guard let name = graph[handler].name else { return nil }
    let starter = graph[handler].isBackgroundTask ? graph[graph.writtenHandler(of: handler)].name : nil
    self.init(kind: .handler, verb: "", object: starter.map { "\($0): \(name)" } ?? name + ":")
  }
}
