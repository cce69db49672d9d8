import Primitives
import ProgressGraph

/// How often an effect may happen for one trigger without being a duplicate.
///
/// As in a run, that is once in each strand: each branch of a fan-out, and each turn of a loop. Two ways to an effect
/// within one strand are a duplicate.
final class ExecutionBounds {
  /// Steps with the same event and ordinal apply one effect.
  private struct Identity: Hashable {
    let event: NameID?
    let ordinal: Int
  }

  private static let unlimited = 1_000_000_000
  private static let deepest = 100

  private let design: ObservedDesign
  private var bounds: [StepID: Int] = [:]
  /// The state of one computation: the steps to count, the handlers that lead to them, and the count of each fan-out.
  private var ordinals: [StepID: Int] = [:]
  private var sources: Set<Int> = []
  private var counts: [StepID: Int] = [:]
  private lazy var upstream = design.index.flow().reversed

  init(_ design: ObservedDesign) { self.design = design }

  /// Counts all steps with the same effect together.
  subscript(step: StepID) -> Int {
    if let known = bounds[step] { return known }
    let steps = design.graph.stepIDs.filter { $0 == step || design[$0].effect == step }
    (ordinals, counts) = ([:], [:])
    for handler in eachOnce(steps.map { design.graph[$0].handler }) {
      let own = steps.filter { design.graph[$0].handler == handler }
      for (step, ordinal) in zip(own, design.index.occurrences(of: own)) { ordinals[step] = ordinal }
    }
    sources = Set(upstream.reached(from: steps.map { design.graph[$0].handler.index }))
    let starts = design.graph.handlerIDs.filter { handler in
      design.graph.startsTraces(handler)
        || design.index.callers(of: handler).isEmpty
          && design.graph[handler].channels.allSatisfy { design.index.publishers(to: $0).isEmpty }
    }
    let bound = max(1, count(inStrand: starts.flatMap { design.graph[$0].steps }, depth: 0))
    bounds[step] = bound
    return bound
  }

  private func count(inStrand first: [StepID], depth: Int) -> Int {
    var (waiting, visited, effects): ([StepID], Set<StepID>, Set<Identity>) = (first, [], [])
    var forked = 0
    while let id = waiting.popLast() {
      let step = design.graph[id]
      guard sources.contains(step.handler.index), visited.insert(id).inserted else { continue }
      if ordinals[id] != nil {
        effects.insert(identity(of: id))
      }
      if let inner = count(inFanOut: id, depth: depth) {
        forked += inner
        if let undo = step.undo { waiting.append(undo) }
      } else {
        waiting += design.graph.blocks(of: id).flatMap(\.steps)
        waiting += design.index.receivers(of: id).flatMap { design.graph[$0].steps }
      }
    }
    return min(Self.unlimited, effects.count + forked)
  }

  /// A handler that has an effect twice means two. Each call of an external, and each write of a row, is its own.
  private func identity(of id: StepID) -> Identity {
    let step = design.graph[id]
    guard step.verb.callee == nil, step.row == nil else { return Identity(event: nil, ordinal: -1 - id.index) }
    return Identity(event: step.verb.event, ordinal: ordinals[id] ?? 0)
  }

  /// Nil for a step that starts no strands.
  private func count(inFanOut id: StepID, depth: Int) -> Int? {
    if let known = counts[id] { return known }
    let verb = design.graph[id].verb
    guard verb.forks || verb.iterations != nil else { return nil }
    let blocks = design.graph.inlineBlocks(of: id).map(\.steps)
    // The alternatives of a loop share each turn.
    let strands = verb.forks ? blocks : [blocks.flatMap(\.self)]
    // A cycle through the fan-out finds this.
    counts[id] = Self.unlimited
    guard depth < Self.deepest else { return Self.unlimited }
    let sum = strands.reduce(0) { $0 + count(inStrand: $1, depth: depth + 1) }
    counts[id] = min(Self.unlimited, min(Self.unlimited, sum) * (verb.iterations ?? 1))
    return counts[id]
  }
}
