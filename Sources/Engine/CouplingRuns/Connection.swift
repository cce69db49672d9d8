public import Primitives
public import ProgressGraph

/// A step that hands work to a handler: by a call, through a queue, or as an event on a topic.
public struct Connection: Equatable, Sendable {
  public enum Kind: String, CaseIterable, Sendable {
    case call, queue, event
  }

  public let step: StepID
  public let receiver: HandlerID
  public let kind: Kind
  public let channel: ChannelID?
  public let from: NodeID
  public let to: NodeID

  /// In the order of the file.
  public static func all(in graph: Graph) -> [Connection] {
    let index = GraphIndex(graph)
    return graph.stepIDs.flatMap { step in
      let channel = graph[step].verb.output
      let kind: Kind = channel.map { graph[$0].kind == .queue ? .queue : .event } ?? .call
      return (graph[step].verb.remoteCallee.map { [$0] } ?? channel.map(index.recipients) ?? []).map {
        Connection(
          step: step, receiver: $0, kind: kind, channel: channel, from: graph[graph[step].handler].node,
          to: graph[$0].node)
      }
    }
  }

  /// Those that a name such as `shop -> pay` can mean. It means an `undo` or a fallback only if nothing else fits.
  public static func all(named name: String, in graph: Graph) -> [Connection] {
    func compact(_ text: String) -> String { text.replacing("→", with: "->").filter { !$0.isWhitespace } }
    let all = all(in: graph)
    let exact = all.filter { compact($0.name(in: graph)) == compact(name) }
    guard exact.isEmpty else { return exact }
    let index = GraphIndex(graph)
    let fitting = all.filter { $0.shortNames(in: graph).contains { compact($0) == compact(name) } }
    let forward = fitting.filter { index[$0.step].role == .forward }
    return forward.isEmpty ? fitting : forward
  }

  /// `shop -> pay.charge`, or `shop -> orders -> mailer`.
  public func name(in graph: Graph) -> String {
    let sender = graph.title(of: graph[step].handler)
    return "\(sender) -> \(graph[step].label)" + (kind == .call ? "" : " -> \(graph[to].name)")
  }

  private func shortNames(in graph: Graph) -> [String] {
    let (sender, node) = (graph[from].name, graph[to].name)
    let hops = channel.map { [[graph[$0].name, node], [sender, graph[$0].name, node]] } ?? []
    return ([[sender, node], [sender, graph[step].label]] + hops).map { $0.joined(separator: " -> ") }
  }

  /// The same connection after edits, which may have changed its kind.
  package func counterpart(_ kind: Kind, in edited: Graph, of graph: Graph) -> Connection? {
    let between = Self.all(in: edited).filter {
      $0.kind == kind && edited[$0.from].name == graph[from].name && edited[$0.to].name == graph[to].name
    }
    // Edits rename handlers and add steps, but keep the order of both.
    func distance(_ other: Connection) -> (Int, Int) {
      let isSame =
        edited[other.to].handlers.firstIndex(of: other.receiver) == graph[to].handlers.firstIndex(of: receiver)
      return (isSame ? 0 : 1, abs(other.step.index - step.index))
    }
    return between.min { distance($0) < distance($1) }
  }

  /// The receiver, and the handlers that it reaches by calls.
  package func calledHandlers(_ index: GraphIndex) -> [HandlerID] {
    let calls = index.flow { index.graph[$0].verb.callee != nil }
    return eachOnce([receiver] + index.handlers(below: [receiver.index], in: calls))
  }
}
