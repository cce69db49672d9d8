import Screen

/// The part of the screen that holds a lesson's text.
enum LessonPanel {
  /// Splits the space below the header into the panel and the lab.
  static func cut(from area: Rect) -> (panel: Rect, lab: Rect) {
    area.width >= 120 ? area.cut(left: 44) : area.cut(bottom: 0)
  }
}
