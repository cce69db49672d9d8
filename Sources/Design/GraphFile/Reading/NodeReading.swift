import Documents
import Primitives
import ProgressGraph

/// Nodes and their handlers.
extension GraphAssembly {
  var declaredNodes: [Pair] { root["nodes"]?.pairs ?? [] }

  /// Numbers the declared nodes, then the call targets that the file does not declare.
  mutating func readNodeNames() {
    for pair in declaredNodes {
      guard hasRoom(graph.nodes.count, for: "nodes", at: pair.key) else { return }
      var keys = Settings(pair.value, of: RealSystem.engine(of: pair.value))
      if keys["guarantee"]?.word(Guarantee.self) == .exactlyOnce {
        keys.defaults = keys.traits.exactlyOnce.item.over(keys.defaults)
      }
      let kind = keys["kind"]?.word(NodeKind.self) ?? .service
      nodeSettings[NodeID(graph.nodes.count)] = keys
      nodeIDs[pair.name] = NodeID(graph.nodes.count)
      graph.nodes.append(Node(name: pair.name, kind: kind))
      sources.nodes.append(pair)
    }
  }

  /// Numbers the handlers, node by node. Externals that the file leaves without behaviour get one handler for each
  /// method that somebody calls.
  mutating func readHandlerNames() {
    let methods = calledMethods()
    for index in graph.nodes.indices {
      let pair = sources.nodes[index]
      handlerIDs.append([:])
      if let steps = pair.value.pair("do") {
        addHandler(nil, of: index, at: steps)
      } else if let handlers = pair.value["handlers"]?.pairs {
        for handler in handlers { addHandler(handler.name, of: index, at: handler) }
      } else if graph.nodes[index].kind == .external {
        let called = methods[graph.nodes[index].name] ?? []
        if called.isEmpty { addHandler(nil, of: index, at: pair) }
        for method in called { addHandler(method.isEmpty ? nil : method, of: index, at: pair) }
      } else if pair.value.pairs != nil {
        let noun = "a \(graph.nodes[index].kind.rawValue)"
        let isMisspelt = pair.value.pairs?.contains { Tables.node.key($0.name) == nil } ?? false
        let isOfUnknownKind = pair.value["kind"]?.text.map { NodeKind(rawValue: $0) == nil } ?? false
        if !isMisspelt, !isOfUnknownKind, pair.value["do"] == nil, pair.value["handlers"] == nil {
          findings.error(.missingKey, at: pair.key, "\(noun) needs `do` or `handlers`")
        }
      }
      addNestedHandlers(of: index)
    }
  }

  mutating func addHandler(_ name: String?, of node: Int, at pair: Pair) {
    guard hasRoom(graph.handlers.count, for: "handlers", at: pair.key) else { return }
    let id = HandlerID(graph.handlers.count)
    guard handlerIDs[node].updateValue(id, forKey: name ?? "") == nil else { return }
    graph.handlers.append(Handler(name: name, node: NodeID(node), triggers: [], steps: []))
    graph.nodes[node].handlers.append(id)
    sources.handlers.append(pair)
  }

  /// The methods called on each node without behaviour of its own, in the order of the file; "" is a call without a
  /// method. Adds the nodes that only calls name.
  private mutating func calledMethods() -> [String: [String]] {
    var methods: [String: [String]] = [:]
    var seen: Set<String> = []
    for call in writtenSteps(with: "call").compactMap({ $0["call"] }) {
      guard let text = call.validName, seen.insert(text).inserted else { continue }
      let (name, method) = callTarget(text)
      guard !name.isEmpty else { continue }
      methods[name, default: []].append(method ?? "")
      guard nodeIDs[name] == nil, hasRoom(graph.nodes.count, for: "nodes", at: call) else { continue }
      nodeIDs[name] = NodeID(graph.nodes.count)
      var node = Node(name: name, kind: .external)
      node.isImplied = true
      graph.nodes.append(node)
      sources.nodes.append(Pair(key: call, value: Item(content: .faulty, place: call.place)))
    }
    return methods
  }

