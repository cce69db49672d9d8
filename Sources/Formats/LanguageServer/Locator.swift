import Documents
import GraphFile
import Results

/// A range of a file, as the protocol names it.
struct Location: Hashable, Sendable {
  /// As a report names it.
  let file: String
  let uri: String
  let range: TextRange

  var json: YamlValue { ["uri": .word(uri), "range": range.json] }
}

/// Gives the document of a file that a report names. One that cannot be read is empty.
package typealias DocumentSource = (_ file: String) -> TextDocument

/// Turns the places of one design's report into locations, and reads each file once for that.
struct Locator {
  private let design: String
  private let documents: DocumentSource
  /// Each has its URI as its name. For lookup only.
  private var texts: [String: SourceText] = [:]

  init(design: String, documents: @escaping DocumentSource) { (self.design, self.documents) = (design, documents) }

  /// In the YAML; nil stands for the start of the design.
  mutating func location(of span: SourceSpan?) -> Location {
    location(of: span ?? .fileStart, in: span?.file ?? design)
  }

  mutating func location(of code: CodeLocation) -> Location { location(of: code.span, in: code.file) }

  mutating func location(of span: SourceSpan, in file: String) -> Location {
    let text = texts[file] ?? documents(file).lines
    texts[file] = text
    return Location(file: file, uri: text.file, range: text.range(of: span))
  }
}
