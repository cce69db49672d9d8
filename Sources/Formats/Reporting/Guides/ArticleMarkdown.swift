import Text

/// Articles as pages for a repository: each with its design, and what the program says to it.
public enum ArticleMarkdown {
  /// Where a command's output belongs stands `…`, for whoever runs it and fills it in (`Scripts/check-docs`).
  public static func bytes(of article: Article) -> [UInt8] {
    var lines = prose(of: article, level: "#")
    lines += Article.all.filter { $0.host == article.code }.flatMap { prose(of: $0.withRemedies, level: "##") }
    guard !ArticleText.commands(for: article).isEmpty else { return Array(lines.joined(separator: "\n").utf8) }
    lines += ["## Try it", ""]
    let isPrinted = article.designWithoutPattern != nil
    if case .design(let text, _) = article.example, Article.isReadable(text), !isPrinted {
      lines += ["```yaml", text, "```", ""]
    }
    lines.append("```sh")
    for command in ArticleText.commands(for: article) {
      lines.append("$ \(command)")
      // Writing an example prints nothing.
      if !command.contains("--example") { lines.append("…") }
    }
    lines += ["```", ""]
    return Array(lines.joined(separator: "\n").utf8)
  }

  package static func prose(of article: Article, level: String) -> [String] {
    // A term is its meaning, which begins with the title. Its page leaves keys to docs/keys.md.
    let isTerm = article.kind == .term
    let lead = isTerm ? article.sections[0].text : article.title + "."
    var lines = ["\(level) \(article.code)", ""]
    lines += lead.capitalizedFirst.split(separator: "\n").flatMap { [String($0), ""] }
    for section in isTerm ? Array(article.sections.dropFirst()) : article.sectionsWithKeyUses {
      lines += ["\(level)# \(section.heading)", ""]
      if section.isVerbatim {
        lines += ["```\(section.language)", section.text, "```", ""]
      } else {
        let rows = section.text.split(separator: "\n").map(String.init)
        lines += (rows.count > 1 ? rows.map { "- \($0)" } : rows) + [""]
      }
    }
    return lines
  }

  /// Everything that can be looked up. Each example of an anomaly or a term has one page.
  public static func list() -> [UInt8] {
    var lines = ["# Codes and terms", "", "`headway explain WORD` prints the article on each of these.", ""]
    for kind in Article.Kind.allCases {
      let heading = kind.heading.lowercased()
      lines += ["## \(heading.capitalizedFirst)", "", "| | |", "|---|---|"]
      for article in Article.all where article.kind == kind {
        let hasPage = kind == .anomaly || kind == .term && !article.isInGlossary
        let code = hasPage ? "[\(article.code)](\(link(to: article)))" : "`\(article.code)`"
        lines.append("| \(code) | \(article.isInGlossary ? article.sections[0].text : article.title) |")
      }
      lines.append("")
    }
    return Array(lines.joined(separator: "\n").utf8)
  }

  /// `dead-letter-queue.md`, or `overload.md#backlog` for an article on the page of another.
  private static func link(to article: Article) -> String {
    func slug(_ code: String) -> String { code.lowercased().split(separator: " ").joined(separator: "-") }
    return article.host.map { "\(slug($0)).md#\(slug(article.code))" } ?? slug(article.code) + ".md"
  }
}
