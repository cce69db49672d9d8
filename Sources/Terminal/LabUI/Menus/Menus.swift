import ProgressGraph
import Screen
import Text

/// The menus that are made from the state, all but the one of faults.
extension AppState {
  /// What people want, each with the actions that they need most. The palette has all others.
  private static let purposes: [(title: String, actions: [Action])] = [
    ("Move", [.playPause, .stepForward, .stepBack, .nextNotable, .previousNotable, .nextChange, .firstStep, .tip]),
    ("Break", [.faultMenu, .crashNow, .faultList, .decide, .undo]),
    ("Understand", [.lesson, .explain, .check, .nextView, .sideBySide, .focusProgress, .focusLog, .find]),
    ("Change and share", [.whatIf, .compareEdge, .editSource, .export, .copy]),
    ("Program", [.nextPane, .enlargePane, .palette, .close]),
  ]

  /// What works now, by purpose and in columns. Enter or the key itself runs it.
  func help() -> Menu {
    let now = hints.filter { $0.action != .help }
    let first = now.compactMap { action, hint -> Menu.Item? in
      var line = keys.binding(of: action).map(item)
      if line?.detail != hint.name { line?.label = hint.name.capitalizedFirst }
      line?.detail = hint.name
      return line
    }
    let others = Self.purposes.flatMap { title, actions -> [Menu.Item] in
      let working = actions.filter { refusal(of: $0) == nil && !now.map(\.action).contains($0) }.compactMap(
        keys.binding
      ).map(item)
      return working.isEmpty ? [] : [.heading(title)] + working
    }
    let items = [.heading("Now")] + first + [.heading("Marks")] + (logMarkLegend ?? markLegend) + others
    var menu = Menu(title: "Keys that work now; \(keys.keyName(of: .palette)) has more", items: items, cursor: 1)
    menu.hiddenItems = keys.bindings.filter { $0.action != .help && refusal(of: $0.action) == nil }.map(item)
    menu.hasColumns = true
    // The border and the footer take four cells each way.
    func layout(of menu: Menu) -> (columns: Int, fits: Bool) {
      let list = ColumnList(menu.popup(glyphs: glyphs).lines, cursor: nil, glyphs: glyphs)
      return (list.columns(in: width - 4), list.size(within: width - 4, height - 4).height <= height - 4)
    }
    guard !layout(of: menu).fits else { return menu }
    // Where the sentences do not fit, the names do, and the footer has the sentence of the selected line.
    var short = menu
    for position in items.indices where !items[position].isHeading {
      (short.items[position].label, short.items[position].detail) = (items[position].detail, items[position].label)
    }
    menu.hasColumns = false
    return layout(of: short).columns > 1 ? short : menu
  }

  /// Every command, the last ones first, those that do not work now with the reason.
  func palette() -> Menu {
    let last = recent.compactMap { keys.binding(of: $0) }
    let rest = keys.bindings.filter { !recent.contains($0.action) }
    return Menu(title: "Commands", items: (last + rest).filter { $0.action != .palette }.map(item), filter: "")
  }

  private func item(for binding: Binding) -> Menu.Item {
    // The key that closes closes the menu; only Enter on its line ends the program from here.
    Menu.Item(
      key: binding.action == .close ? nil : binding.keys.first, keyName: binding.keys.first?.name ?? "",
      label: binding.help, detail: binding.name,
      effect: .action(binding.action), refusal: refusal(of: binding.action))
  }
}
