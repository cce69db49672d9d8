public import Screen

/// Arranges a diagram and places it in one go.
public func draw(_ diagram: Diagram, zoom: Int, glyphs: GlyphSet) -> Drawing {
  Drawing(Arrangement(diagram), zoom: zoom, glyphs: glyphs)
}

/// The drawing at the highest zoom at which every box is visible in this many cells; at `lowest` where none is, so
/// that the rest is reached by panning.
public func fit(_ arrangement: Arrangement, width: Int, height: Int, glyphs: GlyphSet, lowest: Int = 1) -> Drawing {
  arrangement.whole(in: (width, height), glyphs: glyphs, lowest: lowest)
    ?? arrangement.scrolled(zoom: lowest, glyphs: glyphs, (width, height))
}

extension Arrangement {
  /// The drawing at the highest zoom at which all of it fits; nil if it fits at none.
  public func whole(in space: (width: Int, height: Int), glyphs: GlyphSet, lowest: Int = 1) -> Drawing? {
    for zoom in stride(from: 3, through: lowest, by: -1) {
      if let drawing = fitted(zoom: zoom, glyphs: glyphs, space) { return drawing }
    }
    return nil
  }

  /// The drawing at this zoom that gives up least in order to fit. If none fits, a compact one to scroll through.
  public func drawing(zoom: Int, glyphs: GlyphSet, within space: (width: Int, height: Int)) -> Drawing {
    fitted(zoom: zoom, glyphs: glyphs, space) ?? scrolled(zoom: zoom, glyphs: glyphs, space)
  }

  /// What is tried at each zoom, in order.
  private static func savings(at zoom: Int) -> [Detail.Savings] {
    let turned: Detail.Savings = [.topDown, .unlabelled]
    let tight: [Detail.Savings] = [
      .unlabelled, [.unlabelled, .balanced], .flat, [.unlabelled, .flat], [.unlabelled, .flat, .balanced],
    ]
    return switch zoom {
    case ...0: [[]]
    case 1: [[]] + tight + [turned] + tight.filter { $0.contains(.unlabelled) }.map { $0.union(.cut) }
    case 2: [[], .balanced, .brief, [.brief, .balanced], turned]
    default: [[], .unlabelled, turned]
    }
  }

  private func fitted(zoom: Int, glyphs: GlyphSet, _ space: (width: Int, height: Int)) -> Drawing? {
    var detail = Detail(zoom: zoom, glyphs: glyphs)
    for savings in Self.savings(at: zoom) where balancedParts != nil || !savings.contains(.balanced) {
      (detail.savings, detail.space) = (savings, space)
      guard mayFit(detail) else { continue }
      let drawing = Drawing(self, detail)
      if drawing.fits(space) { return drawing }
      // Unconnected parts and detours of lines take rows of their own, which the columns must leave free.
      guard drawing.width <= space.width else { continue }
      detail.space?.height -= drawing.height - space.height
      if mayFit(detail), case let lower = Drawing(self, detail), lower.fits(space) { return lower }
    }
    return nil
  }

  /// Of the two directions, the one that leaves less beyond the space.
  fileprivate func scrolled(zoom: Int, glyphs: GlyphSet, _ space: (width: Int, height: Int)) -> Drawing {
    var detail = Detail(zoom: zoom, glyphs: glyphs)
    detail.space = space
    let isLarge = Part.isLarge(boxes: diagram.boxes.count)
    let tight: [Detail.Savings] = detail.zoom == 1 ? [.unlabelled, [.unlabelled, .flat]] : [[]]
    let choices = isLarge || detail.zoom == 0 ? [tight[tight.count - 1]] : tight + [[.topDown, .unlabelled]]
    let drawings = choices.map { savings in
      detail.savings = savings
      return Drawing(self, detail)
    }
    let areas = drawings.map { max($0.width, space.width) * max($0.height, space.height) }
    return drawings[areas.indices.min { areas[$0] < areas[$1] } ?? 0]
  }
}

extension Drawing {
  public func fits(_ space: (width: Int, height: Int)) -> Bool { width <= space.width && height <= space.height }
}
