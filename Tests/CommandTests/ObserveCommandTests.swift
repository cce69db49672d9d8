import Foundation
import Testing

/// Method: the real program on a copy of a recording in which three orders were charged twice.
@Suite struct ObserveCommandTests {
  private let folder: Folder
  private let spans: String

  init() throws {
    let recording = Program.root + "/Tests/Fixtures/traces/http-shop-retries/"
    folder = try Folder()
    spans = try String(contentsOfFile: recording + "traces.jsonl", encoding: .utf8)
    try folder.write("shop.yaml", try String(contentsOfFile: recording + "design.yaml", encoding: .utf8))
    try folder.write("spans/all.jsonl", spans)
  }

  private func run(_ line: String, input: String = "", environment: [String: String] = [:]) throws -> Program {
    try Program.run(line.split(separator: " ").map(String.init), in: folder.url, environment: environment, input: input)
  }

  @Test(arguments: ["text", "json", "sarif", "junit", "github", "markdown"])
  func `every format has the finding, its traces and what was not judged`(_ format: String) throws {
    let result = try run("observe shop.yaml spans --format \(format)")
    #expect(result.status == 1 && result.output.contains("at least 3 triggers") && result.output.contains("STALE"))
    #expect(result.output.contains(/[0-9a-f]{32}/) && result.output.contains("all.jsonl"))
    #expect(!result.output.contains(":8080") && !result.output.contains("/charge/7"))
  }

  @Test func `the split into files changes no count`() throws {
    let lines = spans.split(separator: "\n").reversed()
    try folder.write("spans/all.jsonl", lines.prefix(70).joined(separator: "\r\n"))
    try folder.write("spans/README.md", "Recorded in a test.")
    let result = try run("observe shop.yaml spans -", input: lines.dropFirst(50).joined(separator: "\n"))
    #expect(result.output.contains("186 spans, 30 triggers") && result.output.contains("at least 3 triggers"))
  }

  @Test func `bad input has a place, and no input is no pass`() throws {
    let cut = try run("observe shop.yaml - --complete", input: String(spans.dropLast(50)))
    #expect(cut.output.contains("stdin:105:") && cut.output.contains("withdrawn"))
    let foreign = try run("observe shop.yaml -", input: "\n{\"secret\": 1}")
    #expect(foreign.status == 2 && foreign.output.contains("stdin:2:") && !foreign.output.contains("secret"))
    #expect(try run("observe shop.yaml -", input: spans.replacing("\"spanId", with: "\"other")).status == 2)
    for name in ["0.jsonl", "rotated.jsonl"] { try folder.write("spans/" + name, String(spans.prefix(100))) }
    #expect(try run("observe shop.yaml spans").status == 1)
    #expect(try run("observe shop.yaml spans/0.jsonl spans/rotated.jsonl").status == 2)
    #expect(try run("observe shop.yaml gone.json").status == 2)
    #expect(try run("observe shop.yaml spans --trace 1234").status == 2)
    #expect(try run("observe shop.yaml -").status == 3)
    #expect(try run("observe shop.yaml spans -o spans/all.jsonl").status != 1)
    #expect(try folder.text("spans/all.jsonl") == spans)
  }

  @Test func `many spans go through a temporary file, and one that cannot be made is an error`() throws {
    let many = (1...90_000).map { #"{"traceId":"\#($0 % 60_000 + 1)","id":"1"}"# }.joined(separator: ",")
    #expect(try run("observe shop.yaml - spans", input: "[\(many)]").output.contains("60,186 spans, 30 triggers"))
    let result = try run("observe shop.yaml -", input: "[\(many)]", environment: ["TMPDIR": "gone"])
    #expect(result.status == 2 && result.messages.contains("TMPDIR") && result.output.isEmpty)
  }

  @Test func `a baseline accepts what is known, and check does not call it stale`() throws {
    #expect(try run("observe shop.yaml spans --write-baseline known.json").status == 0)
    #expect(try run("observe shop.yaml spans --baseline known.json").status == 0)
    #expect(try !run("lint shop.yaml --baseline known.json").output.contains("HW906"))
    try folder.write("shop.yaml", try folder.text("shop.yaml").replacing("retry: 1, backoff: 0s", with: "retry: 0"))
    #expect(try run("observe shop.yaml spans --baseline known.json").status == 1)
    #expect(try run("observe shop.yaml spans --baseline known.json --rule HW604=warning").status == 0)
  }

  @Test func `a saved trace is a regression test`() throws {
    let output = try run("observe shop.yaml spans --save headway-regressions").output
    let saved = try #require(output.firstMatch(of: /headway lab (\S+)/)).1
    #expect(try run("replay \(saved)").output.contains("DUP"))
    let check = "check shop.yaml --faults 0 --rule HW202=off --rule HW204=off"
    #expect(try run(check).status == 1)
    try folder.write(
      "shop.yaml", try folder.text("shop.yaml").replacing("effect: charge", with: "effect: charge, key: id"))
    #expect(try run(check).status == 0)
    let trace = try #require(output.firstMatch(of: /[0-9a-f]{32}/)).output
    #expect(try run("observe shop.yaml spans --trace \(trace)").output.contains("asked again for 1 trigger"))
  }

  @Test func `only apply changes the design`() throws {
    let before = try folder.text("shop.yaml")
    let preview = try run("observe shop.yaml spans --complete").output
    #expect(preview.contains("--apply writes"))
    #expect(try folder.text("shop.yaml") == before)
    _ = try run("observe shop.yaml spans --complete --apply")
    #expect(try folder.text("shop.yaml").contains("latency (33 samples)"))
    let written = try folder.text("shop.yaml").split(separator: "\n", omittingEmptySubsequences: false)
    let last = try #require(preview.matches(of: /(\d+) \+ (.+)/).last)
    #expect(written[try #require(Int(last.1)) - 1] == last.2)
    #expect(try run("run shop.yaml --scenario observed").status < 2)
  }

  @Test func `the spans of the example are those of its run`() throws {
    let example = Program.root + "/Graphs/drifted-shop/"
    let exported = try Program.run(["export", example + "as-built.yaml", "--scenario", "slow-payment", "--to", "otlp"])
    let isCurrent = try exported.output == String(contentsOfFile: example + "spans.jsonl", encoding: .utf8)
    #expect(isCurrent, "export them again, as the example's README says")
  }
}
