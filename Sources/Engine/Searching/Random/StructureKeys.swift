import Primitives
import ProgressGraph

/// A hash of each part of a design, from what it does and what it is connected to. No name goes into it, and no order
/// of nodes, handlers or branches, so a design that is only spelled differently gets the same random runs.
///
/// Parts that it cannot tell apart are told apart by their order. They are nearly always interchangeable.
struct StructureKeys: Sendable {
  private let index: GraphIndex
  /// Indexed by step.
  private var steps: [UInt64]

  /// How far the key of a step reaches into its surroundings.
  private static let rounds = 4

  private var graph: Graph { _read { yield index.graph } }

  init(_ graph: Graph) {
    index = GraphIndex(graph)
    steps = graph.steps.map { step in
      let verb = step.verb
      let node = graph[graph[step.handler].node]
      let traits = [
        verb.callee != nil, verb.output != nil, verb.ownEffect != nil, verb.key != nil, verb.isStop, verb.endsHandler,
        verb.isDecision, verb.isTransaction, verb.forks, verb.category == .wait, verb.category == .reply, step.readsRow,
        step.writesRow, step.undo != nil, node.kind == .client, node.work == .durable,
      ]
      return Self.hash(traits.map { $0 ? 1 : 0 })
    }
    for _ in 0..<Self.rounds { steps = refined() }
  }

  subscript(step: StepID) -> UInt64 { steps[step.index] }

  /// One for each option of a `choose` or a wait for a person.
  func options(of step: StepID) -> [UInt64] {
    if case .choose(let choose) = graph[step].verb {
      // The option after the last branch ends a loop.
      return Self.distinct(choose.branches.map { key(of: $0.steps) } + [0])
    }
    func arm(_ name: NameID) -> UInt64 { key(of: graph[step].verb.arms.first { $0.name == name }?.steps ?? []) }
    return Self.distinct(
      graph.responses(at: step).map { response in
        switch response {
        case .answer(let name): arm(name)
        case .silence: 0
        case .late(let name): ~arm(name)
        }
      })
  }

  /// Indexed like `Workflow.entryPoints`.
  var entryPoints: [UInt64] {
    Self.distinct(graph.workflow.entryPoints.map { Self.sum(index.handlers(of: $0).map { key(of: graph[$0].steps) }) })
  }

  /// One for each of these fields.
  func keys(of fields: [NameID]) -> [UInt64] {
    Self.distinct(
      fields.map { field in
        let uses = graph.stepIDs.filter { graph[$0].verb.key == field || graph[$0].row?.field == field }
        return Self.sum(uses.map { self[$0] })
      })
  }

  private func refined() -> [UInt64] {
    // Steps are related if they use the same row, effect or channel.
    var byName = [UInt64](repeating: 0, count: graph.names.count)
    var readers = [UInt64](repeating: 0, count: graph.channels.count)
    var previous = [UInt64](repeating: 0, count: steps.count)
    func link(_ sequence: [StepID]) {
      for (first, second) in zip(sequence, sequence.dropFirst()) { previous[second.index] = self[first] }
    }
    for handler in graph.handlers {
      link(handler.steps)
      for channel in handler.channels { readers[channel.index] &+= key(of: handler.steps) }
    }
    for id in graph.stepIDs {
      for block in graph.blocks(of: id) { link(block.steps) }
      if let name = graph[id].rowName ?? graph[id].verb.ownEffect { byName[name.index] &+= self[id] }
    }
    return zip(graph.stepIDs, graph.steps).map { id, step in
      Self.hash([
        self[id], previous[id.index], step.parent.map { self[$0] } ?? 0,
        Self.sum(graph.blocks(of: id).map { key(of: $0.steps) }),
        step.verb.callee.map { key(of: graph[$0].steps) } ?? 0, step.verb.output.map { readers[$0.index] } ?? 0,
        (step.rowName ?? step.verb.ownEffect).map { byName[$0.index] } ?? 0,
      ])
    }
  }

  private func key(of sequence: [StepID]) -> UInt64 { Self.hash(sequence.map { self[$0] }) }

  private static func hash(_ words: [UInt64]) -> UInt64 { words.reduce(1) { ($0.fingerprint ^ $1).fingerprint } }

  private static func sum(_ keys: [UInt64]) -> UInt64 { keys.reduce(0, &+) }

  private static func distinct(_ keys: [UInt64]) -> [UInt64] {
    var seen = LookupTable<UInt64, Int>()
    return keys.map { hash([$0, UInt64(seen.increment($0))]) }
  }
}
