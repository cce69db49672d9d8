import Documents
import GraphFile
import Primitives

/// Detects a file's format from its content, because piped input has no name.
extension DesignImport.Source {
  /// Detects the file's format, even for a malformed file where possible, so that its parser can report the error.
  public init?(recognising file: DesignImport.File) {
    let text = String(decoding: file.bytes.withoutByteOrderMark, as: UTF8.self)
    guard let source = Self.drawing(text) ?? Self.description(file, text) else { return nil }
    self = source
  }

  private static func drawing(_ text: String) -> Self? {
    let head = String(text.prefix(1 << 16))
    // Test for DOT first: both DOT and Mermaid can begin with `graph`, but only in DOT does a brace follow.
    if DotReader.isDrawing(head) { return .dot }
    return MermaidReader.isDrawing(head) ? .mermaid : nil
  }

  private static func description(_ file: DesignImport.File, _ text: String) -> Self? {
    let first = text.first { !$0.isWhitespace }
    // Test for AsyncAPI and Compose before Markdown, because their descriptions may contain Markdown diagrams.
    if let document = YamlDocument.readForeign(file.bytes, file: file.name).document {
      if document["asyncapi"] != nil { return .asyncapi }
      if document["services"].map({ $0.pairs != nil }) ?? (document["include"] != nil) { return .compose }
    }
    let traceKeys = ["traceId", "traceID", "resourceSpans", "batches"]
    if first == "{" || first == "[", traceKeys.contains(where: { text.contains("\"\($0)\"") }) { return .otlp }
    if !MarkdownBlock.mermaid(in: text).isEmpty { return .mermaid }
    if first == "<", text.contains("<svg") { return .svg }
    let lines = text.split(whereSeparator: \.isNewline)
    if lines.contains(where: { $0.hasPrefix("asyncapi:") }) { return .asyncapi }
    return lines.contains { $0.hasPrefix("services:") } ? .compose : nil
  }
}
