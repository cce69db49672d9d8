/// Finds the statements that define a symbol.
struct Definitions {
  /// The first and last token of a name.
  private typealias Mention = (first: Int, last: Int)
  /// A defining statement, and the last token of the name in it.
  private typealias Candidate = (statement: Int, name: Int)

  private let outline: Outline
  private let code: Tokens
  /// The most tokens that are read before or after a name, so that one huge line takes linear time.
  private static let reach = 64

  init(in outline: Outline) {
    self.outline = outline
    code = outline.code
  }

  /// The defining statements, without repeats. The first is the one to report.
  func find(_ symbol: String) -> [Int] {
    let whole = Array(symbol.utf8)
    let parts = whole.split { $0.isOne(of: ".:#\\") }.map { Array($0) }
    let found = find(parts)
    guard found.isEmpty, parts != [whole] else { return found }
    // A quoted key may have dots, also below another key.
    let dotted = whole.split(separator: 46)
    for count in 0..<min(dotted.count, 8) {
      let found = find(dotted[..<count].map { Array($0) } + [Array(dotted[count...].joined(separator: [46]))])
      if !found.isEmpty { return found }
    }
    return []
  }

  private func find(_ parts: [[UInt8]]) -> [Int] {
    var outer: [Mention] = []
    var defined: [Int] = []
    for (position, part) in parts.enumerated() {
      var mentions = mentions(of: part)
      if position > 0 {
        let blocks = defined.map { outline.tokens(of: $0..<outline.statements[$0].end) }.merged()
        let ends = Set(outer.map { $0.last })
        mentions.removeAll { mention in
          if let owner = owner(of: mention.first), ends.contains(owner) { return false }
          let block = blocks.boundary { $0.upperBound > mention.first }
          guard block < blocks.count, blocks[block].contains(mention.first) else { return true }
          // A member may have the name of its type, which is no member of itself.
          return ends.contains(mention.last)
            && outline.statement(of: mention.first) == outline.statement(of: blocks[block].lowerBound)
        }
      }
      if mentions.isEmpty { return [] }
      outer = mentions
      defined = choose(from: mentions)
    }
    return defined
  }

  private func mentions(of name: [UInt8]) -> [Mention] {
    guard let initial = name.first else { return [] }
    let (bytes, list) = (code.bytes, code.list)
    var found: [Mention] = []
    for index in list.indices {
      let isString = list[index].kind == .string
      let start = list[index].start + (isString ? 1 : 0)
      guard bytes[start] == initial else { continue }
      var length = 1
      while length < name.count, bytes[at: start + length] == name[length] { length += 1 }
      guard length == name.count else { continue }
      let end = start + length + (isString ? 1 : 0)
      var last = index
      while !isString, list[last].end < end, last + 1 < list.count { last += 1 }
      if list[last].end == end { found.append((index, last)) }
    }
    return found
  }

  /// The least deep of those after a keyword, and the least deep declarations unless they are deeper than that.
  /// Their implementations come first, if they have no body.
  private func choose(from mentions: [Mention]) -> [Int] {
    var (named, declared) = ([Candidate](), [Candidate]())
    for (number, mention) in mentions.enumerated() where !qualifiesNext(mention.last) {
      let index = outline.statement(of: mention.first)
      let start = outline.statements[index].tokens.lowerBound
      let first = qualifiedStart(of: mention.first, from: start)
      if code.language.isSettings {
        if isKey(first, mention.last) { named.append((index, mention.last)) }
      } else if followsKeyword(first, mention.last, statement: start) {
        named.append((index, mention.last))
      } else if number >= 3, mentions[number - 3].first >= max(start, first - Self.reach) {
        // No type repeats the name so often, and reading back from each mention would be slow.
        continue
      } else if isDeclared(mention, qualifiedFrom: first, statement: start) {
        declared.append((index, mention.last))
      }
    }
    let namedDepth = named.map(depth).min() ?? .max
    let declaredDepth = min(namedDepth, declared.map(depth).min() ?? .max)
    let winners = named.filter { depth($0) == namedDepth } + declared.filter { depth($0) == declaredDepth }
    var seen: Set<Int> = []
    return (implementations(of: winners, among: named + declared) + winners).map { $0.statement }
      .filter { seen.insert($0).inserted }
  }

  private func depth(_ candidate: Candidate) -> Int { outline.statements[candidate.statement].depth }

