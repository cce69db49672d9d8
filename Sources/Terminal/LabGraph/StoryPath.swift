package import GraphDrawing
package import ProgressGraph
package import Screen

/// The path of an explanation on the map: the numbers of its lines at their places, and the links between them.
package struct StoryPath {
  package static let numberStyle = Style(.accent, bold: true, reversed: true)

  /// By link shown.
  package private(set) var isLit: [Bool]
  /// The boxes with a line of the story, and those between them. For lookup only.
  private(set) var boxes: Set<Int> = []
  private let places: [Edge.End]

  package init(_ state: GraphState) {
    let diagram = state.scene.folding.shown
    places = state.path
    isLit = Array(repeating: false, count: diagram.links.count)
    // A channel without a box lies on its links, and is reached from the box that fills it.
    let boxes = places.compactMap { place in
      state.scene.box(of: place) ?? diagram.links.first { $0.channel.map(Edge.End.channel) == place }?.from
    }
    for (from, to) in zip(boxes, boxes.dropFirst()) where from != to { light(from: from, to: to, in: diagram) }
    for (index, link) in diagram.links.enumerated() {
      if let channel = link.channel, places.contains(.channel(channel)), boxes.contains(link.to) { isLit[index] = true }
    }
    self.boxes = Set(boxes + zip(diagram.links, isLit).filter(\.1).flatMap { [$0.0.from, $0.0.to] })
  }

  /// `1,4`: the lines that happen at one of these places; empty for none.
  ///
  /// - Parameter box: leaves out the lines whose numbers stand at its steps.
  package func numbers(at own: [Edge.End], besides box: Diagram.Box? = nil) -> String {
    Self.numbers(at: own, in: places, besides: box)
  }

  static func numbers(at own: [Edge.End], in places: [Edge.End], besides box: Diagram.Box?) -> String {
    let atSteps = box?.steps.flatMap(\.storyLines) ?? []
    return Diagram.numbers(ofLines: places.indices.filter { own.contains(places[$0]) && !atSteps.contains($0) })
  }

  /// The shortest way in either direction, because replies and timeouts run against the links.
  private mutating func light(from: Int, to: Int, in diagram: Diagram) {
    let distances = diagram.distances(from: to)
    var box = from
    while let distance = distances[box], distance > 0 {
      let next = diagram.links.firstIndex { link in
        (link.from == box || link.to == box) && distances[link.from + link.to - box] == distance - 1
      }
      guard let next else { return }
      isLit[next] = true
      box = diagram.links[next].from + diagram.links[next].to - box
    }
  }
}
