import LabGraph
import Screen

/// What the mouse does beyond selecting things. Nothing here is out of reach of the keys.
extension AppState {
  /// Nil where a press is a plain one.
  mutating func clickSpecially(_ press: MousePress) -> [Command]? {
    if case .menu(let menu)? = layers.last { return click(press, in: menu) }
    guard layers.isEmpty, size > .tiny else { return [] }
    let isOnDrawing = showsDrawing && view.showsMap && LabLayout(self).pane(at: press.point) == .graph
    switch press.button {
    case .left:
      dragStart = isOnDrawing ? press.point : nil
      // The first of the two clicks has selected what lies there.
      return press.isDouble ? perform(isOnDrawing ? .zoomIn : .open) : nil
    case .release:
      defer { dragStart = nil }
      if let start = dragStart, start != press.point { drag(from: start, to: press.point) }
      return []
    case .wheelUp, .wheelDown:
      guard press.isControlHeld, isOnDrawing else { return nil }
      return perform(press.button == .wheelUp ? .zoomIn : .zoomOut)
    case .right: return nil
    }
  }

  private mutating func drag(from start: Point, to end: Point) {
    guard let canvas else { return }
    let scroll = canvas.scroll
    look.pan = Point(x: scroll.x - end.x + start.x, y: scroll.y - end.y + start.y)
    // What lies beyond the drawing is nowhere.
    look.pan = self.canvas?.scroll ?? look.pan
  }

  private mutating func click(_ press: MousePress, in menu: Menu) -> [Command] {
    var menu = menu
    switch press.button {
    case .wheelUp: if !menu.scroll(.up, extent(of: menu)) { menu.move(by: -1) }
    case .wheelDown: if !menu.scroll(.down, extent(of: menu)) { menu.move(by: 1) }
    case .release, .right: return []
    case .left:
      let (popup, screen) = place(menu, in: LabLayout(self))
      guard popup.area(in: screen, glyphs: glyphs).contains(press.point) else { return closeLayer() }
      guard let line = popup.line(at: press.point, in: screen, glyphs: glyphs) else { return [] }
      guard menu.visible.indices.contains(line), !menu.visible[line].isHeading else { return [] }
      menu.cursor = line
      layers[layers.count - 1] = .menu(menu)
      return choose(menu.selected)
    }
    layers[layers.count - 1] = .menu(menu)
    return []
  }
}
