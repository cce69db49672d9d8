import Checking
import EngineTesting
import Foundation
import LabEngine
import ProgressGraph
import Reporting
import Results
import Searching
import SessionText
import Stepping
import Testing
import Tracing

/// An expectation holds only if a run could have broken it.
///
/// Method: pairs of designs that differ in whether the expectation has anything to judge.
@Suite struct NotJudgedTests {
  private static let ideal = RunOptions(logs: .ideal)

  private func check(_ text: String, faults: Int = 1) throws -> GraphReport {
    Lab.check(try graph(text).loaded, CheckOptions(run: Self.ideal, faults: faults))
  }

  /// A search with the runs without faults alone, where faults would only make it longer.
  private func calmCheck(_ text: String) throws -> GraphReport {
    var options = CheckOptions(run: Self.ideal)
    options.onlySites = []
    return Lab.check(try graph(text).loaded, options)
  }

  private func state(of name: String, in report: GraphReport) throws -> String {
    let found = try #require(report.expectations.first { $0.name == name }, "\(report.expectations)")
    #expect(found.notJudged == nil || !found.holds)
    return found.notJudged ?? (found.holds ? "held" : "broken")
  }

  private func warnedLines(in report: GraphReport) -> [Int] {
    report.diagnostics.filter { $0.code == Lab.neverReachedCode }.map(\.span.line)
  }

  private static let desk = """
    nodes:
      web: {kind: client, do: [{call: desk, timeout: 5s}]}
      desk: {latency: 10ms, do: [{write: ticket, key: id}]}
    expect: {answers: [{of: web, at_least: 99%, within: 500ms}], never: [OVERLOAD]}

    """

  @Test(arguments: [
    ("", "not measured under load"), ("scenarios: {busy: {load: 5/s for 4s}}", "held"),
    (
      "scenarios: {busy: {load: 5/s for 4s, faults: [{crash: desk, at: 1s, restart: never}], outcome: []}}",
      "not measured under load"
    ),
  ])
  func `answers needs a load that it can measure`(scenarios: String, expected: String) throws {
    let report = try calmCheck(Self.desk + scenarios)
    #expect(try state(of: "answers web", in: report) == expected)
    #expect(try (state(of: "never OVERLOAD", in: report) == "held") == (expected == "held"))
    #expect(report.verdict(failOn: .error) == .pass)
    #expect((report.verdict(failOn: .warning) == .pass) == (expected == "held"))
  }

  @Test func `a declared overload does not make answers hold`() throws {
    let slow =
      Self.desk.replacing("10ms", with: "2s")
      + "scenarios: {busy: {load: 5/s for 4s, outcome: [ORPHAN, OVERLOAD]}}"
    let report = try calmCheck(slow)
    #expect(try state(of: "answers web", in: report) == "broken" && report.verdict(failOn: .error) == .pass)
  }

  @Test func `drains needs records in its own channel`() throws {
    let report = try check(
      """
      channels: {jobs: queue, idle: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: [jobs, idle], do: [{write: done, key: id}]}
      expect: {drains: {jobs: 1m, idle: 1m}}
      scenarios: {busy: {load: 5/s for 4s}}
      """, faults: 0)
    #expect(try state(of: "drains jobs", in: report) == "held")
    #expect(try state(of: "drains idle", in: report) == "not measured under load")
  }

