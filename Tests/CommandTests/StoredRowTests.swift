import Foundation
import Testing

/// The runs and designs of 0.4.0, the first release with rows and several entry points, keep their meaning.
///
/// Method: a run is opened as it is, and with its hashes spoilt, which forces the fallback. Faults, anomalies and the
/// states of rows must be those that 0.4.0 reported. Hashes, step numbers and wording may change.
@Suite struct StoredRowTests {
  struct Meaning: Equatable, Sendable {
    var faults: [String]
    /// Sorted, each once.
    var anomalies: [String]
    /// For each anomaly about a row, the states that the row went through.
    var rows: [[String]] = []
  }

  private static let meanings: [String: Meaning] = [
    "by-hand": Meaning(faults: ["{crash: worker, after: archive, restart: 1s}"], anomalies: ["DUP archive"]),
    "claim": Meaning(
      faults: ["{crash: worker, before: archive}"], anomalies: ["STUCK job=running"], rows: [["queued", "running"]]),
    "counter": Meaning(faults: [], anomalies: ["STATE stock=-1"], rows: [["1", "0", "-1"]]),
    "excused": Meaning(faults: ["{down: pay, at: 0s, for: 1m}"], anomalies: ["ORPHAN web"]),
    "fitted": Meaning(faults: ["{drop: pay -> shop}"], anomalies: ["DUP charge", "DUP reserved"]),
    "interleaving": Meaning(faults: [], anomalies: ["STATE stock=-1"], rows: [["1", "0", "-1"]]),
    "starts": Meaning(
      faults: ["{hold: shop, before: parcel, until: refund}"], anomalies: ["DIVERGE parcel, refund", "STALE order"]),
    "sweep": Meaning(faults: ["{crash: worker, after: archive}"], anomalies: ["DUP archive"]),
    "template": Meaning(faults: ["{crash: Labeller, after: work}"], anomalies: ["DUP Labeller"]),
    "terraform": Meaning(faults: ["{poison: worker-a/worker-a}"], anomalies: ["STUCK jobs"]),
    "visit": Meaning(faults: ["{crash: worker, before: archive}", "{crash: janitor, before: tx}"], anomalies: []),
  ]
  private static let runs: [String] = meanings.keys.sorted()

  /// The runs in the `headway-regressions` beside each design, and the code that each was saved for.
  private static let regressions: [(design: String, runs: [String], codes: [String])] = [
    ("claim.yaml", ["headway-regressions/claim-STUCK-job-running.json"], ["STUCK"]),
    (
      "doors.yaml",
      ["headway-regressions/doors-DIVERGE-parcel--refund.json", "headway-regressions/doors-STALE-order.json"],
      ["DIVERGE", "STALE"]
    ),
    ("infra/template.yaml", ["infra/headway-regressions/template-DUP-Labeller.json"], ["DUP"]),
  ]

  private let stored: StoredFiles

  init() throws { stored = try StoredFiles("0.4.0") }

  /// - Parameter source: a path or a token.
  private func replay(_ source: String) throws -> Meaning {
    let result = try stored.run("replay \(source) --format json")
    #expect(result.status == 0, "\(result.messages)")
    let scenarios = try JSONReport(result.output).list("scenarios")
    let run = try #require(scenarios.first)
    let (unstruck, failed) = (run["unstruck"] as? [Any], run["failed"] as? Int)
    #expect(unstruck?.count == 0 && failed == 0)
    let anomalies = run["anomalies"] as? [[String: Any]] ?? []
    let names: [String] = anomalies.map { "\($0["code"] ?? "") \($0["subject"] ?? "")" }
    let histories: [[String]] = anomalies.compactMap { $0["history"] as? [String] }
    // Entries in parentheses are remarks, not states.
    let rows: [[String]] = histories.map { history in history.filter { !$0.hasPrefix("(") } }
    return Meaning(faults: run["faults"] as? [String] ?? [], anomalies: Set(names).sorted(), rows: rows)
  }

  @Test(arguments: runs, [false, true]) func aRunKeepsItsMeaning(name: String, isSpoilt: Bool) throws {
    if isSpoilt { try stored.spoilHashes("runs/\(name).json") }
    let meaning = try replay("runs/\(name).json")
    #expect(meaning == Self.meanings[name])
  }

  @Test(arguments: ["starts", "sweep", "template"]) func aTokenKeepsItsMeaning(name: String) throws {
    let token: String = try stored.text("token-\(name).txt").filter { !$0.isNewline }
    let meaning = try replay(token)
    #expect(meaning == Self.meanings[name])
  }

  /// A shrunk run that is rerun from its faults goes on, and can show more than the code that it was saved for.
  @Test(arguments: regressions, [false, true])
  func aRegressionStillFails(_ row: (design: String, runs: [String], codes: [String]), isSpoilt: Bool) throws {
    for path in row.runs where isSpoilt { try stored.spoilHashes(path) }
    let result = try stored.run("check \(row.design) --faults 0 --format json")
    let report = try JSONReport(result.output)
    let saved = report.list("regressions")
    let paths: [String] = saved.compactMap { $0["run"] as? String }
    let rules: [String] = report.list("findings").compactMap { $0["rule"] as? String }
    #expect(result.status == 1 && paths == row.runs && !rules.contains("HW903"))
    for (run, code) in zip(saved, row.codes) {
      let (state, codes) = (run["state"] as? String, run["codes"] as? [String] ?? [])
      #expect(state == "failing" && codes.contains(code))
    }
  }

  @Test(arguments: [false, true]) func aRunIsStillShownWithItsRowsAndMarks(isSpoilt: Bool) throws {
    for path in ["runs/sweep.json", "runs/fitted.json"] where isSpoilt { try stored.spoilHashes(path) }
    for word in ["janitor", "queued", "running", "done"] {
      try stored.expect("export runs/sweep.json --to text", 0, word)
    }
    let screen = try stored.run("record runs/fitted.json --step 12 --size 160x48 --still text").output
    #expect(screen.contains(/seen +s\d+/))
  }

  @Test func theModelOfATemplateOpensInTheLab() throws {
    let lab = try stored.lab("runs/terraform.json")
    try lab.wait(until: "shows the run") { lab.screen.text.contains(/step \d+\/[1-9]/) }
    withExtendedLifetime(stored) {}
  }

  /// `fix --interactive` wrote the tolerance of the first, and `fix --apply` the sweep of the second.
  @Test(arguments: ["accepted.yaml", "swept.yaml"]) func aFixedDesignStillPasses(design: String) throws {
    let result = try stored.run("check \(design) --format json")
    let states: [String] = try JSONReport(result.output).list("expectations").compactMap { $0["state"] as? String }
    #expect(result.status == 0 && !states.isEmpty && !states.contains("broken"), "\(result.output)")
  }

  @Test func aNewProjectStillPasses() throws {
    let result = try Program.run(["check", "."], in: stored.root.appendingPathComponent("proj"))
    #expect(result.status == 0, "\(result.output)\(result.messages)")
  }
}
