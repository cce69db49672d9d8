extension String {
  /// A pasted text as one line: what steers a terminal is left out, and lines are joined.
  var asOneLine: String {
    let words = split { $0.isWhitespace }
    return words.joined(separator: " ").unicodeScalars.reduce(into: "") { line, scalar in
      if scalar.properties.generalCategory != .control { line.unicodeScalars.append(scalar) }
    }
  }
}

extension AppState {
  /// Text goes where text is typed. Anywhere else its letters would be commands that nobody gave.
  mutating func paste(_ text: String) {
    let line = text.asOneLine
    switch layers.last {
    case .prompt(var prompt):
      prompt.insert(line)
      replace(prompt)
    case .menu(var menu) where menu.filter != nil:
      menu.narrow(to: (menu.filter ?? "") + line)
      layers[layers.count - 1] = .menu(menu)
    case .menu, .decision, nil: notice = "the pasted text was ignored: no input field is open"
    }
  }
}
