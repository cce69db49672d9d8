import Text

/// Articles as pages for a repository: each with its design, and what the program says to it.
public enum ArticleMarkdown {
  /// Where a command's output belongs stands `…`, for whoever runs it and fills it in (`Scripts/check-docs`).
  public static func bytes(of article: Article) -> [UInt8] {
    // A term is its meaning, which begins with the title. Its page leaves keys to docs/keys.md.
    let isTerm = article.kind == .term
    let title = isTerm ? article.sections[0].text : article.title + "."
    var lines = ["# \(article.code)", "", title.capitalizedFirst, ""]
    for section in isTerm ? Array(article.sections.dropFirst()) : article.sectionsWithKeyUses {
      lines += ["## \(section.heading)", ""]
      if section.isVerbatim {
        lines += ["```\(section.language)", section.text, "```", ""]
      } else {
        let rows = section.text.split(separator: "\n").map(String.init)
        lines += (rows.count > 1 ? rows.map { "- \($0)" } : rows) + [""]
      }
    }
    guard !ArticleText.commands(for: article).isEmpty else { return Array(lines.joined(separator: "\n").utf8) }
    lines += ["## Try it", ""]
    let isPrinted = isTerm && article.sections.contains(where: \.isVerbatim)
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

  /// Everything that can be looked up; anomalies and terms with an example have a page of their own.
  public static func list() -> [UInt8] {
    var lines = ["# Codes and terms", ""]
    for kind in Article.Kind.allCases {
      let heading = kind.heading.lowercased()
      lines += ["## \(heading.capitalizedFirst)", "", "| | |", "|---|---|"]
      for article in Article.all where article.kind == kind {
        let hasPage = kind == .anomaly || kind == .term && !article.isInGlossary
        let code = hasPage ? "[\(article.code)](\(fileName(of: article)))" : "`\(article.code)`"
        lines.append("| \(code) | \(article.isInGlossary ? article.sections[0].text : article.title) |")
      }
      lines.append("")
    }
    return Array(lines.joined(separator: "\n").utf8)
  }

  /// `dead-letter-queue.md`
  static func fileName(of article: Article) -> String {
    article.code.lowercased().split(separator: " ").joined(separator: "-") + ".md"
  }
}
