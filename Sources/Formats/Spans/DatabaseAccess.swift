/// What a span does with a database.
package enum DatabaseAccess: UInt8, Sendable, BitwiseCopyable {
  case read, write, unknown, commit, rollback
  /// The span touches no data: it connects, pings, or begins a transaction.
  case housekeeping

  fileprivate init?(phrase: SpanText?) {
    var rest = phrase?.withoutLeadingComments ?? .empty
    var verb = rest.takeWord()
    while verb.isWord("batch") || verb.isWord("transact") { verb = rest.takeWord() }
    // `findAndModify` and `WITH gone AS (DELETE …)` start like reads but are writes.
    if verb.isWord("find") || verb.isWord("with") {
      self = .read
      while !rest.isEmpty, self == .read { self = Self.meaning(of: rest.takeWord()) == .write ? .write : .read }
      return
    }
    var found = Self.meaning(of: verb)
    // Short phrases such as `pg.connect` have their verb at the end.
    for _ in 0..<2 where found == nil {
      if let later = Self.meaning(of: rest.takeWord()), later != .read, later != .write { found = later }
    }
    guard let found else { return nil }
    self = found
    guard found != .read, found != .write else { return }
    // A longer one may be a whole transaction.
    rest = phrase?.withoutLeadingComments ?? .empty
    for _ in 0..<3 { _ = rest.takeWord() }
    guard rest.takeWord().isEmpty else { return nil }
  }

  @inline(never)
  private static func meaning(of word: SpanText) -> DatabaseAccess? {
    if reading.contains(where: word.isWord) { return .read }
    if writing.contains(where: word.isWord) { return .write }
    if word.isWord("commit") { return .commit }
    if word.isWord("rollback") { return .rollback }
    return word.isWord("connect") || word.isWord("ping") || word.isWord("begin") ? .housekeeping : nil
  }

  private static let reading: [StaticString] = [
    "select", "show", "describe", "get", "mget", "hget", "hmget", "hgetall", "exists", "lrange", "llen", "smembers",
    "sismember", "zrange", "zscore", "ttl", "keys", "scan", "query", "search", "count", "distinct", "aggregate", "read",
  ]
  private static let writing: [StaticString] = [
    "insert", "update", "delete", "upsert", "merge", "replace", "modify", "remove", "create", "put", "write", "set",
    "setex", "setnx", "mset", "hset", "hmset", "del", "incr", "decr", "expire", "lpush", "rpush", "sadd", "zadd",
  ]
}

extension RecordedSpan {
  /// By the verb of the span's operation, else of its statement, else of its name; nil if it is no database span.
  package var access: DatabaseAccess? {
    guard self[.databaseSystem] != nil || self[.statement] != nil else { return nil }
    let statement = self[.statement]?.withoutPreamble
    if statement?.isPartialRollback == true { return .housekeeping }
    // Libraries take the operation from the first word, which then belongs to the preamble.
    let hasPreamble = statement?.count != self[.statement]?.withoutLeadingComments.count
    return DatabaseAccess(phrase: hasPreamble ? nil : self[.databaseOperation]) ?? DatabaseAccess(phrase: statement)
      ?? DatabaseAccess(phrase: hasPreamble ? nil : name) ?? .unknown
  }

  /// The collection, else the table of a simple SQL statement, without its schema and quotes.
  package var table: SpanText? {
    if let collection = self[.collection] { return collection }
    // Nothing after the start of a literal or a comment is looked at, so that a value is never taken for a name.
    guard var rest = self[.statement]?.withoutPreamble.prefix(before: "'$/#-") else { return nil }
    let verb = rest.takeToken()
    if !verb.isWord("update") {
      let hasFrom = verb.isWord("select") || verb.isWord("delete")
      guard hasFrom || verb.isWord("insert") || verb.isWord("replace") || verb.isWord("merge") else { return nil }
      var (depth, quotes) = (0, 0)
      while let token = rest.takeToken().nonEmpty {
        if depth == 0, quotes % 2 == 0, token.isWord(hasFrom ? "from" : "into") { break }
        for byte in token.bytes {
          if byte == UInt8(ascii: "(") { depth += 1 }
          if byte == UInt8(ascii: ")") { depth -= 1 }
          if byte == UInt8(ascii: "\"") { quotes += 1 }
        }
      }
    }
    var name = rest.takeToken()
    if name.isWord("only") { name = rest.takeToken() }
    name = name.prefix(before: "(;,").suffix(after: ".")
    if name.prefix(before: "\"`[").isEmpty { name = name.suffix(from: 1).prefix(before: "\"`]") }
    let isPlain = name.bytes.allSatisfy { $0.isLetter || $0 &- 48 < 10 || $0 == UInt8(ascii: "_") }
    return isPlain && name.count <= 128 ? name.nonEmpty : nil
  }
}

extension SpanText {
  fileprivate var withoutLeadingComments: SpanText {
    var rest = self
    while true {
      rest = rest.suffix(from: rest.bytes.firstIndex { $0 > 32 } ?? rest.count)
      if rest.hasPrefix("--") {
        rest = rest.suffix(from: rest.prefix(before: "\n").count)
      } else if rest.hasPrefix("/*"), let end = rest.index(of: "*/") {
        rest = rest.suffix(from: end + 2)
      } else {
        return rest
      }
    }
  }

  /// Skips statements such as `BEGIN;` and `SET NOCOUNT ON;` if another follows.
  fileprivate var withoutPreamble: SpanText {
    var rest = withoutLeadingComments
    while true {
      var first = rest
      let verb = first.takeWord()
      guard verb.isWord("begin") || verb.isWord("start") || verb.isWord("set") else { return rest }
      // A semicolon after a quote may be a part of a value.
      let tail = first.suffix(from: first.prefix(before: ";'\"").count)
      guard tail.hasPrefix(";"), let next = tail.suffix(from: 1).withoutLeadingComments.nonEmpty else { return rest }
      rest = next
    }
  }

  /// True for a rollback to a savepoint, after which the transaction goes on.
  fileprivate var isPartialRollback: Bool {
    var rest = self
    return rest.takeWord().isWord("rollback") && (rest.takeWord().isWord("to") || rest.takeWord().isWord("to"))
  }

  /// Removes the next run of letters. A capital after a small letter begins a new word.
  @inline(never)
  fileprivate mutating func takeWord() -> SpanText {
    self = suffix(from: bytes.firstIndex { $0.isLetter } ?? count)
    var end = 1
    while end < count, bytes[end].isLetter, bytes[end] >= 97 || bytes[end - 1] < 97 { end += 1 }
    defer { self = suffix(from: end) }
    return prefix(end)
  }

  /// Removes the text up to the next white space.
  @inline(never)
  fileprivate mutating func takeToken() -> SpanText {
    self = suffix(from: bytes.firstIndex { $0 > 32 } ?? count)
    let end = bytes.firstIndex { $0 <= 32 } ?? count
    defer { self = suffix(from: end) }
    return prefix(end)
  }
}

extension UInt8 {
  fileprivate var isLetter: Bool { (self | 32) &- 97 < 26 }
}
