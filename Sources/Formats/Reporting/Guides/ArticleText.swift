import Text

/// Articles for people: one whole, or the list of all.
public enum ArticleText {
  /// What the example is called in the commands that use it.
  static let file = "try.yaml"

  public static func bytes(of article: Article, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    text.add(article.code, .strong)
    text.line("  \(article.title)")
    for section in article.sectionsWithKeyUses {
      text.line()
      text.line(section.heading.uppercased(), .accent)
      if section.isVerbatim {
        for line in section.text.split(separator: "\n", omittingEmptySubsequences: false) {
          text.line("  " + printable(String(line), style.glyphs))
        }
      } else {
        for line in section.text.split(separator: "\n") { text.paragraph(String(line), indent: 2) }
      }
    }
    if article.keyUses.contains(where: { $0.contains("(docs/") }) {
      text.line()
      text.line("headway --help says where docs/ is installed.", .muted)
    }
    guard !commands(for: article).isEmpty else { return text.bytes }
    text.line()
    text.line("TRY IT", .accent)
    for command in commands(for: article) { text.line("  \(command)") }
    return text.bytes
  }

  /// What somebody can type to see it happen.
  static func commands(for article: Article) -> [String] {
    switch article.example {
    case .commands(let commands): return commands
    case .design(_, let then):
      let rest = then.dropFirst().map { " " + quoted($0) }.joined()
      return ["headway explain \(quoted(article.code)) --example \(file)", "headway \(then[0]) \(file)\(rest)"]
    }
  }

  /// Everything that can be looked up, one a line.
  public static func list(style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    for kind in Article.Kind.allCases {
      let articles = Article.all.filter { $0.kind == kind }
      let width = widest(articles.map(\.code))
      text.line(kind.heading, .accent)
      for article in articles {
        text.add(article.code, indent: 2, padded: width + 2, .strong)
        text.line(clipped(article.title, to: style.width - width - 4))
      }
      text.line()
    }
    text.line("headway explain CODE tells more, with an example to run.", .muted)
    text.line("It also knows every other key of the graph file.", .muted)
    return text.bytes
  }
}
