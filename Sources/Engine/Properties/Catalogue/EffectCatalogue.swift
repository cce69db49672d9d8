package import Primitives
package import ProgressGraph

/// What the graph says about effects before anything runs. Owner: the judge, made once per graph and shared by copies.
///
/// Only its initializer writes to it, so all runs and threads can share one.
package final class EffectCatalogue: @unchecked Sendable {
  /// `Graph.withoutPlainBlocks`.
  let graph: Graph
  /// Each plain block with each step in it, inner blocks first.
  let plainBlockSteps: [(block: StepID, step: StepID)]
  package let index: GraphIndex
  let counters: CounterClasses
  /// Indexed by step: which one it is among the steps of its handler that share an effect name. A handler that names
  /// an effect twice means two effects. The steps of different events on one topic have no ordinal in common.
  private(set) var ordinals: [Int] = []
  /// Indexed by step: the names an expectation may use for its effect; empty for a step without one.
  package let names: [[NameID]]
  let flow: EffectFlow
  /// Indexed by step: the `undo` of the step or of the nearest step around it.
  package private(set) var undos: [StepID?] = []
  /// Indexed by step: the branches around it, innermost first.
  private(set) var decisions: [[BranchPlace]] = []
  /// Indexed by step: the names of `Graph.exclusiveBranches`.
  let branchNames: [[String]]
  /// Indexed by step: `Graph.nesting`.
  let nestings: [[StepID]]
  /// Indexed by step: `Graph.inlineBlocks`.
  let blocks: [[Block]]
  /// Indexed by step: the effects that a recognised key stands for. A transaction's inbox row covers the whole group.
  private(set) var recognisedEffects: [[StepID]] = []
  /// False in a graph without `undo` and `compensated_by`.
  package private(set) var canUndo = false
  /// False in a graph without a `choose` or arms.
  package private(set) var hasDecisions = false
  /// Indexed by handler: the forward steps with an effect of their own.
  private(set) var effectSteps: [[StepID]] = []
  /// Indexed by handler: the steps that lead to an effect, so that leaving one out is a `Gap`.
  private(set) var stepsLeadingToEffects: [[StepID]] = []
  /// Indexed by handler: the names of all effects it leads to, over calls and channels, on the way forward.
  private(set) var reach: [IdentifierSet<NameID>] = []
  /// Indexed by handler: true when it has an effect or a call, so that skipping it loses something.
  private(set) var bearsWork: [Bool] = []
  /// Indexed by step: true within an `undo`.
  let isCompensating: [Bool]
  /// Indexed by step; nil for a step that is no call.
  let callModes: [(isAwaited: Bool, isReliable: Bool)?]
  /// Indexed by step.
  let stepFacts: [StepFacts]
  /// The keys that differ on every attempt.
  let freshKeys: IdentifierSet<NameID>
  /// `Sometimes.all`, which every verdict needs.
  let sometimes: [Sometimes]
  /// Indexed by handler: what it leads to if a root trigger starts it.
  private(set) var owed: [IdentifierSet<NameID>] = []
  /// Indexed by node.
  let isDurable: [Bool]
  /// Indexed by node: work of a stream job is done at its checkpoint, not at its last step.
  let isStream: [Bool]
  /// Indexed by handler: true if it can finish although a message of its own never reaches the channel.
  let mayLoseMessages: [Bool]
  /// Tables that somebody reads with a bound on their age, with the job that makes each.
  private(set) var boundedTables: [(table: ChannelID, job: NodeID)] = []
  /// Indexed by handler: the fields by whose value its triggers have an order.
  private(set) var orderFields: [[NameID]] = []
  /// Fields that have one value for all triggers of the load.
  let shared: [NameID]
  /// Names that stand on the right of `compensated_by`.
  private(set) var compensatingNames = IdentifierSet<NameID>()
  /// The steps at which work can wait with no limit.
  private(set) var endlessSteps = IdentifierSet<StepID>()
  /// Indexed by step: `effectClass`.
  private(set) var classes: [EffectClass?] = []
  /// True if a branch or a fallback leads to an effect.
  private(set) var hasAlternatives = false
  /// True if an `effect` in the `on_error` of a block has the name of one in the block.
  private(set) var hasFallbackEffects = false
  /// As `stepsSharingAnEffect` gives them.
  private(set) var sharing: [EffectSharing?] = []
  let rows: RowCatalogue
  let values: ValueCatalogue
  /// Nil if no step tests or scans a row: work then leaves a step out only by a decision or an error.
  let paths: HandlerPaths?
  let terms: TermCatalogue
  let signalLinks: [SignalLink]
  /// True with a block that is not plain, a `within`, arms, a wait `from: outside` or `busy`.
  let hasControlEvents: Bool
  /// True if `WorkLedger` has more to note of an observation than every design needs.
  private(set) var needsDetails = false
  let requests: RequestCatalogue
  /// `Expectation.all`, which every verdict needs.
  package private(set) var expectations: [Expectation] = []
  /// Indexed by `all_or_none` group: `isLocal`.
  private(set) var isLocalGroup: [Bool] = []
  /// The names under `once` and `eventually` that any trigger may apply for all.
  let requiredCommonEffects: [NameID]
  let hasRows: Bool
  /// As `effectsWithCopies` gives them.
  private(set) var copied = IdentifierSet<NameID>()
  /// True if a fallback sends to a queue with `isOperatorQueue`.
  private(set) var hasOperatorQueue = false
  /// Indexed by step: `effectsLeftToScans`. Empty unless values can be confused.
  private(set) var leftToScans: [[NameID]] = []
  /// The answers of `goesWith`, which only some runs need.
  let companions = SharedCache<EffectAndStates, Bool>()
  /// The same for `RowGuards.expiringRow`.
  let expiringGuards = SharedCache<StepID, Int?>()

  package init(graph design: Graph, same: [NameID]) {
    let graph = design.withoutPlainBlocks
    plainBlockSteps = design.stepIDs.reversed().compactMap { step in
      design[step].parent.flatMap { design[$0].isPlainBlock ? ($0, step) : nil }
    }
    let shared = graph.fields(sharedWith: same)
    let index = GraphIndex(graph)
    values = ValueCatalogue(index, shared: shared)
    rows = RowCatalogue(index, values: values, shared: shared)
    self.graph = graph
    self.index = index
    counters = CounterClasses(graph)
    self.shared = shared
    isCompensating = graph.stepIDs.map { index[$0].role == .compensating }
    callModes = graph.steps.map { if case .call(let call) = $0.verb { (call.isAwaited, call.isReliable) } else { nil } }
    stepFacts = graph.steps.map(StepFacts.init)
    freshKeys = IdentifierSet(graph.names.indices.map { NameID($0) }.filter(graph.isFresh))
    sometimes = Sometimes.all(in: graph)
    isDurable = graph.nodes.map { $0.work == .durable }
    isStream = graph.nodes.map { $0.kind == .stream }
    mayLoseMessages = graph.handlerIDs.map { handler in
      let node = graph[graph[handler].node]
      return node.kind == .stream && (node.guarantee == .none || node.transactionTimeout != nil)
        || index.steps(of: handler).contains { graph[$0].verb.isUnconfirmed }
    }
    hasRows = graph.hasRows
    nestings = graph.stepIDs.map { graph.nesting(of: $0) }
    blocks = graph.stepIDs.map(graph.inlineBlocks)
    names = graph.steps.map(index.effectNames)
    flow = EffectFlow(index, names: names)
    paths = graph.steps.contains { $0.testsRow || $0.isScan } ? HandlerPaths(index) : nil
    signalLinks = graph.signalLinks
    terms = TermCatalogue(index, values: values, shared: shared)
    branchNames = graph.stepIDs.map { graph.exclusiveBranches(of: $0).map(\.name) }
    hasControlEvents = graph.steps.contains(where: \.hasControlEvents) || graph.nodes.contains { $0.busy != .wait }
    requests = RequestCatalogue(index, names: names, flow: flow)
    let expected = graph.expectations
    requiredCommonEffects =
      (expected.once + expected.eventually + expected.replaced.once + expected.replaced.eventually)
      .filter(rows.commonEffects.contains)
    indexSteps()
    indexHandlers()
    recognisedEffects = graph.stepIDs.map(effects(recognisedAt:))
    owed = graph.handlerIDs.map { flow.effects(of: $0, event: nil) }
    canUndo = undos.contains { $0 != nil } || !graph.expectations.compensatedBy.isEmpty
    hasDecisions = decisions.contains { !$0.isEmpty }
    indexTables()
    orderFields = graph.handlerIDs.map { orderFields(of: $0) }
    for compensation in graph.expectations.compensatedBy { compensatingNames.insert(compensation.undoneBy) }
    for step in graph.stepIDs where graph.canWaitForever(at: step) { endlessSteps.insert(step) }
    isLocalGroup = graph.expectations.allOrNone.map(isLocal)
    copied = effectsWithCopies()
    classes = graph.stepIDs.map(effectClass)
    hasAlternatives = graph.stepIDs.contains { !index[$0].isCertain && !reach(of: $0).isEmpty }
    sharing = stepsSharingAnEffect()
    hasOperatorQueue = graph.stepIDs.contains {
      index[$0].role == .fallback && graph[$0].verb.output.map(isOperatorQueue) == true
    }
    if values.canConfuseValues { leftToScans = graph.stepIDs.map(effectsLeftToScans) }
    expectations = Expectation.all(in: self)
    needsDetails =
      !endlessSteps.isEmpty || values.hasItems || hasControlEvents || !terms.sides.isEmpty || rows.canForget
      || !rows.rewindingJobs.isEmpty
  }

  // MARK: Queries

  var hasSharedEffects: Bool { !sharing.isEmpty }

  /// True when this effect, done by this step, is what an expectation calls by this name.
  func isNamed(_ name: NameID, effect: NameID, step: StepID) -> Bool {
    effect == name || names[step.index].contains(name)
  }

  /// True for an external that only answers: its work is one effect, done under the calling step.
  func isSingleEffect(_ handler: HandlerID) -> Bool { graph[handler].steps.isEmpty }

  /// True for a handler with a wait of this name.
  func waits(_ handler: HandlerID, for name: NameID) -> Bool {
    index.steps(of: handler).contains { graph[$0].verb.awaitedSignals.contains(name) }
  }

  /// Who consumes the channel. Nobody, for the durable-execution engine: it may even lie beyond the graph's channels.
  func consumers(of record: StoredRecord) -> [HandlerID] {
    guard record.channel.index < graph.channels.count else { return [] }
    let all = index.consumers(of: record.channel)
    return record.isUncommitted
      ? all.filter { graph.reader($0, of: record.channel).isolation == .readUncommitted } : all
  }

  /// Who has to work on a record: of a topic every consumer; of a queue the one that had it last, or the first where
  /// none had it.
  func takers(of record: StoredRecord) -> [HandlerID] {
    let all = consumers(of: record)
    guard all.count > 1, let first = all.first, graph[record.channel].kind == .queue else { return all }
    return [all.first { graph[$0].node == record.consumers.last?.node } ?? first]
  }

  /// The names of the effects of a step and of the work that it starts, without those of the steps inside it.
  func reach(of step: StepID) -> IdentifierSet<NameID> {
    var all = IdentifierSet<NameID>()
    for name in names[step.index] { all.insert(name) }
    for receiver in index.receivers(of: step) { all.formUnion(reach[receiver.index]) }
    return all
  }

  // MARK: Making

  private func indexSteps() {
    var latest: [[Int]] = Array(repeating: [], count: graph.handlers.count)
    var events: [[NameID?]] = Array(repeating: [], count: graph.channels.count)
    for id in graph.stepIDs {
      let step = graph[id]
      if standsInForNamesake(id) { hasFallbackEffects = true }
      undos.append(undo(around: id))
      decisions.append(decisions(around: id))
      let range = ordinalRange(of: step, events: &events)
      ordinals.append(ordinal(of: id, named: names[id.index], in: range, seen: &latest[step.handler.index]))
    }
  }

  private func standsInForNamesake(_ step: StepID) -> Bool {
    guard index[step].role == .fallback, !names[step.index].isEmpty else { return false }
    return index.steps(of: graph[step].handler).contains {
      names[$0.index] == names[step.index] && index.standsIn(step, for: $0)
    }
  }

  private func effects(recognisedAt step: StepID) -> [StepID] {
    if case .transaction(let steps, _) = graph[step].verb { return steps.flatMap(effects(recognisedAt:)) }
    if case .block(let block) = graph[step].verb { return block.steps.flatMap(effects(recognisedAt:)) }
    return graph[step].verb.isEffectOrMessage && index[step].role == .forward && !graph[step].isTransition ? [step] : []
  }

  /// Each event of a channel is an effect of its own, unless the file expects the channel itself only once.
  ///
  /// - Parameter events: indexed by channel, those of the earlier steps.
  private func ordinalRange(of step: Step, events: inout [[NameID?]]) -> Range<Int> {
    var rank = 0
    if let channel = step.verb.output, index.name(spelled: graph[channel].name).map(isExpectedOnce) != true {
      rank = events[channel.index].firstIndex(of: step.verb.event) ?? events[channel.index].count
      if rank == events[channel.index].count { events[channel.index].append(step.verb.event) }
    }
    // The second range is that of calls and rows.
    let start = (rank == 0 ? 0 : rank + 1) * graph.steps.count
    return start..<start + graph.steps.count
  }

  /// True for a message that a scan sends. It is meant to come again, unless the file expects it once.
  func isResend(_ step: StepID) -> Bool {
    graph[graph[step].handler].isVisit && graph[step].verb.output != nil
      && !names[step.index].contains(where: isExpectedOnce)
  }

  func isExpectedOnce(_ name: NameID) -> Bool {
    graph.expectations.once.contains(name) || graph.expectations.atMostOnce.contains(name)
  }

  /// Keeps the records of two steps apart, so that each has its own `undo` and branch. `EffectSharing` then decides,
  /// by `GraphIndex.occurrences`, which records are one effect.
  ///
  /// - Parameter seen: the earlier steps of the handler, by index.
  private func ordinal(of id: StepID, named own: [NameID], in range: Range<Int>, seen: inout [Int]) -> Int {
    // The effect of an external is a request, and two steps that call it make two requests: no ordinal in common.
    if case .call = graph[id].verb { return graph.steps.count + id.index }
    // Several steps may write one row, and only the same step again is a duplicate.
    if graph[id].writesRow || isResend(id) { return graph.steps.count + id.index }
    var ordinal = range.lowerBound
    for earlier in seen where names[earlier].contains(where: own.contains) {
      if let output = graph[id].verb.output {
        // The same event on another topic is another effect.
        guard range.contains(ordinals[earlier]), graph[StepID(earlier)].verb.output ?? output == output else {
          continue
        }
      }
      // A retry may take the other branch of a row, and repeat the effect there.
      if index[StepID(earlier)].isSkippable, index.excludes(StepID(earlier), id) { continue }
      ordinal = max(ordinal, ordinals[earlier] + 1)
    }
    if !own.isEmpty { seen.append(id.index) }
    return ordinal
  }

  private func indexTables() {
    for step in graph.steps {
      guard case .read(_, let table?, _?) = step.verb, !boundedTables.contains(where: { $0.table == table }),
        let source = graph[table].source
      else { continue }
      // The deployment adds the job under the table's name, behind any node of the file that has that name too.
      let job = index.consumingNodes(of: source).last { isStream[$0.index] && graph[$0].name == graph[table].name }
      if let job { boundedTables.append((table, job)) }
    }
  }

  private func undo(around id: StepID) -> StepID? {
    var current = id
    while true {
      if let undo = graph[current].undo { return undo }
      guard let parent = graph[current].parent, graph[parent].undo != current else { return nil }
      // Steps nested in a leaf run because it failed: its own undo does not take them back.
      guard graph[parent].verb.isGroup, index.block(around: current)?.kind != .fallback else { return nil }
      current = parent
    }
  }

  private func indexHandlers() {
    let forward = graph.handlerIDs.map(index.forwardSteps)
    for (handler, steps) in zip(graph.handlerIDs, forward) {
      let effects = steps.filter { graph[$0].effect != nil || graph[$0].verb.output != nil }
      let acts = steps.contains { graph[$0].verb.callee != nil || graph.isLastingTransition($0) }
      effectSteps.append(effects)
      stepsLeadingToEffects.append(index.steps(of: handler).filter { !flow.effects(of: $0, hasBegun: true).isEmpty })
      bearsWork.append(isSingleEffect(handler) || !effects.isEmpty || acts)
    }
    let own = forward.map { $0.flatMap { names[$0.index] } }
    reach = index.flow { index[$0].role == .forward && !graph[$0].isScan }.reachable(own)
  }
}
