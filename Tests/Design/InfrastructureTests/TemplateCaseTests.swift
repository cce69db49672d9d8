import Checking
import Documents
import Foundation
import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Each folder of `Tests/Templates` against its `expect.json`.
struct TemplateCaseTests {
  private static let folder = Repository.path("Tests/Templates")

  @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: folder).sorted())
  func `a case holds`(_ name: String) throws {
    var texts: [String: String] = [:]
    for file in try FileManager.default.contentsOfDirectory(atPath: "\(Self.folder)/\(name)") {
      texts[file] = try String(contentsOfFile: "\(Self.folder)/\(name)/\(file)", encoding: .utf8)
    }
    let expected = try document(texts["expect.json"])
    let templates = try Templates(try #require(words(expected["check"]).first), in: texts)
    let report = templates.report
    #expect(String(report.verdict(failOn: .error).exitCode) == expected["exit"]?.text)
    for wanted in expected["findings"]?.elements ?? [] {
      #expect(report.findings.contains { fits($0, wanted, in: report.file) }, "\(FlowText.text(of: wanted))")
    }
    let codes =
      report.findings.map(\.code) + (report.search?.violations ?? []).filter { !$0.isDeclared }.map(\.code.rawValue)
    #expect(codes.filter(words(expected["never"]).contains) == [])

    let graph = try #require(GraphReader.decode(templates.design, file: "imported.yaml").graph)
    #expect((graph.nodes.map(\.name) + graph.channels.map(\.name)).filter(words(expected["absent"]).contains) == [])
    for entry in expected.entries("nodes") {
      let (name, wanted) = (entry.name, entry.value)
      let node = try #require(graph.nodes.first { $0.name == name })
      #expect(node.kind.rawValue == wanted["kind"]?.text)
      if let limit = wanted["max_runtime"]?.text { #expect(try TypedDuration(limit).length == node.maxRuntime) }
    }
    for entry in expected.entries("channels") {
      let (name, wanted) = (entry.name, entry.value)
      let channel = try #require(graph.channels.first { $0.name == name })
      #expect(channel.subscriptions.map { graph[$0].name } == words(wanted["from"]))
      #expect(channel.deadLetters.map { graph[$0].name } ?? "false" == wanted["dlq"]?.text ?? "false")
      if let lease = wanted["lease"]?.text { #expect(try TypedDuration(lease).length == channel.lease) }
    }
    // What a saved run or session keeps is enough to read it again.
    let stored = Lab.load(Array(templates.loaded.text.utf8), file: report.file)
    #expect(stored.graphFileText == templates.design && stored.text == templates.loaded.text)
  }

  private func document(_ text: String?) throws -> Item {
    try #require(YamlDocument.readForeign(Array((text ?? "").utf8), file: "expect.json").document)
  }

  private func words(_ list: Item?) -> [String] { list?.elements?.compactMap(\.text) ?? [] }

  private func fits(_ finding: Diagnostic, _ wanted: Item, in file: String) -> Bool {
    words(wanted["code"]).contains(finding.code) && wanted["grade"]?.text == finding.severity.rawValue
      && (wanted["at"]?.elements ?? []).contains { place in
        let lines = words(place["lines"]).compactMap { Int($0) }
        return place["file"]?.text == finding.span.file ?? file && (lines[0]...lines[1]).contains(finding.span.line)
      }
  }
}
