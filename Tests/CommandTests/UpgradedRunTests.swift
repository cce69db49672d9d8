import Foundation
import LabEngine
import LabTesting
import Reporting
import Results
import Testing
import Tracing

/// The saved runs of 0.3.0 keep their meaning in an engine with other hashes and steps.
///
/// Method: each file is opened as it is, and with its hashes or actions spoilt, which forces the fallback.
@Suite struct UpgradedRunTests {
  enum Change: CaseIterable { case nothing, hashes, actions }

  /// As 0.3.0 reported them.
  private static let anomalies: [(run: String, expected: [String])] = [
    ("by-hand", ["DUP email", "DUP reserved"]),
    ("choice", ["DUP email"]),
    ("crash", ["DUP charge", "DUP reserved"]),
    ("deploy", ["STUCK trip"]),
    ("fitted", ["DUP charge", "DUP reserved"]),
    ("hold", ["DIVERGE paid, expired"]),
    ("interleaving", ["ORPHAN desk"]),
    ("journal", []),
    ("load", ["DUP charge", "DUP reserved"]),
    ("log-by-hand", []),
    ("log-synced", []),
    ("log-unsynced", ["LOST entries"]),
    ("same", ["STALE shelf"]),
    ("template", ["DUP Labeller"]),
    ("terraform", ["STUCK jobs"]),
  ]

  private let stored: StoredFiles

  init() throws { stored = try StoredFiles("0.3.0") }

  private func apply(_ change: Change, to path: String) throws {
    if change != .nothing { try stored.spoilHashes(path) }
    if change == .actions { try stored.spoilActions(path) }
  }

  private func read(_ path: String) throws -> RunFile { try RunFileJSON.read(Array(stored.text(path).utf8)) }

  private func regressions(of design: String) throws -> (status: Int32, states: [String], warnings: [String]) {
    let result = try stored.run("check \(design) --faults 0 --format json")
    let report = try JSONReport(result.output)
    let warnings = report.list("findings").filter { $0["rule"] as? String == "HW903" }
    return (
      result.status, report.list("regressions").compactMap { $0["state"] as? String },
      warnings.compactMap { $0["message"] as? String }
    )
  }

  @Test(arguments: Sweep.table(anomalies, small: 1), Change.allCases)
  func aRunKeepsItsFaultsAndAnomalies(_ row: (run: String, expected: [String]), change: Change) throws {
    let path = "runs/\(row.run).json"
    try apply(change, to: path)
    let result = try stored.run("replay \(path) --format json")
    let run = try #require(JSONReport(result.output).list("scenarios").first)
    let found = (run["anomalies"] as? [[String: Any]] ?? []).map { "\($0["code"] ?? "") \($0["subject"] ?? "")" }
    #expect(result.status == 0 && Set(found).sorted() == row.expected)
    #expect(try run["faults"] as? [String] == read(path).faults)
    // A session cannot show an interleaving, and must not show the calm run in its place.
    #expect(try stored.run("show \(path)").status == (row.run == "interleaving" ? 2 : 0))
  }

  @Test(
    arguments: Sweep.table(
      [
        ("try.yaml", "order-events-PARTIAL-shop"), ("race.yaml", "race-DIVERGE-paid--expired"), ("order.yaml", "order"),
      ], small: 1), Change.allCases)
  func aRegressionStillFails(_ row: (design: String, run: String), change: Change) throws {
    try stored.write("headway-regressions/order.json", stored.text("runs/interleaving.json"))
    try apply(change, to: "headway-regressions/\(row.run).json")
    #expect(try regressions(of: row.design) == (1, ["failing"], []))
  }

  @Test(arguments: [
    ("confirm: [", "confirm: [{write: note}, ", true), ("early: dropped, ", "", false),
  ])
  func anInterleavingFailsAfterAnEditUnlessThatFixesIt(old: String, new: String, fails: Bool) throws {
    try stored.write("headway-regressions/order.json", stored.text("runs/interleaving.json"))
    try stored.write("order.yaml", stored.text("order.yaml").replacing(old, with: new))
    #expect(try regressions(of: "order.yaml").states == [fails ? "failing" : "stale"])
  }

  @Test func anImpossibleManualActionIsNamedAndProvesNoFix() throws {
    var run = try read("runs/log-by-hand.json")
    run.byHand?.interventions[0].action = "deliver log entries/log/2 -> entries/log/1 #9"
    run.expected.verdict = .fail
    run.hashes.final = 0
    let path = "headway-regressions/ledger.json"
    try stored.write(path, String(decoding: RunFileJSON.bytes(of: run), as: UTF8.self))
    let words = "`entries/log/1 gets a message of the log from entries/log/2` is not possible"
    try stored.expect("replay \(path)", 1, words)
    #expect(try stored.run("show \(path)").messages.contains(words))
    let check = try regressions(of: "ledger.yaml")
    #expect(check.status == 3 && check.states == ["open"] && check.warnings.contains { $0.contains(words) })
  }

  @Test(arguments: Change.allCases) func aFittedRunKeepsItsMarks(change: Change) throws {
    try apply(change, to: "runs/fitted.json")
    let screen = try stored.run("record runs/fitted.json --step 12 --size 160x48 --still text").output
    #expect(screen.contains(/seen +s\d+/))
  }
}
