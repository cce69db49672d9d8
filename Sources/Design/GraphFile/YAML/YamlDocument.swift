package import Documents

/// Parses a text and expands its aliases, merge keys and short forms, within bounds.
///
/// In the result, tags are checked and the keys of each map are distinct scalars.
package struct YamlDocument {
  static let maximumExpandedAliases = 10_000
  /// Further ones are not located: nobody would read that far.
  private static let mostDoubledKeys = 1_000

  /// An item with the number of its values and the levels below it.
  private typealias Measured = (item: Item, size: Int, depth: Int)

  private let source: SourceText
  private var findings: Findings
  /// Finished anchors by name; the latest definition counts.
  private var anchors: [String: Measured] = [:]
  private var expanded = 0
  private var doubledKeys = 0
  /// Of another tool, which knows merge keys and has tags of its own.
  private let isForeign: Bool
  /// Of an infrastructure file, where `!Ref X` is short for `{Ref: X}`.
  private let shortForms: ShortForms?

  /// The key that a tag abbreviates, such as `Fn::Sub` for `!Sub`; nil for an unknown tag.
  package typealias ShortForms = (String) -> String?

  /// The document of a text, or nil with the findings that explain why not.
  package static func read(_ findings: inout Findings, isForeign: Bool = false, shortForms: ShortForms? = nil) -> Item?
  {
    var document = YamlDocument(findings: findings, isForeign: isForeign, shortForms: shortForms)
    let item = document.read()
    findings = document.findings
    return item
  }

  /// Reads another tool's YAML or JSON, with its merge keys and tags. Returns the document or errors, never neither.
  package static func readForeign(_ bytes: [UInt8], file: String) -> (document: Item?, mistakes: [Diagnostic]) {
    var findings = Findings(checking: bytes, file: file, isForeign: true)
    guard !findings.hasError, let root = read(&findings, isForeign: true), !findings.hasError else {
      return (nil, findings.sorted())
    }
    return (root, [])
  }

  private init(findings: Findings, isForeign: Bool, shortForms: ShortForms?) {
    source = findings.source
    self.isForeign = isForeign
    self.findings = findings
    self.shortForms = shortForms
  }

  private mutating func read() -> Item? {
    do {
      guard let root = try YamlParser.document(in: source.bytes, isForeign: isForeign) else { return empty() }
      if let plain = root.plainTree { return plain }
      let document = item(root, depth: 0).item
      // What is left of a bomb says nothing about the design.
      return expanded > Self.maximumExpandedAliases ? nil : document
    } catch {
      report(error)
      return nil
    }
  }

  private mutating func empty() -> Item? {
    findings.add(
      Diagnostic(
        code: .emptyFile, message: "the file is empty", hint: "a graph needs at least `nodes:` with one node"))
    return nil
  }

  // MARK: Items

  private mutating func item(_ node: Item, depth: Int) -> Measured {
    var result: Measured
    switch node.content {
    case .empty, .faulty, .scalar:
      result = node.isAlias ? alias(node, depth: depth) : (node, 1, 0)
      checkTag(of: node, core: ["str", "int", "float", "bool", "null"])
    case .list(let sequence):
      result = list(sequence, place: node.place, depth: depth)
      checkTag(of: node, core: ["seq"])
    case .map(let mapping):
      result = map(mapping, place: node.place, depth: depth)
      checkTag(of: node, core: ["map"])
    }
    if shortForms != nil, let tag = node.tag { result.item = longForm(of: result.item, tagged: tag) }
    if let anchor = node.anchor { anchors[anchor] = result }
    return result
  }

  private mutating func longForm(of item: Item, tagged tag: String) -> Item {
    guard tag.count > 1, !tag.hasPrefix("tag:yaml.org,2002:") else { return item }
    guard let name = shortForms?(tag) else {
      return refused(.foreignTag, at: item, "the tag `\(shortened(tag))` is not a CloudFormation function").item
    }
    return item.map([name: item])
  }

  private mutating func refused(_ code: DiagnosticCode, at item: Item, _ message: String) -> Measured {
    findings.error(code, at: item, message)
    return (item.unknown, 1, 0)
  }

  private mutating func alias(_ text: Item, depth: Int) -> Measured {
    let name = String((text.text ?? "").unicodeScalars.dropFirst())
    guard let target = anchors[name] else {
      return refused(.unknownAlias, at: text, "no anchor `&\(shortened(name))` is defined before this alias")
    }
    guard depth + target.depth <= YamlParser.maximumDepth else {
      return refused(.tooDeep, at: text, "nested deeper than \(YamlParser.maximumDepth) levels")
    }
    expanded += target.size
    guard expanded <= Self.maximumExpandedAliases else {
      let limit = Self.maximumExpandedAliases
      let isFirst = expanded - target.size <= limit
      expanded = limit + 1
      guard isFirst else { return (text.unknown, 1, 0) }
      return refused(.aliasBomb, at: text, "the aliases of this file expand to more than \(limit) values")
    }
    return target
  }

  private mutating func list(_ sequence: [Item], place: Place, depth: Int) -> Measured {
    var elements: [Item] = []
    elements.reserveCapacity(sequence.count)
    var size = 1
    var below = 0
    for node in sequence {
      let child = item(node, depth: depth + 1)
      elements.append(child.item)
      size += child.size
      below = max(below, child.depth + 1)
    }
    return (Item(content: .list(elements), place: place), size, below)
  }

  private mutating func map(_ mapping: [Pair], place: Place, depth: Int) -> Measured {
    var pairs: [Pair] = []
    pairs.reserveCapacity(mapping.count)
    var size = 1
    var below = 0
    var merged: [Pair] = []
    for entry in mapping {
      guard let key = key(entry.key, depth: depth) else { continue }
      let name = key.text ?? ""
      if name == "<<", key.plainText != nil, isForeign {
        let child = item(entry.value, depth: depth + 1)
        size += child.size
        below = max(below, child.depth)
        merged += child.item.pairs ?? (child.item.elements ?? []).flatMap { $0.pairs ?? [] }
        continue
      }
      if name == "<<", key.plainText != nil {
        findings.error(
          .mergeKey, at: key, "merge keys are not part of graph files", hint: "write the keys out, or use an alias")
        continue
      }
      let child = item(entry.value, depth: depth + 1)
      size += child.size + 1
      below = max(below, child.depth + 1)
      pairs.append(Pair(key: key, value: child.item))
    }
    if pairs.count > 1 { pairs = shortForms != nil ? keepingLast(of: pairs) : withoutDoubledKeys(pairs) }
    // What the map says itself counts, then what was merged first.
    if !merged.isEmpty {
      var names = Set(pairs.map(\.name))
      pairs += merged.filter { names.insert($0.name).inserted }
    }
    return (Item(content: .map(pairs), place: place), size, below)
  }

  private mutating func withoutDoubledKeys(_ pairs: [Pair]) -> [Pair] {
    var firstKeys = [String: Item](minimumCapacity: pairs.count)
    return pairs.filter { pair in
      guard let first = firstKeys[pair.name] else {
        firstKeys[pair.name] = pair.key
        return true
      }
      guard countDoubledKey() else { return false }
      let message = "`\(shortened(pair.name))` appears twice in this map"
      findings.error(.duplicateName, at: pair.key, message, see: (first, "the first one"))
      return false
    }
  }

  /// Published templates do repeat keys, and the usual YAML readers take the last.
  private mutating func keepingLast(of pairs: [Pair]) -> [Pair] {
    var seen: Set<String> = []
    return pairs.reversed().filter { pair in
      if seen.insert(pair.name).inserted { return true }
      guard countDoubledKey() else { return false }
      let message = "\(pair.key.kindText) in line \(pair.key.place.line) is not read: the same key follows"
      findings.warning(.duplicateName, at: pair.key, message)
      return false
    }.reversed()
  }

  /// - Returns: whether it is worth a message.
  private mutating func countDoubledKey() -> Bool {
    doubledKeys += 1
    return doubledKeys <= Self.mostDoubledKeys
  }

  private mutating func key(_ node: Item, depth: Int) -> Item? {
    let key = item(node, depth: depth + 1).item
    switch key.content {
    case .scalar: return key
    case .faulty: return nil
    case .empty, .list, .map:
      findings.error(.wrongType, at: key, "a key must be a name, not \(key.kindText)")
      return nil
    }
  }

  private mutating func checkTag(of node: Item, core: [String]) {
    guard let tag = node.tag, tag != "!", !isForeign else { return }
    let prefix = "tag:yaml.org,2002:"
    if tag.hasPrefix(prefix), core.contains(String(tag.dropFirst(prefix.count))) { return }
    findings.add(
      Diagnostic(
        code: .foreignTag, message: "the tag `\(shortened(tag))` is not part of graph files",
        hint: "remove it; only YAML's core tags are allowed, and none is needed",
        span: source.span(at: node.place, length: source.rest(from: node.place).prefix { $0 != " " }.count)))
  }

  // MARK: Errors of the parser

  private mutating func report(_ failure: YamlParser.Failure) {
    switch failure {
    case .syntax(let problem, let context, let place): report(problem, context: context, at: place)
    case .secondDocument(let place):
      add(.severalDocuments, place, "a second document begins here", hint: "one file describes one system")
    case .tooDeep(let place): add(.tooDeep, place, "nested deeper than \(YamlParser.maximumDepth) levels")
    }
  }

  private mutating func report(_ problem: String, context: String?, at place: Place) {
    // What is left of `? key` when the parser does not know it (`YamlParser`).
    if source.rest(from: place).starts(with: ": ".unicodeScalars) {
      add(
        .malformedYaml, place, "this value has no key",
        hint: "write `key: value`, on one line; `? key` is not supported here")
      return
    }
    if problem.contains("<document start>") {
      guard beginsDocument(at: place) else {
        add(
          .malformedYaml, place, "unexpected text after the end of the document", hint: "a map is written `key: value`")
        return
      }
      return report(.secondDocument(place))
    }
    add(.malformedYaml, place, YamlProblem.text(problem, context: context), hint: YamlProblem.hint(problem))
  }

  /// True behind `...`, and for `---` and what may stand before it.
  private func beginsDocument(at place: Place) -> Bool {
    let line = source.line(Int(place.line))
    if place.column == 1, line.hasPrefix("---") || line.hasPrefix("%") { return true }
    let before = (1..<max(1, Int(place.line))).reversed().lazy.map(source.line).first { line in
      !line.allSatisfy(\.isWhitespace) && !line.hasPrefix("#")
    }
    return before?.hasPrefix("...") ?? false
  }

  private mutating func add(_ code: DiagnosticCode, _ mark: Place, _ message: String, hint: String? = nil) {
    // What is missing at the end is missing behind the last word, however many blank lines the parser has passed.
    let place = min(mark, source.endOfContent)
    let length = source.rest(from: place).prefix { $0 != " " && $0 != "," }.count
    findings.add(
      Diagnostic(code: code, message: message, hint: hint, span: source.span(at: place, length: max(1, length))))
  }
}
