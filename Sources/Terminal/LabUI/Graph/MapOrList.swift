import GraphDrawing
import LabGraph
import Screen

/// Whether the main pane draws the design or lists it.
extension AppState {
  /// False where the list stands in for the drawing: by choice, or because the screen is small.
  var showsDrawing: Bool { !look.isList && size >= .narrow && !scene.isCramped && !lacksRoomForNumbers }

  /// On a small screen, numbers of an explanation that fit in no top border would float between the boxes.
  private var lacksRoomForNumbers: Bool {
    guard width < 100, look.zoom == nil, view == .run, let drawing, drawing.zoom == 1 else { return false }
    let boxes = explainedPath.compactMap(scene.box).filter(drawing.boxes.indices.contains)
    return boxes.contains { box in
      let numbers = 2 * boxes.count { $0 == box } - 1
      return drawing.title(of: box).count + numbers > drawing.room(of: box).width
    }
  }
}
