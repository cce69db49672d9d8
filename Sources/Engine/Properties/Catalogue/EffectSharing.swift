import MachineContract
import Primitives
import ProgressGraph

/// Identifies an effect that counts as one although different steps, keys or triggers apply it.
struct SharedEffect: Hashable, Sendable {
  /// The first of the steps that apply the effect.
  var step: StepID
  var value: Lineage
  var strand: StrandPath
}

/// How to recognise one step's effect as the one that other steps apply, under another key or in another branch.
struct EffectSharing: Sendable {
  let first: StepID
  /// True if several parallel branches apply the effect, so that it is counted separately for each branch.
  let isPerStrand: Bool
  /// The step's first strand in each fan-out that is not around its alternatives too, innermost first.
  var firstStrands: [Int] = []
  /// The name under which it is expected once for each value of a field; nil if it is expected once per trigger.
  var countedName: NameID?

  /// The first copy in a fan-out repeats the effect of an alternative outside it, so both get the same strand.
  fileprivate func counted(_ strand: StrandPath) -> StrandPath {
    guard isPerStrand else { return .none }
    guard let outer = strand.dropping(firstStrands.count) else { return strand }
    return firstStrands.reversed().reduce(outer) { $0.appending($1) } == strand ? outer : strand
  }
}

/// What the steps of one effect have in common.
struct EffectClass: Hashable, Sendable {
  enum Scope: Hashable {
    case design
    case node(NodeID)
    case handler(HandlerID, key: NameID?)
    case call(from: HandlerID, to: HandlerID)
  }

  let names: [NameID]
  let isCompensation: Bool
  let scope: Scope
}

extension EffectCatalogue {
  /// The key-independent identity of the step's effect; nil if the effect's own key already identifies it.
  func sharedEffect(_ step: StepID, for lineage: Lineage, strand: StrandPath) -> SharedEffect? {
    guard hasSharedEffects, let shared = sharing[step.index] else { return nil }
    if let name = shared.countedName {
      return SharedEffect(step: shared.first, value: countedValue(of: name, for: lineage), strand: .none)
    }
    return SharedEffect(step: shared.first, value: lineage, strand: shared.counted(strand))
  }

  /// For each step, which other steps apply its effect under another identity; empty if no step has any.
  func stepsSharingAnEffect() -> [EffectSharing?] {
    var sharing: [EffectSharing?] = []
    lazy var fannedOut = fannedOutNames()
    let forkedInOneBranch = namesForkedInOneAlternative()
    for group in stepsByEffect() {
      let first = group[0]
      let byHandler = group.grouped { graph[$0].handler }
      let hasOneKey = group.allSatisfy { graph[$0].verb.key == graph[first].verb.key }
      let hasOneOrdinal = group.allSatisfy { ordinals[$0.index] == ordinals[first.index] }
      var isFannedOut: Bool { names[first.index].contains { fannedOut.contains($0) } }
      let changesStrand = names[first.index].contains(where: forkedInOneBranch.contains) && !isFannedOut
      let isOneRecord = hasOneKey && hasOneOrdinal && byHandler.count == group.count && !changesStrand
      if isOneRecord { continue }
      if sharing.isEmpty { sharing = Array(repeating: nil, count: graph.steps.count) }
      let isPerStrand = !changesStrand && (hasOneKey || isCompensating[first.index] || isFannedOut)
      for alternatives in byHandler {
        for step in alternatives {
          let strands = firstStrands(of: step, outside: alternatives)
          sharing[step.index] = EffectSharing(first: first, isPerStrand: isPerStrand, firstStrands: strands)
        }
      }
    }
    for entry in graph.expectations.values where entry.isOncePerValue && isExpectedOnce(entry.effect) {
      let steps = graph.stepIDs.filter { names[$0.index].contains(entry.effect) }
      if sharing.isEmpty { sharing = Array(repeating: nil, count: graph.steps.count) }
      for step in steps {
        sharing[step.index] = EffectSharing(first: steps[0], isPerStrand: false, countedName: entry.effect)
      }
    }
    return sharing
  }

  /// The steps that apply one effect: those of one class that are the same occurrence in their handlers.
  private func stepsByEffect() -> [[StepID]] {
    let classified = graph.stepIDs.compactMap { step in classes[step.index].map { (step: step, class: $0) } }
    return classified.grouped(by: \.class).flatMap { members in
      let numbered = members.map(\.step).grouped { graph[$0].handler }.flatMap { zip($0, index.occurrences(of: $0)) }
      return numbered.grouped(by: \.1).map { $0.map(\.0) }
    }
  }

