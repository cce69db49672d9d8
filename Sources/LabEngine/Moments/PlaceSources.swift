import GraphFile
import Primitives
import ProgressGraph

/// Where the parts of a design stand in its file: `checkout.yaml:41`.
public struct PlaceSources: Sendable {
  private let file: String
  private let sources: SourceMap

  /// Nil for a graph that could not be read.
  public init?(_ loaded: LoadedGraph) {
    guard loaded.graph != nil else { return nil }
    file = loaded.file.split(separator: "/").last.map(String.init) ?? loaded.file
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

  private func words(for span: GraphFile.SourceSpan) -> String { "\(file):\(span.line)" }
}
