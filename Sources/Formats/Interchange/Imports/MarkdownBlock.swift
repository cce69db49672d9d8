/// A fenced block of a Markdown page.
struct MarkdownBlock {
  /// The 1-based line of the opening fence.
  var line: Int
  var text = ""

  /// The Mermaid blocks of a page, including those in lists and quotes, but not those inside another fenced block.
  static func mermaid(in page: String) -> [MarkdownBlock] {
    var blocks: [MarkdownBlock] = []
    var open: (fence: Substring, isMermaid: Bool)?
    let lines = page.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
    for (number, whole) in lines.enumerated() {
      let line = whole.drop { $0.isWhitespace || $0 == ">" }
      let fence = line.prefix { $0 == line.first && "`~:".contains($0) }
      let rest = line.dropFirst(fence.count)
      if let current = open {
        if fence.hasPrefix(current.fence), rest.allSatisfy(\.isWhitespace) {
          open = nil
        } else if current.isMermaid {
          blocks[blocks.count - 1].text += line + "\n"
        }
      } else if fence.count >= 3, !rest.contains("`") {
        let isMermaid = NameWords(String(rest)).words.first == "mermaid"
        // Only `:::mermaid` (Azure DevOps) opens a block. Other `:::` fences are notes, which may contain a diagram.
        if isMermaid || fence.first != ":" { open = (fence, isMermaid) }
        if isMermaid { blocks.append(MarkdownBlock(line: number + 1)) }
      }
    }
    return blocks
  }
}
