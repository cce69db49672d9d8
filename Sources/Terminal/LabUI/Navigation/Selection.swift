import GraphDrawing
public import LabGraph
public import ProgressGraph

/// What the keys act on.
public enum Selection: Hashable, Sendable {
  case place(Edge.End)
  case edge(DrawnEdge)
}

extension AppState {
  /// The selected edge if there is one, else the selected place.
  public var selected: Selection { selectedEdge.map { .edge($0) } ?? .place(selection) }

  /// `shop -> stock`, as a file names a link.
  public func name(of edge: DrawnEdge) -> String { "\(name(of: edge.from)) -> \(name(of: edge.to))" }

  /// The edges at a place, those that leave it first. A timer is none: no message travels there.
  func edges(at place: Edge.End) -> [DrawnEdge] {
    let edges = scene.whole.links.filter { $0.kind != .schedule }.map { DrawnEdge($0, in: scene.whole) }
    let isOwn = { (edge: DrawnEdge) in edge.channel.map { .channel($0) == place } ?? false }
    return edges.filter { $0.from == place || isOwn($0) }
      + edges.filter { $0.to == place && $0.from != place && !isOwn($0) }
  }

  /// One edge further around the selected place; behind the last one the place itself is selected again.
  mutating func selectNextEdge(by distance: Int = 1) {
    let edges = edges(at: selection)
    // Position 0 is the place.
    let present = selectedEdge.flatMap { edges.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
    let next = (present + distance + edges.count + 1) % (edges.count + 1)
    selectedEdge = next == 0 ? nil : edges[next - 1]
  }

  /// The only way by keys to a channel that the drawing shows as a link.
  mutating func selectNextPlace() {
    let places = places
    reveal(places[((places.firstIndex(of: selection) ?? 0) + 1) % places.count])
  }

  /// Selects a node or channel and scrolls it into view.
  mutating func reveal(_ place: Edge.End) { _ = grant(.select(.place(place))) }

  mutating func select(_ wanted: Selection) {
    switch wanted {
    case .place(let place): selection = place
    case .edge(let edge):
      selection = edge.channel.map { .channel($0) } ?? edge.from
      selectedEdge = edge
    }
  }
}
