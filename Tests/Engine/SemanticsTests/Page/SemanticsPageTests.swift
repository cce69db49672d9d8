import LabTesting
import ProgressGraph
import Testing

/// The failure tables are the cells that the other suites run. `HEADWAY_ACCEPT=1` rewrites them.
///
/// Method: the page's prose is written by hand; each table stands below a comment that names it.
@Suite(.serialized) struct SemanticsPageTests {
  private let path = Repository.path("Tests/Engine/failure-tables.md")

  private static var tables: KeyValuePairs<String, FailureTable> {
    [
      "one attempt": table(of: .rpcOnce, .rpcCallerDies),
      "retries": table(of: .rpcRetried),
      "reliable calls": table(of: .reliable),
      "queues": table(of: .queueAckAfter, .rpcBelowQueue),
      "topics": table(of: .topicCommitAfter),
      "early acknowledgement": table(of: .queueAckBefore, .topicCommitBefore),
      "order": FailureTable(corner: "fault", entries: OrderCell.all.map(\.entry)),
      "stream jobs": FailureTable(corner: "fault", entries: StreamCell.all.map(\.entry)),
      "timers": FailureTable(corner: "fault", entries: TimerCells.all.map(\.entry)),
      "agents": FailureTable(corner: "fault", entries: AgentCell.all.map(\.entry)),
      "external systems": FailureTable(corner: "external system", entries: ExternalTests.Cell.all.map(\.entry)),
      "clients": FailureTable(corner: "client", entries: ClientCell.all.map(\.entry)),
      "workflows": FailureTable(corner: "design", entries: WorkflowCell.all.map(\.entry)),
    ]
  }

  @Test func `the tables are the tested cells`() throws {
    var lines = try page(at: path)
    for (name, table) in Self.tables {
      let marker = try #require(lines.firstIndex(of: "<!-- generated: \(name) -->"), "no place for \(name)")
      let old = lines[(marker + 1)...].prefix { $0.hasPrefix("|") }
      lines.replaceSubrange(old.indices, with: try table.markdown())
    }
    if TextFile.acceptsChanges { #expect(TextFile.write(lines.joined(separator: "\n"), to: path)) }
    let changes = Array(lines.difference(from: try page(at: path)))
    #expect(changes.isEmpty, "Tests/Engine/failure-tables.md is stale: rewrite it with HEADWAY_ACCEPT=1")
  }

  @Test func `every anomaly code has an example`() throws {
    let lines = try page(at: Repository.path("docs/glossary.md"))
    let section = lines.drop { $0 != "## Anomaly codes" }.dropFirst().prefix { !$0.hasPrefix("#") }
    let codes = section.filter { $0.hasPrefix("| `") }.map { String($0.split(separator: "`")[1]) }
    #expect(codes == AnomalyCode.allCases.map(\.rawValue))
  }

  @Test func `a condition gets a row only where it changes the outcome`() throws {
    let entries: [FailureTable.Entry] = [
      .init("crash", "x", .fine), .init("crash", "y", .failure), .init("crash", "x", .fine, ["a": true]),
      .init("crash", "x", Expected(.dup), ["b": true]), .init("crash", "x", .fine, ["a": true, "b": true]),
      .init("crash", "x", Expected(.dup), ["b": true, "c": true]),
    ]
    let rows = try FailureTable(corner: "", entries: entries).markdown().dropFirst(2)
    #expect(rows == ["| **crash** | OK | refused |", "| ↳ b | DUP | – |", "| ↳ a, b | OK | – |"])
  }

  @Test func `cells that read the same must have the same outcome`() {
    let table = FailureTable(corner: "", entries: [.init("crash", "x", .fine), .init("crash", "x", .failure)])
    #expect(throws: FailureTable.Contradiction.self) { try table.markdown() }
  }

  private static func table(of triggers: TriggerForm...) -> FailureTable {
    let cells = Cells.all.filter { triggers.contains($0.trigger) }
    return FailureTable(corner: "fault", entries: cells.sorted { $0.row.rawValue < $1.row.rawValue }.map(\.entry))
  }

  private func page(at path: String) throws -> [String] {
    try #require(TextFile.read(path)).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }
}
