import GraphDrawing
import ProgressGraph

/// The boxes of a diagram by the team that owns them, for languages that draw groups.
struct Teams {
  struct Team {
    var name: String
    /// Positions in the diagram's boxes.
    var boxes: [Int]
  }
  /// In the order of their first node. Empty where all nodes have one owner: a frame round everything says nothing.
  private(set) var list: [Team] = []
  /// Channels, and every box where there are no groups.
  private(set) var free: [Int] = []

  init(_ graph: Graph, _ diagram: Diagram) {
    for (position, box) in diagram.boxes.enumerated() {
      guard case .node(let node) = box.id else {
        free.append(position)
        continue
      }
      let name = graph[node].team
      if let known = list.firstIndex(where: { $0.name == name }) {
        list[known].boxes.append(position)
      } else {
        list.append(Team(name: name, boxes: [position]))
      }
    }
    guard list.count < 2 else { return }
    list = []
    free = Array(diagram.boxes.indices)
  }
}
