import Checking
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Searching
import Testing

/// Method: designs in which one request rides out five minutes, and the requests of a load use up what they share.
@Suite struct OutageTrafficTests {
  private static let expectation = "\nexpect: {rides_out: {pay: 5m}}"
  private static let scenario = "\nscenarios: {usual: {load: 1/s for 30s}}"

  private static func calling(_ setting: String) -> String {
    ResultDesign.queued(
      "work: durable, do: [{call: pay, key: id, retry: 9, backoff: 2s, exhausted: pause, \(setting)}]")
  }

  private static let sharing = [
    (calling("retry_budget: 10%"), "the `retry_budget` of `worker`"),
    (calling("breaker: 1h"), "the `breaker` of `worker`"),
    (
      ResultDesign.queued(
        "do: [{call: pay, key: id}]", queue: "max_waiting: 5, overflow: drop_oldest, dlq: true, max_deliveries: 100"),
      "the `max_waiting` of `jobs`"
    ),
  ]

  @Test(arguments: sharing.map(\.0))
  func `rides_out fails under the load of the file`(text: String) throws {
    let design = try ResultDesign(text + Self.expectation + Self.scenario)
    let violation = try #require(design.check().search?.violations.first { $0.breaksRidesOut })
    #expect(violation.load == "1/s for 30s")
    #expect(try design.repeated(violation).violated.contains("rides_out pay 5m"))
    #expect(Lab.plan(of: violation, in: design.loaded)?.load.count == 30)
  }

  @Test(arguments: sharing)
  func `without a load the setting is named as not checked`(text: String, setting: String) throws {
    let search = try #require(try ResultDesign(text + Self.expectation).check().search)
    #expect(!search.violations.contains { $0.breaksRidesOut })
    #expect(search.outageGaps?.contains { $0.contains(setting) } == true)
  }

  @Test func `requests that share nothing ride it out`() throws {
    let report = try ResultDesign(Self.calling("") + Self.expectation + Self.scenario).check()
    #expect(report.verdict(failOn: .error) == .pass && report.search?.outageGaps == [])
  }

  @Test func `a limit is that of the load`() throws {
    let report = try ResultDesign(Self.sharing[0].0 + Self.scenario).check()
    let pay = try #require(report.search?.limits?.measured.first { $0.place == "pay" })
    #expect(pay.length < .seconds(15) && pay.run.load == "1/s for 30s")
  }

  @Test func `shards find the same`() throws {
    let loaded = try ResultDesign(Self.sharing[0].0 + Self.expectation + Self.scenario).loaded
    let options = CheckOptions(run: ResultDesign.options)
    let parts = (1...3).map { Lab.part(of: loaded, options, Share($0, of: 3, design: 1)) }
    #expect(Lab.join(parts, of: loaded, options).search?.violations == Lab.check(loaded, options).search?.violations)
  }

