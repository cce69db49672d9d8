public import Primitives

extension GraphIndex {
  /// The value of each effect that has a field, the stated ones first
  /// (Tests/Engine/OutcomeTests/README.md#the-value-of-an-effect).
  ///
  /// Precondition: `Expectations.values` has only the stated ones.
  public func effectValues() -> [EffectValue] {
    let uses = graph.stepIDs.flatMap { step in effectNames(of: graph[step]).map { (name: $0, step: step) } }
    let rule = ValueRule(self)
    var values = graph.expectations.values
    values += uses.grouped(by: \.name).compactMap { same in
      graph.expectations.value(of: same[0].name) == nil ? rule.value(of: same[0].name, at: same.map(\.step)) : nil
    }
    // Only now are the claims known.
    let workFields = self.workFields(given: values)
    for position in values.indices where values[position].source == .key && !workFields.contains(values[position].field)
    {
      values[position].isOncePerValue = false
    }
    return values
  }

  /// The fields by which the design itself takes two requests for the same work: those of claims, of written rows that
  /// are declared or guard work, of `busy` and of signals.
  public var workFields: [NameID] { workFields(given: graph.expectations.values) }

  private func workFields(given values: [EffectValue]) -> [NameID] {
    // The write of a get-or-create is claimed by its own row, and the work after it is not.
    let claimed = values.filter { value in
      value.source == .claim && !graph.steps.contains { $0.rowName == value.effect }
    }
    let rows = graph.accessesByRow.filter { accesses in
      guard accesses.contains(where: { graph[$0].writesRow }) else { return false }
      return graph[accesses[0]].row?.declared.map { !decidesNoWork($0) } ?? accesses.contains(where: guardsWork)
    }
    let ofStarts = graph.nodes.compactMap(fieldOfSameWork) + graph.signalLinks.flatMap(\.keys)
    return (claimed.map(\.field) + rows.compactMap { graph[$0[0]].row?.field } + ofStarts).withoutRepeats
  }

  /// True for a read whose branches do more than write its own row.
  private func guardsWork(_ read: StepID) -> Bool {
    steps(guardedBy: read).contains { inner in
      let verb = graph[inner].verb
      let isWork = verb.ownEffect.map { $0 != graph[read].rowName } ?? (verb.callee != nil || verb.output != nil)
      return isWork || verb.endsHandler && graph[inner].parent == read
    }
  }

  /// The field by which a node with `busy` takes two starts for the same work; nil if another key tells them apart.
  private func fieldOfSameWork(at node: Node) -> NameID? {
    guard node.busy != .wait else { return nil }
    let starts = graph.stepIDs.filter { receivers(of: $0).contains(where: node.handlers.contains) }
    let keys = starts.compactMap { graph[$0].verb.identity }.filter { !graph.isFresh($0) }
    return keys.allSatisfy { $0 == node.serial } ? node.serial : nil
  }
}

/// Infers the field of an effect for which the file states none.
private struct ValueRule {
  /// A row that can name the work of a step.
  private struct Candidate {
    let field: NameID
    let source: EffectValue.Source
    var isCounter = false
    var isPartialClaim = false
    /// The lowest counts: whether it lacks the key's field, whether it says nothing of the work, and its distance.
    let order: [Int]
    /// False if the work can repeat the step for one value of the row.
    let isSingle: Bool
  }

  /// A handler on the way to a step.
  private struct Ancestor {
    let handler: HandlerID
    /// Its step that leads there.
    let step: StepID
    let hops: Int
  }

  private let index: GraphIndex
  private let scopes: ItemScopes?
  private let rows: [RowRoles]
  private let flow: RowFlow
  /// The handlers that one piece of work can start several times, from a loop or a fan-out. For lookup only.
  private let fannedOut: Set<HandlerID>
  private var graph: Graph { _read { yield index.graph } }

