import DesignRules
import GraphFile
import Testing

/// Method: one consumer and one row, in versions that differ in where the row lives and for how long.
@Suite struct RowStorageRuleTests {
  private static let marker = "{read: seen, found: [{stop: repeat}]}, {write: seen}"
  private static let mail = marker + ", {effect: mail}"
  private static let keyedMail = marker + ", {effect: mail, key: other}"
  private static let memory = "in: worker, memory: true"
  private static let counter = "in: worker, range: [0, 3]"
  private static let kept = "kind: stream, state: kept, guarantee: at_least_once"

  private static let designs: [(row: String, node: String, steps: String, codes: String)] = [
    ("", "concurrency: 1", mail, ""),
    (memory, "concurrency: 1", mail, "HW202"),
    (memory, "instances: 2", mail, "HW202"),
    (memory, "concurrency: 2", mail, "HW202 HW212"),
    (memory, "concurrency: 2", keyedMail, ""),
    (memory, "concurrency: 2", "{read: seen, missing: [{write: seen}]}, {send: notes}", ""),
    (memory, "concurrency: 1", "{write: seen}, {wait: approval, from: outside}", "HW407"),
    ("expires: 10s", "concurrency: 1", mail, "HW208"),
    ("expires: 1h", "concurrency: 1", mail, "HW208?"),
    ("expires: 8d", "concurrency: 1", mail, ""),
    ("expires: 10s", "concurrency: 1", keyedMail, ""),
    ("in: worker", "kind: stream, concurrency: 4", marker + ", {publish: notes}", ""),
    ("in: worker", "kind: stream", mail, "HW503"),
    ("in: worker, expires: 10s", kept, mail, ""),
    (counter, "kind: stream", "{write: seen, add: 1}", ""),
    (counter, kept, "{write: seen, add: 1}", "HW503"),
    (counter, kept, "{write: seen, add: 1, key: id}", ""),
    (counter, kept, "{write: seen, to: 1}", ""),
    (counter, kept + ", work: idempotent", "{write: seen, add: 1}", ""),
    (counter, "work: durable", "{write: seen, add: 1}", ""),
    ("in: worker", "work: durable", keyedMail, "HW212"),
    ("in: worker", "work: durable, serial: id", keyedMail, ""),
  ]

  @Test(arguments: designs.indices) func `a row protects as far as its storage lasts`(_ position: Int) throws {
    let design = Self.designs[position]
    let text = """
      rows: {seen: {by: id, \(design.row)}}
      channels: {jobs: {kind: topic, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{publish: jobs}]}
        worker: {trigger: jobs, \(design.node), do: [\(design.steps)]}
      expect: {}
      """
    let decoded = GraphReader.decode(text, file: "a.yaml")
    let findings = RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics)"))
    let codes = findings.map { $0.code + ($0.grade == .warning ? "?" : "") }
    #expect(codes.joined(separator: " ") == design.codes, "\(text)")
  }
}
