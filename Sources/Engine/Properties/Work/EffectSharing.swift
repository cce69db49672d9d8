import MachineContract
import Primitives
import ProgressGraph

/// Identifies an effect that counts as one although different steps, keys or triggers apply it.
struct SharedEffect: Hashable, Sendable {
  /// The first of the steps that apply the effect.
  var step: StepID
  var root: UInt64
  var strand: StrandPath
}

/// How to recognise one step's effect as the one that other steps apply, under another key or in another branch.
struct EffectSharing: Sendable {
  let first: StepID
  /// True if several parallel branches apply the effect, so that it is counted separately for each branch.
  let isPerStrand: Bool
  /// The step's first strand in each fan-out that is not around its alternatives too, innermost first.
  var firstStrands: [Int] = []
  /// The field for each of whose values the effect is expected `once`; nil if it is expected once per trigger.
  var field: NameID?

  /// The first copy in a fan-out repeats the effect of an alternative outside it, so both get the same strand.
  fileprivate func counted(_ strand: StrandPath) -> StrandPath {
    guard isPerStrand else { return .none }
    guard let outer = strand.dropping(firstStrands.count) else { return strand }
    return firstStrands.reversed().reduce(outer) { $0.appending($1) } == strand ? outer : strand
  }
}

/// What the steps of one effect have in common.
private struct EffectClass: Hashable {
  enum Scope: Hashable {
    case design
    case node(NodeID)
    case handler(HandlerID, key: NameID?, callee: HandlerID?)
  }

  let names: [NameID]
  let ordinal: Int
  let isCompensation: Bool
  let scope: Scope
}

extension EffectCatalogue {
  /// The key-independent identity of the step's effect; nil if the effect's own key already identifies it.
  func sharedEffect(_ step: StepID, root: UInt64, strand: StrandPath) -> SharedEffect? {
    guard hasSharedEffects, let shared = sharing[step.index] else { return nil }
    if let field = shared.field {
      return SharedEffect(step: shared.first, root: value(of: field, root: root), strand: .none)
    }
    return SharedEffect(step: shared.first, root: root, strand: shared.counted(strand))
  }

  /// For each step, which other steps apply its effect under another identity; empty if no step has any.
  func stepsSharingAnEffect() -> [EffectSharing?] {
    let classes = graph.stepIDs.map(effectClass)
    let groups = Dictionary(grouping: graph.stepIDs) { classes[$0.index] }
    var sharing: [EffectSharing?] = []
    lazy var fannedOut = fannedOutNames()
    for step in graph.stepIDs {
      guard let own = classes[step.index], let group = groups[own], hasSeveralIdentities(group) else { continue }
      let alternatives = group.filter { graph[$0].handler == graph[step].handler }
      if sharing.isEmpty { sharing = Array(repeating: nil, count: graph.steps.count) }
      let hasOneKey = group.allSatisfy { graph[$0].verb.key == graph[step].verb.key }
      let isPerStrand = hasOneKey || own.isCompensation || own.names.contains { fannedOut.contains($0) }
      let fanOuts = nestings[step.index].compactMap(index.block(around:)).filter { block in
        block.kind == .strand && !alternatives.allSatisfy { nestings[$0.index].contains(block.owner) }
      }
      sharing[step.index] = EffectSharing(
        first: group[0], isPerStrand: isPerStrand, firstStrands: fanOuts.map(\.position))
    }
    for entry in graph.expectations.oncePerValue {
      let steps = graph.stepIDs.filter { names[$0.index].contains(entry.effect) }
      if sharing.isEmpty { sharing = Array(repeating: nil, count: graph.steps.count) }
      for step in steps { sharing[step.index] = EffectSharing(first: steps[0], isPerStrand: false, field: entry.field) }
    }
    return sharing
  }

  /// A `write` goes to its own node's database. An `effect` of several nodes is one if the file expects it at most once.
  /// Messages, calls, versioned rows and the state of a stream job are told apart by their keys.
  private func effectClass(of id: StepID) -> EffectClass? {
    let (step, node) = (graph[id], graph[graph[id].handler].node)
    guard !names[id.index].isEmpty, !step.writesRow, !isResend(id) else { return nil }
    let scope: EffectClass.Scope =
      if case .effect(let name, _) = step.verb {
        isExpectedOnce(name) ? .design : .node(node)
      } else if case .write(_, _, nil) = step.verb, !isStream[node.index] {
        .node(node)
      } else {
        .handler(step.handler, key: step.verb.key, callee: step.verb.callee)
      }
    return EffectClass(
      names: names[id.index], ordinal: repeatsBefore[id.index], isCompensation: isCompensating[id.index], scope: scope)
  }

  /// False if the ledger has one record for all of these steps anyway.
  private func hasSeveralIdentities(_ steps: [StepID]) -> Bool {
    let hasAlternatives = eachOnce(steps.map { graph[$0].handler }).count < steps.count
    return hasAlternatives
      || steps.contains {
        graph[$0].verb.key != graph[steps[0]].verb.key || ordinals[$0.index] != ordinals[steps[0].index]
      }
  }

  /// The names under `once` that stand for several effects of one trigger: of a repeated step, or of a fan-out.
  func effectsWithCopies() -> IdentifierSet<NameID> {
    let once = IdentifierSet(graph.expectations.once.filter { graph.expectations.countingField(of: $0) == nil })
    let fannedOut = graph.steps.contains(where: \.verb.forks) ? fannedOutNames() : IdentifierSet()
    return IdentifierSet(
      graph.stepIDs.compactMap { step in
        guard let name = graph[step].verb.ownEffect, once.contains(name) else { return nil }
        let isPerBranch = fannedOut.contains(name) && graph[step].verb.identity.map(graph.isFresh) ?? true
        return isPerBranch || repeatsBefore[step.index] > 0 ? name : nil
      })
  }

  /// For each step, how many earlier steps of its handler can have applied an effect of the same name.
  func countRepeatsBefore() -> [Int] {
    var counts = Array(repeating: 0, count: graph.steps.count)
    for handler in graph.handlerIDs {
      let steps = index.steps(of: handler).filter { !names[$0.index].isEmpty }
      let byName = Dictionary(grouping: steps) { names[$0.index] }
      for first in steps {
        guard let namesakes = byName[names[first.index]], namesakes[0] == first else { continue }
        for (step, count) in zip(namesakes, index.ordinals(of: namesakes)) where ordinals[step.index] > 0 {
          counts[step.index] = count
        }
      }
    }
    return counts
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
