import Documents
public import GraphFile
import Infrastructure
public import LabEngine
public import Primitives
public import ProgressGraph

extension LoadedGraph {
  /// The line of the file at which a node or a channel is declared, or first named; in infrastructure files, the one to
  /// change.
  public func line(of place: Edge.End) -> Int { decoded.source.origin(ofLine: lineInText(of: place)).line }

  /// The file of that line, seen from the folder of the design; nil for a graph file without `include`.
  public func part(with place: Edge.End) -> String? { decoded.source.part(withLine: lineInText(of: place))?.name }

  /// What a step cites, such as `fares.py#charge_fare`; nil if it has no `source`. It reads no code.
  public func citedPlace(of step: StepID) -> String? {
    firstCitation(of: step).map { position in
      let citation = decoded.source.citations.all[position]
      return (citation.path.pieces("/").last ?? "") + (citation.symbol.map { "#\($0)" } ?? "")
    }
  }

  /// Nil unless the design is `located`, and the step's code was found.
  public func codeLocation(of step: StepID) -> CodeLocation? {
    firstCitation(of: step).flatMap { decoded.source.citations.locations.dropFirst($0).first ?? nil }
  }

  private func firstCitation(of step: StepID) -> Int? {
    guard let item = decoded.sources.steps.dropFirst(step.index).first else { return nil }
    return decoded.source.citations.positions(at: item.place).first
  }

  private func lineInText(of place: Edge.End) -> Int {
    if let span = PlatformReview(self)?.spanToEdit(place) { return span.line }
    return switch place {
    case .node(let node): decoded.sources.span(of: node).line
    case .channel(let channel): decoded.sources.span(of: channel).line
    }
  }
}