  /// The least deep candidates with code, if no winner has code or a value.
  private func implementations(of winners: [Candidate], among candidates: [Candidate]) -> [Candidate] {
    let bodies = winners.map { Body(after: $0.name, in: outline) }
    guard !bodies.contains(.code), !bodies.contains(.value) else { return [] }
    let all = candidates.map { (candidate: $0, body: Body(after: $0.name, in: outline)) }
    let coded = all.filter { $0.body == .code }.map { $0.candidate }
    let least = coded.map(depth).min() ?? .max
    // A value may implement a function, as in `pay: retry(send)`. It may also be unrelated, so it displaces nothing.
    let values = all.filter { $0.body == .value || $0.body == .member }.map { $0.candidate }
    let isFunction = bodies.contains(.signature)
    return coded.filter { depth($0) == least } + values.filter { isFunction && depth($0) <= least }
  }

  // MARK: Qualified names

  /// The `A` of `A.b`, `A::b` or `A<T>::b`, given `b`.
  private func qualifier(before index: Int) -> Int? {
    var at: Int
    if code.mark(index - 1) == "." || (code.language == .lua && code.mark(index - 1) == ":") {
      at = index - 2
    } else if code.spells("::", at: index - 2) {
      at = index - 3
    } else {
      return code.language == .hcl && code.isString(index - 1) && !code.beginsLine(index) ? index - 1 : nil
    }
    at = skipGenerics(endingAt: at)
    return code.isWord(at) || code.isString(at) ? at : nil
  }

  private func qualifiesNext(_ index: Int) -> Bool {
    code.touches(index + 1) && (code.mark(index + 1) == "." || code.spells("::", at: index + 1))
  }

  private func qualifiedStart(of index: Int, from start: Int) -> Int {
    var first = index
    while index - first < Self.reach {
      if let outer = qualifier(before: first), outer >= start {
        first = outer
      } else if code.language.isSettings, code.mark(first - 1) == "-", code.touches(first), code.touches(first - 1),
        first < index
      {
        first -= 2
      } else {
        break
      }
    }
    return first
  }

  /// The name of the type that a member names on its own line: a qualifier, or a Go receiver.
  private func owner(of index: Int) -> Int? {
    if let outer = qualifier(before: index) {
      return code.isWord(outer, in: "prototype") ? qualifier(before: outer) : outer
    }
    guard hasReceiver(index) else { return nil }
    return code.mark(index - 2) == "]" ? code.partner(index - 2) - 1 : index - 2
  }

  private func hasReceiver(_ index: Int) -> Bool {
    let keyword = code.partner(index - 1) - 1
    return code.language == .go && code.mark(index - 1) == ")" && code.isWord(keyword, in: "func")
      && code.beginsLine(keyword)
  }

  /// The token before `<…>`, or the given one if it closes no such list.
  private func skipGenerics(endingAt index: Int) -> Int {
    guard code.mark(index) == ">" else { return index }
    var open = 0
    for at in stride(from: index, to: max(0, index - Self.reach), by: -1) {
      if code.mark(at) == ">", code.mark(at - 1) != "-" { open += 1 }
      if code.mark(at) == "<" { open -= 1 }
      if open == 0 { return at - 1 }
    }
    return index
  }

  // MARK: Kinds of definitions

  private func isKey(_ first: Int, _ last: Int) -> Bool {
    let before = code.mark(first - 1)
    if before == "[", code.mark(last + 1) == "]" {
      return code.isSection(at: first - 1) || code.isSection(at: first - 2)
    }
    let isItem = before == "-" && !code.touches(first)
    guard code.beginsLine(first) || isItem || before.isOne(of: "{,") || code.isWord(first - 1, in: "export")
    else { return false }
    return code.mark(last + 1).isOne(of: ":=") || (code.language == .ini && !code.touches(last + 1))
  }

