/// What a statement does with a database.
package enum DatabaseAccess: UInt8, Sendable, BitwiseCopyable {
  case read, write, unknown, commit, rollback
  /// It touches no data of the application: it connects, pings, sets a variable, or begins a transaction.
  case housekeeping

  /// By the name of an operation or a span, or by a command of a database that has no SQL.
  fileprivate init?(phrase: SpanText?, isSQL: Bool) {
    var rest = phrase ?? .empty
    var verb = rest.takeWord()
    while verb.isWord("batch") || verb.isWord("transact") { verb = rest.takeWord() }
    // The name alone does not tell what follows a common table expression, or `SET NOCOUNT ON`.
    if verb.isWord("with") || isSQL && verb.isWord("set") { return nil }
    // `findAndModify` starts like a read but is a write.
    if verb.isWord("find") {
      rest = rest.prefix(before: " ({")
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
    rest = phrase ?? .empty
    for _ in 0..<3 { _ = rest.takeWord() }
    guard rest.takeWord().isEmpty else { return nil }
  }

  @inline(never)
  private static func meaning(of word: SpanText) -> DatabaseAccess? {
    if reading.contains(where: word.isWord) { return .read }
    if writing.contains(where: word.isWord) { return .write }
    if word.isWord("commit") { return .commit }
    if word.isWord("rollback") { return .rollback }
    return chores.contains(where: word.isWord) ? .housekeeping : nil
  }

  private static let reading: [StaticString] = [
    "select", "show", "describe", "get", "mget", "hget", "hmget", "hgetall", "exists", "lrange", "llen", "smembers",
    "sismember", "zrange", "zscore", "ttl", "keys", "scan", "query", "search", "count", "distinct", "aggregate", "read",
  ]
  private static let writing: [StaticString] = [
    "insert", "update", "delete", "upsert", "merge", "replace", "modify", "remove", "create", "put", "write", "set",
    "setex", "setnx", "mset", "hset", "hmset", "del", "incr", "decr", "expire", "lpush", "rpush", "sadd", "zadd",
  ]
  private static let chores: [StaticString] = ["connect", "ping", "begin", "hello", "auth"]
}

/// What one statement of a span does. It is valid as long as its span.
package struct DatabaseStatement {
  package var access: DatabaseAccess
  /// Without its schema and quotes.
  package var table: SpanText?
  /// Of a write in SQL.
  package var verb: SpanText?
}

extension RecordedSpan {
  private static let caches: [StaticString] = ["redis", "valkey", "memcached"]
  private static let itemOperations: [StaticString] = ["item", "query", "scan", "execute", "transact", "batch"]
  /// Parts of the names of systems whose statements are commands. Any other system is taken to have SQL.
  private static let withoutSQL: [StaticString] = [
    "mongo", "dynamo", "elastic", "opensearch", "etcd", "neo", "couchdb", "firestore", "hbase", "aerospike",
  ]

  package var isOfCache: Bool { self[.databaseSystem].map { Self.caches.contains(where: $0.mentions) } ?? false }

  /// True for DynamoDB, where a transaction is one request, so that no later span can roll a write back.
  package var commitsAtOnce: Bool { self[.tables] != nil || self[.databaseSystem]?.mentions("dynamo") == true }

  /// Adds at least one statement, or nothing if this is no database span.
  func addStatements(to statements: inout [DatabaseStatement]) {
    let (system, text, tables) = (self[.databaseSystem], self[.statement], self[.tables])
    guard system != nil || text != nil || tables != nil else { return }
    let isSQL = tables == nil && !isOfCache && system.map { Self.withoutSQL.contains(where: $0.mentions) } != true
    if isSQL, let text, SQLBatch.read(text, into: &statements) {
      guard statements.count == 1, let collection = self[.collection] else { return }
      // The library has found a table, so this is no ping.
      if statements[0].access == .housekeeping, text.prefix(6).isWord("select") { statements[0].access = .read }
      // A library may name a table that a write only reads.
      let (parsed, named) = (
        statements[0].table?.string.lowercased(), collection.suffix(after: ".").string.lowercased()
      )
      if statements[0].access != .write || parsed ?? named == named { statements[0].table = collection }
      return
    }
    let operation = self[.databaseOperation] ?? (tables == nil ? nil : self[.method]?.suffix(after: "/"))
    // DynamoDB's other operations manage tables.
    if commitsAtOnce, let operation, !Self.itemOperations.contains(where: operation.mentions) {
      statements = [DatabaseStatement(access: .housekeeping)]
      return
    }
    let access =
      DatabaseAccess(phrase: operation, isSQL: isSQL) ?? DatabaseAccess(phrase: text, isSQL: isSQL)
      ?? DatabaseAccess(phrase: name, isSQL: isSQL) ?? .unknown
    // Jaeger and Zipkin have the list as the text of a JSON array. An ARN ends with the name.
    var rest = tables ?? .empty
    while !rest.isEmpty, statements.count < SQLBatch.mostStatements {
      let table = rest.prefix(before: "[]\"', ")
      if !table.isEmpty { statements.append(DatabaseStatement(access: access, table: table.suffix(after: "/"))) }
      rest = rest.suffix(from: table.count + 1)
    }
    if statements.count < 2 {
      statements = [DatabaseStatement(access: access, table: self[.collection] ?? statements.first?.table)]
    }
  }
}

extension SpanText {
  /// Removes the next run of letters. A capital after a small letter begins a new word.
  @inline(never)
  fileprivate mutating func takeWord() -> SpanText {
    self = suffix(from: bytes.firstIndex { $0.isLetter } ?? count)
    var end = 1
    while end < count, bytes[end].isLetter, bytes[end] >= 97 || bytes[end - 1] < 97 { end += 1 }
    defer { self = suffix(from: end) }
    return prefix(end)
  }
}

extension UInt8 {
  var isLetter: Bool { (self | 32) &- 97 < 26 }
}
