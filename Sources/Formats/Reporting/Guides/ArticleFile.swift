import GraphFile

/// Reads the articles of one Markdown file (docs/contributing.md#articles).
struct ArticleFile {
  private(set) var articles: [Article] = []
  private let kind: Article.Kind
  /// Of the section that the next block begins; nil once that section has begun.
  private var heading: String?
  private var design: String?

  /// - Parameter lead: the heading of the paragraph that follows a title.
  init(_ text: String, kind: Article.Kind, lead: String) {
    self.kind = kind
    var lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map(Substring.init)[
      ...]
    while let line = lines.popFirst() {
      if line.hasPrefix("```") {
        let block = lines.prefix { $0 != "```" }.map(String.init)
        lines = lines.dropFirst(block.count + 1)
        if line == "```sh" { add(commands: block) } else { add(design: block.joined(separator: "\n")) }
      } else if line.hasPrefix("# ") {
        let code = line.dropFirst(2).prefix { $0 != ":" }
        articles.append(Article(code: String(code), title: String(line[code.endIndex...].dropFirst(2)), kind: kind))
        heading = lead
        design = nil
      } else if line.hasPrefix("## ") {
        heading = String(line.dropFirst(3))
      } else if line.hasPrefix("Example: ") {
        articles[last].host = String(line.dropFirst("Example: ".count))
      } else if !line.isEmpty {
        add(paragraph: String(line.hasPrefix("- ") ? line.dropFirst(2) : line))
      }
    }
  }

  private var last: Int { articles.count - 1 }

  private mutating func add(paragraph: String) {
    if let heading = heading.take() {
      articles[last].sections.append(Article.Section(heading: heading, text: paragraph))
    } else {
      articles[last].sections[articles[last].sections.count - 1].text += "\n" + paragraph
    }
  }

  private mutating func add(design text: String) {
    design = text
    guard let heading = heading.take() else { return }
    articles[last].sections.append(Article.Section(heading: heading, text: text, isVerbatim: true))
  }

  private mutating func add(commands: [String]) {
    guard let design = design ?? DiagnosticCode(rawValue: articles[last].code)?.generatedExample else {
      articles[last].example = .commands(commands)
      return
    }
    let words = commands[0].split(separator: "'", omittingEmptySubsequences: false).enumerated().flatMap {
      $0.offset.isMultiple(of: 2) ? $0.element.split(separator: " ") : [$0.element]
    }
    articles[last].example = .design(
      text: design, then: words.dropFirst().map(String.init).filter { $0 != ArticleText.file })
  }
}
