import Screen

/// What keys do in the gallery: the lab's own, as far as they have a meaning here, so that nobody learns two sets.
struct GalleryKey: Sendable {
  enum Move: Sendable {
    case rows(Int)
    case first, last, open, compare, create, search, help, mouse, redraw, suspend, close, interrupt, quitKeepingScreen
  }
  let action: Action
  let move: Move
  /// One or two words, for the key bar.
  let name: String
  /// At most 60 characters.
  let help: String

  private init(_ action: Action, _ move: Move, _ name: String, _ help: String) {
    self.action = action
    self.move = move
    self.name = name
    self.help = help
  }

  /// In the order of the key bar; of the help as well.
  static let all: [GalleryKey] = [
    GalleryKey(.open, .open, "open", "Open the selected lesson or design in the lab"),
    GalleryKey(.sideBySide, .compare, "compare", "Show the table of the designs of this folder"),
    GalleryKey(.whatIf, .create, "new design", "Start a design in a new file"),
    GalleryKey(.find, .search, "search", "Search by name, summary or concept, such as outbox"),
    GalleryKey(.help, .help, "help", "List the keys that work here; Enter runs one"),
    GalleryKey(.close, .close, "quit", "Clear the search, go back, then quit (Esc never quits)"),
    GalleryKey(.up, .rows(-1), "up", "Select the design above"),
    GalleryKey(.down, .rows(1), "down", "Select the design below"),
    GalleryKey(.pageUp, .rows(-10), "page up", "Ten designs up"),
    GalleryKey(.pageDown, .rows(10), "page down", "Ten designs down"),
    GalleryKey(.firstStep, .first, "first", "Select the first design"),
    GalleryKey(.tip, .last, "last", "Select the last design"),
    GalleryKey(.mouse, .mouse, "mouse", "Turn the mouse on or off"),
    GalleryKey(.redraw, .redraw, "redraw", "Draw the whole screen again"),
    GalleryKey(.suspend, .suspend, "suspend", "Suspend the program; resume it with fg"),
    GalleryKey(.quitNow, .interrupt, "quit now", "Quit at once"),
    GalleryKey(.quitKeepingScreen, .quitKeepingScreen, "quit, keep", "Quit and leave the last screen as text"),
  ]
}

extension GalleryState {
  /// The key bar: what works now, the most useful first.
  var hints: [KeyBar.Hint] {
    if prompt != nil { return [KeyBar.Hint(key: "Enter", name: "create"), KeyBar.Hint(key: "Esc", name: "cancel")] }
    if let help, !help.page.isEmpty {
      let space = help.space(in: Rect(x: 0, y: 0, width: width, height: height))
      let hasMore = help.passed < help.popup(glyphs: glyphs).extent(in: space, glyphs: glyphs).most
      return (hasMore ? [KeyBar.Hint(key: "Space", name: "more")] : []) + [KeyBar.Hint(key: "Esc", name: "close")]
    }
    if isSearching || help != nil {
      return [KeyBar.Hint(key: "Enter", name: help == nil ? "open" : "choose"), KeyBar.Hint(key: "Esc", name: "close")]
    }
    return shownKeys.map {
      KeyBar.Hint(key: keys.keyName(of: $0.action), name: $0.action == .close && !isAtDoor ? "back" : $0.name)
    }
  }

  private var shownKeys: [GalleryKey] {
    GalleryKey.all.prefix { $0.action != .up }.filter {
      keys.binding(of: $0.action)?.keys.isEmpty == false && (isAtDoor || selected != nil || $0.action != .open)
        && (selectedFolder?.table != nil || $0.action != .sideBySide)
        && (width >= 60 || $0.action != .whatIf && $0.action != .sideBySide)
    }
  }

  mutating func press(_ key: Key) -> [GalleryCommand] {
    if help != nil { return pressInHelp(key) }
    if isSearching { return pressInSearch(key) }
    if prompt != nil { return pressInPrompt(key) }
    guard let known = keys.action(for: key).flatMap({ action in GalleryKey.all.first { $0.action == action } }) else {
      notice = "\(key.name) does nothing here; \(keys.keyName(of: .help)) lists the keys"
      return []
    }
    // Escape never ends the program: it is also what a cut-off key sequence looks like.
    if key == .escape {
      goBack()
      return []
    }
    return perform(known.move)
  }

