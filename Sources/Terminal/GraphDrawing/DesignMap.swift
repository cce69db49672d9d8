public import Primitives
public import ProgressGraph

extension Diagram {
  /// One step of a node, as its box shows it.
  public struct Step: Hashable, Sendable {
    public enum Kind: Sendable {
      case call, message, effect, block, other
      /// The name of the handler whose steps follow.
      case handler
    }
    public var kind: Kind
    public var verb: String
    public var object: String
    /// Nil for a line that stands for no single step.
    public var id: StepID?
    /// When it runs, if not always: `undo`, `either`, `or`, `else`.
    var condition = ""
    /// In how many steps it is nested.
    var depth = 0
    /// Of a call, `1s, retry 2`. Of a message, the product of its channel. Of a transaction, its `dedup`.
    public var policy = ""
    /// True if `policy` is the default.
    public var isUsual = true
    /// `retry 2`; empty for a step that is not retried.
    var retries = ""
    public var key: String?
    /// True if the effect must not happen twice, and nothing at its node prevents that.
    public var lacksKey = false
    /// True for an effect that must not happen twice.
    public var isGuarded = false
    /// True for a step of a saga that has a compensation.
    var isUndoable = false
    /// The name of a write or an effect.
    public var effect: String?
    /// True if a link starts at this step.
    var hasLink = false
    /// True for a call whose link leads to a box that is left out.
    public var callsHiddenBox = false
    /// Set if this is no step, but the place for a row that lives in the node.
    public var row: RowSlot?
  }

  /// The room in a box for the state of a row, and below it for what keeps that state.
  public struct RowSlot: Hashable, Sendable {
    /// In `Graph.rows`.
    public let position: Int
    let longestState: String
    let hasCheckpoint: Bool
  }

  /// The lab's drawing of a graph: boxes have their steps, and links start at the steps that cause them.
  ///
  /// Parking a record is no link here. The nodes that park name their dead-letter queues, which have a box only if
  /// something reads them or sends to them.
  public init(mapOf graph: Graph) {
    self.init(graph, drawsParking: false)
    let reader = StepReader(graph)
    let leaving = Dictionary(grouping: links.indices) { links[$0].from }
    for node in graph.nodeIDs {
      var steps: [Step] = []
      var omitted = 0
      for (step, edge) in reader.steps(of: node) {
        let own = leaving[node.index, default: []].filter { links[$0].step == nil && isLink(links[$0], of: edge) }
        guard steps.count < Self.mostSteps || !own.isEmpty else {
          omitted += 1
          continue
        }
        for link in own { links[link].step = steps.count }
        steps.append(step)
        steps[steps.count - 1].hasLink = !own.isEmpty
      }
      if omitted > 0 { steps.append(Step(kind: .other, verb: "", object: "+\(omitted) more")) }
      boxes[node.index].steps = steps + graph.rows(in: node).prefix(Self.mostRows).map { reader.slot(ofRow: $0) }
      boxes[node.index].instances = graph[node].instances
    }
    for box in boxes.indices {
      if case .channel(let channel) = boxes[box].id { boxes[box] = Box(channel, in: graph) }
    }
  }

  /// Beyond this, a box lists only the steps at which links start.
  private static let mostSteps = 12
  /// The legend and the inspector have the others.
  private static let mostRows = 3

  private func isLink(_ link: Link, of edge: Edge?) -> Bool {
    guard let edge, edge.from == boxes[link.from].id, edge.kind == link.kind else { return false }
    return edge.isOneWay == link.isOneWay && edge.to == link.channel.map(Edge.End.channel) ?? boxes[link.to].id
  }
}

/// Words the steps of a graph's nodes.
private struct StepReader {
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
      if graph[node].handlers.count > 1, let name = graph[handler].name {
        steps.append((Diagram.Step(kind: .handler, verb: "", object: name + ":"), nil))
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
    case .call(let call): wording(of: call, at: id)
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

extension SimDuration {
  /// In few cells: exact in the largest unit that divides it, else rounded to about three digits.
  package var rounded: String {
    let (time, second): (Int64, Int64) = (microseconds, 1_000_000)
    guard time != 0 else { return "0s" }
    for (length, unit) in [(86_400 * second, "d"), (3_600 * second, "h"), (60 * second, "m"), (second, "s")]
    where time % length == 0 {
      return "\(time / length)\(unit)"
    }
    if time < 1_000 { return "\(time)us" }
    if time < second { return "\(time / 1_000)ms" }
    if time >= 100 * second { return SimDuration(microseconds: (time + second / 2) / second * second).rounded }
    let hundredths = (time + 5_000) / 10_000
    let (whole, tenth, last) = (hundredths / 100, hundredths / 10 % 10, hundredths % 10)
    return last != 0 ? "\(whole).\(tenth)\(last)s" : tenth != 0 ? "\(whole).\(tenth)s" : "\(whole)s"
  }
}
