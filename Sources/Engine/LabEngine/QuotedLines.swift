package import GraphFile
import Infrastructure
import Results

/// The lines that diagnostics quote, each held once: ten thousand mistakes may lie in one line of four megabytes.
package struct QuotedLines {
  let source: SourceText
  private var texts: [Int: String] = [:]
  /// The first line of each `*.tfvars` file that may open a block comment or a heredoc.
  private var firstBlocks: [String: Int] = [:]

  package init(source: SourceText) { self.source = source }

  package mutating func span(_ span: SourceSpan) -> SourceSpan {
    let text = texts[span.line] ?? quotable(span.line)
    texts[span.line] = text
    let (file, line) = source.origin(ofLine: span.line)
    var quoted = SourceSpan(
      line: line, column: span.column, endLine: line + span.endLine - span.line, endColumn: span.endColumn, text: text)
    quoted.file = file == source.file ? nil : file
    quoted.code = source.citations.location(of: span, in: source.line(span.line))
    return quoted
  }

  /// A reader's diagnostic with all its spans as a report holds them.
  package mutating func quote(_ diagnostic: Diagnostic) -> Diagnostic {
    var quoted = diagnostic
    quoted.span = span(diagnostic.span)
    quoted.related = diagnostic.related.map { .init(span: span($0.span), message: $0.message) }
    return quoted
  }

  /// What a report may show of a line. Reports go into job logs, and files of variables often have secrets.
  private mutating func quotable(_ number: Int) -> String {
    let part = source.part(withLine: number)
    guard !source.unquoted.contains(part?.name ?? "") else { return "" }
    let (text, name) = (source.line(number), part?.name ?? source.file)
    // A plan is one line of megabytes, which tells nobody anything and would be copied with each finding.
    if text.utf8.count > 10_000 && part != nil || name.hasSuffix(".tfvars.json") { return "" }
    guard name.hasSuffix(".tfvars") else { return text }
    let code = String(decoding: text.utf8.prefix { !"#/".utf8.contains($0) }, as: UTF8.self)
    guard !code.utf8.contains(UInt8(ascii: "\"")), number <= firstBlock(of: name, from: part?.firstLine ?? 1) else {
      return ""
    }
    return String(code.reversed().drop(while: \.isWhitespace).reversed())
  }

  /// The file may be malformed, so its blocks are taken to last to its end.
  private mutating func firstBlock(of name: String, from start: Int) -> Int {
    let first =
      firstBlocks[name] ?? stride(from: start, through: source.lineCount, by: 1).first { number in
        let line = source.line(number).utf8
        return source.part(withLine: number)?.name ?? name != name || line.contains("/*".utf8)
          || line.contains("<<".utf8)
      } ?? .max
    firstBlocks[name] = first
    return first
  }
}

extension SourceSpan {
  package init(_ span: SourceSpan, in source: SourceText) {
    var lines = QuotedLines(source: source)
    self = lines.span(span)
  }
}

extension LoadedGraph {
  /// The same design, of which reports quote no line in these files. They are named as in `SourceText.unquoted`.
  package func quoting(except names: Set<String>) -> LoadedGraph {
    guard !names.isEmpty else { return self }
    var decoded = decoded
    decoded.source.unquoted = names
    decoded.sources.source.unquoted = names
    var lines = QuotedLines(source: decoded.source)
    let reported = Set(diagnostics.map(\.code))
    let quoted = decoded.diagnostics.filter { reported.contains($0.code) }.map { lines.quote($0) }
    return LoadedGraph(file: file, graph: graph, diagnostics: quoted, decoded: decoded)
  }

  /// The same design, whose spans have these places in the code, one for each citation.
  package func citing(_ locations: [CodeLocation?]) -> LoadedGraph {
    guard !locations.isEmpty, locations.count == decoded.source.citations.all.count else { return self }
    var decoded = decoded
    decoded.source.citations.locations = locations
    decoded.sources.source.citations = decoded.source.citations
    return LoadedGraph(file: file, graph: graph, diagnostics: diagnostics, decoded: decoded)
  }

  /// The paths of its shared files, as they are to be printed.
  public var includes: [String] {
    guard decoded.platform == nil, graph != nil else { return [] }
    return decoded.source.parts.dropFirst().map { decoded.source.origin(ofLine: $0.firstLine).file }
  }

  /// The names of its files, as `quoting(except:)` takes them.
  package var partNames: [String] { decoded.source.parts.isEmpty ? [""] : decoded.source.parts.map(\.name) }

  /// False if a patch in a report would show lines that must not be quoted.
  package var isPatchQuotable: Bool {
    decoded.source.unquoted.isEmpty
      || includes.isEmpty && !decoded.source.unquoted.contains(decoded.editable.name ?? partNames[0])
  }
}