  /// Every step with this verb, before the steps are read.
  func writtenSteps(with verb: String) -> [Item] {
    var found: [Item] = []
    func collect(in item: Item) {
      for element in item.elements ?? [] { collect(in: element) }
      for pair in item.pairs ?? [] {
        if pair.name == verb, pair.value.text != nil { found.append(item) }
        collect(in: pair.value)
      }
    }
    for pair in declaredNodes {
      if let steps = pair.value["do"] { collect(in: steps) }
      for handler in pair.value["handlers"]?.pairs ?? [] { collect(in: handler.value) }
    }
    return found
  }

  /// `order.place` is the handler `place` of the node `order`.
  func callTarget(_ text: String) -> (node: String, method: String?) {
    guard let dot = text.firstIndex(of: ".") else { return (text, nil) }
    return (String(text[..<dot]), String(text[text.index(after: dot)...]))
  }

  // MARK: Keys

  mutating func readNodes() {
    for (index, pair) in declaredNodes.enumerated() where index < graph.nodes.count {
      readNode(pair, index)
    }
  }

  private mutating func readNode(_ pair: Pair, _ index: Int) {
    let item = settings(of: NodeID(index))
    var node = graph.nodes[index]
    Tables.node.read(item, into: &node)
    if isNone(item["team"]) { node.team = graph.nodes[index].team }
    node.statesRuntime = item.written["max_runtime"] != nil
    // How long an engine remembers a start says nothing about the receivers of its effects.
    node.dedupWindow = item.written["dedup_window"]?.duration
    node.engine = item.system?.name
    node.policy = item.retryPolicy(in: node)
    node.readIntake(item)
    node.readRecovery(item)
    readLock(item["serial"], into: &node)
    readAdmission(item, into: &node)
    if node.work == .durable {
      node.journal = item["journal"].flatMap { log($0) } ?? LogSpecification(protocol: .virtualLog)
    }
    graph.nodes[index] = node
    checkCombinations(pair.value, node)
    checkEngineKeys(item, of: NodeID(index))
  }

  private mutating func checkEngineKeys(_ keys: Settings, of id: NodeID) {
    checkRetries(in: keys.written, of: id)
    for (key, word) in [("ack", "end"), ("dedup_window", "running"), ("dedup_window", "none")] {
      guard let value = keys.written[key], value.text == word, keys.defaults[key]?.text != word else { continue }
      requireDurable(id, for: "\(key): \(word)", at: value)
    }
    for key in ["attempts", "resume", "pinned", "on_restart"] + (graph[id].kind == .stream ? [] : ["takeover"]) {
      guard let pair = keys.written.pair(key), Tables.node.otherHome(of: pair) == nil else { continue }
      requireDurable(id, for: key, at: pair.key)
    }
    guard graph[id].kind == .stream else { return }
    if let ack = keys.written["ack"], let word = ack.text, word == "fetch" || word == "poll" {
      findings.error(
        .misplacedKey, at: ack, "`ack: \(word)` is not for stream jobs, which commit with their checkpoints")
    }
    if let system = keys.system, system.required.contains(.checkpoint), keys["checkpoint"] == nil,
      let engine = keys.written["engine"]
    {
      findings.mustSet(.checkpoint, of: system, at: engine, hint: "add the job's interval, such as `checkpoint: 1m`")
    }
  }

  mutating func requireDurable(_ id: NodeID, for words: String, at item: Item) {
    let (node, keys) = (graph[id], settings(of: id))
    // A misspelt `work` or `engine` is one mistake, not two.
    guard node.work != .durable, keys["engine"]?.text == node.engine,
      keys["work"] == nil || keys["work"]?.text == node.work.rawValue
    else { return }
    findings.error(
      .misplacedKey, at: item, "`\(words)` is for durable nodes, and `\(shortened(node.name))` is not one",
      hint: node.kind == .stream ? "leave it out" : "give the node `work: durable`, or leave this out")
  }

