import Checking
import DesignRules
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: a design with shared files is compared with the one file that pasting them in would give.
@Suite struct SharedFileTests {
  private static let shared = """
    shared: true
    channels: {jobs: queue, spare: {kind: topic}}
    rows: {order: {by: id, states: [new, done], initial: new}}
    nodes:
      worker: {retry: 2, handlers: {jobs: [{write: order, to: done}], ping: [{compute: 1s}]}}
    allow: [{rule: HW301, because: only another design needs it}]
    """

  private func load(_ design: String, _ files: [String: String] = ["a.yaml": shared]) throws -> LoadedGraph {
    let bundle = SharedFiles.bundle(Array(design.utf8), named: "d.yaml") { files[$0].map { Array($0.utf8) } }
    return Lab.load(try #require(bundle), file: "flows/d.yaml")
  }

  private func errors(of loaded: LoadedGraph) -> [String] {
    loaded.diagnostics.filter { $0.severity == .error }.map { "\($0.code) \($0.span.file ?? "own"):\($0.span.line)" }
  }

  @Test func `keys replace keys, handlers merge by name, and waivers add up`() throws {
    let merged = try load(
      """
      include: a.yaml
      summary: "two\\n---\\nlines"
      channels: {jobs: {dlq: true}}
      rows: {order: {initial: done}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {retry: 1, handlers: {ping: [{effect: pong}]}}
      allow: [{rule: HW104, because: ours}]
      """)
    let pasted = """
      summary: "two\\n---\\nlines"
      channels: {jobs: {kind: queue, dlq: true}, spare: {kind: topic}}
      rows: {order: {by: id, states: [new, done], initial: done}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {retry: 1, handlers: {ping: [{effect: pong}], jobs: [{write: order, to: done}]}}
      allow: [{rule: HW104, because: ours}, {rule: HW301, because: only another design needs it}]
      """
    let graph = try #require(Lab.load(Array(pasted.utf8), file: "d.yaml").graph)
    #expect(merged.graph == graph && merged.includes == ["flows/a.yaml"])
    #expect(Lab.load(Array(merged.storedText.utf8), file: "d.yaml").graph == graph)
  }

  @Test func `what only other designs use gets no warning`() throws {
    let loaded = try load("include: a.yaml\nnodes: {web: {kind: client, do: [{send: jobs}]}}\nscenarios: {calm: {}}")
    let report = Lab.lint(loaded, RuleOptions())
    #expect(report.diagnostics.isEmpty && !report.findings.contains { $0.code == RuleBook.unusedWaiverCode })
  }

  @Test func `the order of the includes changes nothing`() throws {
    let files = ["a.yaml": Self.shared, "b.yaml": "shared: true\nnodes: {web: {kind: client, do: [{send: jobs}]}}"]
    let graph = try #require(try load("include: [a.yaml, b.yaml]", files).graph)
    #expect(try load("include: [b.yaml, ./a.yaml, a.yaml]", files).graph == graph)
  }

  @Test(arguments: [
    ("shared: true\nnodes: {worker: {do: []}}", "HW014 flows/b.yaml:2"),
    ("shared: true\ninclude: a.yaml", "HW031 flows/b.yaml:2"),
    ("shared: true\nheadway: 2", "HW037 flows/b.yaml:2"), ("shared: false\nnodes: {}", "HW044 own:1"),
    ("shared: true\r\n\r\nnodes: {x: {instancez: 2, do: []}}", "HW012 flows/b.yaml:3"),
    ("shared: true\nnodes: {x: {do: *steps}}", "HW010 flows/b.yaml:2"),
    ("shared: true\nrows: [a]", "HW016 flows/b.yaml:2"),
  ])
  func `a mistake is at its own file and line`(text: String, error: String) throws {
    let design = "include: [a.yaml, b.yaml]\nnodes: {web: {kind: client, do: &steps [{send: jobs}]}}"
    #expect(errors(of: try load(design, ["a.yaml": Self.shared, "b.yaml": text])).contains(error))
  }

  @Test func `a node, a branch or a handler can be named source`() throws {
    let design = """
      nodes:
        source: {kind: client, source: a.py, do: [{call: api.source}]}
        api: {handlers: {source: {source: 'a.py#f', do: [{choose: {source: [{effect: x, source: [b.py, c.py]}], y: []}}]}}}
      """
    let plain = """
      nodes:
        source: {kind: client, do: [{call: api.source}]}
        api: {handlers: {source: [{choose: {source: [{effect: x}], y: []}}]}}
      """
    let (cited, graph) = (
      Lab.load(Array(design.utf8), file: "d.yaml"), Lab.load(Array(plain.utf8), file: "d.yaml").graph
    )
    #expect(graph != nil && cited.graph == graph)
    #expect(graph?.stepIDs.map(cited.citedPlace) == ["a.py", "a.py#f", "b.py"])
  }
}
