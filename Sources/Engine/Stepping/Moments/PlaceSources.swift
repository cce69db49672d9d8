import Documents
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
import ProgressGraph

/// Where the parts of a design stand in its file: `checkout.yaml:41`.
public struct PlaceSources: Sendable {
  private let sources: SourceMap
  /// What infrastructure files do not say of a place, each with the line that it is guessed from. For look-up.
  private(set) var guesses: [Edge.End: [String]] = [:]

  /// True if a node states its `journal`.
  let statesJournal: Bool

  /// Nil for a graph that could not be read.
  public init?(_ loaded: LoadedGraph) {
    guard let graph = loaded.graph else { return nil }
    sources = loaded.decoded.sources
    statesJournal = graph.nodeIDs.contains { [sources] in sources.span(of: $0, key: "journal") != sources.span(of: $0) }
    guard let platform = loaded.decoded.platform else { return }
    for step in graph.stepIDs where sources.origin(of: step) == .guess {
      let guess = "\(graph[step].label), from \(self[step])"
      guesses[.node(graph[graph[step].handler].node), default: []].append(guess)
    }
    for remark in platform.remarks where remark.isGuess {
      let place =
        graph.node(named: remark.subject).map(Edge.End.node)
        ?? graph.channel(named: remark.subject).map(Edge.End.channel)
      let guess = "\(remark.message) (\(words(for: remark.span)))"
      if let place { guesses[place, default: []].append(guess) }
    }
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

  private func words(for span: SourceSpan) -> String {
    let (file, line) = sources.source.origin(ofLine: span.line)
    let name = file.lastIndex(of: "/").map(file.index(after:)) ?? file.startIndex
    return "\(file[name...]):\(line)"
  }
}
