import ProgressGraph
import Testing

@testable import GraphFile

/// What a file may say around and inside a block with `await: false`.
@Suite struct TaskReadingTests {
  private static let task = "{do: [{effect: mail}], await: false}"

  @Test(arguments: [
    ("work: durable", task, "durable node"), ("team: a", "{tx: [\(task)]}", "`tx`"),
    ("team: a", "{do: [{reply: ok}], await: false}", "`reply`"),
    ("team: a", "{do: [{checkpoint: half}], await: false}", "`checkpoint`"),
    ("team: a", "{do: [{effect: mail, when: paid}], await: false}", "`when`"),
    ("team: a", "\(task), {call: worker.background task}", "single handler"),
  ])
  func `a task that cannot run is an error at its place`(node: String, steps: String, cause: String) {
    let decoded = OneReader(node: node, steps: steps).decoded
    #expect(decoded.graph == nil)
    #expect(decoded.diagnostics.contains { $0.message.contains(cause) && $0.span.line == 3 && $0.hint != nil })
  }

  @Test func `a stream job has no tasks`() {
    let text = "nodes: {web: {do: [{publish: news}]}, job: {kind: stream, trigger: news, do: [\(Self.task)]}}"
    #expect(GraphReader.decode(text, file: "a.yaml").diagnostics.contains { $0.message.contains("a stream job") })
  }

  @Test func `a function is warned that its platform can freeze the task`() {
    let decoded = OneReader(node: "kind: function", steps: Self.task).decoded
    #expect(decoded.graph != nil && decoded.diagnostics.contains { $0.message.contains("freeze") })
  }

  @Test func `each copy of an anchor is a task of its own, and no edge`() throws {
    let graph = try #require(OneReader(steps: "&task \(Self.task), *task").decoded.graph)
    #expect(Set(graph.steps.compactMap(\.verb.callee)).count == 2)
    #expect(Set(graph.steps.map(\.label)).count == graph.steps.count)
    #expect(!graph.edges().contains { $0.from == $0.to })
  }
}
