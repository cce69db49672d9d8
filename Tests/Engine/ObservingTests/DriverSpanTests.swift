import Checking
import LabEngine
import LabTesting
import Results
import SpanChecking
import Testing

/// Method: the spans of database drivers for one request, which must write `a` and then `b`, each once.
@Suite struct DriverSpanTests {
  private static let (a, b) = ("sql=INSERT+INTO+a", "sql=INSERT+INTO+b")
  private static let execute = "PDOStatement::execute"

  /// - Parameter lines: a name and attributes for each span. One that is indented lies below the one before.
  private func observed(_ lines: [String], steps: String = "{write: a}, {write: b}") throws -> ObservedSystem {
    let outline = lines.enumerated().map { time, line in
      let (indent, words) = (line.prefix { $0 == " " }, line.split(separator: " "))
      let attributes = words.dropFirst().joined(separator: " ")
      return "\n  \(indent)shop client \(words[0]) \(2 * time)-\(2 * time + 1) \(attributes) db.system=mysql"
    }
    let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [\(steps)]}}\nexpect: {once: [a, b]}"
    return try observe(design, "shop server POST 0-99" + outline.joined(), isComplete: true)
  }

  @Test(
    arguments: Sweep.table(
      [
        "sql.conn.prepare \(a)", "db.Prepare \(a)", "prepare+INSERT \(a)", "mysqli_prepare \(a)", "PDO::prepare \(a) !",
        "INSERT+a \(a) db.operation.name=prepare", "PDOStatement::fetchAll \(a)", "sql.conn.prepare", "sql.rows",
        "sql.conn.reset_session", "sql.conn.begin_tx", "PDO::__construct", "PDO::beginTransaction", "pool.acquire",
        "sql:rows_next", "PDO::lastInsertId", "ResultSet.next", "java.sql.Connection.prepareStatement \(a)",
        "mysqli_stmt::prepare \(a)", "sql-conn-prepare \(a)", "Store.prepare \(a) db.operation.name=prepare",
      ], small: 7))
  func `a span that runs no statement is skipped, and not counted as mapped`(_ span: String) throws {
    let system = try observed([span, "db \(Self.a)", "db \(Self.b)"])
    #expect(system.verdict == .pass && system.findings == [] && system.report.spans?.mapped == 3)
    #expect(system.report.spans?.skipped == 1)
  }

  @Test(arguments: [
    "PreparedStatement.execute \(a)", "PrepareOrder \(a)", "pg.query:prepare \(a)", "pool.fetch_all \(a)",
    "INSERT+shop.prepare \(a)", "PREPARE sql=PREPARE+p+AS+DELETE+FROM+a;EXECUTE+p", "sql.conn.exec", "sql.conn.query",
    "query", execute, "run+auth db.operation=run", "StatementRepository.close \(a)", "ResultStore.next",
  ])
  func `a span that may write is not skipped`(_ span: String) throws {
    #expect(try observed([span, "db \(Self.a)", "db \(Self.b)"]).verdict != .pass)
  }

  @Test(arguments: ["sql.conn.begin_tx", "db sql=SELECT+n+FROM+a", "db sql=COMMIT"])
  func `a write counts below a span that does not write`(_ outer: String) throws {
    #expect(try observed(["db \(Self.a)", "db \(Self.b)", outer, " db \(Self.b)"]).errors == ["HW601 shop"])
  }

  @Test(arguments: ["Order.prepare \(a)", "OrderRepository.prepare", "BankConnection::prepareAsync \(a)"])
  func `a preparation that may be the application's own is not judged`(_ span: String) throws {
    let system = try observed([span, "db \(Self.a)", "db \(Self.b)"])
    #expect(system.verdict == .inconclusive && system.gaps.contains("not understood"))
    #expect(system.report.spans?.skipped == 0 && system.report.spans?.mapped == 3)
  }

  @Test(arguments: [["db \(b)"], ["db sql=BEGIN;INSERT+INTO+b"], ["db \(b)", "insert"]])
  func `an undeclared write counts below another`(_ lines: [String]) throws {
    #expect(try observed(["db \(Self.a)"] + lines + [" db sql=DELETE+FROM+c"]).errors == ["HW601 shop"])
  }

  @Test(arguments: [b, "sql=BEGIN;INSERT+INTO+b"])
  func `a write below another to the same table is a part of it`(_ outer: String) throws {
    let system = try observed(["db \(Self.a)", "db \(outer)", " db \(Self.b)"])
    #expect(system.verdict == .pass && system.findings == [])
  }

  @Test(arguments: [["db sql=DELETE+FROM+c", " db \(b)"], ["db \(b);CALL+c()"]])
  func `a span with a statement that is left out is unmapped`(_ lines: [String]) throws {
    #expect(try observed(["db \(Self.a)"] + lines).report.spans?.unmapped.map(\.count) == [1])
  }

  @Test(arguments: [
    ("a x b x", Verdict.pass), ("a b ^2 ^3", .pass), ("a x x b x", .fail), ("a b ^2 ^3 ^3", .fail), ("a x b", .fail),
    ("a b x x", .inconclusive), ("a x b x x", .inconclusive), ("a x b ^3", .inconclusive),
  ])
  func `an execution runs what was prepared for it`(_ script: String, _ verdict: Verdict) throws {
    let lines = script.split(separator: " ").map {
      $0 == "a" || $0 == "b" ? "PDO::prepare sql=INSERT+INTO+\($0)" : "\(Self.execute) \($0)"
    }
    #expect(try observed(lines).verdict == verdict)
  }

  @Test func `an ORM and its driver show one execution`() throws {
    let lines = [Self.a, Self.b].flatMap {
      ["INSERT \($0) db.operation=prepare", " PDO::prepare \($0)", "Doctrine::execute", " " + Self.execute]
    }
    #expect(try observed(lines).verdict == .pass)
  }

  @Test(
    arguments: [
      ("a SAVEPOINT+s b ROLLBACK+TO+s", Verdict.fail), ("a SAVEPOINT+s b ROLLBACK+WORK+TO+SAVEPOINT+S b", .pass),
      ("a SAVEPOINT+s b RELEASE+s", .pass), ("a b SAVEPOINT+s ROLLBACK+TO+s b", .fail),
      ("a SAVEPOINT+s b ROLLBACK+TO+s b ROLLBACK+TO+s b", .pass),
      ("SAVEPOINT+s a SAVEPOINT+t b ROLLBACK+TO+s a b", .pass),
      ("a SAVEPOINT+s SAVEPOINT+t b RELEASE+SAVEPOINT+t ROLLBACK+TO+s", .fail),
      ("SAVEPOINT+s a SAVEPOINT+s b ROLLBACK+TO+s b", .pass),
      ("SAVEPOINT+s a SAVEPOINT+s RELEASE+s ROLLBACK+TO+s b", .fail),
      ("a SAVE+TRANSACTION+[s] b ROLLBACK+TRAN+s b", .pass), ("BEGIN+TRAN+t a b ROLLBACK+TRAN+t a b", .pass),
      ("a SAVEPOINT+s;INSERT+INTO+b;ROLLBACK+TO+s b", .pass), ("a SAVEPOINT+? b ROLLBACK+TO+? b", .pass),
      ("a b ROLLBACK+TO+s", .inconclusive), ("a SAVEPOINT+s? b SAVEPOINT+s? ROLLBACK+TO+s?", .inconclusive),
      ("a SAVEPOINT+? b ROLLBACK+TO+? SAVEPOINT+? b ROLLBACK+TO+? b", .pass),
      ("SAVEPOINT+s COMMIT a b ROLLBACK+TO+s", .inconclusive),
    ])
  func `a rollback to a savepoint undoes what followed it`(_ script: String, _ verdict: Verdict) throws {
    let lines = (script + " COMMIT").split(separator: " ").map { "db sql=\($0.count == 1 ? "INSERT+INTO+" : "")\($0)" }
    #expect(try observed(lines, steps: "{tx: [{write: a}, {write: b}], dedup: false}").verdict == verdict)
  }

  @Test(arguments: [
    ("mongodb", "abortTransaction db.system=mongodb", Verdict.pass), ("mysql", "PDO::rollBack", .pass),
    ("mysql", "abortTransaction db.system=mongodb", .fail), ("mongodb", "db sql=ROLLBACK+TO+s", .fail),
    ("mysql", "db sql=ROLLBACK+TO+s !", .fail), ("elasticsearch", "abortTransaction db.system=mongodb", .fail),
  ])
  func `only a rollback of its own store undoes a write`(_ store: String, _ rollback: String, _ verdict: Verdict) throws
  {
    let writes = ["a", "b"].map { "insert db.system=\(store) db.collection.name=\($0)" }
    let lines = ["db sql=SAVEPOINT+s"] + writes + [rollback] + writes + ["commit db.system=\(store)"]
    #expect(try observed(lines, steps: "{tx: [{write: a}, {write: b}], dedup: false}").verdict == verdict)
  }

  @Test(arguments: [("mongodb", "mysql"), ("mysql", "mongodb")])
  func `a commit of another store does not save a write from its rollback`(_ own: String, _ other: String) throws {
    let writes = ["a", "b"].map { "insert db.system=\(own) db.collection.name=\($0)" }
    let lines = writes + ["commit db.system=\(other)", "rollback db.system=\(own)"]
    #expect(try observed(lines, steps: "{tx: [{write: a}, {write: b}], dedup: false}").verdict == .fail)
  }

  @Test func `the rollback of an ORM undoes only what its statement does`() throws {
    let (a, b) = ("db \(Self.a)", "db \(Self.b)")
    let lines = [a, "db sql=SAVEPOINT+s", b, "rollback", " db sql=ROLLBACK+TO+s", a, b, "commit"]
    #expect(try observed(lines, steps: "{tx: [{write: a}, {write: b}], dedup: false}").verdict == .fail)
  }

  @Test func `a write of the design counts below another`() throws {
    #expect(try observed(["db \(Self.a)", " db \(Self.b)"]).verdict == .pass)
    #expect(try observed(["db \(Self.a)", " db \(Self.b)", "db \(Self.b)"]).errors == ["HW601 shop"])
  }

  @Test(arguments: [
    ("client \(execute) 3-4\n shop client db 5-6 sql=COMMIT", Verdict.pass),
    ("client db 3-4 \(a)\n shop client commit 5-8 db.system=mysql\n  shop client db 6-7 sql=ROLLBACK", .fail),
  ])
  func `an execution needs no system, and a commit may roll back`(_ rest: String, _ verdict: Verdict) throws {
    let design = """
      nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{tx: [{write: a}], dedup: false}]}}
      expect: {once: [a]}
      """
    let outline = "shop server POST 0-9\n shop client PDO::prepare 1-2 \(Self.a)\n shop " + rest
    #expect(try observe(design, outline, isComplete: true).verdict == verdict)
  }

  @Test(arguments: [("+", 66_000), (";COMMIT", 128)])
  func `a span beyond the limits is said to be too long`(_ filler: String, _ count: Int) throws {
    let system = try observed(["db \(Self.a)", "db \(Self.b)" + String(repeating: filler, count: count)])
    #expect(system.verdict == .inconclusive && system.gaps.contains("too long (the limit for a span is 64 KiB or 128"))
  }
}