  init(_ index: GraphIndex) {
    let graph = index.graph
    self.index = index
    scopes = graph.itemFields.isEmpty ? nil : ItemScopes(index)
    flow = RowFlow(index)
    let repeated = graph.stepIDs.filter { graph.mostExecutions(of: $0) > 1 }.compactMap(index.vertex(after:))
    fannedOut = repeated.isEmpty ? [] : Set(index.handlers(below: repeated, in: index.flow { !graph[$0].isScan }))
    lazy var walker = PathWalker(index)
    // Requests that share a cache entry are still separate work.
    rows = graph.accessesByRow.filter { graph[$0[0]].row?.declared.map(index.decidesNoWork) != true }.map {
      RowRoles(accesses: $0, beside: walker)
    }
  }

  func value(of name: NameID, at steps: [StepID]) -> EffectValue? {
    if let value = itemValue(of: name, at: steps) { return value }
    let keys = steps.compactMap(key(of:)).withoutRepeats
    let key = keys.count == 1 ? keys[0] : nil
    let candidates = steps.flatMap { self.candidates(for: $0, key: key) }
      .sorted { $0.order.lexicographicallyPrecedes($1.order) }
    let claims = candidates.filter { $0.source == .claim }
    // The write of a row is bookkeeping for each request, unless a claim guards it.
    let isRowWrite = steps.contains { graph[$0].row != nil }
    let others = isRowWrite ? [] : candidates.filter { $0.source == .row && !$0.isCounter }
    let row = claims.first ?? (key == nil && !isRowWrite ? others.first ?? candidates.first : nil)
    guard let field = row?.field ?? key else { return nil }

    var value = EffectValue(name, by: field, from: row?.source ?? .key)
    let isOwnEffect = steps.contains { graph[$0].effect == name } && !isListedTwice(steps)
    value.isOncePerValue = isOwnEffect && row?.isSingle ?? (!isRowWrite && steps.contains(where: isSingle))
    value.isInName = value.isOncePerValue && !isRowWrite && steps.contains { isNamed(by: field, $0) }
    // Unless its name says otherwise, an effect that one path has twice means two effects.
    if !value.isInName, isRepeated(steps) { value.isOncePerValue = false }
    var readings: [NameID?] = claims.map(\.field) + [key].compactMap(\.self) + others.map(\.field)
    if value.source == .row || row?.isPartialClaim == true { readings.append(key) }
    value.otherReadings = readings.withoutRepeats.filter { $0 != field }
    return value
  }

  /// Stored reports have the field in a name only for a declared row, or for a marker in the handler of a `once`.
  private func isNamed(by field: NameID, _ step: StepID) -> Bool {
    if flow.fields(followedBy: graph[step].handler).contains(field) { return true }
    guard index[step].role == .forward, graph[step].effect.map(graph.expectations.once.contains) == true else {
      return false
    }
    return index.steps(of: graph[step].handler).contains { read in
      graph[read].readsRow && graph[read].row?.field == field && index.steps(deduplicatedBy: read).contains(step)
    }
  }

  // MARK: Items and keys

  private func itemValue(of name: NameID, at steps: [StepID]) -> EffectValue? {
    guard let scopes, let field = scopes.innermostField(at: [steps[0]])?.name,
      steps.allSatisfy({ scopes.innermostField(at: [$0])?.name == field })
    else { return nil }
    let hasPlainFanOut = graph.stepIDs.contains {
      graph[$0].verb.forks && graph[$0].itemField == nil && scopes.mayHave(field, at: $0)
    }
    var value = EffectValue(name, by: field, from: .item)
    value.isOncePerValue = !isRepeated(steps) && !hasPlainFanOut
    value.isInName = value.isOncePerValue
    return value
  }

  /// The step's own key, or else the one by which its node recognises all calls of its handler.
  private func key(of step: StepID) -> NameID? {
    let handler = graph[step].handler
    var key = graph[step].verb.identity
    if key == nil, graph[graph[handler].node].work != .none, graph[handler].triggers == [.rpc] {
      let keys = index.callers(of: handler).map { graph[$0].verb.key }.withoutRepeats
      if keys.count == 1 { key = keys[0] }
    }
    return key.flatMap { graph.isFresh($0) || graph.itemField($0) != nil ? nil : $0 }
  }

