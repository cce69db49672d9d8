import DesignRules
import Documents
import GraphFile
import Primitives
import ProgressGraph

extension Change {
  /// True if the team that owns the design can carry this edit out
  /// (Tests/Engine/RemediesTests/README.md#what-is-never-proposed).
  func isFeasible(in graph: Graph) -> Bool {
    guard !graph.isOnPlatform || kind.fitsTemplates else { return false }
    return operations.allSatisfy { operation in
      let (node, channel) = operation.part.owners(in: graph)
      // An external service cannot be edited, except to state that it accepts idempotency keys (a choice of provider).
      // A provider that accepts them can also be stated to keep its decision for a key.
      let describesProvider = kind == .providerKeys || kind == .recorded && node?.acceptsKeys == true
      let replacesKey = kind == .key && graph.step(operation.part).map(graph.hasWrongKeyOfCaller) == true
      guard node?.kind != .external || describesProvider || replacesKey else { return false }
      // The client of an imported design stands for callers that no file describes.
      guard !graph.isOnPlatform || node?.kind != .client else { return false }
      guard case .set(let part, let key, let value) = operation else { return true }
      // A stream job drops repeats in its own code, on any engine.
      if key == "work", node?.kind == .stream { return true }
      let product = channel.flatMap { $0.product ?? $0.parksFor.flatMap { graph[$0].product } }
      // The retries of a step are those of its node's engine.
      let engine = if case .node = part { node?.engine } else { key == "retry" ? node?.engine : nil }
      // A `backoff` is written as a list.
      let amount = if case .list(let elements) = value { elements.last ?? value } else { value }
      return ProductFacts.allows(key, amount.text(isJSON: false), product: product, engine: engine)
    }
  }
}

extension Graph {
  /// It is the caller that makes a new key for each attempt, or one key for all items, wherever the file writes it.
  fileprivate func hasWrongKeyOfCaller(at step: StepID) -> Bool {
    guard let key = self[step].verb.key else { return false }
    guard let field = self[step].verb.ownEffect.flatMap(expectations.countingField), itemField(field) != nil else {
      return isFresh(key)
    }
    // A caller has no id for an item that the provider makes itself.
    return isFresh(key) || key != field && !nesting(of: step).contains { self[$0].itemField == field }
  }
}

extension Change.Operation {
  var part: Change.Part {
    switch self {
    case .set(let part, _, _), .remove(let part, _), .replace(let part, _, _, _), .group(let part, _),
      .move(let part, _), .annotate(let part, _, _, _), .append(let part, _, _), .rename(let part, _, _),
      .insert(_, let part):
      part
    case .handOff(let handoff): handoff.first
    case .nameHandler(let node, _): .node(node)
    }
  }
}

extension Change.Part {
  func owners(in graph: Graph) -> (node: Node?, channel: Channel?) {
    let (node, channel) = names
    return (
      node.flatMap(graph.node(named:)).map { graph[$0] }, channel.flatMap(graph.channel(named:)).map { graph[$0] }
    )
  }
}

extension [Change] {
  var hasLastResort: Bool { contains(where: \.isLastResort) }
  var reluctance: Int { map(\.reluctance).max() ?? 0 }
}

extension [[Change]] {
  /// These proposals without their infeasible edits and without duplicates, by their `reluctance`.
  func feasible(in graph: Graph) -> [[Change]] {
    let all = map { $0.filter { $0.isFeasible(in: graph) }.withoutRepeats }.filter { !$0.isEmpty }.withoutRepeats
    return all.sorted { $0.reluctance < $1.reluctance }
  }
}
