import Primitives
import ProgressGraph
import Results
import Testing

/// Method: designs whose retries outlast `rides_out` on average, but not for every request.
@Suite struct UnluckyBackoffTests {
  @Test(arguments: [("full", false), ("90%", false), ("20%", true), ("30s", true)], [true, false])
  func `rides_out holds only if short waits last`(row: (jitter: String, holds: Bool), inCall: Bool) throws {
    // Five waits of 310 s in all.
    let backoff = "backoff: 10s, jitter: \(row.jitter)"
    let design = try ResultDesign(
      ResultDesign.queued(
        inCall ? "work: durable, do: [{call: pay, key: id, retry: 5, \(backoff)}]" : "do: [{call: pay, key: id}]",
        queue: inCall ? "" : "max_deliveries: 6, dlq: true, \(backoff)", rest: "expect: {rides_out: {pay: 100s}}"))
    let violations = try #require(design.check().search).violations.filter(\.breaksRidesOut)
    #expect(violations.isEmpty == row.holds)
    for violation in violations { #expect(try design.repeated(violation).violated.contains("rides_out pay 100s")) }
  }

  @Test(arguments: [1.0, 2, 10, 50], [1, 2, 3, 6, 12, 30])
  func `about one request in 1,000 at most waits less with full jitter`(factor: Double, retries: Int) {
    var backoff = Backoff([.seconds(1)], factor: factor, limit: .seconds(600))
    backoff.jitter = .full
    let shortest = (0..<retries).map(backoff.unluckyWait).reduce(.zero, +)
    let ranges = (0..<retries).map { backoff.jitter.range(around: backoff.wait(afterRetries: $0)) }
    var generator = SeededGenerator(seed: 1)
    let totals = (0..<20_000).map { _ in ranges.reduce(SimDuration.zero) { $0 + generator.draw($1) } }
    // Where the bound is exact, 20 are expected, with a deviation of 4.5.
    #expect(totals.count { $0 < shortest } < 35)
  }

  @Test func `many retries with full jitter ride out an outage, with a reservation`() throws {
    let retries = "retry: 30, backoff: 10s, max_backoff: 1m, jitter: full, exhausted: pause"
    let worker = "work: durable, do: [{call: pay, key: id, \(retries)}]"
    let report = try ResultDesign(ResultDesign.queued(worker, rest: "expect: {rides_out: {pay: 2m}}")).check()
    #expect(report.verdict(failOn: .error) == .pass)
    #expect(report.expectations.first { $0.name == "rides_out pay 2m" }?.holds == true)
    #expect(report.search?.outageGaps?.contains { $0.contains("`jitter: full`") } == true)
  }
}
