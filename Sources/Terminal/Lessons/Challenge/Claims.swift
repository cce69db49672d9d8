import Documents
import Primitives
import ProgressGraph

/// What a design says about the world, and no run can refute: the simulator believes that a request has any field, that
/// any node can charge a card, and that any step undoes another.
struct Claims {
  let challenge: Challenge
  let old: WrittenDesign
  let new: Graph

  /// The first claim that the challenge does not support.
  var objection: String? { inventedField ?? inventedSource ?? inventedUndo ?? divertedPoison }

  private var inventedField: String? {
    func fields(_ graph: Graph) -> [String] {
      (graph.steps.flatMap { [$0.verb.key, $0.row?.field] } + graph.nodes.map(\.serial)).compactMap {
        $0.map { graph[$0] }
      }
    }
    let known = (challenge.fields + fields(old.graph)).withoutRepeats
    return fields(new).first { !known.isEmpty && !known.contains($0) }.map {
      "a request has no field `\($0)`; it has `\(known.joined(separator: "`, `"))`"
    }
  }

  /// One way in which something happens that a goal can name.
  private struct Source {
    let name: String
    let kind: String
    let node: String
    /// A design is free to add or move a message.
    let isWork: Bool
  }

  private static func sources(in graph: Graph) -> [Source] {
    let index = GraphIndex(graph)
    return zip(graph.stepIDs, graph.steps).flatMap { id, step in
      func sources(_ names: [String], _ kind: String, isWork: Bool = true) -> [Source] {
        names.map { Source(name: $0, kind: kind, node: graph[graph[step.handler].node].name, isWork: isWork) }
      }
      if step.verb.isDecision { return sources(graph.answers(at: id), "an answer at \(graph.question(at: id))") }
      if case .effect(let name, _) = step.verb { return sources([graph[name]], "an outside effect") }
      if case .write(let name, _, _) = step.verb { return sources([graph[name]], "a write") }
      if case .compute = step.verb { return sources([step.label], "a computation") }
      if case .signal(let name, _) = step.verb { return sources([graph[name]], "a signal") }
      return sources(index.effectNames(of: step).map { graph[$0] }, "a message", isWork: false)
    }
  }

  /// The nodes that are somebody else's, or whose speed, capacity or outages the challenge states. Their work would
  /// escape that in another node.
  private var owners: [String] {
    let goal = old.document.entries().filter { !Givens.editable.contains($0.name) }.map { FlowText.text(of: $0.value) }
    let named = goal.flatMap { $0.split(whereSeparator: "{}[],:'\"/.# ".contains) }.map(String.init)
    let limited = old.document.entries("nodes").filter { node in
      ["latency", "fails", "concurrency", "instances"].contains { node.value[$0] != nil }
    }
    return Givens.fixed(by: challenge, in: old.graph) + named + limited.map(\.name)
  }

  private var inventedSource: String? {
    let (before, owners) = (Self.sources(in: old.graph), owners)
    for source in Self.sources(in: new) {
      let known = before.filter { $0.name == source.name }
      guard let first = known.first else { continue }
      if !known.contains(where: { $0.kind == source.kind }) {
        return "`\(source.name)` is \(first.kind), and cannot become \(source.kind)"
      }
      // A signal speaks for its sender, like the answer of a person.
      let isOwned = known.allSatisfy { owners.contains($0.node) } || source.kind == "a signal"
      // A node may hand its outside effect to a new node, but the others have no access to its provider.
      let isTakenOver = source.kind == "an outside effect" && old.graph.node(named: source.node) != nil
      if source.isWork, isOwned || isTakenOver, !known.contains(where: { $0.node == source.node }) {
        return "`\(source.name)` is the work of `\(first.node)`, and `\(source.node)` cannot do it"
      }
    }
    return nil
  }

  /// A scenario finds its step by a label, which another step can take.
  private var divertedPoison: String? {
    func targets(in graph: Graph) -> [(label: String, effect: String?)] {
      graph.scenarios.flatMap(\.faults).compactMap { fault in
        guard case .poison(let id) = fault.kind else { return nil }
        return (graph[id].label, graph[id].verb.ownEffect.map { graph[$0] })
      }
    }
    let known = targets(in: old.graph)
    return targets(in: new).first { target in
      known.contains { $0.label == target.label } && !known.contains { $0 == target }
    }.map { "a scenario poisons `\($0.label)`, and would hit your new step of that name instead; rename it" }
  }

  private var inventedUndo: String? {
    func compensations(in graph: Graph) -> [(effect: String, by: [String])] {
      let index = GraphIndex(graph)
      func effects(_ id: StepID) -> [String] {
        let below = index.handlers(below: index.receivers(of: id).map(\.index)).flatMap(index.steps)
        return ([id] + below).compactMap { graph[$0].verb.ownEffect }.map { graph[$0] }
      }
      let undone = graph.stepIDs.flatMap { id -> [(effect: String, by: [String])] in
        guard let undo = graph[id].undo else { return [] }
        return effects(id).map { ($0, effects(undo).isEmpty ? [graph[undo].label] : effects(undo)) }
      }
      return undone + graph.expectations.compensatedBy.map { (graph[$0.effect], [graph[$0.undoneBy]]) }
    }
    let known = compensations(in: old.graph)
    let work = Self.sources(in: old.graph).map(\.name)
    return compensations(in: new).first { claim in
      work.contains(claim.effect)
        && !known.contains { $0.effect == claim.effect && $0.by.contains(where: claim.by.contains) }
    }.map { "`\($0.by[0])` does not undo `\($0.effect)`" }
  }
}