  private mutating func perform(_ move: GalleryKey.Move) -> [GalleryCommand] {
    switch move {
    case .rows(let rows): self.move(by: rows)
    case .first: self.move(by: -entries.count)
    case .last: self.move(by: entries.count)
    case .open: return open()
    case .compare: openTable()
    case .create: prompt = Prompt(.newDesign, text: "design.yaml")
    case .search: isSearching = true
    case .help: help = helpMenu()
    case .mouse:
      isMouseOn.toggle()
      notice = isMouseOn ? "mouse on" : "mouse off: the terminal selects text again"
      return [.setMouse(isMouseOn)]
    case .redraw: return [.redraw]
    case .suspend: return [.suspend]
    case .close:
      if isAtDoor { return [.quit(keepsScreen: false)] }
      goBack()
    case .interrupt: return [.interrupt]
    case .quitKeepingScreen: return [.quit(keepsScreen: true)]
    }
    return []
  }

  private mutating func open() -> [GalleryCommand] {
    switch choice?.effect {
    case .create: return perform(.create)
    case .list(let section):
      enter(section)
      return []
    case .open, nil: break
    }
    guard let selected else {
      notice = "nothing is selected"
      return []
    }
    if case .broken(let message) = entries[selected].content {
      notice = "\(entries[selected].title) cannot be opened: \(message)"
      return []
    }
    return [.open(selected)]
  }

  mutating func openTable() {
    guard let folder = selectedFolder, let table = folder.table else {
      notice = "this folder's README has no table; `headway compare FOLDER` makes one"
      return
    }
    help = Menu(title: "\(folder.name): \(folder.summary)", items: [Menu.Item(label: "close", effect: nil)])
    help?.page.add(rows: table.styledLines(width: width - 4, glyphs: glyphs))
  }

  private mutating func pressInSearch(_ key: Key) -> [GalleryCommand] {
    switch key {
    case .escape:
      isSearching = false
      search(for: "")
    case .enter:
      defer { isSearching = false }
      return open()
    case .up: move(by: -1)
    case .down: move(by: 1)
    case .pageUp: move(by: -10)
    case .pageDown: move(by: 10)
    case .backspace:
      if search.isEmpty { isSearching = false }
      search(for: String(search.dropLast()))
    case .character(let scalar): search(for: search + String(scalar))
    case .control("c"): return [.interrupt]
    case .control, .left, .right, .home, .end, .tab, .backTab, .delete, .function: break
    }
    return []
  }

  private mutating func pressInPrompt(_ key: Key) -> [GalleryCommand] {
    guard key == .enter || key == .escape || key == .control("c") else {
      prompt?.edit(key)
      return []
    }
    let name = prompt.take()?.text ?? ""
    return key == .control("c") ? [.interrupt] : key == .enter && !name.isEmpty ? [.create(name)] : []
  }

  // MARK: Help

  private func helpMenu() -> Menu {
    let items = GalleryKey.all.filter { $0.action != .help }.map { known in
      Menu.Item(
        key: known.action == .close ? nil : keys.binding(of: known.action)?.keys.first,
        keyName: keys.keyName(of: known.action), label: known.help, effect: .action(known.action))
    }
    return Menu(title: "Keys that work here", items: items)
  }

  private mutating func pressInHelp(_ key: Key) -> [GalleryCommand] {
    guard var menu = help else { return [] }
    let space = menu.space(in: Rect(x: 0, y: 0, width: width, height: height))
    let hasScrolled = menu.scroll(key, menu.popup(glyphs: glyphs).extent(in: space, glyphs: glyphs))
    switch hasScrolled ? .stay : menu.press(key) {
    case .stay:
      help = menu
      return []
    case .close, .carryOut:
      help = nil
      return []
    case .choose(let item):
      help = nil
      guard case .action(let action)? = item?.effect, let known = GalleryKey.all.first(where: { $0.action == action })
      else { return [] }
      return perform(known.move)
    }
  }

  // MARK: The mouse

  mutating func click(_ press: MousePress) -> [GalleryCommand] {
    guard help == nil, prompt == nil else { return [] }
    notice = ""
    switch press.button {
    case .wheelUp: move(by: -1)
    case .wheelDown: move(by: 1)
    case .right, .release: break
    case .left:
      let layout = GalleryLayout(self)
      if layout.keyBar.contains(press.point) { return clickHint(at: press.point.x, in: layout.keyBar.width) }
      let rows = GalleryRows(self, width: layout.list.width)
      guard let position = rows.entry(at: press.point, in: layout.list) else { return [] }
      let cursor = isAtDoor ? doorCursor : cursor
      // The second click on an entry opens it.
      if position == cursor { return open() }
      move(by: position - cursor)
    }
    return []
  }

  private mutating func clickHint(at column: Int, in width: Int) -> [GalleryCommand] {
    let placed = KeyBar(hints).placed(in: width, glyphs: glyphs)
    guard let position = placed.firstIndex(where: { $0.columns.contains(column) }), !isSearching else { return [] }
    return perform(shownKeys[position].move)
  }
}
