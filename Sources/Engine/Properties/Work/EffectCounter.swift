public import MachineContract
import Primitives
public import ProgressGraph

/// Counts the applications of each effect as DUP does, for a trace that marks the repeated ones.
public struct EffectCounter: Sendable {
  @Boxed private var catalogue: EffectCatalogue
  private var counts: [Int] = []
  /// Positions in `counts`.
  private var byKey = LookupTable<EffectKey, Int>()
  private var byName: [SharedEffect: Int] = [:]

  public init(graph: Graph) { catalogue = EffectCatalogue(graph: graph, same: []) }

  /// Returns how often the effect has been applied, this time included.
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

/// One effect that steps with different keys can apply.
struct SharedEffect: Hashable, Sendable {
  /// The first of those steps.
  var step: StepID
  var root: UInt64
  var strand: StrandPath
}

extension EffectCatalogue {
  func identity(of effect: AppliedEffect) -> EffectKey {
    EffectKey(
      name: effect.name, key: effect.key, root: effect.unit.root, strand: effect.strand,
      ordinal: ordinals[effect.step.index])
  }

  /// Nil for a step whose effect no other step applies under another key.
  func sharedEffect(_ step: StepID, root: UInt64, strand: StrandPath) -> SharedEffect? {
    guard hasSharedEffects, let first = firstSharingSteps[step.index] else { return nil }
    return SharedEffect(step: first, root: root, strand: strand)
  }

  /// By step, the first of the steps that would be one effect without their keys; empty where no keys differ.
  ///
  /// A `write` goes to its own node's database. An `effect` of several nodes is one if the file expects it at most
  /// once. Messages, calls, versioned rows and the state of a stream job are left out: their key says which one it is.
  func stepsSharingAnEffect() -> [StepID?] {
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
        return (id, Name(name: name, ordinal: ordinals[id.index], isCompensation: isCompensation, node: node), key)
      }
      if case .write(let name, let key, nil) = graph[id].verb, !isStream[node.index] {
        return entry(name, key, in: node)
      }
      guard case .effect(let name, let key) = graph[id].verb else { return nil }
      return entry(name, key, in: single.contains(name) ? nil : node)
    }
    let groups = Dictionary(grouping: steps, by: \.name)
    var firsts: [StepID?] = []
    for step in steps {
      guard let group = groups[step.name], group.contains(where: { $0.key != step.key }) else { continue }
      if firsts.isEmpty { firsts = Array(repeating: nil, count: graph.steps.count) }
      firsts[step.id.index] = group[0].id
    }
    return firsts
  }
}
