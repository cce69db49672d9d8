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
    let shared = catalogue.sharedEffect(effect.step, for: key.lineage, strand: effect.unit.strand)
    let position = byKey[key] ?? shared.flatMap { byName[$0] } ?? counts.count
    if position == counts.count { counts.append(0) }
    if byKey[key] == nil, let shared { byName[shared] = position }
    byKey[key] = position
    counts[position] += 1
    return counts[position]
  }
}

extension EffectCatalogue {
  func identity(of effect: AppliedEffect) -> EffectKey {
    let key = values.hasItems ? KeyValue(packed: effect.key).firstDecision.packed : effect.key
    return EffectKey(
      name: effect.name, key: key, root: effect.unit.root, strand: effect.strand, items: effect.unit.items.positions,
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
}
