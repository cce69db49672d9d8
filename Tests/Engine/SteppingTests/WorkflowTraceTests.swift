import LabEngine
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// What traces and stories say of blocks, named replies, second starts and an engine's server.
@Suite struct WorkflowTraceTests {
  private func run(_ steps: String, settings: String = "work: durable", scenario: String = "load: 1", rest: String = "")
    throws -> LabSession
  {
    let text = """
      nodes:
        web: {kind: client, do: [{call: flow, key: order_id}]}
        flow: {\(settings), do: [{reply: started}, \(steps)]}
        bank: {do: [{reply: declined}]}
      scenarios: {it: {\(scenario)}}
      \(rest)
      """
    let loaded = Lab.load(Array(text.utf8), file: "flow.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics)")
    return LabSession(graph, try #require(Lab.plan(graph, scenario: "it", faults: [])), RunOptions())
  }

  private func expect(_ parts: [String], inOrderIn lines: [String]) {
    let positions = parts.compactMap { part in lines.firstIndex { $0.contains(part) } }
    #expect(positions.count == parts.count && positions == positions.sorted(), "\(lines)")
  }

  @Test(arguments: [
    ("{call: bank, is: {declined: [{stop: unpaid}]}}", ["takes the branch for the reply declined", "stops early"]),
    (
      "{do: [{fail: oops, retry: true}], retry: 1, on_error: ignore}",
      ["leaves its block at oops", "will retry the block", "catches the error of the block"]
    ),
    ("{do: [{wait: 1h}], within: 5s}", ["reaches the 5s deadline", "is interrupted at", "the time is up"]),
  ])
  func `a trace says how control moves`(step: String, parts: [String]) throws {
    let lines = try run(step).history.events.map(\.sentence)
    expect(parts, inOrderIn: lines)
    #expect(!lines.contains("bank replies ok"))
  }

  @Test(arguments: [
    ("never: [parcel]", "flow performs parcel, which must never happen"),
    ("implies: [{if: parcel, then: charge, always: true}]", "flow performs parcel without charge"),
  ])
  func `a story ends at the moment that breaks an expectation`(expectation: String, line: String) throws {
    let session = try run(
      "{call: bank, is: {declined: [{effect: parcel}]}}, {effect: charge}", rest: "expect: {\(expectation)}")
    #expect(Story(session.explainRun()).lines.map(\.text) == ["bank replies declined", line])
  }

  @Test(arguments: [
    ("join", "lets web-2 join the open run of web-1"), ("refuse", "refuses web-2: the run of web-1 is still open"),
    ("replace", "replaces the open run of web-1 with web-2"),
  ])
  func `a second start names both runs`(policy: String, sentence: String) throws {
    let session = try run(
      "{wait: 1h}", settings: "work: durable, serial: {by: thread_id, busy: \(policy)}",
      scenario: "load: {count: 2, same: [thread_id]}")
    expect([sentence], inOrderIn: session.history.events.map(\.sentence))
  }

  @Test(arguments: [
    ("0s", 0, ["its server stores the start"]),
    ("1s", 0, ["its server stores the answer approved", "the person answers approved"]),
    ("1s", 1, ["its server stores a timeout", "nobody answers within 30s"]),
  ])
  func `the story says what the server has stored`(crash: String, option: Int, parts: [String]) throws {
    var session = try run(
      "{wait: approved, from: outside, timeout: 30s}, {effect: parcel, key: order_id}", settings: "engine: temporal",
      scenario: "faults: [{crash: flow, at: \(crash), restart: 1m}]")
    let decision = try #require(session.history.decisions.first)
    session.take(decision.options[option], at: decision)
    expect(parts, inOrderIn: Story(session.explainCourse()).lines.map(\.text))
  }
}
