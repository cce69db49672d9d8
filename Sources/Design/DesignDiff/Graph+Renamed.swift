import Primitives
import ProgressGraph

extension Graph {
  /// This design with the names of a later version, so that the edits between the two leave out the renames.
  ///
  /// It is only for comparing. Its identifiers are the same, and its steps and faults keep their labels.
  func renamed(by renames: Renames, like new: Graph) -> Graph {
    guard !renames.pairs.isEmpty else { return self }
    /// Gives the one of these new names that an old name has become.
    func successor(among names: [String]) -> (String) -> String {
      let byOldName = Dictionary(names.map { ($0, $0) } + names.map { (renames.oldSpelling($0), $0) }) { kept, _ in kept
      }
      return { byOldName[$0] ?? $0 }
    }
    var graph = self
    let node = successor(among: new.nodes.map(\.name))
    for index in nodes.indices {
      graph.nodes[index].name = node(nodes[index].name)
      guard let twin = new.node(named: graph.nodes[index].name) else { continue }
      let handler = successor(among: new[twin].handlers.compactMap { new[$0].name })
      for id in nodes[index].handlers { graph.handlers[id.index].name = self[id].name.map(handler) }
    }
    let channel = successor(among: new.channels.map(\.name))
    for index in channels.indices { graph.channels[index].name = channel(channels[index].name) }
    graph.names = names.map(successor(among: new.names))
    let subject = successor(among: new.waivers.compactMap(\.subject))
    for index in waivers.indices { graph.waivers[index].subject = waivers[index].subject.map(subject) }
    return graph
  }
}
