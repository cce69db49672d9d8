import Foundation
import Interchange
import Testing

/// Method: each file holds one thing that real files do and that is easily misread. None is told its format.
@Suite struct MisreadImportTests {
  private func text(_ name: String) throws -> String {
    let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    return try String(contentsOf: folder.appendingPathComponent("Fixtures/imports/\(name)"), encoding: .utf8)
  }

  private static let cases: [(String, [String], String)] = [
    ("dot-comma-list.dot", ["api:\n    do:\n      - call: mail\n      - call: bill"], "channels:"),
    ("dot-shape-cds.dot", ["SNS: topic  # guessed", "publish: SNS", "trigger: SNS"], "stream"),
    ("dot-dashed-to-database.dot", ["write: api_PostgreSQL", "write: report_PostgreSQL"], "topic"),
    (
      "mermaid-box-called-queue.mmd", [#""Order Queue": {kind: queue, dlq: "Dead-letter Queue"}  # guessed"#],
      #"send: "Dead"#
    ),
    ("mermaid-in-markdown.md", ["web:\n    do:\n      - call: shop"], "Our"),
    (
      "mermaid-decision.mmd",
      ["choose:", "\"yes\":\n            - call: \"Charge", "\"no\":\n            - call: \"Send"], "call: \"In stock"
    ),
    ("mermaid-answer-arrows.mmd", ["client\n    do:\n      - call: shop", "call: Payment"], "left out"),
    ("asyncapi-2.yaml", ["Mailer:\n    trigger: orders"], "call:"),
    ("asyncapi-cause.yaml", ["request:\n        - publish: price-asked  # guessed", "price-told:\n"], "trigger:"),
    (
      "asyncapi-sqs-binding.yaml", ["mails: {kind: queue, lease: 120s, max_deliveries: 3, dlq: mails-dead}\n"],
      "send: mails-dead"
    ),
    ("asyncapi-amqp-default.yaml", ["shop.sold: topic\n"], "queue"),
    ("compose-finished-container.yaml", ["call: api"], "migrate"),
    (
      "compose-redis-queue.yaml",
      ["redis-jobs: queue  # guessed", "web:\n    do:\n      - send:", "worker:\n    trigger:"], "_redis"
    ),
    (
      "compose-topic-in-environment.yaml",
      ["orders: topic  # guessed", "billing:\n    trigger: orders", "ingest:\n    do:\n      - publish"],
      "call: billing"
    ),
    ("compose-env-file/compose.yaml", ["shop:\n    do:\n      - call: pay"], "cache:"),
    ("trace-select.json", ["read: postgresql"], "write:"),
    ("trace-jaeger.json", ["shop:\n    do:\n      - call: pay"], "external"),
    ("trace-ids-in-capitals.json", ["web:\n    do:\n      - call: pay"], "external"),
  ]

  @Test(arguments: cases)
  func `a file is recognised and read rightly`(name: String, passages: [String], wrong: String) throws {
    let result = try Imported([text(name)], beside: [".env": text("compose-env-file/.env")])
    #expect(result.lacking(passages).isEmpty && !result.text.contains(wrong), "\(result.text)")
    #expect(result.calm.isEmpty)
  }

  @Test(arguments: [("terraform-graph.dot", "`terraform show -json`"), ("compose-env-file/.env", "`--from`")])
  func `a refusal says what to do`(name: String, advice: String) throws {
    let result = DesignImport([.init(name: name, bytes: Array(try text(name).utf8))], from: nil)
    #expect(result.text == nil && result.remarks.map { $0.note.message.contains(advice) } == [true])
  }

  @Test(arguments: [
    ("// ours\ngraph LR\n{ a -- b }", DesignImport.Source.dot), ("%% ours\ngraph LR\n a{b} --> c", .mermaid),
    ("---\ntitle: x\n---\nsequenceDiagram", .mermaid), ("<?xml version='1.0'?><svg/>", .svg),
    ("asyncapi: 3.0.0\nx: |\n  ```mermaid\n  ```", .asyncapi), ("{\"asyncapi\": \"2.0.0\", \"traceId\": 1}", .asyncapi),
    ("services:\n  a: [", .compose), ("{\"resourceSpans\": [", .otlp),
  ])
  func `formats that look alike are told apart`(text: String, source: DesignImport.Source) {
    #expect(DesignImport.Source(recognising: .init(name: "x", bytes: Array(text.utf8))) == source)
  }
}