  private func followsKeyword(_ first: Int, _ last: Int, statement start: Int) -> Bool {
    guard first > start, !code.isWord(start, in: "import use from") else { return false }
    if code.language == .sql {
      return code.isWord(start, in: "create")
        && code.isWord(first - 1, in: "table view function procedure index trigger type sequence exists concurrently")
    }
    if code.language == .hcl { return code.mark(last + 1) == "{" && code.isWord(start) && first == start + 1 }
    if hasReceiver(first) { return true }
    var before = skipGenerics(endingAt: first - 1)
    if code.mark(before) == "*" || code.mark(before) == "&", code.isWord(before - 1, in: "function") { before -= 1 }
    guard before == start || (before > start && code.mark(before - 1) != ".") else { return false }
    if code.language == .python { return code.isWord(before, in: "def class") }
    if code.language == .ruby { return code.isWord(before, in: "def class module") && code.mark(last + 1) != "=" }
    if code.language == .rust, code.isWord(start, in: "impl unsafe"), code.isWord(before, in: "for") { return true }
    if code.language == .c, code.isWord(before, in: "struct enum union") {
      return code.mark(last + 1).isOne(of: "{:<(") || code.isWord(last + 1, in: "implements final")
    }
    if code.language == .rust, code.isWord(before, in: "impl") { return before - start <= 1 }
    return code.isWord(before, in: "def func fn fun function class struct interface enum module namespace object trait")
      || code.isWord(before, in: "record type typealias protocol extension actor mod define message service rpc sub")
      || code.isWord(before, in: "defp defmodule defmacro defmacrop defimpl defprotocol defdelegate defn")
  }

  /// True if a name looks like a variable, a field or a function without a keyword, and not like a use.
  private func isDeclared(_ name: Mention, qualifiedFrom first: Int, statement start: Int) -> Bool {
    guard let prefix = declarationStart(before: first, statement: start) else { return false }
    let (next, hasPrefix) = (name.last + 1, prefix < first)
    let mark = code.beginsLine(next) && !code.mark(next).isOne(of: "{=") ? 0 : code.mark(next)
    if mark == "=" { return !code.spells("==", at: next) && (hasPrefix || !code.spells("=>", at: next)) }
    if code.isWord(first - 1, in: "let var val const") && hasPrefix { return true }
    if mark == ":" { return code.mark(first - 1) != "?" && first == name.first }
    if code.isString(name.first) || code.mark(name.first - 1) == "." { return false }
    if code.language == .go { return !hasPrefix && code.isWord(next) && !code.beginsLine(next) }
    if code.language == .elixir { return code.mark(first - 1) == "@" && first - 1 == start }
    let isTyped = code.language == .c || code.language == .php || code.language == .plain
    if mark == "{" || mark == ";" { return isTyped && hasPrefix && code.mark(first - 1) != ")" }
    guard isTyped || code.language == .script || code.language == .shell else {
      return code.language.hasBraces && code.isWord(first, in: "init deinit subscript constructor")
    }
    guard mark == "(" || mark == "<", code.language != .php else { return false }
    if hasPrefix, code.mark(first - 1) != ")" || code.language == .c { return true }
    let after = code.partner(next) + 1
    return mark == "<" || (after > next && (code.mark(after).isOne(of: "{:") || code.isWord(after, in: "throws")))
  }

  /// Where the modifiers and the type before a name begin, or nil if anything else stands there.
  private func declarationStart(before first: Int, statement start: Int) -> Int? {
    var (at, words, angles) = (first - 1, 0, 0)
    for _ in 0..<Self.reach {
      let mark = code.mark(at)
      // No declaration has so many words in a row.
      words = mark == 0 ? words + 1 : 0
      if words > 10, at >= start { return nil }
      if at < start || mark.isOne(of: "{};") { return at + 1 }
      if mark == ")" || mark == "]", code.partner(at) >= 0 {
        at = code.partner(at)
      } else if mark != 0 {
        guard mark.isOne(of: "<>,.?*&:@#$~"), !code.spells("&&", at: at), !code.spells("->", at: at - 1) else {
          return nil
        }
        if at == first - 1, mark.isOne(of: ",.:<") { return nil }
        angles += mark == ">" ? 1 : mark == "<" ? -1 : 0
      } else if code.isWord(at, in: "return await new throw raise yield if elif else for while with go defer import")
        || code.isWord(at, in: "from case switch lambda assert not and or in typeof delete using goto")
        || (angles <= 0 && code.isWord(at, in: "extends"))
      {
        // C# may also hide a member with `new`.
        guard code.isWord(at, in: "new"), code.isWord(at - 1, in: "public protected private") else { return nil }
      }
      at -= 1
    }
    return nil
  }
}

extension [Range<Int>] {
  /// The same positions as sorted ranges that do not overlap.
  func merged() -> [Range<Int>] {
    var result: [Range<Int>] = []
    for range in sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = result.last, range.lowerBound < last.upperBound {
        result[result.count - 1] = last.lowerBound..<Swift.max(last.upperBound, range.upperBound)
      } else {
        result.append(range)
      }
    }
    return result
  }
}
