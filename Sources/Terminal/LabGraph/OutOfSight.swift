import GraphDrawing
package import Screen

/// Counts the boxes beyond each edge of a pane, so that nothing broken is hidden in silence.
package enum OutOfSight {
  /// `6 more, 1 broken`.
  package static func note(count: Int, broken: Int) -> StyledLine.Piece {
    guard broken > 0 else { return .init("\(count) more", Style(.accent)) }
    return .init("\(count) more, \(broken) broken", Style(.bad, bold: true))
  }

  /// One note with an arrow for each edge beyond which the name of a box lies.
  static func notes(of drawing: Drawing, on canvas: GraphCanvas, isBroken: (Int) -> Bool) -> StyledLine {
    let (view, glyphs) = (canvas.viewport, drawing.glyphs)
    let arrows = [glyphs.leftArrow, glyphs.upArrow, glyphs.downArrow, glyphs.rightArrow]
    var counts = Array(repeating: (all: 0, broken: 0), count: arrows.count)
    for (box, rect) in drawing.boxes.enumerated() {
      let cell = canvas.cell(of: drawing.titlePlace(in: rect))
      guard
        let side = [cell.x < view.x, cell.y < view.y, cell.y >= view.maxY, cell.x >= view.maxX].firstIndex(of: true)
      else { continue }
      counts[side].all += 1
      if isBroken(box) { counts[side].broken += 1 }
    }
    var line = StyledLine()
    for (arrow, count) in zip(arrows, counts) where count.all > 0 {
      let note = note(count: count.all, broken: count.broken)
      line.append(" \(arrow) \(note.text) ", note.style)
    }
    return line
  }
}
