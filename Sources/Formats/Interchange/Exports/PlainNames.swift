import GraphDrawing

/// Identifiers that Mermaid and DOT both take without quotes, one for each box and in its order: the name itself where
/// that is a plain word, else a number.
struct PlainNames {
  private(set) var ids: [String] = []

  init(_ diagram: Diagram) { self.init(diagram.boxes.map(\.title)) }

  init(_ titles: [String]) {
    var taken: Set<String> = []
    for (position, title) in titles.enumerated() {
      let word = String(title.map { $0 == "-" ? "_" : $0 })
      let isFree = Self.isPlain(word) && taken.insert(word).inserted
      ids.append(isFree ? word : "_\(position + 1)")
    }
  }

  /// Begins with a letter, which the numbered ones do not, and means nothing in either language.
  private static func isPlain(_ word: String) -> Bool {
    guard let first = word.utf8.first, isLetter(first), word.utf8.count <= 60 else { return false }
    return word.utf8.allSatisfy { isLetter($0) || ("0"..."9").contains(Unicode.Scalar($0)) || $0 == UInt8(ascii: "_") }
      && !reserved.contains(word.lowercased())
  }

  private static func isLetter(_ byte: UInt8) -> Bool {
    ("a"..."z").contains(Unicode.Scalar(byte)) || ("A"..."Z").contains(Unicode.Scalar(byte))
  }

  private static let reserved: Set<String> = [
    "node", "edge", "graph", "digraph", "subgraph", "strict", "flowchart", "end", "style", "linkstyle", "classdef",
    "class", "click", "call", "href", "default", "direction", "tb", "td", "bt", "rl", "lr", "constructor", "prototype",
    "loop", "alt", "else", "opt", "par", "and", "critical", "option", "break", "rect", "note", "over", "left", "right",
    "as", "participant", "actor", "create", "destroy", "activate", "deactivate", "autonumber", "title", "box", "link",
    "links", "properties", "details", "of",
  ]
}
