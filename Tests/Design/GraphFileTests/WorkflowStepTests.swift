import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: one node has blocks and answers. Either its steps are inspected, or its only error with the help.
@Suite struct WorkflowStepTests {
  private func decode(_ steps: String, node: String = "work: durable") -> Decoded {
    let text = """
      nodes:
        flow: {\(node), do: [\(steps)]}
        bank: {do: [{choose: {a: [{reply: declined}], b: [{fail: gone}], c: [{fail: flaky, retry: true}], d: []}}]}
        judge: {do: [{choose: {a: [{reply: good}], b: [{reply: bad}]}}]}
        desk: {serial: {by: id, busy: refuse}, do: []}
        web: {kind: client, do: [{publish: news}, {send: jobs, reply_to: done}]}
      rows: {job: {by: id, states: [open]}}
      """
    return GraphReader.decode(text, file: "flow.yaml")
  }

  private func read(_ steps: String, node: String = "work: durable") throws -> Graph {
    let decoded = decode(steps, node: node)
    return try #require(decoded.graph, "\(messages(decoded))")
  }

  private func expectError(in decoded: Decoded, at place: String, help: String) {
    let errors = decoded.diagnostics.filter { $0.severity == .error }
    #expect(errors.map { String(decoded.source.text(in: $0.span)) } == [place], "\(messages(errors))")
    #expect(errors.first?.hint?.contains(help) == true, "\(messages(errors))")
  }

  @Test(arguments: [("10s", "10s"), ("1s..2s", "1s..2s"), ("10s, takes: 1s", "1s"), ("render", "0s")])
  func `a duration as the name of a compute step is the time that it takes`(written: String, takes: String) throws {
    #expect(try read("{compute: \(written)}").steps[0].verb == read("{compute: work, takes: \(takes)}").steps[0].verb)
  }

  @Test(arguments: [
    ("{on_error: [{effect: b}], do: [{effect: a}]}", "do"),
    ("{on_error: {busy: [{effect: b}]}, is: {ok: [{effect: a}]}, call: desk}", "desk"),
    ("{else: [{effect: b}], timeout: 1 day, from: Outside, wait: {go: [{effect: a}]}}", "wait"),
    ("{do: [{effect: a}, {effect: b}], each: 2}", "each"),
  ])
  func `the order of keys does not matter`(step: String, label: String) throws {
    #expect(try read(step).steps.prefix(3).map(\.label) == [label, "a", "b"])
    #expect(!messages(decode(step)).contains("catches nothing"))
  }

  @Test func `an activity has the engine's retries, and its calls only the timeout`() throws {
    let steps = "{do: [{call: bank, undo: {call: bank}}], retry: 2, on_error: [{call: bank}]}"
    let graph = try read(steps, node: "engine: restate")
    let ids = graph.stepIDs.prefix(4)
    #expect(ids.map { graph.retry(of: $0) } == [.times(2), .times(0), .times(69), .times(69)])
    #expect(ids.map { graph.policy(of: $0).exhausted } == [.pause, .fail, .pause, .pause])
    #expect(graph.policy(of: StepID(1)).late == .ignored)
    #expect(graph.settings(of: StepID(1)).first { $0.key == "timeout" }?.value == "11m")
  }

  @Test(arguments: [
    ("[{effect: a}]", SimDuration.seconds(60)), ("[{effect: a}], timeout: 5s", .seconds(5)),
    ("[{compute: a, takes: 40s}, {compute: b, takes: 40s}]", .milliseconds(160_020)),
    ("[{wait: go, from: outside}]", .forever),
  ])
  func `the server gives an activity enough time`(body: String, timeout: SimDuration) throws {
    #expect(try read("{retry: 1, do: \(body)}", node: "engine: temporal").serverTimeout(of: StepID(0)) == timeout)
  }

  @Test(arguments: [
    ("{effect: a}, {do: [{effect: b}, {wait: go}]}", ["b"]),
    ("{effect: a}, {do: [{effect: b}, {wait: go}], retry: 0}", []),
    ("{effect: a}, {do: [{effect: b}]}, {effect: c}, {wait: go}", ["c"]),
    ("{effect: a}, {call: bank, is: {ok: [{effect: b}, {wait: go}]}}", ["a", "bank", "b"]),
    ("{wait: {first: [{effect: a}]}}, {wait: go}", ["a"]),
  ])
  func `a block is a checkpoint, and an answer is none`(steps: String, repeated: [String]) throws {
    #expect(try read(steps, node: "engine: langgraph").steps.filter { !$0.isRecorded }.map(\.label) == repeated)
  }

