public import Screen

/// A named choice of colours.
///
/// The first 16 colours of a terminal are whatever its user has chosen, and yellow, cyan and green among them are
/// illegible on white. The other 240 are fixed, so their contrast can be tested; they are used where they exist.
public enum Theme: String, CaseIterable, Sendable {
  /// The terminal's own text and ground, with colours that are legible on black and on white.
  case terminal
  case dark, light
  case highContrast = "high-contrast"
  case mono

  /// Numbers of colours; nil is the terminal's default.
  private struct Colours {
    var ground, text, title, muted: Int?
    var accent, good, bad, warning, queue, topic: Int?
  }

  /// - Parameter count: how many colours the terminal has.
  public func palette(colours count: Int) -> Palette {
    let colours = count >= 256 ? fixed : basic
    // With eight, a bright colour becomes its plain one.
    let number = { (colour: Int?) in colour.map { count < 16 ? $0 % 8 : $0 } }
    return Palette { role in
      let colour =
        switch role {
        case .plain, .rpc: colours.text
        case .title, .selection: colours.title ?? colours.text
        case .muted: colours.muted ?? colours.text
        case .accent: colours.accent
        case .good: colours.good
        case .bad: colours.bad
        case .warning: colours.warning
        case .queue: colours.queue
        case .topic: colours.topic
        }
      return Palette.Ink(number(colour), on: number(colours.ground))
    }
  }

  private var fixed: Colours {
    switch self {
    case .terminal: Colours(muted: 244, accent: 32, good: 28, bad: 197, warning: 166, queue: 136, topic: 134)
    case .dark:
      Colours(
        ground: 234, text: 252, title: 231, muted: 245, accent: 75, good: 114, bad: 203, warning: 215, queue: 180,
        topic: 176)
    case .light:
      Colours(
        ground: 231, text: 235, title: 16, muted: 242, accent: 25, good: 28, bad: 160, warning: 130, queue: 94,
        topic: 91)
    case .highContrast:
      Colours(ground: 16, text: 231, muted: 250, accent: 51, good: 46, bad: 210, warning: 226, queue: 222, topic: 213)
    case .mono: Colours()
    }
  }

  private var basic: Colours {
    switch self {
    case .terminal: Colours(accent: 12, bad: 1, warning: 5, topic: 5)
    case .dark: Colours(ground: 0, text: 7, title: 15, accent: 14, good: 10, bad: 9, warning: 11, queue: 11, topic: 13)
    case .light: Colours(ground: 15, text: 0, accent: 4, good: 4, bad: 1, warning: 5, queue: 4, topic: 5)
    case .highContrast:
      Colours(ground: 0, text: 15, muted: 7, accent: 14, good: 10, bad: 9, warning: 11, queue: 11, topic: 13)
    case .mono: Colours()
    }
  }
}
