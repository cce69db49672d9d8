import Checking
import LabEngine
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
}
