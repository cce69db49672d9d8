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

  /// A map in small boxes that still have room for their work; nil if none fits.
  ///
  /// - Parameter allowsFlat: true to try boxes of two rows last, which have their work in the bottom border.
  public func showingWork(in space: (width: Int, height: Int), glyphs: GlyphSet, allowsFlat: Bool = false) -> Drawing? {
    let flat: Detail.Savings = [.flat, .unlabelled]
    let shapes: [[Detail.Savings]] = [
      [[], .unlabelled, [.unlabelled, .balanced]], [.wrapped, [.wrapped, .unlabelled, .brief]],
      [[.topDown, .unlabelled]], allowsFlat ? [flat, flat.union(.balanced), flat.union([.wrapped, .brief])] : [],
    ]
    var detail = Detail(zoom: 1, glyphs: glyphs)
    for choices in shapes {
      for rows in [6, 4, 3, 2, 1] {
        detail.workRows = rows
        if let drawing = fitted(detail, trying: choices, space) { return drawing }
      }
    }
    return nil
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
    let isMap = diagram.boxes.contains { !$0.steps.isEmpty }
    if isMap, zoom == 1, let drawing = showingWork(in: space, glyphs: glyphs, allowsFlat: true) { return drawing }
    let wrapped: [Detail.Savings] = isMap && zoom == 2 ? [.wrapped, [.wrapped, .brief]] : []
    return fitted(Detail(zoom: zoom, glyphs: glyphs), trying: Self.savings(at: zoom) + wrapped, space)
  }

  private func fitted(_ base: Detail, trying choices: [Detail.Savings], _ space: (width: Int, height: Int)) -> Drawing?
  {
    var detail = base
    for savings in choices where balancedParts != nil || !savings.contains(.balanced) {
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
    // The boxes of a story stay readable, even if that takes more scrolling.
    if detail.zoom == 1, diagram.boxes.contains(where: { $0.numbersWidth > 0 || $0.isNarrowed }) { detail.workRows = 1 }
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
