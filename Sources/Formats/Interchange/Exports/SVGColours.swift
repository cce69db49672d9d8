import Screen

/// The colours of the pictures, for light and for dark pages. Each is told from its paper by at least 4.5 to 1, the
/// contrast that WCAG asks of text.
enum SVGColours {
  struct Ink {
    let light: String
    let dark: String
  }

  static let paper = Ink(light: "#ffffff", dark: "#0d1117")

  static func ink(of role: Style.Role) -> Ink {
    switch role {
    case .plain, .title, .rpc: Ink(light: "#1f2328", dark: "#e6edf3")
    case .muted: Ink(light: "#59636e", dark: "#9198a1")
    case .accent, .selection: Ink(light: "#0550ae", dark: "#58a6ff")
    case .good: Ink(light: "#116329", dark: "#3fb950")
    case .bad: Ink(light: "#b3202c", dark: "#ff7b72")
    case .warning: Ink(light: "#7d4e00", dark: "#d29922")
    case .queue: Ink(light: "#7d4e00", dark: "#d29922")
    case .topic: Ink(light: "#6e3ec4", dark: "#bc8cff")
    }
  }

  static func name(of role: Style.Role) -> String {
    switch role {
    case .plain: "plain"
    case .muted: "muted"
    case .accent: "accent"
    case .good: "good"
    case .bad: "bad"
    case .warning: "warning"
    case .rpc: "rpc"
    case .queue: "queue"
    case .topic: "topic"
    case .selection: "selection"
    case .title: "title"
    }
  }

  static func classes(of style: Style) -> String {
    var words = [style.isReversed ? "paper" : name(of: style.role)]
    if style.isBold { words.append("bold") }
    if style.isUnderlined { words.append("underlined") }
    return words.joined(separator: " ")
  }

  /// Lines take the colour of their class as `stroke`, texts and arrow heads as `fill`.
  static let sheet: String = {
    let plain = rules { $0.light }
    let dark = rules { $0.dark }.map { "  " + $0 }
    let common = [
      "text { font: 15px ui-monospace, 'DejaVu Sans Mono', Menlo, Consolas, monospace; white-space: pre }",
      ".bold { font-weight: 700 }", ".underlined { text-decoration: underline }",
      "path { fill: none; stroke-width: 1.5 }", "path.head { stroke-width: 1 }",
    ]
    return (common + plain + ["@media (prefers-color-scheme: dark) {"] + dark + ["}"]).joined(separator: "\n")
  }()

  private static func rules(_ shade: (Ink) -> String) -> [String] {
    let roles = Style.Role.allCases.flatMap { role in
      let (name, colour) = (name(of: role), shade(ink(of: role)))
      return [
        ".\(name) { fill: \(colour) }", "path.\(name) { fill: none; stroke: \(colour) }",
        "path.head.\(name) { fill: \(colour) }",
      ]
    }
    let ground = shade(paper)
    return roles + [
      ".paper { fill: \(ground) }", "path.paper { fill: none; stroke: \(ground) }",
      "path.head.hollow { fill: \(ground) }",
      // Keeps words legible where a line passes behind them.
      "text.over { stroke: \(ground); stroke-width: 5px; paint-order: stroke }",
    ]
  }
}
