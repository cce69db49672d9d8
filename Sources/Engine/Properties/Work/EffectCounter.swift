public import MachineContract
public import Primitives
public import ProgressGraph

/// Counts how often each effect is applied, as the duplicate check (DUP) does, so that a trace can mark repeats.
public struct EffectCounter: Sendable {
  @Boxed private var catalogue: EffectCatalogue
  private var counts: [Int] = []
  /// The index in `counts` of each effect, by its key. `byName` finds effects that are shared between keys.
  private var byKey = LookupTable<EffectKey, Int>()
  private var byName: [SharedEffect: Int] = [:]

  public init(graph: Graph, same: [NameID] = []) { catalogue = EffectCatalogue(graph: graph, same: same) }

  /// Counts one application of the effect, and returns how often it has been applied, including this time.
  public mutating func count(_ effect: AppliedEffect) -> Int {
    let key = catalogue.identity(of: effect)
    let shared = catalogue.sharedEffect(effect.step, root: effect.unit.root, strand: effect.unit.strand)
    let position = byKey[key] ?? shared.flatMap { byName[$0] } ?? counts.count
    if position == counts.count { counts.append(0) }
    if byKey[key] == nil, let shared { byName[shared] = position }
    byKey[key] = position
    counts[position] += 1
    return counts[position]
  }
}

/// Identifies an effect that counts as one although steps with different keys, or several triggers, apply it.
struct SharedEffect: Hashable, Sendable {
  /// The first of the steps that apply the effect.
  var step: StepID
  var root: UInt64
  var strand: StrandPath
}

/// How to recognise one step's effect as the same effect that other steps apply under another idempotency key.
struct EffectSharing: Sendable {
  let first: StepID
  /// True if several parallel branches apply the effect, so that it is counted separately for each branch.
  let isPerStrand: Bool
  /// The field for each of whose values the effect is expected `once`; nil if it is expected once per trigger.
  var field: NameID?
}

extension EffectCatalogue {
  func identity(of effect: AppliedEffect) -> EffectKey {
    EffectKey(
      name: effect.name, key: effect.key, root: effect.unit.root, strand: effect.strand,
      ordinal: ordinals[effect.step.index])
  }

  /// An effect's record has the step that applied it first, which may be of another handler.
  func step(in work: WorkRecord, applying effect: EffectRecord) -> StepID {
    guard graph[effect.step].handler != work.unit.handler else { return effect.step }
    return index.steps(of: work.unit.handler).first {
      work.begun.contains($0) && ordinals[$0.index] == effect.identity.ordinal
        && names[$0.index].contains(effect.identity.name)
    } ?? effect.step
  }

  /// The key-independent identity of the step's effect; nil if the effect's own key already identifies it.
  func sharedEffect(_ step: StepID, root: UInt64, strand: StrandPath) -> SharedEffect? {
    guard hasSharedEffects, let shared = sharing[step.index] else { return nil }
    if let field = shared.field {
      return SharedEffect(step: shared.first, root: value(of: field, root: root), strand: .none)
    }
    return SharedEffect(step: shared.first, root: root, strand: shared.isPerStrand ? strand : .none)
  }

  /// For each step, which other steps apply its effect under another idempotency key; empty if no step has any.
  ///
  /// A `write` goes to its own node's database. An `effect` of several nodes is shared if the file expects it at most
  /// once. Messages, calls, versioned rows and stream job state are excluded: their key identifies them.
  func stepsSharingAnEffect() -> [EffectSharing?] {
    struct Name: Hashable {
      let name: NameID
      let ordinal: Int
      let isCompensation: Bool
      let node: NodeID?
    }
    let single = graph.expectations.once + graph.expectations.atMostOnce
    let steps: [(id: StepID, name: Name, key: NameID?)] = graph.stepIDs.compactMap { id in
      let node = graph[graph[id].handler].node
      func entry(_ name: NameID, _ key: NameID?, in node: NodeID?) -> (StepID, Name, NameID?) {
        let isCompensation = index[id].role == .compensating
        return (id, Name(name: name, ordinal: repeatsBefore(id), isCompensation: isCompensation, node: node), key)
      }
      if case .write(let name, let key, nil) = graph[id].verb, !isStream[node.index], graph[id].row == nil {
        return entry(name, key, in: node)
      }
      guard case .effect(let name, let key) = graph[id].verb else { return nil }
      return entry(name, key, in: single.contains(name) ? nil : node)
    }
    let groups = Dictionary(grouping: steps, by: \.name)
    var sharing: [EffectSharing?] = []
    var fannedOut: IdentifierSet<NameID>?
    for step in steps {
      guard let group = groups[step.name], group.contains(where: { $0.key != step.key }) else { continue }
      if sharing.isEmpty { (sharing, fannedOut) = (Array(repeating: nil, count: graph.steps.count), fannedOutNames()) }
      let isPerStrand = step.name.isCompensation || fannedOut?.contains(step.name.name) == true
      sharing[step.id.index] = EffectSharing(first: group[0].id, isPerStrand: isPerStrand)
    }
    for entry in graph.expectations.oncePerValue {
      let steps = graph.stepIDs.filter { names[$0.index].contains(entry.effect) }
      if sharing.isEmpty { sharing = Array(repeating: nil, count: graph.steps.count) }
      for step in steps { sharing[step.index] = EffectSharing(first: steps[0], isPerStrand: false, field: entry.field) }
    }
    return sharing
  }

  /// The names under `once` that stand for several effects of one trigger: of a repeated step, or of a fan-out.
  func effectsWithCopies() -> IdentifierSet<NameID> {
    let once = IdentifierSet(graph.expectations.once.filter { graph.expectations.countingField(of: $0) == nil })
    let fannedOut = graph.steps.contains(where: \.verb.forks) ? fannedOutNames() : IdentifierSet()
    return IdentifierSet(
      graph.stepIDs.compactMap { step in
        guard let name = graph[step].verb.ownEffect, once.contains(name) else { return nil }
        let isPerBranch = fannedOut.contains(name) && graph[step].verb.identity.map(graph.isFresh) ?? true
        return isPerBranch || repeatsBefore(step) > 0 ? name : nil
      })
  }

  /// The number of earlier steps of the handler that have the same effect and can run on the path to this step.
  private func repeatsBefore(_ step: StepID) -> Int {
    guard ordinals[step.index] > 0 else { return 0 }
    let namesakes = index.steps(of: graph[step].handler).filter { $0 <= step && names[$0.index] == names[step.index] }
    return index.ordinals(of: namesakes)[namesakes.count - 1]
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
