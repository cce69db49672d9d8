import Testing

/// Which arm a call or a wait takes, also after a crash or a retry.
@Suite struct AnswerRunTests {
  private static let arms = "{granted: [{effect: a}], denied: [{effect: b}]}"

  @Test(
    arguments: [
      "work: durable, do: [%]", "work: transactional, do: [%]", "do: [{tx: [%]}]", "work: idempotent, do: [%]",
    ], ["", "reliable: true,"])
  func `a callee that recognises a repeat gives its first reply again`(peer: String, reliable: String) throws {
    #expect(try askTwice(peer, reliable) == "seat a a")
  }

  @Test func `any other callee decides anew`() throws { #expect(try askTwice("do: [%]", "") == "seat a b") }

  @Test func `a handler without a reply answers ok`() throws {
    #expect(
      try effects(of: "{call: peer, is: {ok: [{effect: b}]}}", in: "work: none", peer: "do: [{effect: a}]") == "a b")
  }

  @Test(arguments: ["", "{crash: flow, at: 5s}", "{crash: flow, before: b}", "{crash: flow, after: b}"])
  func `a wait takes the oldest signal, and leaves the next`(fault: String) throws {
    let wait = "{wait: \(Self.arms), timeout: 1m, else: [{effect: c}]}"
    let steps = "{reply: started}, {wait: 9s}, \(wait), \(wait), \(wait)"
    let signals = "{signal: denied}, {signal: granted}"
    #expect(try effects(of: steps, in: "work: durable", faults: fault, client: signals) == "b a c")
  }

  @Test(arguments: [("work: durable", "a b c"), ("engine: langgraph", "a b b c")])
  func `a node of a LangGraph runs again after its wait`(node: String, expected: String) throws {
    let steps = "{reply: started}, {effect: a}, {do: [{effect: b}, {wait: go, from: outside}, {effect: c}], retry: 0}"
    #expect(try effects(of: steps, in: node) == expected)
  }

  @Test func `an activity keeps its signal through a crash`() throws {
    let steps = """
      {reply: started}, {do: [{wait: go}, {effect: a}, {effect: b}], retry: 0}, \
      {wait: go, timeout: 1m, else: [{effect: c}]}
      """
    let crash = "{crash: flow, before: b}"
    #expect(try effects(of: steps, in: "work: durable", faults: crash, client: "{signal: go}") == "a a b c")
  }

  @Test func `an answer that fails the attempt is not kept`() throws {
    let wait = "{wait: {broken: [{fail: x, retry: true}], done: [{effect: b}]}}"
    let steps = "{reply: started}, {do: [{effect: a}, \(wait)], retry: 3}"
    #expect(try effects(of: steps, in: "work: durable", client: "{signal: broken}, {signal: done}") == "a a b")
  }

  private func askTwice(_ peer: String, _ modifiers: String) throws -> String {
    let call = "{call: peer, key: id, \(modifiers) is: \(Self.arms)}"
    let steps = "{read: seat, row: id, found: [{reply: denied}], missing: [{write: seat, row: id}, {reply: granted}]}"
    return try effects(of: "\(call), {wait: 1s}, \(call)", in: "work: none", peer: peer.replacing("%", with: steps))
  }
}
