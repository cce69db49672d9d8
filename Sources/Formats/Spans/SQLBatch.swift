/// Finds what the SQL statements of one span read and write. What it cannot tell is `unknown`, never a guess.
struct SQLBatch {
  /// A span with more is not understood. The limit keeps the search for repeats short.
  static let mostTables = 32

  private static let changes: [StaticString] = ["insert", "update", "delete", "merge", "replace", "upsert"]
  private static let calls: [StaticString] = ["call", "exec", "execute", "do"]
  private static let chores: [StaticString] = [
    "set", "begin", "start", "savepoint", "release", "reset", "discard", "deallocate", "declare", "show", "describe",
    "use", "pragma", "listen", "unlisten", "lock", "unlock", "create", "end",
  ]
  private static let others: [StaticString] = ["copy", "load", "truncate", "drop", "alter", "explain", "if"]
  /// What may stand between a verb and its table.
  private static let modifiers: [StaticString] = [
    "into", "from", "only", "ignore", "low_priority", "high_priority", "delayed", "quick", "or", "replace", "abort",
  ]
  /// Functions and constants that drivers and pools select. None of them touches a table.
  private static let builtIns: [StaticString] = [
    "version", "now", "database", "schema", "current_schema", "current_database", "current_setting", "current_user",
    "current_timestamp", "sysdate", "set_config", "last_insert_id", "last_insert_rowid", "lastval", "currval",
    "nextval", "scope_identity", "changes", "cast", "true", "false", "null", "session", "global", "get_lock",
    "release_lock",
  ]
  private static let catalogs: [StaticString] = ["pg_catalog", "information_schema", "dual", "sqlite_master"]

  private var tokens: SQLTokens
  private var statements: [DatabaseStatement] = []
  /// The last `COMMIT` or `ROLLBACK`.
  private var ending: DatabaseAccess?

  /// Gives one statement for each table, in which a write outweighs a read.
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
    if batch.statements.isEmpty { batch.statements.append(DatabaseStatement(access: batch.ending ?? .housekeeping)) }
    return true
  }

  /// Returns false for a verb that is not known.
  private mutating func readStatement() -> Bool {
    while tokens.current.isSign("(") || tokens.current.isSign("{") { tokens.advance() }
    let verb = tokens.take()
    if verb.isWord("select") {
      readSelect()
    } else if verb.isWord(among: Self.changes) {
      readChange()
    } else if verb.isWord("with") {
      readWith()
    } else if verb.isWord("commit") || verb.isWord("end") && tokens.current.kind == .end {
      ending = .commit
    } else if verb.isWord("rollback") {
      readRollback()
    } else if verb.isWord(among: Self.chores) {
      readChore(verb)
    } else if verb.isWord(among: Self.calls) || verb.isWord(among: Self.others) {
      add(.unknown)
    } else {
      return verb.kind == .end
    }
    return true
  }

  private mutating func readSelect() {
    var (depth, previous) = (0, SQLTokens.Token(kind: .end))
    // The verb alone is the summary of a query.
    var access: DatabaseAccess = tokens.current.kind == .end ? .read : .housekeeping
    while tokens.current.kind != .end {
      let token = tokens.take()
      defer { previous = token }
      if token.isSign("(") { depth += 1 }
      if token.isSign(")") { depth -= 1 }
      if depth <= 0, token.isWord("from") { return readSource(otherwise: access) }
      if depth <= 0, token.isWord("into"), tokens.current.isName { return add(.unknown) }
      // A subquery, as in `SELECT EXISTS (SELECT …)`.
      if token.isWord("from"), access != .read { access = .read }
      guard access == .housekeeping, token.isName, !token.isWord("as"), !previous.isWord("as"),
        !token.isWord(among: Self.builtIns), !token.text.hasPrefix("pg_")
      else { continue }
      // A function of the application may write.
      access = tokens.current.isSign("(") || tokens.current.isSign(".") ? .unknown : .read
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
    if table != nil, tokens.current.isSign("(") { add(.unknown) } else { add(.read, table) }
  }

  private mutating func readChange() {
    while tokens.current.isWord(among: Self.modifiers) { tokens.advance() }
    var table = takeTable()
    // `DELETE o FROM orders o` begins with an alias.
    if tokens.current.isWord("from") {
      tokens.advance()
      table = takeTable()
    }
    add(.write, table)
  }

  /// Each part of a `WITH` follows a bracket, so a column or a clause with the name of a verb does not count.
  private mutating func readWith() {
    var (hasChange, table): (Bool, SpanText?) = (false, nil)
    var previous = SQLTokens.Token(kind: .end)
    while tokens.current.kind != .end {
      let token = tokens.take()
      let isPart = previous.isSign("(") || previous.isSign(")")
      if isPart, token.isWord(among: Self.changes), tokens.current.isName {
        readChange()
        hasChange = true
      } else if token.isWord("from"), table == nil {
        table = takeTable()
      }
      previous = token
    }
    if !hasChange { add(.read, table) }
  }

  private mutating func readRollback() {
    // After a rollback to a savepoint, the transaction goes on.
    let isPartial = tokens.take().isWord("to") || tokens.current.isWord("to")
    if !isPartial { ending = .rollback }
    for index in statements.indices where statements[index].access == .write { statements[index].access = .unknown }
  }

  /// T-SQL needs no semicolon between statements, and `BEGIN` may open a block of PL/SQL.
  private mutating func readChore(_ verb: SQLTokens.Token) {
    var previous = verb
    while tokens.current.kind != .end {
      let token = tokens.take()
      let isChange = token.isWord(among: Self.changes) && !previous.isWord("on") && !previous.isWord("or")
      let isBlock = verb.isWord("begin") && token.isSign("(")
      let followsSwitch = previous.isWord("on") && verb.isWord("set") && token.isName
      if isChange || isBlock || followsSwitch || token.isWord(among: Self.calls) || token.isWord("select") {
        return add(.unknown)
      }
      previous = token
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

  private mutating func add(_ access: DatabaseAccess, _ table: SpanText? = nil) {
    guard statements.count < Self.mostTables else {
      statements[Self.mostTables - 1] = DatabaseStatement(access: .unknown)
      return
    }
    let same = statements.firstIndex { $0.table?.hash == table?.hash && (table != nil || $0.access == access) }
    guard let same else { return statements.append(DatabaseStatement(access: access, table: table)) }
    if access == .write { statements[same].access = .write }
  }
}
