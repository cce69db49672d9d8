import Foundation
import Testing

/// Method: the real program finds a failure of a second entry point. What it prints and saves is then used.
@Suite struct StartCommandTests {
  @Test func `the spans of a consumer that the load starts are judged`() throws {
    let folder = try Folder()
    try folder.write(
      "a.yaml",
      """
      channels: {jobs: queue}
      nodes: {worker: {trigger: jobs, do: [{call: bank, retry: 2}]}, bank: {do: [{effect: charge}]}}
      expect: {once: [charge]}
      """)
    let spans = try Program.run(
      ["export", "a.yaml", "--fault", "{drop: bank -> worker}", "--to", "otlp"], in: folder.url)
    try folder.write("spans.jsonl", spans.output)
    #expect(try Program.run(["observe", "a.yaml", "spans.jsonl"], in: folder.url).output.contains("error[DUP]"))
  }

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write(
      "shop.yaml",
      """
      max_outage: 1m
      channels: {orders: {kind: topic, start: latest, dlq: true, max_deliveries: 2, log: {protocol: ideal}}}
      nodes:
        web: {kind: client, do: [{write: visit}]}
        pay: {trigger: orders, do: [{effect: charge}]}
      expect: {once: [charge]}
      """)
  }

  private func run(_ arguments: String...) throws -> Program { try Program.run(arguments, in: folder.url) }

  @Test func `check names the entry point of a failure, and the outage that it did not try`() throws {
    let words = try run("check", "shop.yaml").output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("--start orders"))
    #expect(words.contains("an outage of pay before the first commit (`start: latest`)"))
  }

  @Test func `a saved run keeps its entry point`() throws {
    let fault = "{crash: pay, after: charge}"
    #expect(try run("run", "shop.yaml", "--start", "orders", "--fault", fault, "--save", "dup.json").status == 1)
    #expect(try run("replay", "dup.json").output.contains("DUP"))
    // This makes the run again from its stored load, and refuses it if the result differs.
    #expect(try run("show", "dup.json").status == 0)
  }

  @Test func `an unknown entry point and an uneven load are usage errors`() throws {
    let unknown = try run("run", "shop.yaml", "--start", "order")
    #expect(unknown.status == 64 && unknown.messages.contains("did you mean `orders`?"))
    #expect(try run("run", "shop.yaml", "--start", "web", "--load", "~5/s for 2s").status == 64)
  }
}
