/// Finds what the SQL statements of one span read and write. What it cannot tell is `unknown`, never a guess.
struct SQLBatch {
  /// A span with more is not understood. The limit keeps the search for repeats short.
  static let mostStatements = 128

  private static let changes: [StaticString] = ["insert", "update", "delete", "merge", "replace", "upsert"]
  private static let calls: [StaticString] = ["call", "exec", "execute", "do"]
  private static let chores: [StaticString] = [
    "set", "begin", "start", "savepoint", "release", "reset", "discard", "deallocate", "declare", "show", "describe",
    "use", "pragma", "listen", "unlisten", "lock", "unlock", "create", "end", "close", "save", "fetch",
  ]
  private static let others: [StaticString] = [
    "copy", "load", "truncate", "drop", "alter", "explain", "grant", "revoke", "prepare",
  ]
  /// What may stand between a verb and its table.
  private static let modifiers: [StaticString] = [
    "into", "from", "only", "ignore", "low_priority", "high_priority", "delayed", "quick", "or", "replace", "abort",
  ]
  private static let afterHeads: [StaticString] = ["set", "from", "where", "using", "returning", "output", "order"]
  /// Functions and constants that drivers and pools select. None of them touches a table.
  private static let builtIns: [StaticString] = [
    "version", "now", "database", "schema", "current_schema", "current_database", "current_setting", "current_user",
    "current_timestamp", "sysdate", "set_config", "last_insert_id", "last_insert_rowid", "lastval", "currval",
    "nextval", "scope_identity", "row_count", "found_rows", "changes", "cast", "true", "false", "null", "session",
    "global", "get_lock",
    "release_lock",
  ]
  private static let catalogs: [StaticString] = ["pg_catalog", "information_schema", "dual", "sqlite_master"]

  private var tokens: SQLTokens
  private var statements: [DatabaseStatement] = []
  /// The hashes of the names that a `WITH` defines, which are no tables.
  private var localNames: [UInt64] = []

  /// Gives the writes and the ends of transactions in their order, and a read for each other table.
  ///
  /// - Parameter statements: empty.
  /// - Returns: false if the text does not begin like SQL.
  static func read(_ text: SpanText, into statements: inout [DatabaseStatement]) -> Bool {
    var batch = SQLBatch(tokens: SQLTokens(text))
    // Swapping reuses the caller's memory.
    swap(&batch.statements, &statements)
    defer { swap(&batch.statements, &statements) }
    var isFirst = true
    repeat {
      if !batch.readStatement() {
        if isFirst { return false }
        batch.add(.unknown)
      }
      while batch.tokens.take().kind != .end {}
      batch.tokens.advance()
      isFirst = false
    } while !batch.tokens.isAtEndOfText
    if batch.tokens.isLost || text.count >= SpanReader.textLimit { batch.add(.unknown) }
    if batch.statements.isEmpty { batch.add(.housekeeping) }
    return true
  }

  /// Returns false for a verb that is not known.
  private mutating func readStatement() -> Bool {
    while tokens.current.isSign("(") || tokens.current.isSign("{") { tokens.advance() }
    // SQL Server's drivers put the parameters first, in brackets.
    if tokens.current.kind == .value, tokens.depth > 0 {
      while tokens.depth > 0, tokens.take().kind != .end {}
      _ = tokens.take()
    }
    let verb = tokens.current
    let isOther = verb.isWord(among: Self.others) || tokens.isConditional
    if isOther || verb.isWord("create") { tokens.needsSemicolon = true }
    _ = tokens.take()
    if isOther || verb.isWord(among: Self.calls) {
      add(.unknown)
    } else if verb.isWord("select") {
      readSelect()
    } else if verb.isWord(among: Self.changes) {
      readChange(verb)
    } else if verb.isWord("with") {
      readWith()
    } else if verb.isWord("commit") || verb.isWord("end") && tokens.current.kind == .end {
      add(.commit)
    } else if verb.isWord("rollback") {
      readRollback()
    } else if verb.isWord(among: Self.chores) {
      readChore(verb)
    } else {
      return verb.kind == .end
    }
    return true
  }

  private mutating func readSelect() {
    // The verb alone is the summary of a query.
    var access: DatabaseAccess = tokens.current.kind == .end ? .read : .housekeeping
    var depth = 0
    while tokens.current.kind != .end, depth >= 0 {
      let (previous, token) = (tokens.previous, tokens.take())
      if token.isSign("(") { depth += 1 }
      if token.isSign(")") { depth -= 1 }
      if depth == 0, token.isWord("from"), !previous.isWord("distinct") { return readSource(otherwise: access) }
      if depth == 0, token.isWord("into"), tokens.current.isName { return add(.unknown) }
      // A subquery, as in `SELECT EXISTS (SELECT …)`.
      if token.isWord("from") { access = .read }
      guard access == .housekeeping, token.isName, !token.isWord("as"), !previous.isWord("as"),
        !tokens.current.isSign("."), !token.isWord(among: Self.builtIns), !token.text.hasPrefix("pg_")
      else { continue }
      // A function of the application may write.
      access = tokens.current.isSign("(") ? .unknown : .read
    }
    if access != .housekeeping { add(access) }
  }

