package import Primitives
package import ProgressGraph

/// The effects that may repeat, from the `Protection` of each step and the ids that calls and messages pass on.
///
/// It stands in where nothing was run, and tells the runs what is left to look for. Cost: linear in the design.
package struct RepeatEstimate: Sendable {
  /// How late a repeat arrives, which decides whether its key is still remembered.
  package enum Delay: Sendable {
    case brief
    /// As late as the design's own retries allow.
    case planned
    case unlimited
  }

  /// How the same work comes to a handler a second time.
  private enum Arrival: Int, CaseIterable {
    case sameID, newID
    /// Its steps run again. At a durable node only a crash does that, since the same id joins the first run.
    case rerun
  }

  /// In the order of the file.
  package private(set) var steps: [StepID] = []
  private let index: GraphIndex
  private var graph: Graph { _read { yield index.graph } }
  private let protections: Protections
  /// The vertices are those of `GraphIndex.flow`, once for each `Arrival`.
  private var arcs = Arcs([])
  /// The vertices at which each of `steps` repeats. For lookup only.
  private var causes: [StepID: [Int]] = [:]

  package init(of graph: Graph, delay: Delay) {
    let wiring = Wiring(graph)
    self.init(wiring, RedriveHorizon(wiring), delay: delay)
  }

  init(_ wiring: Wiring, _ redrive: RedriveHorizon, delay: Delay) {
    index = wiring.index
    protections = wiring.protections
    let places = graph.handlers.count + graph.channels.count
    let pairs =
      graph.handlerIDs.flatMap { arcs(within: $0, redrive, delay) }
      + graph.stepIDs.flatMap { arcs(through: $0, redrive, delay) }
      + graph.channelIDs.flatMap(deliveries)
    arcs = Arcs(vertices: places * Arrival.allCases.count, pairs)
    let byRetries = Set(arcs.reached(from: graph.handlerIDs.map { vertex($0.index, .rerun) } + renewals(wiring)))
    let entries = graph.handlerIDs.filter { graph[$0].startsItself } + index.entryHandlers
    let byOtherRequests = Set(arcs.reached(from: entries.map { vertex($0.index, .newID) }))
    let mismatched = stepsWithDifferentKeys()
    for step in graph.stepIDs where index.countsRepeat(of: step) {
      let value = graph[step].effect.flatMap(graph.expectations.value)
      // The write of a row has an inferred field only under a claim, which stops the other requests.
      let field = value.flatMap { $0.isOncePerValue && ($0.isStated || graph[step].row == nil) ? $0.field : nil }
      let statedField = value?.isInName == true ? graph[step].effect.flatMap(graph.expectations.countingField) : nil
      var protection = protection(of: step, redrive, delay)
      if mismatched.contains(step) || forgetsKeys(graph[step].verb.callee ?? graph[step].handler, redrive, delay) {
        protection.formIntersection([.rowGuard, .version, .checkpoint])
      }
      // Another request for the same value of the field has its own value of any other key.
      if let field, let key = graph[step].verb.identity, key != field { protection.formIntersection(.rowGuard) }
      // The keys of callers and the fields of guards can be wrong in that way too, which only runs tell.
      if delay == .unlimited, statedField != nil, graph[step].verb.identity != field { protection = [] }
      let found = vertices(repeating: step, despite: protection).filter {
        byRetries.contains($0) || field != nil && byOtherRequests.contains($0)
      }
      guard !found.isEmpty else { continue }
      steps.append(step)
      causes[step] = found
    }
  }

  /// The nodes that repeat one of these `steps` when they run again. If none does, the step counts for its own node.
  package func nodes(repeating steps: [StepID]) -> [NodeID] {
    let servers = graph.handlerIDs.filter { graph[graph[$0].node].kind != .client }
    func starts(_ handler: HandlerID) -> [Int] { [vertex(handler.index, .sameID), vertex(handler.index, .rerun)] }
    let above = Set(arcs.reversed.reached(from: steps.flatMap { causes[$0] ?? [] }))
    let below = Set(arcs.reached(from: servers.flatMap(starts)))
    let owners = Set(steps.filter { below.isDisjoint(with: causes[$0] ?? []) }.map { graph[$0].handler })
    return eachOnce(
      servers.filter { owners.contains($0) || !above.isDisjoint(with: starts($0)) }.map { graph[$0].node })
  }

  private func vertex(_ place: Int, _ arrival: Arrival) -> Int { place * Arrival.allCases.count + arrival.rawValue }

  // MARK: Steps

  private func vertices(repeating step: StepID, despite protection: Protection) -> [Int] {
    let handler = graph[step].handler
    var found: [Int] = []
    // The network can repeat the request, whatever guards the call.
    if let external = graph[step].verb.callee, !protection.contains(.providerKey) {
      found.append(vertex(external.index, .rerun))
    }
    if graph.canStoreTwice(step) { return [vertex(handler.index, .rerun)] }
    let canRunAgain = graph[graph[handler].node].kind != .client || !graph.blocks(repeating: step).isEmpty
    guard canRunAgain, !protection.survivesNewID else { return found }
    return found + [vertex(handler.index, protection.isEmpty ? .rerun : .newID)]
  }

  /// The steps that do one effect under different keys, other than one after the other.
  private func stepsWithDifferentKeys() -> Set<StepID> {
    // Each node writes to its own database.
    let effects = graph.stepIDs.filter { graph[$0].effect != nil && graph[$0].row == nil }.grouped { step in
      [graph[step].effect?.index, graph[step].verb.isOutside ? nil : graph[graph[step].handler].node.index]
    }
    let mixed = effects.filter { steps in
      zip(steps, steps.dropFirst()).contains { earlier, later in
        let isSequence = graph[earlier].handler == graph[later].handler && index.precedes(earlier, later)
        return !isSequence && graph[earlier].verb.identity != graph[later].verb.identity
      }
    }
    return Set(mixed.joined())
  }

  /// The step's protection, without a guard whose row has expired when the repeat arrives.
  private func protection(of step: StepID, _ redrive: RedriveHorizon, _ delay: Delay) -> Protection {
    guard let row = protections.guards.expiringRow(guarding: step) else { return protections[step] }
    let hasExpired = delay == .unlimited || delay == .planned && redrive.outlasts(row: row, at: graph[step].handler)
    return hasExpired ? protections[step].subtracting(.rowGuard) : protections[step]
  }

  private func forgetsKeys(_ handler: HandlerID, _ redrive: RedriveHorizon, _ delay: Delay) -> Bool {
    switch delay {
    case .brief: false
    case .planned: redrive.outlastsMemory(of: handler)
    case .unlimited: graph[graph[handler].node].dedupWindow != nil
    }
  }

  // MARK: Ids

  private func arcs(within handler: HandlerID, _ redrive: RedriveHorizon, _ delay: Delay) -> [(Int, Int)] {
    let node = graph[graph[handler].node]
    let (same, new) = (vertex(handler.index, .sameID), vertex(handler.index, .newID))
    let rerun = vertex(handler.index, .rerun)
    // A record that is stored twice keeps its id, but to a checkpoint it is new.
    if node.kind == .stream, delay == .unlimited, !graph[handler].channels.allSatisfy(graph.hasOnlyTransactionalWriters)
    {
      return [(new, rerun), (same, new)]
    }
    guard node.work == .durable else { return [(new, rerun), (same, rerun)] }
    let startsSecondRun =
      switch delay {
      case .brief: node.startMemory == .none || node.startMemory == .running
      case .planned: redrive.outlastsStartMemory(of: handler)
      case .unlimited: node.startMemory != .forever
      }
    return [(new, rerun)] + (startsSecondRun || node.acknowledgement == .end ? [(same, new)] : [])
  }

  private func arcs(through step: StepID, _ redrive: RedriveHorizon, _ delay: Delay) -> [(Int, Int)] {
    guard let target = index.vertex(after: step) else { return [] }
    // A call to an external without steps is an effect of its own, and does not repeat the other calls to it.
    if let callee = graph[step].verb.callee, graph[callee].steps.isEmpty { return [] }
    let (handler, protection) = (graph[step].handler.index, protection(of: step, redrive, delay))
    if protection.isEmpty || graph.canStoreTwice(step) { return [(vertex(handler, .rerun), vertex(target, .newID))] }
    var pairs = protection.survivesNewID ? [] : [(vertex(handler, .newID), vertex(target, .newID))]
    // A protected message is not stored again, but a call with the same id still reaches its callee.
    if graph[step].verb.callee != nil, !protection.contains(.rowGuard) {
      pairs.append((vertex(handler, .rerun), vertex(target, .sameID)))
    }
    return pairs
  }

  private func deliveries(of channel: ChannelID) -> [(Int, Int)] {
    let targets = index.consumers(of: channel).map(\.index) + index.subscribers(of: channel).map(index.vertex(of:))
    let aborted = index.consumptions(of: channel).flatMap { reading in
      index.abortedOutput(seenBy: reading.reader).map { step in
        (vertex(graph[step].handler.index, .rerun), vertex(reading.handler.index, .newID))
      }
    }
    return targets.map { (vertex(index.vertex(of: channel), .newID), vertex($0, .newID)) } + aborted
  }

  /// Where work comes again although no handler above it has run again.
  private func renewals(_ wiring: Wiring) -> [Int] {
    let refired = graph.handlerIDs.filter { id in
      let node = graph[graph[id].node]
      let hasCron = graph[id].isFiredByTimer && !graph[id].hasDurableTimer
      return graph[id].isVisit || hasCron && node.instances > 1 && node.work != .durable
    }
    let retried = wiring.calls.filter { $0.attempts != 1 && protections[$0.step] == .rowGuard }.map(\.callee)
    let addressed = graph.handlerIDs.filter { !graph[$0].channels.isEmpty || !index.callers(of: $0).isEmpty }
    return (refired + retried).map { vertex($0.index, .newID) } + addressed.map { vertex($0.index, .sameID) }
  }
}

extension GraphIndex {
  /// True for a step whose repeat is a harm in itself. A message counts only if an expectation names it or nothing
  /// consumes it; otherwise it matters by what its consumers repeat.
  package func countsRepeat(of step: StepID) -> Bool {
    guard let channel = graph[step].verb.output else { return graph.effectName(of: step) != nil }
    let isExpected = [graph[step].verb.event, name(spelled: graph[channel].name)].compactMap(\.self).contains {
      graph.expectations.once.contains($0) || graph.expectations.atMostOnce.contains($0)
    }
    return isExpected || recipients(of: channel).isEmpty
  }
}
