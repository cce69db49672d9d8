import GraphFile
import Infrastructure
public import LabEngine
public import ProgressGraph

extension LoadedGraph {
  /// The line of the file at which a node or a channel is declared, or first named; in infrastructure files, the one to
  /// change.
  public func line(of place: Edge.End) -> Int { decoded.source.origin(ofLine: lineInText(of: place)).line }

  /// The file of that line, seen from the folder of the design; nil for a graph file, which is only one.
  public func part(with place: Edge.End) -> String? { decoded.source.part(withLine: lineInText(of: place))?.name }

  private func lineInText(of place: Edge.End) -> Int {
    if let span = PlatformReview(self)?.spanToEdit(place) { return span.line }
    return switch place {
    case .node(let node): decoded.sources.span(of: node).line
    case .channel(let channel): decoded.sources.span(of: channel).line
    }
  }
}
