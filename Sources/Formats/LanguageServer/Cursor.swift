package import Documents
import GraphFile
package import LabEngine
import Primitives
import ProgressGraph
import Reporting
package import Results

/// What lies at a position of a design or a shared file, and what can be looked up about it.
package struct Cursor {
  /// The letters and digits around it. They are known even if the text is no valid YAML.
  private let word: String
  private var root: Item?
  /// The keys and list positions that lead to the key or the scalar at the position; empty between them.
  private var path: [String] = []
  private var isOnKey = false
  private var text: String?

  package init(at position: Position, in document: TextDocument) {
    let lines = document.lines
    let place = lines.place(at: position)
    let scalars = Array(lines.line(position.line + 1).unicodeScalars)
    let (before, after) = (scalars.prefix(Int(place.column) - 1), scalars.dropFirst(Int(place.column) - 1))
    let isInWord = { (scalar: Unicode.Scalar) in scalar.properties.isIDContinue || scalar == "-" }
    word = String(
      String.UnicodeScalarView(before.reversed().prefix(while: isInWord).reversed() + after.prefix(while: isInWord)))
    root = try? YamlParser.document(in: lines.bytes, isForeign: false)
    func isAround(_ item: Item) -> Bool {
      lines.place(ofByte: item.range.lowerBound) <= place && place <= lines.place(ofByte: item.range.upperBound)
    }
    var item = root
    while let parent = item, parent.text == nil {
      if let pair = parent.pairs?.last(where: { isAround($0.key) || isAround($0.value) }) {
        isOnKey = isAround(pair.key)
        path.append(pair.name)
        item = isOnKey ? pair.key : pair.value
      } else {
        let index = parent.elements?.lastIndex(where: isAround)
        path = index.map { path + [String($0)] } ?? []
        item = index.map { parent.children[$0] }
      }
    }
    text = item?.text
  }

  /// The key whose value, or one of whose values, is at the position.
  private var owner: String? { isOnKey ? nil : path.last { Int($0) == nil } }

  // MARK: Hover

  /// The manual's entry for a key, or the article on a code, a product or an engine. Nil for anything else.
  package var hover: YamlValue? {
    let entry = isOnKey ? root.flatMap { KeyIndex.entry(at: path, in: $0) } : nil
    let markdown = entry ?? article.map { ArticleMarkdown.prose(of: $0, level: "#").joined(separator: "\n") }
    return markdown.map { ["contents": ["kind": "markdown", "value": .word($0)]] }
  }

  private var article: Article? {
    // A name of the design may be a term too, but hardly a code.
    Article.all.first { $0.code == word && ($0.kind.rawValue == owner || word == word.uppercased()) }
  }

  // MARK: Definitions

  /// The declarations of a name, an included file, or the place of a citation. Nil if there is none.
  ///
  /// - Parameters:
  ///   - loaded: a design that reads the file with this cursor.
  ///   - sources: the citations of that design.
  package func definition(in loaded: LoadedGraph, citing sources: [CitedSource], documents: @escaping DocumentSource)
    -> YamlValue?
  {
    guard let text else { return nil }
    var locator = Locator(design: loaded.file, documents: documents)
    let locations: [Location]
    if owner == "source" {
      locations = sources.filter { $0.source == text }.compactMap(\.location).prefix(1).map { locator.location(of: $0) }
    } else if owner == "include" {
      let file = (loaded.file.lastIndex(of: "/").map { String(loaded.file[...$0]) } ?? "") + text
      locations = documents(file).bytes.isEmpty ? [] : [locator.location(of: .fileStart, in: file)]
    } else if isOnKey, let root, KeyIndex.entry(at: path, in: root) != nil {
      locations = []
    } else {
      let spans = Self.declarations(of: text, in: loaded).map { SourceSpan($0, in: loaded.decoded.source) }
      locations = spans.map { locator.location(of: $0) }
    }
    return locations.isEmpty ? nil : .list(locations.withoutRepeats.map(\.json))
  }

  /// Parts of different kinds may share a name. One that has no declaration is introduced by the steps that name it.
  private static func declarations(of name: String, in loaded: LoadedGraph) -> [SourceSpan] {
    let sources = loaded.decoded.sources
    var keys = ["channels", "nodes", "rows", "logs"].compactMap { sources.root[$0]?.pair(name)?.key }
    // Calls and faults name a handler or a step after its node.
    let parts = name.split { $0 == "." || $0 == "/" }.map(String.init)
    if keys.isEmpty, parts.count > 1, let node = sources.root["nodes"]?.pair(parts[0]) {
      keys = [node.value["handlers"]?.pair(parts[1])?.key ?? node.key]
    }
    guard keys.isEmpty, let graph = loaded.graph else { return keys.map(loaded.decoded.source.span) }
    let steps = graph.stepIDs.filter { graph[$0].effect.map { graph[$0] } == name }.map { sources.span(of: $0) }
    guard steps.isEmpty else { return steps }
    return [
      graph.channel(named: name).map { sources.span(of: $0) }, graph.node(named: name).map { sources.span(of: $0) },
    ]
    .compactMap(\.self)
  }
}
