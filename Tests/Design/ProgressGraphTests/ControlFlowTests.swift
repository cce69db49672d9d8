import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: each handler has the steps `a` and `b`, in this order.
@Suite struct ControlFlowTests {
  private func handler(_ steps: String, node: String = "") throws -> (index: GraphIndex, a: StepID, b: StepID) {
    let steps = steps.replacing("A", with: "{effect: a}").replacing("B", with: "{effect: b}")
    let decoded = GraphReader.decode(
      "channels: {news: {kind: topic}}\nnodes: {shop: {\(node)do: [\(steps)]}, pay: {kind: external}}",
      file: "design.yaml")
    let graph = try #require(decoded.graph, "\(decoded.diagnostics)")
    func step(_ label: String) throws -> StepID { try #require(graph.stepIDs.first { graph[$0].label == label }) }
    return try (GraphIndex(graph), step("a"), step("b"))
  }

  @Test(arguments: [
    ("A, B", false),
    ("{choose: {x: [A], y: [B]}}", true),
    ("{call: pay, on_error: {timeout: [A], failed: [B]}}", true),
    ("{call: pay, on_error: [A, B]}", false),
    ("{call: pay, on_error: {timeout: [A], failed: [{stop: done}]}}, B", false),
    ("{read: r, row: id, found: [A, {tx: [{stop: done}]}]}, B", true),
    ("{call: pay, on_error: [A, {choose: {x: [{stop: done}], y: [{fail: no}]}}]}, B", true),
    ("{call: pay, on_error: [A, {choose: {x: [{stop: done}], y: []}}]}, B", false),
    ("{parallel: [[A, {fail: no}], [B]]}", false),
    ("{each: 2, do: [A, {stop: done}]}, B", false),
    ("{each: 2, do: [{choose: {x: [A, {fail: no}], y: []}}]}, B", true),
    ("{each: 2, join: any, do: [{choose: {x: [A, {fail: no}], y: []}}]}, B", false),
    ("{call: pay, on_error: [A, {fail: no}], undo: B}", false),
    ("{call: pay, is: {ok: [A]}, on_error: [B]}", true),
    ("{wait: {go: [A]}, from: outside, timeout: 1h, else: [B]}", true),
    ("{do: [{choose: {x: [A, {fail: no}], y: []}}]}, B", true),
    ("{do: [{choose: {x: [A, {fail: no}], y: []}}], on_error: ignore}, B", false),
  ])
  func `steps exclude each other only if no attempt runs both`(steps: String, excludes: Bool) throws {
    let (index, a, b) = try handler(steps)
    #expect(index.excludes(a, b) == excludes && index.excludes(b, a) == excludes)
    #expect(index.occurrences(of: [a, b]) == [0, excludes ? 0 : 1])
  }

  @Test(arguments: [
    ("{tx: [A]}, B", true, true),
    ("{read: r, row: id, missing: [A, B]}", true, true),
    ("{choose: {x: [A], y: []}}, B", false, true),
    ("{choose: {x: [A, B], y: []}, loop: 2}", true, false),
    ("{parallel: [[A], [B]]}", false, false),
    ("{do: [A], within: 1s}, B", true, true),
    ("{do: [A], on_error: ignore}, B", false, true),
    ("{do: [A], on_error: [B]}", false, true),
    ("{do: [A, B], retry: 1}", true, false),
  ])
  func `a step can come first without being certain`(steps: String, precedes: Bool, neverFollows: Bool) throws {
    let (index, a, b) = try handler(steps)
    #expect(index.precedes(a, b) == precedes && index.neverFollows(a, b) == neverFollows)
  }

  @Test(arguments: [("work: durable, ", true), ("engine: temporal, ", false)])
  func `an attempt that a server times can outlast its activity`(node: String, neverFollows: Bool) throws {
    let (index, a, b) = try handler("{do: [A], retry: 1}, B", node: node)
    #expect(index.neverFollows(a, b) == neverFollows)
  }

  @Test func `alternatives for different events are different effects`() throws {
    let (index, a, b) = try handler(
      "{tx: [A, {stop: done}], when: paid}, {tx: [B], when: shipped}", node: "trigger: news, ")
    #expect(index.occurrences(of: [a, b]) == [0, 1])
  }

  @Test func `an undo is outside the transaction of its step`() throws {
    let (index, a, b) = try handler("{tx: [{write: a, undo: B}]}")
    #expect(index[a].transaction == StepID(0) && index[b].transaction == nil)
  }

  @Test func `an undo in a transaction may still ask for a lock`() throws {
    let (index, _, b) = try handler("{tx: [{write: a, undo: {read: b, row: id, lock: true}}]}")
    #expect(index.graph[b].row?.locks == true)
  }

  @Test func `a wait takes only its own entry of on_error out of the journal`() throws {
    let (index, a, b) = try handler(
      "{call: pay, on_error: {timeout: [A], failed: [B, {wait: 1s}]}}", node: "work: durable, resume: checkpoint, ")
    #expect(index.graph[a].isRecorded && !index.graph[b].isRecorded)
  }
}
