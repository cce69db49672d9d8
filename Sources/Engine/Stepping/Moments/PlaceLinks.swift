import Primitives
import ProgressGraph

/// What each place says of the edges at it. Gathered in one pass: a large graph has thousands of places, and each asks.
struct PlaceLinks {
  private struct Names {
    var to: [String] = []
    var from: [String] = []
  }

  /// Indexed by node.
  private var nodes: [Names]
  /// Indexed by channel.
  private var channels: [Names]

  init(of graph: Graph) {
    nodes = Array(repeating: Names(), count: graph.nodes.count)
    channels = Array(repeating: Names(), count: graph.channels.count)
    for edge in graph.edges() {
      self[edge.from].to.append("\(graph.name(of: edge.to)) (\(edge.kind.rawValue))")
      self[edge.to].from.append("\(graph.name(of: edge.from)) (\(edge.kind.rawValue))")
    }
  }

  func facts(of place: Edge.End) -> [Fact] {
    let names = self[place]
    return (names.to.isEmpty ? [] : [Fact(.to, names.to.joined(separator: ", "))])
      + (names.from.isEmpty ? [] : [Fact(.from, names.from.joined(separator: ", "))])
  }

  private subscript(place: Edge.End) -> Names {
    get {
      switch place {
      case .node(let node): nodes[node.index]
      case .channel(let channel): channels[channel.index]
      }
    }
    _modify {
      switch place {
      case .node(let node): yield &nodes[node.index]
      case .channel(let channel): yield &channels[channel.index]
      }
    }
  }
}
