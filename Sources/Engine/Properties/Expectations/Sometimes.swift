import MachineContract
public import Primitives
public import ProgressGraph

/// Something that some run of a check has to come to: a check in which nothing happens proves nothing.
public enum Sometimes: Hashable, Sendable {
  /// An effect that the expectations want to see, or a signal that is the condition of an implication.
  case happens(NameID)
  /// The start of the workflow comes to its end.
  case completes(NodeID)

  /// The name as printed: `charge happens`, `web completes`.
  public func name(in graph: Graph) -> String {
    switch self {
    case .happens(let name): "\(graph[name]) happens"
    case .completes(let node): "\(graph[node].name) completes"
    }
  }

  /// What `once` and `eventually` name, in that order and each once; last the starts of the workflow.
  public static func all(in graph: Graph) -> [Sometimes] {
    let signals = graph.expectations.implies.map(\.condition).filter(\.isSignal).map(graph.name(in:))
    let names = (graph.expectations.once + graph.expectations.eventually + signals).withoutRepeats
    // Of several consumers of a queue, one may never get a record.
    let all = graph.workflow.startNodes
    let starts = all.filter { all.count == 1 || graph[$0].handlers.contains { graph[$0].startsItself } }
    return names.map { .happens($0) } + starts.map { .completes($0) }
  }
}

extension Evidence {
  /// What of `Sometimes.all` this run came to, in that order. What was taken back later did happen.
  func reached() -> [Sometimes] {
    catalogue.sometimes.filter { sometimes in
      switch sometimes {
      case .happens(let name):
        ledger.effects.indices.contains { isNamed(name, $0) }
          || !catalogue.terms.sides.isEmpty && taking(of: name, among: ledger.roots.map(\.root), item: .all) != nil
      case .completes(let node):
        ledger.works.indices.contains { ledger.works[$0].unit.node == node && ledger.works[$0].isFinished }
      }
    }
  }
}
