import Checking
import LabEngine
import LabTesting
import Results
import SpanChecking
import Testing

/// Method: recordings of real systems, against the log of what really happened in each.
@Suite struct RecordingTests {
  private static let healthy = ["http", "rabbit", "celery", "temporal"].map { $0 + "-healthy" }
  private static let doubled = [
    "http-shop-retries", "temporal-activity-times-out", "rabbit-killed-after-effect", "rabbit-killed-spans-unsent",
  ]

  @Test(arguments: healthy, [false, true])
  func `a healthy system has no finding`(_ name: String, _ isComplete: Bool) throws {
    let system = try Recording(name).observed(isComplete: isComplete)
    #expect(system.report.findings.map(\.message) == [] && system.verdict == .pass)
    let charges = try Recording(name).text(of: "effects.txt").ranges(of: "charge").count
    #expect(system.report.spans?.triggers == charges && system.report.spans?.open == 0)
  }

  @Test(arguments: Sweep.table(doubled, small: 1), [false, true])
  func `the orders that were charged twice are named, and a run fits`(_ name: String, _ isComplete: Bool) throws {
    let charged = try Recording(name).text(of: "effects.txt").split(separator: "\n").filter { $0.contains("charge") }
      .compactMap { $0.firstMatch(of: /[0-9a-f]{32}/).map { String($0.output) } }
    let twice = Set(charged.filter { trace in charged.count { $0 == trace } > 1 }).sorted()
    var system = try Recording(name).observed(isComplete: isComplete)
    system.addFits(isForAll: false, RunOptions(), triesPairs: false, pace: { .goOn }, save: { _, _ in nil })
    #expect(system.findings == ["DUP charge"])
    let evidence = try #require(system.report.spans?.evidence.first)
    #expect(evidence.count == twice.count && evidence.examples.map(\.trace) == twice)
    #expect(evidence.fit?.faults.first?.map { $0.contains("crash") } == [name.contains("killed")])
    #expect(system.gaps.contains("withdrawn") == (isComplete && name.contains("killed")))
  }

  @Test func `only a business key joins the retries of a client`() throws {
    let plain = try Recording("http-client-retries").observed()
    #expect(plain.findings == [] && plain.gaps.contains("a retry in a new trace"))
    let key = "  fields: {order_id: {url.path: '/orders/{order_id}'}}\n"
    let keyed = try Recording("http-client-retries", adding: key).observed()
    #expect(keyed.findings == ["DUP charge", "DUP reserve"])
    #expect(keyed.report.spans?.evidence.map(\.count) == [2, 2] && keyed.report.spans?.triggers == 30)
  }

  @Test(arguments: Sweep.table(healthy + doubled + ["http-client-retries"]))
  func `order, copies and spilling change nothing, and losses add no error`(_ name: String) throws {
    try Recording(name).checkUnderDamage()
  }
}