  /// The effects that a step in a fan-out leads to, and that an alternative outside it leads to in another strand.
  private func namesForkedInOneAlternative() -> IdentifierSet<NameID> {
    var found = IdentifierSet<NameID>()
    for step in graph.stepIDs where nestings[step.index].contains(where: { graph[$0].verb.forks }) {
      for other in index.steps(of: graph[step].handler)
      where index.excludes(step, other) && !firstStrands(of: step, outside: [other]).isEmpty {
        let (inside, outside) = (reach(of: step), reach(of: other))
        guard inside.intersects(outside) else { continue }
        for name in names.joined() where inside.contains(name) && outside.contains(name) { found.insert(name) }
      }
    }
    return found
  }

  private func firstStrands(of step: StepID, outside alternatives: [StepID]) -> [Int] {
    nestings[step.index].compactMap(index.block(around:)).filter { block in
      block.kind == .strand && !alternatives.allSatisfy { nestings[$0.index].contains(block.owner) }
    }.map(\.position)
  }

  /// Which steps apply one effect even under different keys. Under the same key, or none, the steps of all nodes do.
  ///
  /// The `write`s of one node are one effect. So are its `effect`s, and those of all nodes if the file expects it only
  /// once. Messages, versioned rows and the state of a stream job are told apart by their keys.
  func effectClass(of id: StepID) -> EffectClass? {
    let (step, node) = (graph[id], graph[graph[id].handler].node)
    guard !names[id.index].isEmpty, !step.writesRow, !isResend(id) else { return nil }
    // The events of a topic are one effect if the file expects the topic itself only once.
    let channel = names[id.index].filter { $0 != step.verb.event && isExpectedOnce($0) }
    let scope: EffectClass.Scope =
      if case .effect(let name, _) = step.verb {
        isExpectedOnce(name) ? .design : .node(node)
      } else if case .write(_, _, nil) = step.verb, !isStream[node.index] {
        .node(node)
      } else if let callee = step.verb.callee {
        .call(from: step.handler, to: callee)
      } else {
        .handler(step.handler, key: step.verb.key)
      }
    return EffectClass(
      names: channel.isEmpty ? names[id.index] : channel, isCompensation: isCompensating[id.index], scope: scope)
  }

  /// The names under `once` that stand for several effects of one trigger: of a repeated step, or of a fan-out.
  func effectsWithCopies() -> IdentifierSet<NameID> {
    let once = IdentifierSet(
      graph.expectations.once.filter { graph.expectations.value(of: $0)?.isOncePerValue != true })
    let fannedOut = graph.steps.contains(where: \.verb.forks) ? fannedOutNames() : IdentifierSet()
    return IdentifierSet(
      graph.stepIDs.compactMap { step in
        guard let name = graph[step].verb.ownEffect, once.contains(name) else { return nil }
        let isPerBranch = fannedOut.contains(name) && graph[step].verb.identity.map(graph.isFresh) ?? true
        return isPerBranch || repeatsEarlierStep(step) ? name : nil
      })
  }

  private func repeatsEarlierStep(_ step: StepID) -> Bool {
    guard ordinals[step.index] > 0 else { return false }
    let namesakes = index.steps(of: graph[step].handler).filter { $0 < step && names[$0.index] == names[step.index] }
    return namesakes.contains {
      !(index.excludes($0, step) || index.standsIn(step, for: $0)) || index.areForDifferentEvents($0, step)
    }
  }

  /// The effects that an `each` step, or more than one branch of a `parallel` step, applies directly or indirectly.
  private func fannedOutNames() -> IdentifierSet<NameID> {
    // Collect the effects inside each step bottom-up: a parent has a lower id than its nested steps, so go backwards.
    var inside = graph.stepIDs.map(reach(of:))
    for step in graph.stepIDs.reversed() {
      if let parent = graph[step].parent { inside[parent.index].formUnion(inside[step.index]) }
    }
    var fannedOut = IdentifierSet<NameID>()
    for step in graph.stepIDs {
      if case .each = graph[step].verb { fannedOut.formUnion(inside[step.index]) }
      guard case .parallel(let branches, _) = graph[step].verb else { continue }
      for name in graph.names.indices.map(NameID.init) where inside[step.index].contains(name) {
        if branches.count(where: { $0.contains { inside[$0.index].contains(name) } }) > 1 { fannedOut.insert(name) }
      }
    }
    return fannedOut
  }
}