  private mutating func checkCombinations(_ item: Item, _ node: Node) {
    if let first = item.pair("do"), let second = item.pair("handlers") {
      findings.error(
        .conflictingKeys, at: second.key, "a node has `do` or `handlers`, not both",
        hint: "move the steps of `do` into a handler, and name it in each call: `call: NODE.HANDLER`",
        see: (first.key, "the other one"))
    }
    func misplaced(_ key: String, _ isAllowed: Bool, _ reason: String) {
      guard !isAllowed, let pair = item.pair(key) else { return }
      findings.error(.misplacedKey, at: pair.key, "`\(key)` is for \(reason)")
    }
    guard item["kind"].map({ $0.word(NodeKind.self) != nil }) ?? true, item["engine"]?.text == node.engine
    else { return }
    misplaced("idempotency", node.kind == .external, "externals only")
    misplaced("dedup_window", node.kind != .client, "nodes that remember keys, and a client remembers none")
    misplaced("dedup_window", node.kind != .external || node.acceptsKeys, "externals with `idempotency: true`")
    for key in ["checkpoint", "guarantee", "transaction_timeout", "offsets", "state"] {
      misplaced(key, node.kind == .stream, "stream jobs only")
    }
    if node.kind == .stream, node.work == .durable, let work = item.pair("work") ?? item.pair("engine") {
      findings.error(
        .journalledStream, at: work.value,
        "a stream job's checkpoints are its durable state; a journal would be a second one",
        hint: "leave `\(work.name)` out, or write `kind: service`")
    }
    if item["work"].map({ $0.word(WorkControl.self) != nil }) ?? true {
      misplaced("journal", node.work == .durable, "durable nodes only (`work: durable`)")
    }
    if let trigger = item.pair("trigger"), item["handlers"] != nil, item["do"] == nil {
      guard trigger.value.oneOrMore.contains(where: { $0.pairs == nil }) else { return }
      findings.error(
        .conflictingKeys, at: trigger.key, "`trigger` goes with `do`: under `handlers` the names are the triggers")
    } else if let trigger = item.pair("trigger"), item["do"] == nil, node.kind == .external {
      findings.error(.conflictingKeys, at: trigger.key, "`trigger` needs `do`")
    }
  }
}

extension Node {
  /// Reads what an engine does about attempts that hang and instances that crash.
  fileprivate mutating func readRecovery(_ keys: Settings) {
    if work == .durable {
      attemptKeeper = keys["attempts"]?.word(AttemptKeeper.self) ?? .worker
      if attemptKeeper == .server, let timeout = keys["timeout"]?.limit { stepTimeout = timeout }
    }
    guard kind == .stream else { return }
    guarantee = keys["guarantee"]?.word(Guarantee.self) ?? .exactlyOnce
    state = keys["state"]?.word(StreamState.self) ?? .rewound
    let limit = keys["transaction_timeout"]?.duration
    if keys["offsets"]?.text == "transaction" { openTransactionLimit = limit } else { transactionTimeout = limit }
  }

  /// Reads how it accepts work: the keys whose defaults may depend on the channels that trigger it.
  mutating func readIntake(_ keys: Settings) {
    if let ack = keys["ack"]?.word(Acknowledgement.self) { acknowledgement = ack }
    guard work == .durable || engine != nil, let window = keys["dedup_window"] else { return }
    if keys.written["dedup_window"] == nil, let length = keys.traits.keyedStartMemory {
      startMemory = .keyed(length)
    } else if let length = window.duration {
      startMemory = .window(length)
    } else {
      startMemory = window.text == "running" ? .running : window.text == "none" ? .none : .forever
    }
  }
}
