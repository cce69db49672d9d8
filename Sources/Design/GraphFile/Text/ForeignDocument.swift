/// A document in YAML or JSON that is no graph file, as other tools write them.
///
/// The same guards hold as for graph files: size, depth, aliases. Merge keys and tags, which graph files do not have,
/// are taken as their tools mean them.
package struct ForeignDocument: Sendable {
  private let item: Item

  /// Counted from 1.
  package var line: Int { Int(item.place.line) }
  package var column: Int { Int(item.place.column) }

  /// The document, or what is wrong with the text; never neither.
  package static func read(_ bytes: [UInt8], file: String) -> (document: ForeignDocument?, mistakes: [Diagnostic]) {
    let (source, mistakes) = TextGuard.clean(bytes, file: file, isForeign: true)
    var findings = Findings(source: source)
    for mistake in mistakes { findings.add(mistake) }
    guard !findings.hasError, let root = YamlDocument.read(&findings, isForeign: true), !findings.hasError else {
      return (nil, findings.sorted())
    }
    return (ForeignDocument(item: root), [])
  }

  /// The text of a scalar.
  package var text: String? { item.text }

  /// The entries of a map, in their order; empty for everything else.
  package var entries: [(name: String, key: ForeignDocument, value: ForeignDocument)] {
    (item.pairs ?? []).map { ($0.name, ForeignDocument(item: $0.key), ForeignDocument(item: $0.value)) }
  }

  /// The elements of a list; empty for everything else.
  package var elements: [ForeignDocument] { (item.elements ?? []).map { ForeignDocument(item: $0) } }

  package var isMap: Bool { item.pairs != nil }

  /// The value in flow style, one canonical way: `{crash: pay, at: 5s}`.
  package var flowText: String { FlowText.text(of: item) }

  package subscript(key: String) -> ForeignDocument? { item[key].map { ForeignDocument(item: $0) } }
}