  @Test(arguments: [
    ("{call: bank, is: {declind: []}}", "declind", "`declined`?"),
    ("{call: bank, is: {gone: []}}", "gone", "`on_error: {gone:"),
    ("{call: judge, is: {ok: []}}", "ok", "`good` and `bad`"),
    ("{call: stripe, is: {paid: []}}", "paid", "{reply: paid}"),
    ("{call: bank, is: declined}", "declined", "`is: {declined: [STEPS]}`"),
    ("{call: bank, await: false, is: {ok: []}}", "is", "remove `await: false`"),
    ("{call: bank, cache: {hits: 90%}, is: {ok: []}}", "is", "remove `cache`"),
    ("{call: bank, on_error: {flaky: []}}", "flaky", "write `failed`"),
    ("{call: bank, within: 0s}", "0s", "leave it out"),
    ("{wait: 1h, from: outside}", "from", "name the answer"),
    ("{wait: go, from: customer}", "customer", "`from: outside`"),
    ("{wait: go, takes: 1h}", "takes", "for a person"),
    ("{wait: [go, halt]}", "[go, halt]", "each signal its steps"),
    ("{wait: {go: [], timeout: []}}", "timeout", "beside `wait`"),
    ("{do: [{wait: go, from: outside, takes: 60m}], within: 1h}", "60m", "below 1h"),
    ("{do: [{checkpoint: a}], retry: 1}", "checkpoint", "split the block"),
    ("{do: [{wait: 1s, recorded: true}], retry: 1}", "recorded", "out of the block"),
    ("{do: [{tx: [{write: a, recorded: true}]}], retry: 1}", "recorded", "out of the `tx`"),
    ("{do: [{call: bank, exhausted: pause}], retry: 1}", "pause", "to that block"),
    ("{do: [], undo: {effect: a}}", "undo", "on each call"),
    ("{effect: a, undo: {do: [{effect: b}]}}", "do", "`retry: forever`"),
    ("{do: [], timeout: 5s}", "timeout", "`within: 5s`"),
    ("{do: [], retry: 1, timeout: 5s}", "timeout", "`within`"),
    ("{do: [], backoff: 5s}", "backoff", "add `retry"),
    ("{do: [], deadline: 5s}", "deadline", "`within: 5s`"),
    ("{do: [], catch: ignore}", "catch", "`on_error: ignore`"),
    ("{try: [{effect: a}]}", "try", "`do`"),
    ("{activity: [{effect: a}], retry: 2}", "activity", "as a block"),
    ("{do: [], name: pay}", "name", "comment"),
    ("{wait: {go: [], 2 days: []}}", "2 days", "`timeout: 2d,"),
    ("{eahc: 2, do: []}", "eahc", "`each`"),
    ("{for_each: 2, do: []}", "for_each", "`each: 2`"),
    ("{effect: a, retry: 3}", "retry", "`{do: [{effect: …}], retry: 3}`"),
    ("{write: a, on_error: ignore}", "on_error", "into a block"),
    ("{fail: a, retry: 3}", "3", "`retry: true`"),
    ("{cancel: order}", "cancel", "busy: replace"),
    ("{interrupt: review}", "interrupt", "from: outside"),
  ])
  func `a mistake in a step says what to write`(step: String, place: String, help: String) {
    expectError(in: decode(step), at: place, help: help)
  }

  @Test func `a recorded step in a durable activity is a task`() throws {
    let activity = "{do: [{effect: a, recorded: true}, {effect: b}], retry: 1}"
    #expect(try read(activity + ", {effect: c, recorded: true}").steps.filter(\.isTask).map(\.label) == ["a"])
    expectError(in: decode(activity, node: "work: none"), at: "recorded", help: "`work: durable`")
  }

  @Test func `a hold can come between an effect and its journal entry`() throws {
    let design = OneReader(node: "work: durable", steps: "{effect: a}", fault: "{hold: worker, during: a, until: work}")
    #expect(try design.read().graph.scenarios[0].faults.count == 1)
  }

  @Test func `a plain block has no fault point`() {
    let design = OneReader(steps: "{do: [{effect: a}]}", fault: "{crash: worker, after: do}")
    expectError(in: design.decoded, at: "do", help: "a step in it")
  }

  @Test(arguments: [
    ("serial: {by: id, busy: reject}", "", "reject", "`refuse`"),
    ("serial: id, busy: join", "", "busy", "serial: {busy: join}"),
    ("serial: {by: id, busy: join, lease: 1m}", "", "join", "remove `lease`"),
    ("serial: {by: id, busy: join}, kind: stream, trigger: news", "", "join", "`kind: service`"),
    ("serial: {by: id, busy: refuse}, trigger: {news: {batch: 2}}", "", "refuse", "batch: 1"),
    ("serial: {by: id, busy: replace}, trigger: jobs", "", "replace", "`signal`"),
    ("serial: {by: id, busy: refuse}", "{scan: job, do: []}", "refuse", "leave out `by`"),
    ("serial: {busy: join}", "{compute: 1s}", "join", "add `by: FIELD`"),
  ])
  func `a mistake in busy says what to write`(node: String, steps: String, place: String, help: String) {
    expectError(in: decode(steps, node: node), at: place, help: help)
  }
}
