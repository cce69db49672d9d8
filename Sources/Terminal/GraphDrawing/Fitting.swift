public import Screen

/// Arranges a diagram and places it in one go.
public func draw(_ diagram: Diagram, zoom: Int, glyphs: GlyphSet) -> Drawing {
  Drawing(Arrangement(diagram), zoom: zoom, glyphs: glyphs)
}

/// The drawing at the highest zoom at which every box is visible in this many cells; at `lowest` where none is, so
/// that the rest is reached by panning.
public func fit(
  _ arrangement: Arrangement, width: Int, height: Int, glyphs: GlyphSet, lowest: Int = 1, room: BoxRoom = BoxRoom()
) -> Drawing {
  for zoom in stride(from: 3, through: lowest, by: -1) {
    if let drawing = arrangement.fitted(Detail(zoom: zoom, glyphs: glyphs, room: room), (width, height)) {
      return drawing
    }
  }
  return Drawing(arrangement, Detail(zoom: lowest, glyphs: glyphs, room: room))
}

extension Arrangement {
  /// The drawing at this zoom that gives up what it can do without, if it then fits: first the length of labels and
  /// the space between boxes, then that all columns are side by side. What does not fit even so gives up nothing.
  public func drawing(zoom: Int, glyphs: GlyphSet, within space: (width: Int, height: Int), room: BoxRoom = BoxRoom())
    -> Drawing
  {
    let detail = Detail(zoom: zoom, glyphs: glyphs, room: room)
    return fitted(detail, space) ?? Drawing(self, detail)
  }

  fileprivate func fitted(_ detail: Detail, _ space: (width: Int, height: Int)) -> Drawing? {
    let roomy = squeezed(detail, space)
    guard roomy == nil, detail.room != BoxRoom() else { return roomy }
    return squeezed(Detail(zoom: detail.zoom, glyphs: detail.glyphs), space)
  }

  private func squeezed(_ detail: Detail, _ space: (width: Int, height: Int)) -> Drawing? {
    var detail = detail
    let airy = Outline(self, detail)
    detail.isLow = true
    let low = Outline(self, detail)
    for widest in [nil, space.width] {
      for (isNarrow, isLow) in [(false, false), (true, false), (false, true), (true, true)] {
        guard (isLow ? low : airy).mayFit(space, isCut: widest != nil) else { continue }
        (detail.widest, detail.isNarrow, detail.isLow) = (widest, isNarrow, isLow)
        let drawing = Drawing(self, detail)
        guard drawing.width <= space.width, drawing.height <= space.height else { continue }
        guard widest == nil, detail.zoom >= 2, detail.room.link > 0 else { return drawing }
        detail.leastLabel = detail.room.link
        let longer = Drawing(self, detail)
        return longer.width <= space.width && longer.height <= space.height ? longer : drawing
      }
    }
    return nil
  }
}
