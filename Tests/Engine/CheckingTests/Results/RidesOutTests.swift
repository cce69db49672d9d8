import Checking
import ProgressGraph
import Results
import Testing

/// Method: whole checks of designs whose retries last a known time, with a `rides_out` on either side of it.
@Suite struct RidesOutTests {
  /// Eight retries last for about 23 s.
  private static let retrying = "work: durable, do: [{call: pay, key: id, retry: 8}]"

  private func holds(_ text: String) throws -> Bool {
    let report = try ResultDesign(text).check()
    let limit = try #require(report.expectations.first { $0.name.hasPrefix("rides_out") })
    #expect(limit.notJudged == nil)
    #expect(limit.holds || report.search?.violations.contains { $0.breaksRidesOut && !$0.isDeclared } == true)
    return limit.holds
  }

  @Test(arguments: [("18s", true), ("28s", false), ("{pay: 18s}", true), ("{pay: 28s}", false), ("{jobs: 1h}", true)])
  func `it holds as long as the retries last`(limit: String, expected: Bool) throws {
    #expect(try holds(ResultDesign.queued(Self.retrying, rest: "expect: {rides_out: \(limit)}")) == expected)
  }

  @Test(arguments: [
    "expect: {rides_out: 1m, tolerate: [{anomaly: LOST, because: fine}, {under: [long_outage], because: rare}]}",
    "expect: {rides_out: 1m}\nscenarios: {a: {outcome: [LOST, PARKED, PARTIAL]}}",
    "expect: {rides_out: 1m}\nmax_outage: 1m",
  ])
  func `nothing else in the file hides a violation`(rest: String) throws {
    #expect(try !holds(ResultDesign.queued(Self.retrying, rest: rest)))
  }

  @Test func `an outage counts wherever it begins`() throws {
    let worker = "work: durable, do: [{wait: 1h}, {call: pay, key: id, retry: 3}]"
    #expect(try !holds(ResultDesign.queued(worker, rest: "expect: {rides_out: {pay: 2s}}")))
  }

  @Test func `work that a crash leaves half done is not declined`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{each: 2, do: [{compute: x, takes: 10ms..500ms}, {write: part}, {reply: ok}]}]}
      expect: {all_or_none: [], rides_out: 1m}
      """
    #expect(try !holds(text))
  }

  @Test func `a managed node is taken down too`() throws {
    let text = ResultDesign.queued(
      "work: durable, do: [{call: store, retry: 3}, {call: pay}]",
      nodes: "store: {managed: true, do: [{write: row, key: id}]}", rest: "expect: {rides_out: {store: 2s}}")
    #expect(try !holds(text))
  }

  @Test(arguments: [("forever", true), ("1", false)])
  func `a request that the design declines is no violation`(retry: String, expected: Bool) throws {
    let text = ResultDesign.queued(
      "work: durable, do: [{call: risk, key: id, retry: \(retry)}, {call: pay, key: id}]",
      nodes: "risk: {do: [{choose: {fine: [{compute: score}], fraud: [{fail: declined}]}}]}",
      rest: "expect: {rides_out: 1m}")
    #expect(try holds(text) == expected)
  }

  private static let row = "rows: {order: {by: id, states: [new, paid, closed], initial: new}}"

  @Test(arguments: [
    // A later call to the same external succeeds.
    (
      "work: durable, do: [{call: other, retry: 1, on_error: ignore}, {wait: 1h}, {call: other}]",
      "other: {kind: external}", ""
    ),
    // The work has no effect.
    ("work: durable, do: [{call: other, retry: 1}]", "other: {do: [{compute: score}]}", ""),
    // A row is tested before its late write.
    (
      "work: durable, do: [{send: notes}, {wait: 5s}, {read: order, is: {new: [{fail: late}]}}, {call: pay}]",
      "other: {trigger: notes, do: [{write: order, to: paid}]}", row
    ),
    // A fallback closes the row.
    (
      "do: [{call: other, on_error: [{write: order, to: closed}]}, {read: order, is: {new: [{call: pay}]}}]",
      "other: {do: [{compute: score}]}", row
    ),
    // A reaper closes the row before its poller sees it.
    (
      "do: [{compute: nothing}]",
      """
      other: {trigger: every 5s, do: [{scan: order, in: [new], do: [{call: pay}, {write: order, to: paid}]}]}
        reaper: {trigger: every 10s, do: [{scan: order, in: [new], older: 20s, do: [{write: order, to: closed}]}]}
      """, row
    ),
  ])
  func `work that an outage ends quietly is not done`(worker: String, nodes: String, rows: String) throws {
    let text = ResultDesign.queued(worker, nodes: nodes, rest: "\(rows)\nexpect: {once: [], rides_out: {other: 1m}}")
    let design = try ResultDesign(text)
    #expect(try design.run([], load: "1").requests.map(\.result) == [.done])
    #expect(try design.run(["{down: other, at: 0s, for: 1m}"], load: "1").violated.contains("rides_out other 1m"))
  }

  @Test func `a refused request was never accepted`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: pay}]}
        pay: {do: [{effect: charge, key: id}]}
      expect: {rides_out: 1h}
      """
    #expect(try holds(text))
  }

  @Test func `it is not tested without a search of faults`() throws {
    let report = try ResultDesign(ResultDesign.queued(Self.retrying, rest: "expect: {rides_out: 1h}")).check(faults: 0)
    #expect(report.expectations.last?.name == "rides_out 1h" && report.expectations.last?.notJudged != nil)
  }

  @Test(arguments: [("do: [", true), ("work: durable, do: [{reply: accepted}, ", false)])
  func `the report says if it asks nothing`(shop: String, asksNothing: Bool) throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: shop, key: id}]}
        shop: {\(shop){effect: charge, key: id}]}
      expect: {rides_out: 1h}
      """)
    #expect(design.check().search?.outageGaps?.contains { $0.contains("asks nothing") } == asksNothing)
  }

  @Test(arguments: [
    ("{call: pay, key: id}, {send: mails}", "pay", true), ("{call: pay, key: id}, {send: mails}", "mailer", false),
    ("{reply: accepted}, {call: pay, key: id}, {send: mails}", "pay", false),
    ("{call: pay, key: id, on_error: ignore}, {send: mails}", "pay", false),
    ("{call: pay, key: id, on_error: [{compute: log}, {fail: sorry}]}, {send: mails}", "pay", true),
    ("{call: pay, key: id, on_error: [{stop: later}]}, {send: mails}", "pay", false),
    ("{call: pay, key: id, on_error: {timeout: ignore, refused: [{fail: sorry}]}}, {send: mails}", "pay", false),
    ("{call: pay, key: id}, {call: ads, on_error: ignore}, {send: mails}", "pay", true),
  ])
  func `it asks nothing of a node that is done before acceptance`(steps: String, node: String, isEmpty: Bool) throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: shop, key: id}]}
        shop: {do: [\(steps)]}
        pay: {do: [{effect: charge, key: id}]}
        ads: {do: [{read: banner}]}
        mailer: {trigger: mails, do: [{effect: mail, key: id}]}
      expect: {rides_out: {\(node): 1h}}
      """)
    #expect(design.check().search?.outageGaps?.contains { $0.contains("asks nothing") } == isEmpty)
  }
}
