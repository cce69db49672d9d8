package import Documents

/// The citations of a design, and which of them apply at each position of its text.
///
/// They are taken out of the document before it is read, so that no verdict, digest or saved run depends on them.
package struct Citations: Sendable {
  package private(set) var all: [Citation] = []
  /// Indexed like `all`: where a finding goes. Empty until the code has been read.
  package var locations: [CodeLocation?] = []
  /// By line: where each key and value begins, with the positions in `all` of its own or its inherited citations.
  private var marks: [UInt32: [(column: UInt32, cited: Range<Int>, isScalar: Bool)]] = [:]
  private var mistakes: [(item: Item, mistake: Citation.Mistake)] = []

  init() {}

  /// Removes each `source` key from a document, and turns a handler that has one into its steps.
  init(takingFrom document: inout Item, _ findings: inout Findings) {
    guard document.hasKey("source") else { return }
    document = take(from: document, .table(Tables.graph), inheriting: 0..<0).rest
    for (item, mistake) in mistakes { findings.error(.malformedValue, at: item, mistake.message, hint: mistake.hint) }
  }

  /// Adds those of a shared file that the design has replaced, since the file's lock has them too.
  package mutating func addUnused(of sharedFile: Item) {
    guard sharedFile.hasKey("source") else { return }
    var own = Citations()
    _ = own.take(from: sharedFile, .table(Tables.graph), inheriting: 0..<0)
    let used = Set(all.map(\.item.place))
    all += own.all.filter { !used.contains($0.item.place) }
  }

  /// The positions in `all` of those that apply to the key or value at this place.
  package func positions(at place: Place) -> Range<Int> {
    let before = marks[place.line]?.filter { $0.column <= place.column } ?? []
    // Of two that begin together, the later one is nested in the earlier.
    guard let nearest = before.reversed().max(by: { $0.column < $1.column }) else { return 0..<0 }
    // With an alias, one place stands for several steps, which may inherit different citations.
    let copies = before.filter { $0.isScalar && $0.column == nearest.column }
    return Set(copies.map { $0.cited.first.map { all[$0].item.place } }).count > 1 ? 0..<0 : nearest.cited
  }

  /// - Parameter line: the text of the span's line.
  package func location(of span: SourceSpan, in line: @autoclosure () -> String) -> CodeLocation? {
    guard !locations.isEmpty else { return nil }
    let column = line().prefix(max(0, span.column - 1)).unicodeScalars.count + 1
    return positions(at: Place(line: UInt32(span.line), column: UInt32(column))).first.flatMap { locations[$0] }
  }

  /// The schema tells a `source` key from a node, a branch or an answer of that name.
  private mutating func take(from item: Item, _ shape: Shape?, inheriting cited: Range<Int>)
    -> (rest: Item, cited: Range<Int>)
  {
    switch shape {
    case .variants(let variants):
      // A shared file may leave the kind of a channel to its designs.
      let fallback = variants.noun == Tables.channels.noun ? Tables.anyChannel : nil
      return take(
        from: item, (Respelling.table(of: item, among: variants) ?? fallback).map(Shape.table), inheriting: cited)
    case .mixed(_, let list, let map): return take(from: item, item.pairs != nil ? map : list, inheriting: cited)
    case .step: return take(from: item, .variants(StepTables.steps), inheriting: cited)
    case .steps: return take(from: item, .list(.step), inheriting: cited)
    case .table(let table):
      guard table.key("source") != nil, let source = item["source"] else {
        return (takeBelow(item, cited) { table.key($0)?.shape }, cited)
      }
      let own = add(source)
      let rest = takeBelow(item.without("source"), own) { table.key($0)?.shape }
      return (table.noun == Tables.citedHandler.noun ? rest["do"] ?? rest : rest, own)
    case .list(let inner, _, _), .names(_, let inner, _): return (takeBelow(item, cited) { _ in inner }, cited)
    case .scalar, nil: return (takeBelow(item, cited) { _ in nil }, cited)
    }
  }

  private mutating func takeBelow(_ item: Item, _ cited: Range<Int>, shape: (_ key: String) -> Shape?) -> Item {
    mark(item, cited)
    guard let pairs = item.pairs else { return item.mapChildren { take(from: $0, shape(""), inheriting: cited).rest } }
    return item.map(
      pairs: pairs.map { pair in
        let (value, own) = take(from: pair.value, shape(pair.name), inheriting: cited)
        mark(pair.key, own)
        return Pair(key: pair.key, value: value)
      })
  }

  private mutating func mark(_ item: Item, _ cited: Range<Int>) {
    marks[item.place.line, default: []].append((item.place.column, cited, item.text != nil))
  }

  private mutating func add(_ source: Item) -> Range<Int> {
    let start = all.count
    for item in source.oneOrMore where item.text != nil {
      do { all.append(try Citation(item)) } catch { mistakes.append((item, error)) }
    }
    return start..<all.count
  }
}