  private func isSingle(_ step: StepID) -> Bool {
    graph.mostExecutions(of: step) == 1 && !fannedOut.contains(graph[step].handler)
  }

  private func isRepeated(_ steps: [StepID]) -> Bool {
    steps.grouped { graph[$0].handler }.contains { index.occurrences(of: $0).contains(1) }
  }

  /// A handler that always has the effect twice means two effects.
  private func isListedTwice(_ steps: [StepID]) -> Bool {
    let certain = steps.filter { index[$0].isCertain && index[$0].event == nil }.map { graph[$0].handler }
    return certain.withoutRepeats.count < certain.count
  }

  // MARK: Rows

  private func candidates(for step: StepID, key: NameID?) -> [Candidate] {
    guard !rows.isEmpty else { return [] }
    let ancestors = ancestors(of: step)
    let handlers = ancestors.map(\.handler).withoutRepeats
    return rows.compactMap { row in
      guard let access = graph[row.accesses[0]].row, scopes?.has(access.field, at: step) != false else { return nil }
      let uses = row.accesses.filter { handlers.contains(graph[$0].row?.visit ?? graph[$0].handler) }
      let isScanned = uses.contains { graph[$0].isScan }
      let role = row.role(for: step, below: handlers)
      let isCounter = graph.isCounter(at: row.accesses[0])
      let isClaim = isScanned && !isCounter || role == .claim || role == .partialClaim
      let isRelated = role == .barrier || isScanned || uses.contains { graph[$0].changesRow }
      guard isClaim || access.declared != nil && role != .lock && isRelated else { return nil }
      let distance = distance(of: uses, from: ancestors)
      let isInHandler = distance[0] == 0
      return Candidate(
        field: access.field, source: isClaim ? .claim : .row, isCounter: isCounter,
        isPartialClaim: role == .partialClaim && !isScanned,
        order: [access.field == key ? 0 : 1, isLogOfRequests(row) ? 1 : 0] + distance,
        // Of the copies of a fan-out, a claim in their own handler lets one through.
        isSingle: isClaim && isInHandler ? graph.mostExecutions(of: step) == 1 : isSingle(step))
    }
  }

  /// True for a row without states that each request inserts for itself. It would hide every other row.
  private func isLogOfRequests(_ row: RowRoles) -> Bool {
    guard let access = graph[row.accesses[0]].row, let declared = access.declared else { return false }
    return graph.workflow.unique.contains(access.field) && graph.rows[declared].states.count < 2
  }

  /// The handlers between the nearest access and the step, whether it comes later, and the steps between them.
  private func distance(of accesses: [StepID], from ancestors: [Ancestor]) -> [Int] {
    let distances = ancestors.flatMap { ancestor in
      accesses.filter { graph[$0].row?.visit ?? graph[$0].handler == ancestor.handler }.map { access -> [Int] in
        let offset = graph[access].isScan ? ancestor.step.index : ancestor.step.index - access.index
        return [ancestor.hops, offset < 0 ? 1 : 0, abs(offset)]
      }
    }
    return distances.min { $0.lexicographicallyPrecedes($1) } ?? [.max, 0, 0]
  }

  /// The nearest first. A visit has its row's work above it, and not the handler that scans.
  private func ancestors(of step: StepID) -> [Ancestor] {
    var found = [Ancestor(handler: graph[step].handler, step: step, hops: 0)]
    var seen: Set<StepID> = [step]
    var next = 0
    while next < found.count {
      let (handler, hops) = (found[next].handler, found[next].hops + 1)
      for starter in index.callers(of: handler) + graph[handler].channels.flatMap(index.publishers)
      where seen.insert(starter).inserted {
        found.append(Ancestor(handler: graph[starter].handler, step: starter, hops: hops))
      }
      next += 1
    }
    return found
  }
}
