import Screen

/// What a menu does with keys, and how it looks, wherever it is open.
extension Key {
  /// True for a key that never reaches the keys of a menu's lines.
  var isTakenByMenus: Bool {
    switch self {
    case .escape, .enter, .up, .down, .pageUp, .pageDown, .home, .end: true
    case .character, .control, .left, .right, .tab, .backTab, .delete, .backspace, .function: false
    }
  }
}

extension Menu {
  enum Answer {
    case stay, close
    /// Nil where no line is selected.
    case choose(Item?)
    /// Something else with the selected line.
    case carryOut(Effect)
  }

  mutating func press(_ key: Key) -> Answer {
    if isEditDialog, filter?.isEmpty != false, case .character(let scalar) = key {
      if let item = items.first(where: { $0.key == key }) { return .choose(item) }
      let isMenuKey =
        "jkq".unicodeScalars.contains(scalar) && !items.contains { $0.label.unicodeScalars.first == scalar }
      if scalar.properties.isAlphabetic, !isMenuKey { filter = "" }
    }
    switch key {
    case .escape: return .close
    case .enter: return .choose(selected)
    case .up: move(by: -1)
    case .down: move(by: 1)
    case .pageUp: move(by: -10)
    case .pageDown: move(by: 10)
    case .home: move(by: -items.count)
    case .end: move(by: items.count)
    case .backspace where filter != nil: narrow(to: String(filter?.dropLast() ?? ""))
    case .character(let scalar) where filter != nil: narrow(to: (filter ?? "") + String(scalar))
    case .character, .control, .left, .right, .tab, .backTab, .delete, .backspace, .function:
      if let verb = selected?.verbs.first(where: { $0.key == key }) { return .carryOut(verb.effect) }
      if let item = (items + hiddenItems).first(where: { $0.key == key }) { return .choose(item) }
      // `q` closes, unless it is the key of a line.
      if key == .character("q") { return .close }
      if key == .character("k") { move(by: -1) }
      if key == .character("j") { move(by: 1) }
    }
    return .stay
  }

  /// Moves through the page, as one goes on reading: first to its end, then through the lines below it.
  ///
  /// - Parameter extent: of the page (`PopupMenu.extent`).
  /// - Returns: false where the key means something else.
  mutating func scroll(_ key: Key, _ extent: (seen: Int, most: Int)) -> Bool {
    passed = min(passed, extent.most)
    let rows =
      switch key {
      case .down, .character("j"): cursor == 0 ? 1 : 0
      case .up, .character("k"): cursor == 0 ? -1 : 0
      case .pageDown, .character(" "): max(1, extent.seen - 1)
      case .pageUp: -max(1, extent.seen - 1)
      case .character, .control, .left, .right, .home, .end, .enter, .escape, .tab, .backTab, .backspace, .delete,
        .function:
        0
      }
    let target = min(max(0, passed + rows), extent.most)
    defer { passed = target }
    return target != passed
  }

  mutating func narrow(to text: String) {
    filter = text
    cursor = 0
  }

  /// The box as it lies on the screen: what the mouse needs as well.
  func popup(glyphs: GlyphSet) -> PopupMenu {
    var visible = visible
    // While a filter is being typed, a digit is part of it.
    for position in visible.indices where isEditDialog && filter?.isEmpty == false { visible[position].keyName = "" }
    let widest = visible.map { TextWidth.of($0.keyName, glyphs: glyphs) }.max() ?? 0
    let lines = visible.map { item in
      if item.isHeading { return StyledLine(item.label, item.style) }
      let isOpen = item.refusal == nil
      let space = widest - TextWidth.of(item.keyName, glyphs: glyphs) + 2
      var line = StyledLine(item.keyName, isOpen ? Style(.accent, bold: true) : Style(.muted, dim: true))
      line.append(String(repeating: " ", count: space))
      // Advice and remedies quote names as Markdown does, which a menu cannot render.
      line.append(item.label.replacing("`", with: "'"), isOpen ? item.style : Style(.muted, dim: true))
      if let refusal = item.refusal { line.append("  (\(refusal))", Style(.muted, dim: true)) }
      return line
    }
    var popup = PopupMenu(
      title: filter.map { "\(title): \($0)_" } ?? title,
      lines: lines.isEmpty ? [StyledLine("no match", Style(.muted))] : lines, cursor: cursor,
      footer: visible.indices.contains(cursor) ? visible[cursor].detail : "")
    (popup.page, popup.passed, popup.hasColumns) = (page, passed, hasColumns)
    return popup
  }

  /// Where it may lie. What is read stays above the keys and the line that an answer is typed in, and above the task
  /// where there is room.
  func space(in screen: Rect) -> Rect {
    page.isEmpty || screen.height < 6 ? screen : screen.cut(bottom: screen.height < 16 ? 2 : 3).1
  }

  func draw(into grid: inout Grid, glyphs: GlyphSet) {
    popup(glyphs: glyphs).draw(into: &grid, in: space(in: grid.bounds), glyphs: glyphs)
  }
}

extension AppState {
  /// A menu's box, and the space that it is placed in.
  func place(_ menu: Menu, in layout: LabLayout) -> (popup: PopupMenu, space: Rect) {
    var popup = menu.popup(glyphs: glyphs)
    guard size > .tiny, let area = layout.area(of: menu) else {
      return (popup, space(besideLessonFor: menu, in: layout))
    }
    popup.isDocked = true
    // The story pane has the room for it.
    if menu.placement == .runs { popup.footer = "" }
    return (popup, area)
  }
}
