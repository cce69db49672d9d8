import ProgressGraph
import Results
import Testing

/// Method: an outage parks a whole load, which the design cannot take back all at once.
@Suite struct RedriveBurstTests {
  private static let outage = ["{down: pay, at: 0s, for: 1m}"]
  private static let load = "1/s for 12s"

  private func design(
    queue: String = "", worker: String = "concurrency: 30", first: String = "", call: String = "", pay: String = ""
  ) throws -> ResultDesign {
    try ResultDesign(
      """
      channels: {jobs: {kind: queue, max_deliveries: 1, dlq: true, redrive: ops, \(queue)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, \(worker), do: [\(first) {call: pay, key: id, retry: 0, \(call)}]}
        pay: {latency: 100ms, do: [{effect: charge, key: id}], \(pay)}
      expect: {once: [charge]}
      scenarios: {usual: {load: \(Self.load)}}
      """)
  }

  @Test(arguments: [("breaker: 5s", ""), ("", "max_waiting: 2"), ("", "rate: 2/s")], [false, true])
  func `work that is refused together is finished one by one`(limit: (call: String, pay: String), pauses: Bool) throws {
    let design = try design(
      worker: pauses ? "work: durable" : "concurrency: 30", call: (pauses ? "exhausted: pause, " : "") + limit.call,
      pay: limit.pay)
    let run = try design.run(Self.outage, load: Self.load)
    #expect(run.violated == [] && run.isRecoveryConfirmed)
    #expect(design.verdict == .pass)
  }

  @Test func `dead letters that overflow their queue are finished one by one`() throws {
    let design = try design(queue: "max_waiting: 3, overflow: drop_oldest", worker: "concurrency: 1")
    let run = try design.run(Self.outage, load: Self.load)
    #expect(run.violated == [] && run.isRecoveryConfirmed)
  }

  @Test func `work that fails alone is still stuck`() throws {
    let claim = "{read: claim, row: id, found: [{fail: taken}]}, {write: claim, row: id},"
    #expect(try design(first: claim).run(Self.outage, load: Self.load).violated == ["once charge"])
  }
}