  /// - Parameter access: what the columns do, if there is no table.
  private mutating func readSource(otherwise access: DatabaseAccess) {
    if tokens.current.isWord("only") { tokens.advance() }
    if tokens.current.isWord(among: Self.catalogs) || tokens.current.text.hasPrefix("pg_") {
      if tokens.current.isWord("dual"), access == .unknown { add(.unknown) }
      return
    }
    let table = takeTable()
    if let table, localNames.contains(table.hash) { return }
    if table != nil, tokens.current.isSign("(") { add(.unknown) } else { add(.read, table) }
  }

  private mutating func readChange(_ verb: SQLTokens.Token) {
    let depth = tokens.depth
    while tokens.current.isWord(among: Self.modifiers) { tokens.advance() }
    var table = takeTable()
    // An `UPDATE` or `DELETE` may name an alias first, or in MySQL several tables.
    var isInHead = true
    while verb.isWord("update") || verb.isWord("delete"), tokens.current.kind != .end, tokens.depth >= depth {
      let (isOwn, token) = (tokens.depth == depth, tokens.take())
      guard isOwn else { continue }
      if isInHead, token.isSign(",") || token.isWord("join") { return add(.unknown) }
      if token.isWord(among: Self.afterHeads) { isInHead = false }
      guard token.isWord("from") || token.isWord("join") else { continue }
      let source = takeTable()
      if tokens.current.isWord("as") { tokens.advance() }
      if let source, tokens.current.isName, tokens.current.text.hash == table?.hash { table = source }
    }
    add(.write, table, verb: verb.text)
  }

  /// Reads the parts and a final `SELECT`. Any other final verb begins a statement of its own.
  private mutating func readWith() {
    let count = statements.count
    if tokens.current.kind == .end { add(.unknown) }
    while tokens.current.kind != .end {
      let (depth, previous, token) = (tokens.depth, tokens.previous, tokens.take())
      let isPart = depth == 1 && previous.isSign("(")
      if token.isWord("select"), isPart || depth == 0 {
        readSelect()
        if depth == 0 { break }
      } else if isPart, token.isWord(among: Self.changes), tokens.current.isName {
        readChange(token)
      } else if depth == 0, token.isName, localNames.count < Self.mostStatements {
        localNames.append(token.text.hash)
      }
    }
    let isQuery = tokens.current.kind != .end || tokens.isAtEndOfText || !tokens.current.text.isEmpty
    if statements.count == count, isQuery { add(.read) }
  }

  private mutating func readRollback() {
    if tokens.current.isWord(among: ["transaction", "tran", "work"]) { tokens.advance() }
    for index in statements.indices.reversed() {
      if statements[index].access == .commit { break }
      if statements[index].access == .write { statements[index].access = .unknown }
    }
    // After a rollback to a savepoint, the transaction goes on.
    if tokens.current.kind == .end || tokens.current.isWord("and") { add(.rollback) }
  }

  /// `BEGIN` may open a block of PL/SQL, and a table or a cursor may be made from a query.
  private mutating func readChore(_ verb: SQLTokens.Token) {
    while tokens.current.kind != .end {
      let token = tokens.take()
      if token.isWord("select"), verb.isWord("declare") { return readSelect() }
      let isQuery = token.isWord("select") && !verb.isWord("set")
      if isQuery || verb.isWord("begin") && token.isSign("(") || token.isWord("call") { return add(.unknown) }
    }
  }

  /// The last part of a name such as `shop."orders"`; nil if it is no plain name.
  private mutating func takeTable() -> SpanText? {
    guard tokens.current.isName else { return nil }
    var name = tokens.take()
    while tokens.current.isSign(".") {
      tokens.advance()
      name = tokens.take()
    }
    let isPlain = name.text.bytes.allSatisfy { $0.isLetter || $0 &- 48 < 10 || $0 == UInt8(ascii: "_") }
    return name.isName && isPlain && name.text.count <= 128 ? name.text.nonEmpty : nil
  }

  private mutating func add(_ access: DatabaseAccess, _ table: SpanText? = nil, verb: SpanText? = nil) {
    // Libraries read back what they wrote.
    let isKnown = statements.contains { $0.table?.hash == table?.hash && (table != nil || $0.access == access) }
    if isKnown, access == .read || access == .unknown { return }
    guard statements.count < Self.mostStatements else {
      statements[Self.mostStatements - 1] = DatabaseStatement(access: .unknown)
      return
    }
    statements.append(DatabaseStatement(access: access, table: table, verb: verb))
  }
}
