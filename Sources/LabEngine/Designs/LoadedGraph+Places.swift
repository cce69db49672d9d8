import GraphFile
public import ProgressGraph

extension LoadedGraph {
  /// The line of the file at which a node or a channel is declared, or first named.
  public func line(of place: Edge.End) -> Int {
    switch place {
    case .node(let node): decoded.sources.span(of: node).line
    case .channel(let channel): decoded.sources.span(of: channel).line
    }
  }
}