  @Test func `limits that nothing can exceed are named at their lines`() throws {
    let report = try check(
      """
      nodes:
        web: {kind: client, do: [{call: desk}]}
        desk: {do: [{read: prices, max_age: 1m}, {write: ticket, key: id}]}
      expect:
        never:
          - DUP
          - STALE
          - OVERLOAD
      """)
    #expect(warnedLines(in: report) == [3, 7, 8])
    // Baselines match on these messages.
    #expect(
      report.diagnostics.filter { $0.code == "HW902" }.map(\.message).sorted() == [
        "`prices` is the node's own state, which is never stale: `max_age` has nothing to judge",
        "no table is read with `max_age`, and no handler reads and writes a row: `never STALE` has nothing to judge",
        "the design sets no limit under load: `never OVERLOAD` has nothing to judge",
      ])
    #expect(report.expectations.filter(\.holds).map(\.name) == ["never DUP"])
    #expect(try state(of: "max_age prices", in: report) == "a node's own state is never stale")
  }

  @Test func `a table that is read with an age is judged`() throws {
    let report = try check(
      """
      channels: {sales: topic, totals: {kind: table, from: sales}}
      nodes: {web: {kind: client, do: [{publish: sales}, {read: totals, max_age: 1d}]}}
      expect: {never: [STALE]}
      scenarios: {calm: {}}
      """, faults: 0)
    #expect(try state(of: "max_age totals", in: report) == "held" && state(of: "never STALE", in: report) == "held")
    #expect(warnedLines(in: report) == [])
  }

  private static let unheard = """
    nodes:
      web: {kind: client, do: [{publish: orders, event: Placed}]}
      packer: {trigger: orders, do: [{when: Paid, write: parcel, key: id}, {when: Paid, write: label, key: id}]}
    expect: {EXPECT}
    """

  @Test(arguments: [
    ("once: [parcel]", "once parcel"), ("eventually: [parcel]", "eventually parcel"),
    ("all_or_none: [[parcel, label]]", "all_or_none parcel, label"),
    ("exclusive: [[parcel, label]]", "exclusive parcel, label"),
  ])
  func `a subject that no run reached is not judged`(written: String, name: String) throws {
    let design = Self.unheard.replacing("EXPECT", with: written)
    let reason = name.hasPrefix("exclusive") ? "never reached by one trigger" : "never reached"
    // An event that no step handles is a violation of `eventually`.
    #expect(try state(of: name, in: calmCheck(design)) == (name.hasPrefix("eventually") ? "broken" : reason))
    #expect(try ["held", "broken"].contains(state(of: name, in: calmCheck(design.replacing("Placed", with: "Paid")))))
  }

  @Test(arguments: [("account", false), ("id", true)])
  func `an order needs two messages with one key`(field: String, isUnjudged: Bool) throws {
    let report = try calmCheck(
      """
      channels: {moves: queue}
      nodes:
        web: {kind: client, do: [{send: moves, key: \(field)}]}
        books: {trigger: moves, do: [{effect: booked, key: id}]}
      expect: {ordered: [{moves: \(field)}]}
      """)
    #expect(
      try (state(of: "ordered moves by \(field)", in: report) == "no two messages had the same key") == isUnjudged)
  }

  private static let sound = """
    nodes:
      web: {kind: client, do: [{call: desk, key: id, retry: 2}]}
      desk: {work: idempotent, do: [{write: ticket, key: id}]}
    expect: {never: [DUP]}
    """

  @Test func `no run and half a search prove nothing`() throws {
    let name = "never DUP"
    #expect(try state(of: name, in: check(Self.sound)) == "held")
    #expect(try state(of: name, in: check(Self.sound, faults: 0)) == "nothing was run")
    let cut = Lab.check(try graph(Self.sound).loaded, CheckOptions(run: Self.ideal, stateLimit: 2))
    #expect(try state(of: name, in: cut) == "the search is not complete")
  }

  @Test func `shares of a check judge what the whole judges`() throws {
    let (loaded, options) = (try graph(Self.sound).loaded, CheckOptions(run: Self.ideal))
    let parts = [1, 2].map { Lab.part(of: loaded, options, Share($0, of: 2, design: 0)) }
    #expect(Lab.join(parts, of: loaded, options).expectations == [.init(name: "never DUP", holds: true)])
  }

  @Test func `a design that never rests is not searched, even if that is tolerated`() throws {
    let report = try check(
      """
      nodes:
        web: {kind: client, do: [{call: ping, await: false}]}
        ping: {do: [{call: pong, await: false}]}
        pong: {do: [{call: ping, await: false}]}
      expect: {tolerate: [{anomaly: STUCK, because: it is a game}]}
      """)
    #expect(report.search?.isComplete == false && report.search?.isEndless == true && !report.isCutShort)
    #expect(report.verdict(failOn: .error) == .inconclusive)
  }

  @Test func `one run and the lab say the same`() throws {
    let (loaded, design) = try graph(Self.desk)
    let run = Lab.run(loaded, .calm(of: design), Self.ideal)
    #expect(try state(of: "answers web", in: run) == "not measured under load")
    var session = LabSession(design, .calm(of: design), Self.ideal)
    session.go(to: session.history.tip)
    #expect(session.moment.properties.first { $0.name == "answers web" }?.verdict == .notJudged)
    #expect(session.explain(.property("answers web")).title == "answers web is not tested: not measured under load")
  }

  @Test func `every format says it`() throws {
    let report = Report(command: .check, seed: 1, logs: .ideal, graphs: [try check(Self.desk)])
    func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
    let page = text(ReportText.bytes(of: report, style: TextStyle(isColoured: false, glyphs: .ascii, width: 100)))
    #expect(
      page.contains("0 of 2 expectations hold, 2 not tested") && page.contains("answers web (not measured"))
    let root = try JSONSerialization.jsonObject(with: Data(ReportJSON.bytes(of: report))) as? [String: Any]
    let first = ((root?["graphs"] as? [[String: Any]])?.first?["expectations"] as? [[String: Any]])?.first
    #expect(first?["holds"] as? Bool == false && first?["state"] as? String == "not judged")
    #expect(text(ReportJUnit.bytes(of: report)).contains("<skipped message=\"not tested: not measured under load\"/>"))
    #expect(text(ReportSARIF.bytes(of: report)).contains("test.yaml: not tested: answers web"))
    #expect(text(ReportMarkdown.bytes(of: report)).contains("**Not tested**: answers web"))
    #expect(text(ReportGitHub.bytes(of: report)).contains("2 expectations not tested"))
  }
}
