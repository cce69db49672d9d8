import Testing

/// What a block does after an error, at its deadline, and through a crash.
@Suite struct BlockRunTests {
  static let durable = ["work: durable", "engine: temporal", "engine: langgraph"]
  static let nodes = ["work: none"] + durable

  @Test(
    arguments: nodes,
    [
      ("{do: [{effect: a}, {fail: x}, {effect: b}], on_error: [{effect: c}]}, {effect: d}", "a c d"),
      ("{do: [{fail: x}], on_error: {failed: [{effect: a}], x: [{effect: b}]}}", "b"),
      ("{do: [{do: [{fail: x}], on_error: {timeout: [{effect: a}]}}], on_error: [{effect: b}]}", "b"),
      ("{do: [{effect: a, undo: {effect: u}}, {fail: x}], on_error: ignore}, {effect: b}", "a b"),
      ("{do: [{tx: [{write: a}, {fail: x}]}], on_error: [{effect: b}]}", "b"),
      ("{do: [{parallel: [[{effect: a}], [{fail: x}]]}], on_error: [{effect: b}]}", "a b"),
      ("{do: [{effect: a}, {fail: x, retry: true}], retry: 2, on_error: [{effect: b}]}", "a a a b"),
      ("{do: [{effect: a}, {fail: x}], retry: 2, on_error: [{effect: b}]}", "a b"),
      ("{do: [{do: [{effect: a}, {stop: x}], retry: 1}, {effect: b}], within: 1m}, {effect: c}", "a"),
      ("{each: 2, do: [{do: [{stop: x}], retry: 1}, {effect: a}]}, {effect: b}", "b"),
      ("{do: [{compute: x, takes: 9s}, {effect: a}], within: 5s, on_error: {timeout: [{effect: b}]}}", "b"),
      ("{do: [{each: 2, do: [{wait: 9s}, {effect: a}]}], within: 5s, on_error: [{effect: b}]}", "b"),
      ("{do: [{effect: a}, {fail: x, retry: true}], retry: forever, backoff: 1m, within: 90s}", "a a"),
      ("{do: [{effect: a}], within: 5s, on_error: [{effect: b}]}, {wait: 1m}, {effect: c}", "a c"),
    ])
  func `errors, retries and deadlines`(node: String, example: (steps: String, effects: String)) throws {
    #expect(try effects(of: "{reply: started}, " + example.steps, in: node) == example.effects)
  }

  @Test(arguments: nodes, ["{call: peer, timeout: 1m, %}", "{do: [{call: peer, timeout: 1m}], %}"])
  func `a request that was sent takes effect after the deadline`(node: String, step: String) throws {
    let steps = step.replacing("%", with: "within: 5s, retry: forever, on_error: [{effect: b}]")
    #expect(try effects(of: steps, in: node, peer: "do: [{wait: 9s}, {effect: a}]") == "b a")
  }

  @Test(
    arguments: durable,
    [
      ("{do: [{effect: a}, {compute: x, takes: 9s}, {effect: b}], retry: 1}", "a a b"),
      ("{do: [{effect: a}, {compute: x, takes: 9s}, {effect: b}], on_error: ignore}", "a b"),
      ("{do: [{effect: a}], retry: 1}, {compute: x, takes: 9s}, {effect: b}", "a b"),
      ("{do: [{effect: a}, {fail: y}], on_error: [{compute: x, takes: 9s}, {effect: b}]}", "a b"),
      ("{do: [{wait: 2s}, {effect: a}], within: 1s, on_error: [{compute: x, takes: 9s}, {effect: b}]}", "b"),
      ("{do: [{wait: 9s}, {effect: a}], within: 20s, on_error: [{effect: b}]}", "b"),
      ("{do: [{effect: a}, {compute: x, takes: 9s}], retry: 9, within: 20s, on_error: [{effect: b}]}", "a b"),
      ("{do: [{effect: a, undo: {effect: u}}], retry: 1}, {compute: x, takes: 9s}, {fail: y}", "a u"),
      ("{do: [{effect: a, undo: {effect: u}}, {compute: x, takes: 9s}], retry: 9, within: 20s}", "a u"),
    ])
  func `a durable run through a crash`(node: String, example: (steps: String, effects: String)) throws {
    let steps = "{reply: started}, " + example.steps
    #expect(try effects(of: steps, in: node, faults: "{crash: flow, at: 5s, restart: 1m}") == example.effects)
  }

  @Test func `an attempt that the server has timed out runs on`() throws {
    let steps = "{do: [{wait: 9s}, {effect: a}], timeout: 5s, retry: 1, on_error: [{effect: b}]}"
    #expect(try effects(of: steps, in: "engine: temporal") == "a b a")
    #expect(try effects(of: steps, in: "engine: temporal, late: accepted") == "a a")
  }

  @Test(arguments: [("work: durable", "b"), ("engine: temporal", "b a")])
  func `a server cannot stop an activity at its deadline`(node: String, expected: String) throws {
    let steps = "{do: [{wait: 9s}, {effect: a}], retry: 1, within: 5s, on_error: [{effect: b}]}"
    #expect(try effects(of: steps, in: node) == expected)
  }

  @Test(arguments: [("before: c", "a b b c"), ("during: a", "a a b c")])
  func `a finished task is not repeated`(point: String, expected: String) throws {
    let steps = "{reply: started}, {do: [{effect: a, recorded: true}, {effect: b}, {effect: c}], retry: 0}"
    #expect(try effects(of: steps, in: "engine: langgraph", faults: "{crash: flow, \(point)}") == expected)
  }

  @Test func `a retry resumes at a checkpoint in a block`() throws {
    let steps = "{effect: a}, {do: [{effect: b}, {checkpoint: c}, {effect: d}], on_error: ignore}, {effect: e}"
    #expect(try effects(of: steps, in: "work: none", faults: "{crash: flow, before: d}") == "a b d e")
  }
}
