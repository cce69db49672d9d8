import ProgressGraph

/// Comments in an exported drawing that say which channel parks its records in which.
///
/// The arrow to a dead-letter queue looks like that of a `send`, and an import that took it for one would send every
/// record there. A queue called `CHANNEL.dlq` needs no comment.
enum DeadLetterComments {
  private static let mark = " headway dead letters: "

  /// - Parameter opening: what begins a comment in the drawing's language.
  static func lines(of graph: Graph, opening: String) -> [String] {
    let index = GraphIndex(graph)
    return graph.channelIDs.flatMap { channel in
      // A reader that also sends there has one arrow for both, which stays a `send`.
      let sent = index.consumers(of: channel).flatMap(index.outputs)
      return index.deadLetters(of: channel).filter { !sent.contains($0) }.map { graph[$0].name }
        .filter { $0 != graph[channel].name + ".dlq" }.map { "  \(opening)\(mark)\(graph[channel].name) -> \($0)" }
    }
  }

  /// The names of the channels that park in each queue, by its name. For look-up only.
  static func sources(in text: String) -> [String: [String]] {
    var sources: [String: [String]] = [:]
    for line in text.split(whereSeparator: \.isNewline) {
      // No name contains the arrow.
      guard let names = line.firstRange(of: mark).map({ line[$0.upperBound...].split(separator: " -> ") }),
        names.count == 2
      else { continue }
      sources[String(names[1]), default: []].append(String(names[0]))
    }
    return sources
  }
}
