import CouplingAnalysis
import DesignRules
import Primitives
public import ProgressGraph

/// What changed between two versions of a design: in what it does, and in what is demanded of it.
///
/// Parts are the same where their names are, wherever they stand in the file.
public struct DesignDiff: Sendable {
  /// Breaking ones first; of equal weight in the order in which they were looked for.
  public private(set) var changes: [DesignChange] = []

  let old: Graph
  let new: Graph
  let oldIndex: GraphIndex
  let newIndex: GraphIndex
  /// Who of the new version waits for which event.
  let listeners: [Ear]

  public init(from old: Graph, to new: Graph) {
    self.old = old
    self.new = new
    (oldIndex, newIndex) = (GraphIndex(old), GraphIndex(new))
    listeners = Self.ears(of: new)
    var found = nodeChanges() + eventChanges() + channelChanges() + effectChanges() + couplingChanges()
    found += expectationChanges() + gateChanges() + ruleChanges()
    // A change that two look-ups find is told once.
    var seen: [DesignChange] = []
    found = found.filter { change in
      defer { seen.append(change) }
      return !seen.contains(change)
    }
    changes = found.enumerated().sorted { left, right in
      (left.element.weight, left.offset) < (right.element.weight, right.offset)
    }.map(\.element)
  }

  // MARK: Effects

  private func effectChanges() -> [DesignChange] {
    let (before, after) = (Self.effects(of: old), Self.effects(of: new))
    let names = (Set(before.map(\.name)), Set(after.map(\.name)))
    let gone = before.filter { !names.1.contains($0.name) }.map { effect in
      DesignChange(
        .risky, effect.name, "does not happen any more", because: "whoever counts on it has to know",
        at: .step(effect.step), inOld: true)
    }
    let added = after.filter { !names.0.contains($0.name) }.map { effect in
      DesignChange(.safe, effect.name, "happens now", because: "nobody relies on it yet", at: .step(effect.step))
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
    let (before, after) = (CouplingReport(old), CouplingReport(new))
    var changes: [DesignChange] = []
    for (name, one, other) in sharedNodes {
      let needed = Set(before.coupling.needed(by: one).map { old[$0].name })
      let needs = after.coupling.needed(by: other).map { new[$0].name }
      let added = needs.filter { !needed.contains($0) }
      if !added.isEmpty {
        changes.append(
          DesignChange(
            .risky, name, "waits for \(listed(added)) now", because: "it fails whenever one of those does", by: "M1",
            at: .node(other)))
      }
      let gone = before.coupling.needed(by: one).map { old[$0].name }.filter { !needs.contains($0) }
      if !gone.isEmpty {
        changes.append(
          DesignChange(
            .safe, name, "does not wait for \(listed(gone)) any more", because: "it answers while those are down",
            by: "M1", at: .node(other)))
      }
    }
    return changes
  }

  // MARK: Names

  /// Nodes that both versions have, in the order of the new one.
  var sharedNodes: [(name: String, old: NodeID, new: NodeID)] {
    new.nodeIDs.compactMap { id in oldIndex.node(named: new[id].name).map { (new[id].name, $0, id) } }
  }

  func listed(_ names: [String]) -> String {
    names.count > 4
      ? names.prefix(3).joined(separator: ", ") + " and \(names.count - 3) more" : names.joined(separator: ", ")
  }
}
