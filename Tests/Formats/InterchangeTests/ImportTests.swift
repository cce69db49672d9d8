import Foundation
import GraphDrawing
import Interchange
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Testing

/// Method: small documents of each kind, written for these tests; a trace that was recorded with OpenTelemetry's own
/// SDK and encoder; our own exports read back. Whatever is made of them must load, and must come to the end of a run.
@Suite struct ImportTests {
  private func imported(
    _ texts: String..., from source: DesignImport.Source, name: String = "design"
  ) throws -> Imported { try Imported(texts, from: source, name: name) }

  // MARK: Our own exports

  private static let drawn = """
    name: drawn
    nodes:
      web: {kind: client, team: front, do: [{call: shop}, {call: audit, await: false}]}
      shop: {team: core, do: [{publish: orders}, {send: jobs}, {call: bank}]}
      audit: {kind: function, team: core, do: [{write: line}]}
      worker: {trigger: jobs, team: core, do: [{effect: parcel}]}
      "the guard": {kind: agent, trigger: orders, team: core, do: [{effect: alarm}]}
      sweeper: {trigger: every 1h, team: core, do: [{write: swept}]}
      bank: {kind: external, team: core}
    """

  @Test(arguments: [(ExportFormat.mermaid, DesignImport.Source.mermaid), (.dot, .dot)])
  func anExportIsReadBackAsTheSameDesign(_ format: ExportFormat, _ source: DesignImport.Source) throws {
    let graph = try Designs.graph(Self.drawn)
    let back = try imported(String(decoding: try #require(format.bytes(of: graph)), as: UTF8.self), from: source)
    #expect(back.remarks.isEmpty)
    #expect(links(back.graph) == links(graph))
    for node in graph.nodes {
      let read = back.graph.nodes.first { $0.name == node.name }
      #expect(read?.kind == node.kind, "\(node.name)")
      #expect(read?.team == node.team, "\(node.name)")
    }
  }

  @Test(arguments: [(ExportFormat.mermaid, DesignImport.Source.mermaid), (.dot, .dot)])
  func hostileNamesAreReadBack(_ format: ExportFormat, _ source: DesignImport.Source) throws {
    let graph = try Designs.graph(Designs.hostile)
    let back = try imported(String(decoding: try #require(format.bytes(of: graph)), as: UTF8.self), from: source)
    #expect(back.graph.nodes.count == graph.nodes.count)
    #expect(Diagram(back.graph).links.count == Diagram(graph).links.count)
  }

  // MARK: Drawings by hand

  @Test func aFlowchartAsPeopleWriteThem() throws {
    let result = try imported(
      """
      ---
      title: orders
      ---
      %% a comment
      graph TD;
        A[Web shop] -->|places an order| B(Order service) --> C[(orders db)];
        B -- charges --> D{{Payment}} & E[Stock]
        subgraph mail [Mail team]
          F:::loud
        end
        B -. order placed .-> F["Mailer<br/>(nightly)"]
        D ==> |refunds| B
        style A fill:#f9f
        classDef loud stroke:#f00
        E --> E
      """, from: .mermaid)
    #expect(result.graph.name == "orders")
    #expect(
      links(result.graph) == [
        "Order service -rpc-> Payment", "Order service -rpc-> Stock",
        "Order service -topic:order placed-> Mailer (nightly)",
        "Payment -queue:refunds-> Order service", "Web shop -rpc-> Order service", "outside -rpc-> Web shop",
      ])
    #expect(result.graph.nodes.first { $0.name == "Mailer (nightly)" }?.team == "Mail team")
    #expect(result.text.contains("- write: \"orders db\""))
    #expect(result.remarks == ["15: `Stock` calls itself, which would never end; it is left out"])
  }

  @Test func aDotFileAsPeopleWriteThem() throws {
    let result = try imported(
      #"""
      // drawn by hand
      strict digraph "shop" {
        node [shape=box]; rankdir = LR
        web -> { api admin } [label="HTTPS"];
        subgraph cluster_core { label = "core team"; api; billing [label="Billing &amp; dunning"] }
        api -> billing [style=dashed, label=invoices]
        billing -> store; store [shape=cylinder label=<the <b>store</b>>]
        # one more
      }
      """#, from: .dot)
    #expect(result.graph.name == "shop")
    #expect(
      links(result.graph) == [
        "api -topic:invoices-> Billing & dunning", "outside -rpc-> web", "web -rpc-> admin", "web -rpc-> api",
      ])
    #expect(result.graph.nodes.first { $0.name == "api" }?.team == "core team")
    #expect(result.remarks.isEmpty)
  }

  // MARK: Descriptions

  private static let orders = """
    asyncapi: 3.0.0
    info: {title: Order service, version: 1.0.0}
    servers: {main: {host: 'broker:9092', protocol: kafka}}
    channels:
      placed: {address: orders.placed, messages: {placed: {payload: {type: object}}}}
      paid: {address: payments.taken, messages: {paid: {payload: {type: object}}}}
    operations:
      announce:
        action: send
        channel: {$ref: '#/channels/placed'}
        messages: [{$ref: '#/channels/placed/messages/placed'}, {$ref: '#/components/messages/other'}]
      settle: {action: receive, channel: {$ref: '#/channels/paid'}}
      ask: {action: send, channel: {$ref: 'https://example.com/other.yaml#/channels/x'}}
    """

  private static let payments = """
    {"asyncapi": "3.0.0", "info": {"title": "Payments", "version": "2"},
     "channels": {"in": {"address": "orders.placed"}, "out": {"address": "payments.taken"}},
     "operations": {"charge": {"action": "receive", "channel": {"$ref": "#/channels/in"}},
                    "tell": {"action": "send", "channel": {"$ref": "#/channels/out"}}}}
    """

  /// Method: two applications that answer each other through two topics; written as one list of steps they would go
  /// round for ever.
  @Test func applicationsMeetAtTheirAddresses() throws {
    let result = try imported(Self.orders, Self.payments, from: .asyncapi)
    #expect(
      links(result.graph).filter { !$0.hasPrefix("outside") } == [
        "Order service -topic:orders.placed-> Payments", "Payments -topic:payments.taken-> Order service",
      ])
    #expect(
      result.remarks == [
        "11: `#/components/messages/other` is not a message of the channel `#/channels/placed`",
        "13: the channel of `ask` is in another file, `https://example.com/other.yaml#/channels/x`, which is not read",
      ])
  }

  @Test func aComposeFileTellsWhatIsGuessed() throws {
    let result = try imported(
      """
      x-common: &common {restart: always}
      services:
        web: {<<: *common, build: ., depends_on: {api: {condition: service_healthy}}}
        api:
          image: example/api:3
          depends_on: [db, broker]
          environment: [PAY_URL=http://pay:8080/v1, TITLE=payload]
          x-lab: {to: {mailer: topic, gone: rpc}}
        pay: {image: example/pay}
        mailer: {image: example/mailer, x-lab: {kind: function}}
        db: {image: 'postgres:16'}
        broker: {image: 'apache/kafka:3.9.0'}
      """, from: .compose)
    #expect(
      links(result.graph) == [
        "api -rpc-> pay", "api -topic:mailer-in-> mailer", "outside -rpc-> web", "web -rpc-> api",
      ])
    #expect(result.text.contains("- call: pay  # guessed from an address in its environment"))
    #expect(result.text.contains("- write: db  # guessed from depends_on"))
    #expect(result.graph.nodes.first { $0.name == "mailer" }?.kind == .function)
    #expect(
      result.remarks == [
        "6: `broker` holds a queue or topic of `api`, and this file does not say which; "
          + "add `publish`, `send` and `trigger`",
        "8: there is no service `gone`",
        "12: `broker` is left out because its image is a message broker; `x-lab: {kind: service}` keeps it",
      ])
  }

  // MARK: Traces

  @Test func aRecordedTraceBecomesTheDesignThatMadeIt() throws {
    let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .appendingPathComponent("Fixtures/checkout-traces.jsonl")
    let lines = try String(contentsOf: file, encoding: .utf8)
    let result = try imported(lines, from: .otlp, name: "checkout")
    #expect(
      result.remarks == [
        "1: `api.bank.example` is called `api-bank-example` in the graph file",
        "4: `smtp.example` is called `smtp-example` in the graph file",
      ])
    #expect(
      links(result.graph) == [
        "gateway -rpc-> shop", "mailer -rpc-> smtp-example", "outside -rpc-> gateway", "pay -rpc-> api-bank-example",
        "shop -rpc-> pay", "shop -topic:orders-> mailer",
      ])
    #expect(result.text.contains("- write: \"postgresql payments\""))
  }

  // MARK: What cannot be read

  @Test(arguments: [
    (DesignImport.Source.mermaid, "classDiagram\n A <|-- B", "1:1: a drawing begins with `flowchart`"),
    (.mermaid, "sequenceDiagram\n A B", "2:1: a message was expected"),
    (.svg, "<svg/>", "1:1: this SVG has no embedded design"),
    (.mermaid, "flowchart LR\n a[\"x", "2:1: the quoted text has no end"),
    (.mermaid, "flowchart LR\n", "1:1: there is no box in this drawing"),
    (.dot, "digraph {\n a -> \n}", "3:1: the name of a box was expected"),
    (.dot, "digraph {", "1:1: `}` is missing at the end"),
    (.asyncapi, "asyncapi: 1.2.0\ninfo: {title: x}", "1:11: this is AsyncAPI 1.2.0"),
    (.asyncapi, "a: [", "1:5: a value was expected here"),
    (.compose, "version: '3'", "1:1: a Compose file needs `services:`"),
    (.otlp, "{\"resourceSpans\": [}", "1:20: expected a value"),
    (.otlp, "{}", "1:1: this is not an OpenTelemetry"),
    (.otlp, "{\"resourceSpans\":[]}\n{\"resourceSpans\":}\n", "2:18: expected a value"),
    (.otlp, "{\"resourceSpans\":[]}\n{\"spans\":[]}\n", "2:1: this is not an OpenTelemetry"),
  ])
  func whatIsBrokenIsRefusedWithItsPlace(_ source: DesignImport.Source, _ text: String, _ message: String) {
    let result = DesignImport([DesignImport.File(name: "x", bytes: Array(text.utf8))], from: source)
    #expect(result.text == nil)
    let told = result.remarks.map { "\($0.note.line):\($0.note.column): \($0.note.message)" }
    #expect(told.count == 1 && told[0].hasPrefix(message), "\(told)")
  }

  /// Method: nesting, size and names that are meant to exhaust a reader; it must answer, whatever it answers.
  @Test(arguments: Sweep.table(DesignImport.Source.allCases))
  func hostileFilesEndInAnAnswer(_ source: DesignImport.Source) {
    let texts = [
      "", "\u{0}", String(repeating: "[", count: 100_000), String(repeating: "{\"a\":", count: 50_000),
      "flowchart LR\n" + String(repeating: "subgraph a\n", count: 5_000),
      "digraph {" + String(repeating: "subgraph {", count: 5_000),
      "digraph { a [label=<" + String(repeating: "<", count: 9_999),
      "flowchart LR\n" + (0..<3_000).map { "a\($0) --> b\($0)\n" }.joined(),
    ]
    for text in texts {
      let result = DesignImport([DesignImport.File(name: "x", bytes: Array(text.utf8))], from: source)
      #expect((result.text == nil) == result.remarks.contains { $0.note.isError })
    }
    let bytes = DesignImport([DesignImport.File(name: "x", bytes: [0xFF, 0xFE, 0x00])], from: source)
    #expect(bytes.text == nil)
  }
}
