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
  private static let designs = (FileManager.default.subpaths(atPath: Repository.path("Graphs")) ?? [])
    .filter { $0.hasSuffix(".yaml") }.sorted()

  private func errors(_ bytes: [UInt8]) throws -> Set<String> {
    let text = try #require(DesignImport([.init(name: "spans.json", bytes: bytes)], from: nil).text)
    return try observe(Lab.load(Array(text.utf8), file: "imported.yaml"), bytes).errors
  }

  @Test(arguments: recordings)
  func `a recording has no error against its import`(_ name: String) throws {
    #expect(try errors(Array(try Recording(name).text(of: "traces.jsonl").utf8)) == [])
  }

  @Test(arguments: designs)
  func `nor have the spans of a library design`(_ file: String) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/" + file)))
    let loaded = Lab.load(Array(text.utf8), file: file)
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: nil, faults: []))
    for style in SpanStyle.allCases {
      #expect(try errors(OTLPExport.bytes(of: loaded, plan, RunOptions(), style: style)) == [], "\(style)")
    }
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
