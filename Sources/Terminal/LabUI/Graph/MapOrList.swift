import LabGraph
import Screen

/// Whether the main pane draws the design or lists it.
extension AppState {
  /// False where the list stands in for the drawing: by choice, or because the screen is small.
  var showsDrawing: Bool { !look.isList && size >= .narrow && !scene.isCramped }
}
