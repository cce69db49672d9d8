import CouplingAnalysis
import DesignRules
import Primitives
public import ProgressGraph

/// What changed between two versions of a design: in what it does, and in what is demanded of it.
///
/// Parts are the same where their names are, or `Renames` pairs them, wherever they stand in the file.
public struct DesignDiff: Sendable {
  /// Breaking ones first; of equal weight in the order in which they were looked for.
  public private(set) var changes: [DesignChange] = []

  /// With the names of the new version.
  let old: Graph
  /// The old version with its own names, by which journals know their steps.
  let stored: Graph
  let renames: Renames
  let new: Graph
  let oldIndex: GraphIndex
  let newIndex: GraphIndex
  /// Who of the new version waits for which event.
  let listeners: [Ear]

  public init(from stored: Graph, to new: Graph, renames: Renames = .none) {
    (self.stored, self.new, self.renames) = (stored, new, renames)
    old = stored.renamed(by: renames, like: new)
    (oldIndex, newIndex) = (GraphIndex(old), GraphIndex(new))
    listeners = Self.ears(of: newIndex)
    var found = nodeChanges() + eventChanges() + channelChanges() + effectChanges() + couplingChanges()
    found += rowChanges() + expectationChanges() + gateChanges() + ruleChanges()
    // A change that two look-ups find is told once.
    found = found.withoutRepeats
    changes = DesignChange.Weight.allCases.flatMap { weight in found.filter { $0.weight == weight } }
  }

  // MARK: Effects

  private func effectChanges() -> [DesignChange] {
    let (before, after) = (Self.effects(of: old), Self.effects(of: new))
    let names = (Set(before.map(\.name)), Set(after.map(\.name)))
    let gone = before.filter { !names.1.contains($0.name) }.map { effect in
      DesignChange(
        effect.name, .risky("no longer happens", because: "something may depend on it"), at: .step(effect.step),
        inOld: true)
    }
    let added = after.filter { !names.0.contains($0.name) }.map { effect in
      DesignChange(effect.name, .unused("is a new effect"), at: .step(effect.step))
    }
    return gone + added
  }

  /// Writes and effects by name, each once, with the first step that makes them.
  private static func effects(of graph: Graph) -> [(name: String, step: StepID)] {
    var seen: Set<String> = []
    return graph.stepIDs.compactMap { step in
      guard let name = graph.effect(of: step), seen.insert(name).inserted else { return nil }
      return (name, step)
    }
  }

  // MARK: What metrics say

  private func couplingChanges() -> [DesignChange] {
    let (before, after) = (TemporalCoupling(Wiring(old)), TemporalCoupling(Wiring(new)))
    let more = after.needs(
      beyond: before, counterparts: new.nodes.map { oldIndex.node(named: $0.name) }, naming: Self.mostListed)
    let fewer = before.needs(
      beyond: after, counterparts: old.nodes.map { newIndex.node(named: $0.name) }, naming: Self.mostListed)
    return sharedNodes.flatMap { name, one, other in
      let added = listed(more[other.index].first.map { new[$0].name }, of: more[other.index].count)
      let gone = listed(fewer[one.index].first.map { old[$0].name }, of: fewer[one.index].count)
      let remarks: [Remark?] = [
        added.isEmpty
          ? nil : .risky("waits for \(added) now", because: "it fails if a node that it waits for fails", by: "M1"),
        gone.isEmpty
          ? nil : .safe("no longer waits for \(gone)", because: "it can reply while those are down", by: "M1"),
      ]
      return remarks.compactMap(\.self).map { DesignChange(name, $0, at: .node(other)) }
    }
  }

  // MARK: Names

  /// Nodes that both versions have, in the order of the new one.
  var sharedNodes: [(name: String, old: NodeID, new: NodeID)] {
    new.nodeIDs.compactMap { id in oldIndex.node(named: new[id].name).map { (new[id].name, $0, id) } }
  }

  func listed(_ names: [String]) -> String { listed(names, of: names.count) }

  private static let mostListed = 4

  /// The first names of so many.
  private func listed(_ names: [String], of count: Int) -> String {
    guard count > Self.mostListed else { return names.joined(separator: ", ") }
    let named = names.prefix(Self.mostListed - 1)
    return named.joined(separator: ", ") + " and \(count - named.count) more"
  }
}
