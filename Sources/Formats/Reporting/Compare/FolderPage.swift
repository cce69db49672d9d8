/// What the README of a folder of designs says about them.
package struct FolderPage: Sendable {
  private let lines: [Substring]

  package init(_ text: String) { lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) }

  /// The first paragraph.
  package var summary: String {
    lines.drop { $0.isEmpty || $0.hasPrefix("#") }.prefix { !$0.isEmpty }.joined(separator: " ")
  }

  /// The list items that begin with a link, each with the file or folder in this folder that it leads to.
  package var links: [(text: String, name: String)] {
    lines.filter { $0.hasPrefix("- [") }.compactMap { line in
      let parts = line.dropFirst(3).split(separator: "](", maxSplits: 1)
      return parts.count == 2 ? (String(parts[0]), String(parts[1].prefix { $0 != ")" && $0 != "/" })) : nil
    }
  }

  /// Puts first what the page lists, in its order.
  package func ordered<Element>(_ elements: [Element], by name: (Element) -> String) -> [Element] {
    let names = links.map(\.name)
    let ranks = elements.map { names.firstIndex(of: name($0)) ?? names.count }
    return elements.indices.sorted { (ranks[$0], $0) < (ranks[$1], $1) }.map { elements[$0] }
  }

  /// The table of `headway compare --format markdown`, whose first heading is empty.
  package var table: FactTable? {
    let rows = lines.drop { !$0.hasPrefix("|  | ") }.prefix { $0.hasPrefix("|") }.filter { $0.hasPrefix("| ") }.map {
      line in
      line.dropFirst(2).dropLast(2).split(separator: " | ", omittingEmptySubsequences: false).map {
        String($0.filter { $0 != "\\" })
      }
    }
    guard let headings = rows.first, headings.count > 1, rows.allSatisfy({ $0.count == headings.count }) else {
      return nil
    }
    return FactTable(
      headings: Array(headings.dropFirst()),
      rows: rows.dropFirst().map { FactTable.Row($0[0], $0.dropFirst().map { FactTable.Cell($0) }) })
  }
}
