package import GraphFile
package import Primitives
package import ProgressGraph
package import Properties
import Spans

/// What a design says about the spans that its system should emit.
package final class ObservedDesign {
  package struct StepTraits {
    package let node: NodeID
    /// The first step with the same effect; nil for a step without one.
    var effect: StepID?
    /// How often it can run in one attempt.
    let executions: Int
    /// How often the blocks around it can start each of these executions; nil without a limit.
    let passes: Int?
    /// True if every attempt that succeeds has done it.
    package var isMandatory = false
    package var hasSelector = false
    /// True if doing it again is meant to be harmless.
    var isProtected = false
    /// True if only the inbox of its transaction protects it, which would skip the statement altogether.
    var reliesOnInbox = false
    /// The positions in `fieldNames` of its key, and of the field by which `once` counts it.
    var keyField: Int?
    var countingField: Int?
    /// The node that it calls or signals.
    var peer: NodeID?
  }

  package let graph: Graph
  package let index: GraphIndex
  package let catalogue: EffectCatalogue
  package let mapping: SpanMapping
  /// Those of `spans.fields`, then those that `expect` counts or orders by, as far as a record has room.
  let fieldNames: [String]
  /// The position of the field that joins traces: the first of `spans.fields` that triggers do not share by design.
  package let businessKey: Int?
  let hasBatches: Bool
  let hasDeadlines: Bool
  let hasArms: Bool
  package let hasIgnores: Bool
  /// Indexed by handler.
  let methods: [Word]
  /// Indexed by handler: its write or effect, if it has exactly one.
  let onlyEffects: [StepID?]
  /// Indexed by node: its steps, the channels that it reads, and the handlers that a request can start.
  let stepsOfNode: [[StepID]]
  let channelsOfNode: [[ChannelID]]
  let requestHandlers: [[HandlerID]]
  /// Indexed by handler: its steps and those of its background tasks, whose spans stand below its own.
  let stepsOfAttempt: [[StepID]]
  /// The positions of the `all_or_none` groups that no single handler does.
  let spreadGroups: [Int]
  /// Indexed by `exclusive` group.
  let isDecidedByTurns: [Bool]
  /// Indexed by handler: every attempt that succeeds has a span for some step.
  private(set) var alwaysShowsStep: [Bool] = []
  private var stepsByEffect: [NameID: [StepID]] = [:]
  private var effectsByHandler: [HandlerID: [StepID]] = [:]
  private var traits: [StepTraits] = []
  private var namedSteps: [[Word: [StepID]]]

  package init(_ written: Graph, _ mapping: SpanMapping) {
    catalogue = EffectCatalogue(graph: written, same: [])
    index = catalogue.index
    // The catalogue's graph has no plain blocks, which have no spans either.
    let graph = index.graph
    (self.graph, self.mapping) = (graph, mapping)
    let shared = graph.usualLoad.same.map { graph[$0] }
    businessKey = mapping.fields.firstIndex { !shared.contains($0.name) }
    let expected = graph.expectations.oncePerValue.map(\.field) + graph.expectations.ordered.map(\.field)
    let names = mapping.fields.map(\.name) + expected.map { graph[$0] }
    fieldNames = Array(names.withoutRepeats.prefix(SpanMapping.mostFields))
    hasBatches = graph.handlers.contains { $0.readers.contains { $0.batch > 1 } }
    hasDeadlines = graph.steps.contains { $0.within != nil }
    hasArms = graph.steps.contains { !$0.verb.arms.isEmpty }
    hasIgnores = mapping.selectors.contains { $0.part == nil }
    methods = graph.handlers.map { Word($0.name ?? "do") }
    stepsOfNode = graph.nodes.map { [index] in $0.handlers.flatMap(index.steps) }
    channelsOfNode = graph.nodes.map { $0.handlers.flatMap { graph[$0].channels } }
    requestHandlers = graph.nodes.map {
      $0.handlers.filter {
        !graph[$0].isBackgroundTask && (graph[$0].triggers.contains(.rpc) || graph.startsTraces($0))
      }
    }
    stepsOfAttempt = graph.handlerIDs.map(index.stepsWithTasks(of:))
    onlyEffects = graph.handlerIDs.map { [index] handler in
      let effects = index.steps(of: handler).filter { graph[$0].verb.ownEffect != nil && !graph.usesMemory($0) }
      return effects.count == 1 ? effects[0] : nil
    }
    namedSteps = graph.nodes.map { _ in [:] }
    let groups = graph.expectations.allOrNone
    isDecidedByTurns = graph.expectations.exclusive.map(catalogue.isDecidedByTurns)
    spreadGroups = groups.indices.filter { [catalogue] in catalogue.isSpread(groups[$0]) }
    addTraits()
    alwaysShowsStep = graph.handlerIDs.map { handler in
      index.steps(of: handler).contains {
        self[$0].isMandatory && (self[$0].hasSelector || graph[$0].verb.ownEffect == nil)
      }
    }
  }

  package subscript(step: StepID) -> StepTraits { traits[step.index] }

  package func field(_ name: NameID?) -> Int? {
    name.flatMap { fieldNames.firstIndex(of: graph[$0]) }
  }

  func steps(named word: Word, in node: NodeID) -> [StepID] {
    word == .absent ? [] : namedSteps[node.index][word] ?? []
  }

  /// The steps whose effect an expectation means by this name.
  package func steps(doing name: NameID) -> [StepID] { stepsByEffect[name] ?? [] }

  /// The effects that every attempt of the handler which succeeds has done, by itself or through its calls.
  func mandatoryEffects(of handler: HandlerID) -> [StepID] {
    if let known = effectsByHandler[handler] { return known }
    var (reached, effects): ([HandlerID], [StepID]) = ([handler], [])
    var next = 0
    while next < reached.count {
      for step in index.steps(of: reached[next]) where self[step].isMandatory {
        if self[step].effect != nil { effects.append(step) }
        if let callee = graph[step].verb.callee, !reached.contains(callee) { reached.append(callee) }
      }
      next += 1
    }
    effectsByHandler[handler] = effects
    return effects
  }

  /// True if only clients call the handler, so that each of its requests comes from outside.
  func isEntrance(_ handler: HandlerID) -> Bool {
    index.callers(of: handler).allSatisfy { graph[self[$0].node].kind == .client }
  }

  /// True if the spans of two steps look the same.
  func isAlike(_ first: StepID, _ second: StepID) -> Bool {
    self[first].effect == self[second].effect && graph[first].verb.callee == graph[second].verb.callee
  }

  /// True if a span of this role can stand for the step by its name.
  func fits(_ step: StepID, _ role: SpanRole) -> Bool {
    guard role != .unknownStatement else { return false }
    if role.isDatabase, graph.usesMemory(step) { return false }
    let verb = graph[step].verb
    if case .read = verb { return role != .write && role != .call }
    if case .write = verb { return role != .read && role != .call }
    if case .effect = verb { return role != .read }
    let isInternal = if case .choose = verb { true } else { verb.category == .query || verb.category == .wait }
    return isInternal && !role.isDatabase && role != .call
  }

  /// True if the spans of one attempt have to show these steps in this order.
  func expectsOrder(_ first: StepID, _ second: StepID) -> Bool {
    guard first < second, isOrdered(first), isOrdered(second) else { return false }
    // A database library may send the statements of one transaction in any order.
    let isOneCommit = graph.nesting(of: first).contains {
      graph[$0].verb.isTransaction && graph.nesting(of: second).contains($0)
    }
    guard !isOneCommit else { return false }
    // A block that starts again keeps the order of the first tries of its steps.
    let keepsFirstOrder =
      graph.activity(around: first) != nil && index.precedes(first, second) && self[first].isMandatory
      && self[first].executions == 1
    return keepsFirstOrder || index.neverFollows(first, second)
  }

  private func isOrdered(_ step: StepID) -> Bool {
    // A relay sends the messages of a transaction at any later time.
    let isRelayed = graph[step].verb.output != nil && (isTransactional(step) || graph[self[step].node].kind == .stream)
    guard !graph[graph[step].handler].isBackgroundTask else { return false }
    return index[step].role == .forward && graph[step].isRecorded && !isRelayed && !graph.isLeftBehind(step)
  }

  package func isTransactional(_ step: StepID) -> Bool {
    index[step].transaction != nil || graph[self[step].node].work == .transactional
  }

  // MARK: Traits

  private func addTraits() {
    let routes = SignalRoutes(graph)
    var firstSteps: [String: StepID] = [:]
    var mayHaveEnded: Set<HandlerID> = []
    let protections = Protections(index)
    for id in graph.stepIDs {
      let (step, node) = (graph[id], graph[graph[id].handler].node)
      let nesting = withTaskStarts(id)
      let executions = nesting.reduce(1) { min($0 * graph.mostExecutions(of: $1), 1_000_000) }
      var own = StepTraits(node: node, executions: executions, passes: passes(of: nesting))
      if let name = effectName(of: id, in: node) {
        own.effect = firstSteps[name] ?? id
        firstSteps[name] = own.effect
      }
      if case .node(let peer)? = graph.edge(of: step, routes)?.to, peer != node || step.verb.callee != nil {
        own.peer = peer
      }
      // A task has no span that shows its start or its end.
      own.isMandatory =
        isUnconditional(id) && !mayHaveEnded.contains(step.handler) && !step.verb.startsTask
        && !graph[step.handler].isBackgroundTask
      if step.verb.endsHandler, graph.block(catchingFail: id) == nil { mayHaveEnded.insert(step.handler) }
      own.isProtected = isProtected(id, in: graph[node], protections)
      own.reliesOnInbox =
        own.isProtected && index[id].transaction != nil && step.verb.identity == nil && step.row == nil
        && graph[node].work == .none && graph[node].kind != .stream
      let callersKey = index.callers(of: step.handler).lazy.compactMap { self.graph[$0].verb.key }.first
      own.keyField = field(step.verb.identity ?? (step.verb.ownEffect == nil ? nil : callersKey))
      own.countingField = field(catalogue.names[id.index].lazy.compactMap(graph.expectations.countingField).first)
      traits.append(own)
      for name in catalogue.names[id.index] { stepsByEffect[name, default: []].append(id) }
      var names = [step.label] + (step.verb.ownEffect.map { [graph[$0]] } ?? [])
      if case .read(let name, _, _) = step.verb { names.append(graph[name]) }
      for word in names.flatMap(Word.forms).withoutRepeats {
        namedSteps[node.index][word, default: []].append(id)
      }
    }
    for case .step(let step)? in mapping.selectors.map(\.part) { traits[step.index].hasSelector = true }
  }

  func setsState(_ id: StepID) -> Bool { if case .set? = graph[id].row?.change { true } else { false } }

  /// The step, and those that start the background tasks around it.
  private func withTaskStarts(_ id: StepID) -> [StepID] {
    let handler = graph[id].handler
    return [id] + (graph[handler].isBackgroundTask ? graph.step(containing: handler).map(withTaskStarts) ?? [] : [])
  }

  private func passes(of nesting: [StepID]) -> Int? {
    var passes = 1
    for block in nesting.flatMap(graph.blocks(repeating:)) {
      guard case .block(let settings) = graph[block].verb, !settings.restartsAfterWait,
        case .times(let retries) = graph.retry(of: block), passes < 1_000
      else { return nil }
      passes *= retries + 1
    }
    return passes
  }

  private func effectName(of id: StepID, in node: NodeID) -> String? {
    guard !graph.usesMemory(id) else { return nil }
    let verb = graph[id].verb
    if case .effect(let name, _) = verb { return "does \(name.raw)" }
    if let name = verb.ownEffect { return "\(node.raw) writes \(name.raw)" }
    if let channel = verb.output { return "\(node.raw) sends \(channel.raw)" }
    return verb.callee.flatMap { graph[$0].steps.isEmpty ? "\(node.raw) calls \($0.raw)" : nil }
  }

  private func isUnconditional(_ id: StepID) -> Bool {
    let (context, verb) = (index[id], graph[id].verb)
    guard context.isCertain, context.event == nil, !context.isSkippable, !graph.isLeftBehind(id) else { return false }
    guard graph.catchers(of: id).isEmpty else { return false }
    if case .call(let call) = verb { return call.cache == nil }
    return graph[id].row == nil && verb.version == nil && graph[id].cancelledBy.isEmpty
      && (verb.ownEffect != nil || verb.output != nil)
  }

  /// True if the step's span can appear again without a second effect.
  private func isProtected(_ id: StepID, in node: Node, _ protections: Protections) -> Bool {
    let (verb, protection) = (graph[id].verb, protections[id])
    if verb.callee != nil { return protection.contains(.providerKey) }
    // A row's guard skips the step, so a second span shows that it has failed.
    if !protection.subtracting([.rowGuard, .providerKey]).isEmpty || graph[id].row?.isConditional == true {
      return true
    }
    if protection.contains(.providerKey) {
      return index.callers(of: graph[id].handler).contains { protections[$0].contains(.providerKey) }
    }
    // The span of a message has its id, which tells a second message from one that is sent again.
    guard let channel = verb.output else { return false }
    return node.kind == .stream ? node.work == .idempotent : node.work != .none || graph[channel].sendMemory != .none
  }
}

extension Graph {
  /// True if the handler's span can be the top of a trigger. A load can start a consumer without a record.
  func startsTraces(_ handler: HandlerID) -> Bool { self[handler].startsItself || handler == workflow.loadHandler }
}

extension GraphIndex {
  fileprivate func stepsWithTasks(of handler: HandlerID) -> [StepID] {
    steps(of: handler).flatMap { step in
      graph[step].verb.startsTask ? graph[step].verb.callee.map(stepsWithTasks(of:)) ?? [] : [step]
    }
  }
}
