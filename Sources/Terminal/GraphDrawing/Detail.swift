import Screen

/// What a zoom level shows of a box: 0 a dot, 1 its name and work, 2 its steps in short form, 3 its steps in full.
/// The level never changes which boxes and links there are.
///
/// From level 1 on, every box is a frame with its name in the top border.
struct Detail: Sendable {
  /// What a drawing gives up in order to fit.
  struct Savings: OptionSet, Sendable {
    let rawValue: Int

    /// Names are cut.
    static let cut = Savings(rawValue: 1)
    /// No labels on links. Timeouts and products are then written below their steps.
    static let unlabelled = Savings(rawValue: 2)
    /// Below a step, only its retries or a missing key. A small box is only wide enough for its effects.
    static let brief = Savings(rawValue: 4)
    /// Links also end at the rows of the borders, so that a box needs two rows.
    static let flat = Savings(rawValue: 8)
    /// Consumers of a topic move from a tall column to later ones.
    static let balanced = Savings(rawValue: 16)
    /// Columns become rows.
    static let topDown = Savings(rawValue: 32)
    /// The later columns continue below the earlier ones.
    static let wrapped = Savings(rawValue: 64)
  }

  /// The widths of a box, borders included.
  struct Widths: Sendable {
    /// With room for long states.
    var wished = 0
    /// With no text cut.
    var needed = 0
    var least = 0
  }

  let zoom: Int
  let glyphs: GlyphSet
  var savings: Savings = []
  /// At level 1, the most rows that a box gets for its work. With 0 it shows what its name and links leave room for.
  var workRows = 0
  /// The cells that the drawing should fit in; nil for no limit.
  var space: (width: Int, height: Int)?

  /// Levels outside 0...3 count as the nearest one.
  init(zoom: Int, glyphs: GlyphSet) {
    self.zoom = min(3, max(0, zoom))
    self.glyphs = glyphs
  }

  var isTopDown: Bool { savings.contains(.topDown) }
  /// The rows at the top and at the bottom of a box at which no link ends.
  var borderRows: Int { zoom == 0 || savings.contains(.flat) ? 0 : 1 }
  var rowsBetweenBoxes: Int { isTopDown || zoom > 0 ? 1 : 0 }
  var columnsBetweenParts: Int { 3 }
  /// The cells from the edge of a box to its text.
  var margin: Int { zoom == 3 ? 2 : 1 }
  /// The least cells between two columns.
  var leastGap: Int { zoom == 0 || isTopDown ? 2 : 3 }
  /// The most cells of a link's label; 0 shows none.
  var labelLimit: Int { zoom == 0 || savings.contains(.unlabelled) ? 0 : 24 }

  /// The rows of a box with this many lines of steps, borders included.
  func height(of box: Diagram.Box, lines: Int) -> Int {
    guard zoom > 0 else { return 1 }
    // A line of the story that happens at no step is often a fault, which needs a row of its own.
    if box.isNarrowed { return 2 + max(1, lines + (box.numbersWidth > 0 || isTopDown ? 1 : 0)) }
    let partitions = box.partitions > Self.mostPartitionRows ? 1 : box.partitions
    guard zoom > 1 else {
      if savings.contains(.flat) {
        // Only a box that directs several others grows, beside the column of those.
        let linked = min(workRows, box.steps.count { $0.hasLink && !$0.callsHiddenBox })
        return linked > 1 ? 2 + linked : 2
      }
      let own = max(lines - box.steps.count(where: \.callsHiddenBox), partitions)
      // The faults of a story need a row of their own.
      return 2 + max(1, min(workRows, own + (box.numbersWidth > 0 && own < 3 ? 1 : 0)))
    }
    if partitions > 1, !savings.contains(.brief) { return 2 + partitions }
    // The state has a row of its own where there is room, and where links leave through the bottom border.
    return 2 + max(1, lines + (zoom == 3 || isTopDown ? 1 : 0))
  }

  private static let mostPartitionRows = 4

  /// In cells. Anything longer is cut at every zoom.
  static let longestText = 48

  func widths(of box: Diagram.Box, lines: [BoxLine]) -> Widths {
    guard zoom > 0 else { return Widths(wished: 1, needed: 1, least: 1) }
    let heading = min(Self.longestText, width(box.heading))
    let title = (zoom == 1 ? min(Self.longestText, width(box.title)) : heading) + box.numbersWidth
    let longest = width(of: lines, in: box)
    var needed = zoom == 1 ? max(title, 5) : max(title, longest, width(box.caption ?? ""), Self.stateWidth)
    var least = savings.contains(.cut) ? min(needed, 7) : needed
    if box.isNarrowed {
      needed = max(title, longest, Self.stateWidth)
      least = needed
    } else if workRows > 0 {
      let isSaga = box.steps.contains(where: \.isUndoable)
      let essential = lines.filter { $0.effect != nil || $0.role != .step || $0.reservedWidth > 0 || isSaga }
      least = max(title, width(of: essential, in: box), box.numbersWidth > 0 ? Self.stateWidth : 6)
      needed = savings.contains(.brief) ? least : max(least, longest, Self.stateWidth)
    }
    // Four more cells let the top border hold the numbers of a story.
    let wished = max(needed, heading + 4, longest, zoom == 1 ? 12 : 18)
    return Widths(wished: wished + 2 * margin, needed: needed + 2 * margin, least: least + 2 * margin)
  }

  /// Enough for `restarted` and `work lost`.
  private static let stateWidth = 9

  private func width(of lines: [BoxLine], in box: Diagram.Box) -> Int {
    let widths = lines.map { line in
      if line.reservedWidth > 0 { return line.reservedWidth }
      if zoom == 1 && line.role != .step || line.role == .heading { return width(line.text) }
      // An effect keeps room for ` ×2`, and in a story for ` once`.
      let suffix = box.numbersWidth > 0 && box.steps[line.step].isGuarded ? 5 : 3
      return BoxLine.gutter + max(width(line.text), line.effect.map { width($0) + suffix } ?? 0)
    }
    return min(Self.longestText, widths.max() ?? 0)
  }

  func width(_ text: String) -> Int { TextWidth.of(text, glyphs: glyphs) }
}
