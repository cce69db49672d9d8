import ProgressGraph
import Reporting

/// A copy of the design in Graphviz DOT, embedded in exports that cannot be imported from their shapes: SVGs and causal
/// graphs.
///
/// Viewers hide the copy, and `headway import` reads it. The extracted text keeps the export's line numbers.
enum EmbeddedDesign {
  private static let comment = "// headway design: "
  private static let (opening, closing) = ("<metadata id=\"headway-design\">", "</metadata>")

  static func dotComments(of graph: Graph) -> [String] { lines(of: graph).map { comment + $0 } }

  static func svgElement(of graph: Graph) -> String {
    opening + lines(of: graph).map { xml(String($0), isContent: true) }.joined(separator: "\n") + closing
  }

  static func source(inDot text: String) -> String? {
    let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
    guard lines.contains(where: { $0.hasPrefix(comment) }) else { return nil }
    return lines.map { $0.hasPrefix(comment) ? $0.dropFirst(comment.count) : "" }.joined(separator: "\n")
  }

  static func source(inSVG text: String) throws(ImportRefusal) -> String {
    var scanner = TextScanner(text)
    guard scanner.text(upTo: opening) != nil, case let line = scanner.line, let escaped = scanner.text(upTo: closing)
    else {
      throw ImportRefusal(
        line: 1, "this SVG has no embedded design: export it again with this version, or import its DOT or Mermaid")
    }
    return String(repeating: "\n", count: line - 1) + DotReader.decoded(escaped)
  }

  private static func lines(of graph: Graph) -> [Substring] {
    String(decoding: DotGraph.bytes(of: graph), as: UTF8.self).split(separator: "\n")
  }
}
