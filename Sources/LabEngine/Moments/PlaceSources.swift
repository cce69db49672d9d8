import GraphFile
import Primitives
import ProgressGraph

/// Where the parts of a design stand in its file: `checkout.yaml:41`.
public struct PlaceSources: Sendable {
  private let sources: SourceMap

  /// Nil for a graph that could not be read.
  public init?(_ loaded: LoadedGraph) {
    guard loaded.graph != nil else { return nil }
    sources = loaded.decoded.sources
  }

  subscript(_ place: Edge.End) -> String {
    switch place {
    case .node(let node): words(for: sources.span(of: node))
    case .channel(let channel): words(for: sources.span(of: channel))
    }
  }

  subscript(_ step: StepID) -> String { words(for: sources.span(of: step)) }

  /// Where a node says what starts it.
  func trigger(of node: NodeID) -> String { words(for: sources.span(of: node, key: "trigger")) }

  private func words(for span: GraphFile.SourceSpan) -> String {
    let (file, line) = sources.source.origin(ofLine: span.line)
    return "\(file.split(separator: "/").last ?? ""):\(line)"
  }
}
