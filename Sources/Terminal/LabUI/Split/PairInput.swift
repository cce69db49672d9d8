import GraphDrawing
import LabGraph
import ProgressGraph
import Screen

/// The arrows and the mouse in the picture of two designs. They select places of the lab's own design.
extension AppState {
  private var shownStack: StackLayout? { view.showsMap ? split?.stack : nil }

  /// Nil where the usual map takes the input.
  func requestsInPair(on input: PaneInput) -> [PaneRequest]? {
    guard let stack = shownStack else { return nil }
    if case .click(let point) = input { return place(at: point, in: stack).map { [.select(.place($0))] } ?? [] }
    guard let direction = input.direction else { return nil }
    let shown = stack.maps[0].boxes.map(\.place)
    // Up and down go through the whole design, so that they reach what the picture leaves out.
    let order = direction == .up || direction == .down || shown.isEmpty ? places : shown
    let distance = direction == .up || direction == .left ? order.count - 1 : 1
    return [.select(.place(order[((order.firstIndex(of: selection) ?? 0) + distance) % order.count]))]
  }

  /// Why a key of the usual map does nothing here; nil for any other key.
  func refusalInPair(of action: Action) -> String? {
    let ofMap: [Action] = [
      .panLeft, .panRight, .panUp, .panDown, .zoomIn, .zoomOut, .zoomFit, .dimOthers, .minimap, .fold, .lessAround,
      .moreAround, .listView,
    ]
    guard shownStack != nil, ofMap.contains(action) else { return nil }
    return "this is for the map of one design; \(keys.keyName(of: .sideBySide)) goes back to it"
  }

  private func place(at point: Point, in stack: StackLayout) -> Edge.End? {
    guard let area = LabLayout(self).split?.picture, let designs = split?.counterpart.designs else { return nil }
    for (side, rows) in PairLayout(in: area, self).parts(around: stack).sides.enumerated() {
      let inner = Point(x: point.x - rows.map.x, y: point.y - rows.map.y)
      guard let box = stack.maps[side].boxes.first(where: { $0.area.contains(inner) }) else { continue }
      return graph.counterpart(of: box.place, in: designs[side].graph)
    }
    return nil
  }
}
