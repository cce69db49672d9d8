/// Turns text into items: expands aliases, merge keys and short forms, within bounds.
package struct YamlDocument {
  static let maximumDepth = 100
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
  private var shortForms: ShortForms?

  /// The key that a tag abbreviates, such as `Fn::Sub` for `!Sub`; nil for an unknown tag.
  package typealias ShortForms = (String) -> String?

  /// The document of a text, or nil with the findings that explain why not.
  package static func read(_ findings: inout Findings, isForeign: Bool = false, shortForms: ShortForms? = nil) -> Item?
  {
    var document = YamlDocument(findings: findings, isForeign: isForeign)
    document.shortForms = shortForms
    let item = document.read()
    findings = document.findings
    return findings.hasError && item == nil ? nil : item
  }

  private init(findings: Findings, isForeign: Bool) {
    source = findings.source
    self.isForeign = isForeign
    self.findings = findings
  }

  private mutating func read() -> Item? {
    let bytes = isForeign ? source.bytes : DecimalCommas.replaced(in: source.bytes, by: TextGuard.commaMark)
    do {
      guard let root = try YamlParser.document(in: TextGuard.disarmed(bytes)) else { return empty() }
      if case .scalar("", isPlain: true) = root.content { return empty() }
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

  private mutating func item(_ node: YamlNode, depth: Int) -> Measured {
    var result: Measured
    switch node.content {
    case .scalar(let text, let isPlain):
      result = scalar(text, isPlain: isPlain, place: node.place, depth: depth)
      if let typed = node.typed { result.item.typed = typed }
      checkTag(of: node, core: ["str", "int", "float", "bool", "null"])
    case .sequence(let sequence):
      result = list(sequence, place: node.place, depth: depth)
      checkTag(of: node, core: ["seq"])
    case .mapping(let mapping):
      result = map(mapping, place: node.place, depth: depth)
      checkTag(of: node, core: ["map"])
    }
    if shortForms != nil { result.item = longForm(of: result.item, tagged: node.tag) }
    if let anchor = node.anchor { anchors[anchor] = result }
    return result
  }

  private mutating func longForm(of item: Item, tagged tag: String) -> Item {
    guard tag.count > 1, !tag.hasPrefix("tag:yaml.org,2002:") else { return item }
    guard let name = shortForms?(tag) else {
      return refused(.foreignTag, at: item, "the tag `\(shortened(tag))` is no function of CloudFormation").item
    }
    return item.map([name: item])
  }

  private mutating func refused(_ code: DiagnosticCode, at item: Item, _ message: String) -> Measured {
    findings.error(code, at: item, message)
    return (Item(content: .faulty, place: item.place), 1, 0)
  }

  private mutating func scalar(_ written: String, isPlain: Bool, place: Place, depth: Int) -> Measured {
    if isPlain, written.unicodeScalars.first == TextGuard.aliasMark {
      return alias(String(written.unicodeScalars.dropFirst()), place: place, depth: depth)
    }
    let text = TextGuard.rearmed(written)
    let item: Item
    if isPlain, text.isEmpty || text == "~" || text == "null" {
      item = Item(content: .empty, place: place)
    } else {
      item = Item(content: .scalar(text, isPlain: isPlain), place: place)
    }
    return (item, 1, 0)
  }

  private mutating func alias(_ name: String, place: Place, depth: Int) -> Measured {
    let text = Item(content: .scalar("*" + name, isPlain: true), place: place)
    guard let target = anchors[name] else {
      return refused(.unknownAlias, at: text, "no anchor `&\(shortened(name))` stands before this alias")
    }
    guard depth + target.depth <= Self.maximumDepth else {
      return refused(.tooDeep, at: text, "nested deeper than \(Self.maximumDepth) levels")
    }
    expanded += target.size
    guard expanded <= Self.maximumExpandedAliases else {
      let limit = Self.maximumExpandedAliases
      let isFirst = expanded - target.size <= limit
      expanded = limit + 1
      guard isFirst else { return (Item(content: .faulty, place: place), 1, 0) }
      return refused(.aliasBomb, at: text, "the aliases of this file stand for more than \(limit) values")
    }
    return target
  }

  private mutating func list(
    _ sequence: [YamlNode], place: Place, depth: Int
  ) -> Measured {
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

  private mutating func map(
    _ mapping: [(key: YamlNode, value: YamlNode)], place: Place, depth: Int
  ) -> Measured {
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
      findings.add(
        Diagnostic(
          code: .duplicateName, message: "`\(shortened(pair.name))` stands twice in this map",
          span: source.span(of: pair.key), related: [.init(span: source.span(of: first), message: "the first one")]))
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

  private mutating func key(_ node: YamlNode, depth: Int) -> Item? {
    let key = item(node, depth: depth + 1).item
    switch key.content {
    case .scalar: return key
    case .faulty: return nil
    case .empty, .list, .map:
      findings.error(.wrongType, at: key, "a key is a name, not \(key.kindText)")
      return nil
    }
  }

  private mutating func checkTag(of node: YamlNode, core: [String]) {
    let tag = node.tag
    guard !tag.isEmpty, tag != "!", !isForeign else { return }
    let prefix = "tag:yaml.org,2002:"
    if tag.hasPrefix(prefix), core.contains(String(tag.dropFirst(prefix.count))) { return }
    findings.add(
      Diagnostic(
        code: .foreignTag, message: "the tag `\(shortened(tag))` is not part of graph files",
        hint: "only the core schema's own tags are, and they are never needed",
        span: source.span(at: node.place, length: source.rest(from: node.place).prefix { $0 != " " }.count)))
  }

  // MARK: Errors of the parser

  private mutating func report(_ failure: YamlParser.Failure) {
    switch failure {
    case .syntax(let problem, let context, let place): report(problem, context: context, at: place)
    case .secondDocument(let place):
      add(.severalDocuments, place, "a second document begins here", hint: "one file describes one system")
    case .tooDeep(let place): add(.tooDeep, place, "nested deeper than \(Self.maximumDepth) levels")
    }
  }

  private mutating func report(_ problem: String, context: String?, at place: Place) {
    // What is left of `? key` when the parser does not know it (`TextGuard`).
    if source.rest(from: place).starts(with: ": ".unicodeScalars) {
      add(.malformedYaml, place, "a value stands here without its key", hint: "write `key: value`, on one line")
      return
    }
    if problem.contains("<document start>") {
      guard beginsDocument(at: place) else {
        add(.malformedYaml, place, "the value of the file has ended before this", hint: "a map is written `key: value`")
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
