import ProgressGraph

/// Comments in an exported diagram that name the dead-letter channel of each channel.
///
/// The arrow to a dead-letter queue looks like a `send`, and an import that read it as one would send every record
/// there. A queue named `CHANNEL.dlq` needs no comment.
enum DeadLetterComments {
  private static let mark = " headway dead letters: "

  /// - Parameter opening: the comment marker of the diagram's language.
  static func lines(of graph: Graph, opening: String) -> [String] {
    let index = GraphIndex(graph)
    return graph.channelIDs.flatMap { channel in
      // Skip dead-letter queues that a consumer also sends to: one arrow stands for both, and must import as a `send`.
      let sent = index.consumers(of: channel).flatMap(index.outputs)
      return index.deadLetters(of: channel).filter { !sent.contains($0) }.map { graph[$0].name }
        .filter { $0 != graph[channel].name + ".dlq" }.map { "  \(opening)\(mark)\(graph[channel].name) -> \($0)" }
    }
  }

  /// Parses a diagram's dead-letter comments into the source channels of each dead-letter queue, for lookup only.
  static func sources(in text: String) -> [String: [String]] {
    var sources: [String: [String]] = [:]
    for line in text.split(whereSeparator: \.isNewline) {
      // Splitting at the arrow is safe, because no name contains it.
      guard let names = line.firstRange(of: mark).map({ line[$0.upperBound...].split(separator: " -> ") }),
        names.count == 2
      else { continue }
      sources[String(names[1]), default: []].append(String(names[0]))
    }
    return sources
  }
}
