import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// Method: a shop calls a node that answers in one second.
@Suite struct BlockCouplingTests {
  private func shop(_ steps: String, pay: String = "latency: 1s, do: [{effect: charge}]") throws -> CouplingReport {
    try coupling(
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {latency: 0s, do: [\(steps)]}
        pay: {\(pay)}
      """)
  }

  @Test(arguments: [
    ("{do: [{call: pay, retry: 1}], retry: 2}", 6), ("{do: [{do: [{call: pay}], retry: 1}], retry: 1}", 4),
    ("{do: [{call: pay}], retry: forever}", Double.infinity),
    // The attempts begin at 0, 0.1, 0.3 and 0.7 seconds.
    ("{do: [{call: pay}], retry: forever, within: 1s}", 4),
  ])
  func `the retries of a block multiply its calls`(steps: String, factor: Double) throws {
    #expect(try shop(steps).retries.largest == factor)
  }

  @Test(arguments: [
    ("{do: [{call: pay}, {call: pay}], retry: 1}", 4_100), ("{call: pay, retry: forever, within: 3s}", 3_000),
    ("{do: [{wait: 1h}], within: 2s, on_error: [{call: pay}]}", 3_000),
    ("{do: [{call: pay}, {reply: done}, {wait: 1h}], on_error: ignore}", 1_000),
    ("{call: pay}, {choose: {a: [{reply: taken}, {wait: 1h}], b: [{reply: declined}]}}, {wait: 1h}", 1_000),
    ("{choose: {a: [{reply: taken}, {wait: 1h}], b: []}}, {call: pay}", 1_000),
    ("{call: pay, is: {ok: [{reply: paid}, {wait: 1h}]}}", 1_000),
    ("{wait: {a: [{call: pay}], b: [{call: pay}]}, from: outside, timeout: 5s}", 6_000),
  ])
  func `the slowest answer follows retries, deadlines and arms`(steps: String, milliseconds: Int64) throws {
    #expect(try shop(steps).slowest.answer[1] == .milliseconds(milliseconds))
  }

  @Test(arguments: [
    ("retry: 1", true), ("on_error: ignore", false), ("on_error: [{fail: down}]", true),
    ("on_error: {failed: []}", true),
    ("retry: forever, on_error: ignore", true), ("retry: forever, within: 5s, on_error: {timeout: []}", false),
  ])
  func `a callee is needed unless a block gets past its outage`(keys: String, isNeeded: Bool) throws {
    #expect(try shop("{do: [{call: pay}], \(keys)}").coupling.sizes[1] == (isNeeded ? 1 : 0))
  }

  @Test(arguments: [("engine: temporal", 0), ("work: durable", 1)])
  func `an engine's server takes a start without its worker`(settings: String, needed: Int) throws {
    for reply in ["{reply: started}", "{do: [{reply: started}]}"] {
      let report = try shop("{call: pay}", pay: "\(settings), do: [\(reply), {effect: charge}]")
      #expect(report.coupling.sizes[1] == needed)
    }
  }

  @Test(arguments: [("retry: 1", 2_100), ("retry: forever, within: 1m", 60_000), ("within: 1m", 0)])
  func `a callee must remember a key while the block can ask again`(keys: String, milliseconds: Int64) throws {
    #expect(try shop("{do: [{call: pay}], \(keys)}").redrive[HandlerID(2)] == .milliseconds(milliseconds))
  }
}
