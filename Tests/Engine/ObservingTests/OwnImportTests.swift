import Checking
import Foundation
import Interchange
import LabEngine
import LabTesting
import Results
import Testing

/// Method: spans are imported, and then observed against that design.
@Suite struct OwnImportTests {
  private static let recordings =
    ((try? FileManager.default.contentsOfDirectory(atPath: Repository.path("Tests/Fixtures/traces"))) ?? [])
    .filter { !$0.contains(".") }.sorted()

  private func errors(_ bytes: [UInt8]) throws -> Set<String> {
    let text = try #require(DesignImport([.init(name: "spans.json", bytes: bytes)], from: nil).text)
    return try observe(Lab.load(Array(text.utf8), file: "imported.yaml"), bytes).errors
  }

  @Test(arguments: recordings)
  func `a recording has no error against its import`(_ name: String) throws {
    #expect(try errors(Array(try Recording(name).text(of: "traces.jsonl").utf8)) == [])
  }

  @Test(arguments: Sweep.table(Repository.designs, small: 5))
  func `nor have the spans of a library design`(_ file: String) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/" + file)))
    let loaded = Lab.load(Array(text.utf8), file: file)
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: nil, faults: []))
    for style in SpanStyle.allCases {
      #expect(try errors(OTLPExport.bytes(of: loaded, plan, RunOptions(), style: style)) == [], "\(style)")
    }
  }

  @Test(arguments: [
    ("a client GET 1-8\n  a server GET 2-7\n   a client GET 3-4 peer.service=b", "left out of a: `call: a`"),
    ("a client GET 1-8 server.address=proxy\n  a server GET 2-7", "left out of a: `call: a`"),
    ("a internal draft 1-2\n a client out 3-4 messaging.operation=send to=jobs ^2", "publish: jobs"),
    ("a producer create 1-2 to=jobs\n a client out 3-4 messaging.operation=send to=jobs ^2", "publish: jobs"),
    ("a internal all 1-4 messaging.operation=send to=bus\n  a producer one 2-3 to=jobs", "publish: "),
    ("a client PDO::prepare 1-2 sql=DELETE+b\n a client PDOStatement::execute 3-4 db.system=mysql", "write: mysql"),
    (
      "a consumer poll 1-1 to=jobs\n  a internal on-message 2-4\n   a client GET 2-3 peer.service=b\n"
        + "  a internal on-message 5-7\n   a client GET 5-6 peer.service=b", "call: b"
    ),
  ])
  func `a step that only several spans show is imported once`(_ outline: String, _ step: String) throws {
    let bytes = spans("a server POST 0-9\n " + outline)
    let text = try #require(DesignImport([.init(name: "spans.json", bytes: bytes)], from: nil).text)
    #expect(text.ranges(of: step).count == 1 && !text.contains("loop:") && !text.contains("database"), "\(text)")
    #expect(try errors(bytes) == [])
  }

  @Test(arguments: ["work", "rpc", "every+day"])
  func `a reserved name is mapped to its spans`(_ name: String) throws {
    let outline = """
      request server POST 0-9
        request producer send 1-2 to=\(name)
          start consumer process 3-8 to=\(name)
            start client POST 4-5 peer.service=work
      """
    #expect(try errors(spans(outline)) == [])
  }
}
