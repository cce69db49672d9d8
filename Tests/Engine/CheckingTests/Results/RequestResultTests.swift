import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: small designs run under one fault, and the result is the one that
/// Tests/Engine/CheckingTests/README.md#results defines.
@Suite struct RequestResultTests {
  private static let outage = "{down: pay, at: 0s, for: 10m}"
  private static let parking = "max_deliveries: 2, dlq: true, redrive: ops"

  private static func direct(_ steps: String, rest: String = "") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [\(steps)]}
      pay: {do: [{effect: charge, key: id}]}
    \(rest)
    """
  }

  private func result(_ text: String, _ fault: String = outage) throws -> String {
    try ResultDesign(text).run([fault], load: "1").requests.map { "\($0.result) \($0.told)" }.joined(separator: ", ")
  }

  @Test(arguments: [
    ("{call: pay}", outage, "refused error"),
    ("{call: pay}", "{drop: web -> shop}", "refused nothing"),
    ("{call: pay}", "{drop: shop -> web}", "done nothing"),
    ("{call: pay, timeout: 100ms}", "{drop: pay -> shop}", "done error"),
    ("{write: order}, {call: pay}", outage, "partial error"),
    ("{write: order}, {call: pay, on_error: ignore}", outage, "partial ok"),
    ("{reply: ok}, {call: pay}", outage, "lost ok"),
    ("{call: pay, on_error: [{write: failure}]}", outage, "failed ok"),
    ("{choose: {a: [{effect: left}], b: [{effect: right}]}}, {compute: log}", "{poison: shop/log}", "done error"),
    ("{parallel: [[{call: pay}], [{effect: spare}]], join: any}", outage, "done ok"),
    ("{effect: hold}, {wait: {go: [{effect: ship}]}, timeout: 9ms, else: [{fail: late}]}", outage, "partial error"),
    (
      "{effect: hold}, {wait: 2s, timeout: 9ms, else: [{choose: {a: [{fail: late}], b: [{fail: full}]}}]}", outage,
      "partial error"
    ),
    ("{read: price}", "{down: shop, at: 0s, for: 1s}", "refused error"),
  ])
  func `the result of a call`(steps: String, fault: String, expected: String) throws {
    #expect(try result(Self.direct(steps), fault) == expected)
  }

  @Test(arguments: [
    ("do: [{call: pay}]", "", outage, "done ok"),
    ("do: [{call: pay}]", parking, outage, "parked ok"),
    (
      "do: [{effect: hold, key: id}, {wait: 2s, timeout: 1s, else: [{compute: note}]}]", parking,
      "{poison: worker/note}",
      "parked ok"
    ),
    (
      "do: [{effect: lock, key: id}, {wait: 2s, timeout: 1s, else: [{write: note}, {fail: no}]}], work: transactional",
      parking, outage, "parked ok"
    ),
    ("do: [{call: pay}]", "", "{poison: pay/charge}", "waiting ok"),
    ("do: [{call: pay}]", "max_deliveries: 2", outage, "lost ok"),
    ("do: [{write: order, key: id}, {call: pay}]", "max_deliveries: 2", outage, "partial ok"),
    ("work: durable, do: [{call: pay, retry: 1}]", "", outage, "failed ok"),
    ("work: durable, do: [{call: pay, retry: 1, exhausted: pause}]", "", outage, "parked ok"),
    ("work: durable, do: [{write: hold, undo: {write: release}}, {call: pay, retry: 1}]", "", outage, "undone ok"),
    ("work: durable, do: [{effect: parcel}, {call: pay, retry: 1}]", "", outage, "partial ok"),
  ])
  func `the result of a job`(worker: String, queue: String, fault: String, expected: String) throws {
    #expect(try result(ResultDesign.queued(worker, queue: queue), fault) == expected)
  }

  @Test func `a request is done without an optional effect, unless it has no other`() throws {
    let text = Self.direct("{write: order}, {call: pay, on_error: ignore}", rest: "expect: {at_most_once: [charge]}")
    #expect(try result(text) == "done ok")
    let only = ResultDesign.queued(
      "do: [{call: pay}]", queue: "max_deliveries: 2", rest: "expect: {at_most_once: [charge]}")
    #expect(try result(only) == "lost ok")
  }

  @Test func `work that a sweep has cancelled is not done, although its worker stops in good order`() throws {
    let text = ResultDesign.queued(
      "do: [{write: job, from: [queued], to: done, else: [{stop: late}]}, {call: pay}]",
      nodes: "sweep: {trigger: every 1m, do: [{scan: job, in: [queued], older: 1m, do: [{write: job, to: gone}]}]}",
      rest: "rows: {job: {by: id, states: [queued, done, gone], initial: queued}}")
    #expect(try result(text, "{down: worker, at: 0s, for: 5s}") == "done ok")
    #expect(try result(text, "{down: worker, at: 0s, for: 10m}") == "failed ok")
  }

  @Test func `parked work names the owner of its dead letters`() throws {
    let design = try ResultDesign(ResultDesign.queued("team: billing, do: [{call: pay}]", queue: Self.parking))
    #expect(try design.run([Self.outage]).requests.map { [$0.owner, $0.channel] } == [["ops", "jobs"]])
  }

  @Test(arguments: [
    ("result: {done: 2, parked: 1}, effects: {charge: 2}", []), ("result: {done: 2, parked: 1, lost: 0}", []),
    ("result: done", ["{done: 2, parked: 1}"]), ("result: {done: 2}", ["{done: 2, parked: 1}"]),
    ("outcome: [PARKED], effects: {charge: 3, jobs: 3}", ["{charge: 2}"]),
  ])
  func `a scenario fails by what its run contradicts`(claims: String, facts: [String]) throws {
    let scenario = "scenarios: {bad: {load: 3, faults: [{poison: pay/charge}], \(claims)}}"
    let text = ResultDesign.queued("do: [{call: pay}]", queue: Self.parking, rest: scenario)
    let report = try ResultDesign(text).check(faults: 0)
    #expect(report.scenarios[0].mismatches.map(\.actual) == facts)
    #expect(report.verdict(failOn: .error) == (facts.isEmpty ? .pass : .fail))
  }

  @Test func `a load that is judged in cohorts counts every request and effect`() throws {
    let scenario = "scenarios: {busy: {load: 20/s for 200s, result: {done: 1}, effects: {charge: 1}}}"
    let report = try ResultDesign(Self.direct("{call: pay}", rest: scenario)).check(faults: 0)
    #expect(report.scenarios[0].mismatches.map(\.actual) == ["{done: 4000}", "{charge: 4000}"])
  }

  @Test func `a loss that no anomaly explains can be declared, and need not be`() throws {
    func check(_ outcome: String) throws -> GraphReport {
      let rest = "expect: {eventually: [charge]}\nscenarios: {a: {faults: [{drop: web -> shop}], outcome: \(outcome)}}"
      return try ResultDesign(Self.direct("{call: pay}", rest: rest)).check()
    }
    #expect(try check("[LOST]").verdict(failOn: .error) == .pass)
    #expect(try check("[]").scenarios[0].passed)
    #expect(try check("[]").verdict(failOn: .error) == .fail)
  }

  @Test(arguments: [
    ("scenarios: {a: {result: undoen}}", "`undone`"), ("scenarios: {a: {result: {parkd: 1}}}", "`parked`"),
    ("scenarios: {a: {effects: {chrage: 1}}}", "`charge`"), ("expect: {rides_out: {shpo: 1m}}", "`shop`"),
    ("expect: {tolerate: [{under: [posion], because: rare}]}", "`poison`"),
    ("expect: {tolerate: [{because: rare}]}", "`under: [poison]`"),
    ("expect: {rides_out: 1m}\nmax_outage: 5s", "`max_outage`"), ("expect: {rides_out: {web: 1m}}", "does the work"),
  ])
  func `a mistake in these keys is located, with what was meant`(line: String, hint: String) throws {
    let loaded = Lab.load(Array(Self.direct("{call: pay}", rest: line).utf8), file: "design.yaml")
    let errors = loaded.diagnostics.filter { $0.severity == .error }
    #expect(errors.map(\.span.line) == [5] && errors[0].hint?.contains(hint) == true, "\(errors)")
  }
}