  @Test func `a load that is shortened is named`() throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: pay}]}
        pay: {concurrency: 10, do: [{effect: charge, key: id}]}
      expect: {rides_out: {pay: 5m}}
      scenarios: {usual: {load: 15/s for 5m}}
      """)
    #expect(design.check().search?.outageGaps?.contains { $0.contains("`15/s for 5m`, which was shortened") } == true)
  }

  /// The queue drops a record once more than `room` wait.
  private static func bounded(_ room: Int, load: String, work: String = "1ms", expect: String = "5m") -> String {
    ResultDesign.queued(
      "latency: \(work), do: [{call: pay, key: id}]",
      queue: "max_waiting: \(room), overflow: drop_oldest, dlq: true, redrive: ops, max_deliveries: 100",
      rest: "max_outage: 1d\nexpect: {rides_out: {worker: \(expect)}}\nscenarios: {usual: {load: \(load)}}")
  }

  @Test(
    arguments: Sweep.table([
      ("1/s for 10s", "1/s for "), ("~1/s for 10s", "~1/s for "), ("{count: 5, every: 2s}", "every: 2s"),
      ("[1/m for 10m, 1/s for 10s]", "[1/m for 10m, 1/s for "), ("1/m..1/s for 20s", "[1/m..1/s for 20s, 1/s for "),
      ("{users: 2, think: 2s, for: 10s}", "{users: 2, think: 2s, for: "),
    ]))
  func `traffic goes on during an outage`(load: String, prolonged: String) throws {
    let design = try ResultDesign(Self.bounded(25, load: load, expect: "1m"))
    let violation = try #require(design.check().search?.violations.first { $0.breaksRidesOut })
    #expect(violation.load?.contains(prolonged) == true)
    #expect(try design.repeated(violation).violated == ["rides_out worker 1m"])
    #expect(try design.run(violation.faults.texts, load: load).violated == [])
  }

  @Test func `a queue rides out the time in which traffic fills it`() throws {
    let report = try ResultDesign(Self.bounded(100, load: "1/s for 10s", expect: "1m")).check()
    #expect(report.verdict(failOn: .error) == .pass)
    #expect(report.search?.outageGaps == ["limits with traffic that goes on after `1/s for 310s`"])
    let worker = try #require(report.search?.limits?.measured.first { $0.place == "worker" })
    #expect((.seconds(85)...SimDuration.seconds(101)).contains(worker.length))
  }

  @Test(arguments: [
    (bounded(100, load: "{count: 20, every: 1ms}"), "after the burst `1000/s for 20ms`"),
    (bounded(100, load: "1/s for 10s", work: "3s"), "since `1/s for 10m` fails without a fault"),
    (
      bounded(50_000, load: "100/s for 2s", expect: "1m").replacing("latency: 1ms", with: "concurrency: 9"),
      "`rides_out` with traffic that goes on after `100/s for 40s`"
    ),
  ])
  func `traffic that cannot go on is named`(text: String, gap: String) throws {
    let search = try #require(try ResultDesign(text).check().search)
    #expect(!search.violations.contains { $0.breaksRidesOut })
    #expect(search.outageGaps?.contains { $0.contains(gap) } == true, "\(search.outageGaps ?? [])")
  }

  @Test func `a backlog lasts no longer than its requests wait`() throws {
    let design = try ResultDesign(
      """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: flow, key: id}]}
        flow:
          work: durable
          do:
            - {reply: accepted}
            - {send: jobs, reply_to: result}
            - {wait: result, timeout: 10m, else: [{fail: late}]}
            - {effect: mail, key: id}
        worker: {trigger: jobs, do: [{compute: work, takes: 4s}]}
      """)
    let backlog = try #require(design.check().search?.limits?.measured.first { $0.place == "jobs" }?.backlog)
    #expect((.seconds(500)...SimDuration.seconds(600)).contains(backlog))
    let late = try design.run(["{crash: jobs/broker, at: 1s, restart: 11m}"], load: "3")
    #expect(late.requests.contains { $0.result != .done })
  }

  @Test func `a backlog that crowds a slow callee shortens the limit`() throws {
    let text = ResultDesign.queued(
      "work: durable, do: [{call: slow, key: id, timeout: 1s, retry: 0, exhausted: pause}]",
      nodes: "slow: {latency: 100ms, do: [{call: pay, key: id}]}", rest: "scenarios: {usual: {load: 1/s for 5s}}")
    let worker = try #require(try ResultDesign(text).check().search?.limits?.measured.first { $0.place == "worker" })
    #expect(worker.length < .seconds(600) && worker.run.load != nil && worker.request.result == .parked)
  }

  @Test(arguments: [1, 4])
  func `the probe of a breaker is named if another call can meet it`(slots: Int) throws {
    let text = ResultDesign.queued("concurrency: \(slots), do: [{call: pay, key: id, breaker: 5s}]")
    #expect(try ResultDesign(text).check().search?.outageGaps?.contains { $0.contains("half-open") } == (slots > 1))
  }
}
