import Foundation
import Testing

/// Every page and heading that code, a script or another page points to exists.
@Suite struct CitationTests {
  @Test func `what is cited exists`() throws {
    // The tidy tests make up pages for their examples.
    let files = try ProjectFiles.all().filter { $0.target != "TidyTests" }
    let broken = try Self.broken(in: files, exists: ProjectFiles.exists)
    #expect(broken == [])
  }

  @Test func `missing pages and headings are found`() throws {
    let files = [
      ProjectFile(path: "docs/a.md", text: "## 1. One, `two`\n```\n# Code [x](x.md)\n```\n[a](#code)"),
      ProjectFile(path: "docs/b/c.md", text: "[a](../a.md#1-one-two) [b](a.md) [c](https://example.com/docs/x.md)"),
      ProjectFile(path: "A.swift", text: "// docs/a.md#1-one-two, docs/a.md#three.\n// `docs/d.md`"),
      ProjectFile(path: "Scripts/a", text: "cat $root/docs/e.txt"),
    ]
    let expected = [
      "docs/a.md: docs/a.md#code", "docs/b/c.md: docs/b/a.md", "A.swift: docs/a.md#three", "A.swift: docs/d.md",
      "Scripts/a: docs/e.txt",
    ]
    #expect(try Self.broken(in: files, exists: files.map(\.path).contains) == expected)
  }

  private static func broken(in files: [ProjectFile], exists: (String) -> Bool) throws -> [String] {
    func resolves(_ citation: String) -> Bool {
      let parts = citation.components(separatedBy: "#")
      guard parts.count > 1 else { return exists(citation) }
      return files.first { $0.path == parts[0] }.map(anchors)?.contains(parts[1]) ?? false
    }
    return try files.flatMap { file in
      try (paths(in: file) + links(in: file)).filter { !resolves($0) }.map { "\(file.path): \($0)" }
    }
  }

  private static func paths(in file: ProjectFile) throws -> [String] {
    // These cite the documentation in other projects' repositories.
    if ["articles/products.md", "articles/engines.md", "real-systems", "Fixtures/reports/"].contains(
      where: file.path.contains)
    {
      return []
    }
    return try matches(of: #"(?:(?<![\w/-])|(?<=root/))docs/[\w/-]+\.(?:md|txt|steps)(?:#[\w-]+)?"#, in: file.text)
  }

  /// Markdown's relative links, as paths from the project's root. A golden report is no page.
  private static func links(in file: ProjectFile) throws -> [String] {
    guard file.path.hasSuffix(".md"), !file.path.contains("/Golden") else { return [] }
    return try matches(of: #"(?<=\]\()[^):\s]+(?=\))"#, in: prose(of: file).joined(separator: "\n")).map { link in
      if link.hasPrefix("#") { return file.path + link }
      var path = file.path.split(separator: "/").dropLast()
      for part in link.split(separator: "/") {
        if part == "..", !path.isEmpty { path.removeLast() } else { path.append(part) }
      }
      return path.joined(separator: "/")
    }
  }

  /// As GitHub derives them from headings.
  private static func anchors(of page: ProjectFile) -> [String] {
    prose(of: page).filter { $0.hasPrefix("#") }.map { heading in
      heading.drop { "# ".contains($0) }.lowercased().replacing(" ", with: "-")
        .filter { $0.isLetter || $0.isNumber || "-_".contains($0) }
    }
  }

  private static func prose(of page: ProjectFile) -> [String] {
    var isFenced = false
    return page.lines.filter { line in
      if line.hasPrefix("```") { isFenced.toggle() }
      return !isFenced
    }
  }

  private static func matches(of pattern: String, in text: String) throws -> [String] {
    try NSRegularExpression(pattern: pattern).matches(in: text, range: NSRange(text.startIndex..., in: text))
      .compactMap { Range($0.range, in: text) }.map { String(text[$0]) }
  }
}
