import Foundation
import LabTesting
import Testing

/// The runs and designs of 0.4.0 (rows, several entry points), 0.5.0 (results, the recovery) and 0.6.0 (answers, items,
/// late requests) keep their meaning.
///
/// Method: a run is opened as it is, and with its hashes spoilt, which forces the fallback. Faults, anomalies, states
/// of rows and results must be those that its release reported. Hashes, step numbers and wording may change.
@Suite struct StoredMeaningTests {
  struct Meaning: Equatable, Sendable {
    var faults: [String]
    /// Sorted, each once.
    var anomalies: [String]
    /// For each anomaly about a row, the states that the row went through.
    var rows: [[String]] = []
    /// How many requests had each result, and what their callers were told.
    var results: [String] = []
  }

  private static let meanings: [String: [String: Meaning]] = [
    "0.4.0": withRows, "0.5.0": withResults, "0.6.0": withAnswers,
  ]
  private static let withRows: [String: Meaning] = [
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
  private static let withResults: [String: Meaning] = [
    "by-hand": Meaning(
      faults: ["{poison: pay/charge}", "{redrive: orders, at: 40028ms}"], anomalies: [], results: ["1 done ok"]),
    "long": Meaning(faults: ["{poison: worker/label}"], anomalies: ["STUCK jobs"], results: ["1 waiting ok"]),
    "quoted": Meaning(faults: ["{crash: 'pay[eu]', after: work}"], anomalies: ["DUP charge"], results: ["1 done ok"]),
    "recovery": Meaning(
      faults: ["{crash: worker, before: report}"], anomalies: ["PARKED jobs", "STUCK jobs appeared"],
      results: ["1 parked ok"]),
    "redrive": Meaning(faults: ["{poison: pay/charge}", "{redrive: orders}"], anomalies: [], results: ["1 done ok"]),
    "redrive-at": Meaning(
      faults: ["{down: pay, at: 0s, for: 1m}", "{redrive: orders, at: 2m}"], anomalies: [], results: ["1 done ok"]),
    "results": Meaning(
      faults: ["{poison: pay/charge}"], anomalies: ["PARKED orders"], results: ["1 parked ok", "2 done ok"]),
    "resume": Meaning(faults: ["{crash: board, before: work}"], anomalies: ["LOST prices"], results: ["1 lost ok"]),
    "rides-out": Meaning(
      faults: ["{down: pay, at: 0s, for: 1m}"], anomalies: ["PARKED orders"], results: ["1 parked ok"]),
    "under": Meaning(faults: ["{poison: mailer/mail}"], anomalies: ["LOST reminders"], results: ["1 lost ok"]),
  ]
  private static let withAnswers: [String: Meaning] = [
    "abandoned": Meaning(faults: ["{crash: flow, at: 2s}"], anomalies: ["STUCK flow"], results: ["1 waiting ok"]),
    "approved-crash": Meaning(faults: ["{crash: bot, during: refund}"], anomalies: [], results: ["1 done ok"]),
    "by-hand": Meaning(faults: [], anomalies: [], results: ["1 done ok"]),
    "deadline": Meaning(faults: ["{down: bank, at: 0s, for: 1m}"], anomalies: [], results: ["1 done ok"]),
    "declined": Meaning(faults: [], anomalies: [], results: ["1 done ok"]),
    "fitted": Meaning(
      faults: ["{crash: hook, after: seen-2, restart: 1s}"], anomalies: ["DUP licence"], results: ["1 done ok"]),
    "items": Meaning(faults: [], anomalies: ["LOST charge"], results: ["1 partial ok"]),
    "late-answer": Meaning(faults: [], anomalies: [], results: ["1 done ok"]),
    "late-request": Meaning(
      faults: ["{hold: buyer, before: shop, for: forever}", "{hold: expiry, before: order-2, until: shop/order}"],
      anomalies: ["STALE order", "STATE order=expired, parcel"], results: ["1 done ok"]),
    "memory": Meaning(faults: ["{crash: hook, after: work}"], anomalies: ["DUP licence"], results: ["1 done ok"]),
    "refused": Meaning(faults: [], anomalies: [], results: ["1 done ok", "1 refused error"]),
    "replaced": Meaning(faults: [], anomalies: [], results: ["1 done ok", "1 refused error"]),
    "requeued": Meaning(faults: ["{deploy: worker, at: 15s, grace: 1s}"], anomalies: [], results: ["1 done ok"]),
    "skip-rest": Meaning(faults: ["{poison: mailer/mail}"], anomalies: ["LOST orders"], results: ["2 lost ok"]),
    "unlucky": Meaning(
      faults: ["{down: bot, at: 9ms, jitter: unlucky, for: 650ms}"], anomalies: [], results: ["1 refused error"]),
    "uuid": Meaning(
      faults: ["{crash: shop, after: charge, restart: 1s}"], anomalies: ["DUP charge"], results: ["1 done ok"]),
  ]
  private static let runs: [(release: String, name: String)] = meanings.sorted { $0.key < $1.key }.flatMap { release in
    release.value.keys.sorted().map { (release: release.key, name: $0) }
  }

  /// The runs in the `headway-regressions` beside each design, and the code that each was saved for.
  private static let regressions: [(release: String, design: String, runs: [String], codes: [String])] = [
    ("0.4.0", "claim.yaml", ["headway-regressions/claim-STUCK-job-running.json"], ["STUCK"]),
    (
      "0.4.0", "doors.yaml",
      ["headway-regressions/doors-DIVERGE-parcel--refund.json", "headway-regressions/doors-STALE-order.json"],
      ["DIVERGE", "STALE"]
    ),
    ("0.4.0", "infra/template.yaml", ["infra/headway-regressions/template-DUP-Labeller.json"], ["DUP"]),
    ("0.5.0", "claim.yaml", ["headway-regressions/claim-STUCK-jobs.json"], ["STUCK"]),
    ("0.5.0", "endless.yaml", ["headway-regressions/endless-STUCK-jobs.json"], ["STUCK"]),
    ("0.5.0", "feed.yaml", ["headway-regressions/feed-LOST-prices.json"], ["LOST"]),
    ("0.5.0", "impatient.yaml", ["headway-regressions/impatient-PARKED-worker.json"], ["PARKED"]),
    ("0.5.0", "seats.yaml", ["headway-regressions/seats-STATE-seats--1.json"], ["STATE"]),
    ("0.6.0", "abandon.yaml", ["headway-regressions/abandon-STUCK-flow.json"], ["STUCK"]),
    ("0.6.0", "count.yaml", ["headway-regressions/count-STUCK-total-2.json"], ["STUCK"]),
    ("0.6.0", "items.yaml", ["headway-regressions/items-LOST-charge.json"], ["LOST"]),
    (
      "0.6.0", "late.yaml",
      ["headway-regressions/late-STALE-order.json", "headway-regressions/late-STATE-order-expired--parcel.json"],
      ["STALE", "STATE"]
    ),
    ("0.6.0", "poll.yaml", ["headway-regressions/poll-LOST-orders.json"], ["LOST"]),
  ]

  /// - Parameter source: a path or a token.
  private func replay(_ source: String, in stored: StoredFiles) throws -> Meaning {
    let result = try stored.run("replay \(source) --format json")
    #expect(result.status == 0, "\(result.messages)")
    let scenarios = try JSONReport(result.output).list("scenarios")
    let run = try #require(scenarios.first)
    let (unstruck, failed) = (run["unstruck"] as? [Any], run["failed"] as? Int)
    let requests = run["results"] as? [[String: Any]] ?? []
    #expect(unstruck?.count == 0 && failed == requests.count { $0["result"] as? String == "refused" })
    let anomalies = run["anomalies"] as? [[String: Any]] ?? []
    let faults = run["faults"] as? [String] ?? []
    if stored.release != "0.4.0" {
      let results: [String] = requests.map { "\($0["count"] as? Int ?? 0) " + words(["result", "told"], of: $0) }
      let found: [String] = anomalies.map { words(["code", "subject", "recovery"], of: $0) }
      return Meaning(faults: faults, anomalies: Set(found).sorted(), results: results.sorted())
    }
    let names: [String] = anomalies.map { words(["code", "subject"], of: $0) }
    let histories: [[String]] = anomalies.compactMap { $0["history"] as? [String] }
    // Entries in parentheses are remarks, not states.
    let rows: [[String]] = histories.map { history in history.filter { !$0.hasPrefix("(") } }
    return Meaning(faults: faults, anomalies: Set(names).sorted(), rows: rows)
  }

  private func words(_ keys: [String], of object: [String: Any]) -> String {
    let values: [String] = keys.compactMap { object[$0] as? String }
    return values.joined(separator: " ")
  }

  @Test(arguments: Sweep.table(runs, small: 3), [false, true])
  func aRunKeepsItsMeaning(_ row: (release: String, name: String), isSpoilt: Bool) throws {
    let stored = try StoredFiles(row.release)
    // Only `check --save` stores a run without its actions.
    let path = row.name == "long" ? "headway-regressions/endless-STUCK-jobs.json" : "runs/\(row.name).json"
    if isSpoilt { try stored.spoilHashes(path) }
    let meaning = try replay(path, in: stored)
    #expect(meaning == Self.meanings[row.release]?[row.name])
  }

  @Test(
    arguments: Sweep.table(
      [
        ("0.4.0", "starts"), ("0.4.0", "sweep"), ("0.4.0", "template"),
        ("0.5.0", "long"), ("0.5.0", "quoted"), ("0.5.0", "recovery"), ("0.5.0", "redrive"),
        ("0.6.0", "late-answer"), ("0.6.0", "late-request"),
      ], small: 2))
  func aTokenKeepsItsMeaning(release: String, name: String) throws {
    let stored = try StoredFiles(release)
    let token: String = try stored.text("token-\(name).txt").filter { !$0.isNewline }
    let meaning = try replay(token, in: stored)
    #expect(meaning == Self.meanings[release]?[name])
  }

  /// A shrunk run that is rerun from its faults goes on, and can show more than the code that it was saved for.
  @Test(arguments: Sweep.table(regressions, small: 2), [false, true])
  func aRegressionStillFails(_ row: (release: String, design: String, runs: [String], codes: [String]), isSpoilt: Bool)
    throws
  {
    let stored = try StoredFiles(row.release)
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
    let stored = try StoredFiles("0.4.0")
    for path in ["runs/sweep.json", "runs/fitted.json"] where isSpoilt { try stored.spoilHashes(path) }
    for word in ["janitor", "queued", "running", "done"] {
      try stored.expect("export runs/sweep.json --to text", 0, word)
    }
    let screen = try stored.run("record runs/fitted.json --step 12 --size 160x48 --still text").output
    #expect(screen.contains(/seen +s\d+/))
  }

  @Test func theModelOfATemplateOpensInTheLab() throws {
    let stored = try StoredFiles("0.4.0")
    let lab = try stored.lab("runs/terraform.json")
    try lab.wait(until: "shows the run") { lab.screen.text.contains(/step \d+\/[1-9]/) }
    withExtendedLifetime(stored) {}
  }

  /// `fix --interactive` wrote the tolerance of the first, and `fix --apply` the sweep of the second.
  @Test(arguments: ["accepted.yaml", "swept.yaml"]) func aFixedDesignStillPasses(design: String) throws {
    let stored = try StoredFiles("0.4.0")
    let result = try stored.run("check \(design) --format json")
    let states: [String] = try JSONReport(result.output).list("expectations").compactMap { $0["state"] as? String }
    #expect(result.status == 0 && !states.isEmpty && !states.contains("broken"), "\(result.output)")
  }

  /// Checks a design without its saved runs, so that the search itself has to understand its keys.
  private func check(_ design: String, in stored: StoredFiles) throws -> (status: Int, states: [String]) {
    try FileManager.default.removeItem(at: stored.root.appendingPathComponent("headway-regressions"))
    let result = try stored.run("check \(design) --format json")
    let report = try JSONReport(result.output)
    var states: [String] = report.list("expectations").map { words(["name", "state"], of: $0) }
    for scenario in report.list("scenarios") {
      let hasPassed = scenario["passed"] as? Bool ?? false
      states.append(words(["name"], of: scenario) + (hasPassed ? " passed" : " failed"))
    }
    return (Int(result.status), states)
  }

  @Test(
    arguments: [
      ("orders.yaml", 0, "at_most_once survey held, rides_out pay 10s held, rides_out orders 5m held, redriven passed"),
      ("impatient.yaml", 1, "once charge held, rides_out 2m broken"),
      ("reminders.yaml", 0, "once mail held"),
      ("seats.yaml", 1, "range seats broken"),
      ("feed.yaml", 1, "once shown broken"),
    ])
  func aDesignKeepsItsVerdict(design: String, status: Int, states: String) throws {
    let found = try check(design, in: StoredFiles("0.5.0"))
    #expect(found.status == status)
    for state in states.components(separatedBy: ", ") { #expect(found.states.contains(state)) }
  }

  @Test(arguments: [
    ("orders.yaml", "result: done", "result: lost", "redriven failed"),
    ("orders.yaml", "charge: 2", "charge: 3", "one-is-bad failed"),
    ("reminders.yaml", "long_outage, poison", "poison", "once mail broken"),
  ])
  func aWrongDeclarationStillFails(design: String, old: String, new: String, state: String) throws {
    let stored = try StoredFiles("0.5.0")
    try stored.write(design, stored.text(design).replacing(old, with: new))
    let found = try check(design, in: stored)
    #expect(found.status == 1 && found.states.contains(state))
  }

  @Test func aBaselineStillAcceptsWhatTheRecoveryShows() throws {
    let designs = "claim.yaml impatient.yaml seats.yaml feed.yaml"
    let found = try check("\(designs) --baseline baseline.json", in: StoredFiles("0.5.0"))
    #expect(found.status == 0)
  }

  @Test(
    arguments: Sweep.table(
      [
        ("abandon.yaml", 1, "once report broken"), ("agent.yaml", 0, "implies if refund then approved always held"),
        ("bank.yaml", 0, "bank-is-down passed"), ("cache.yaml", 1, "once licence by event_id broken"),
        ("chat.yaml", 0, "twice passed"), ("count.yaml", 1, "ends total broken"),
        ("defaults.yaml", 0, "once report held"), ("items.yaml", 1, "once charge by part_id broken"),
        ("late.yaml", 1, "implies if order=expired not parcel broken"), ("poll.yaml", 1, "once mail broken"),
        ("trip.yaml", 0, "once room held"), ("uuid.yaml", 1, "never wipe broken"),
      ], small: 2))
  func aDesignWithAnswersKeepsItsVerdict(design: String, status: Int, state: String) throws {
    let found = try check(design, in: StoredFiles("0.6.0"))
    #expect(found.status == status && found.states.contains(state))
  }

  @Test(
    arguments: Sweep.table(
      [
        "mail.yaml late.yaml abandon.yaml items.yaml uuid.yaml --baseline baseline.json",
        "store.yaml --depth faults --baseline baseline-depth.json",
        "defaults.yaml --fail-on warning --baseline baseline-warning.json",
      ], small: 1))
  func aBaselineStillAcceptsItsWays(arguments: String) throws {
    #expect(try check(arguments, in: StoredFiles("0.6.0")).status == 0)
  }

  @Test(
    arguments: Sweep.table(
      [
        ("mail.yaml", "when: paid, ", ""),
        ("mail.yaml", "effect: mail}]}", "effect: mail}, {call: audit}]}\n  audit: {do: [{compute: entry}]}"),
        ("uuid.yaml", "  shop:", "  kiosk: {kind: client, do: [{call: shop, retry: 2}]}\n  shop:"),
      ], small: 1))
  func aBaselineStillRejectsANewWay(design: String, old: String, new: String) throws {
    let stored = try StoredFiles("0.6.0")
    try stored.write(design, stored.text(design).replacing(old, with: new))
    #expect(try check("\(design) --baseline baseline.json", in: stored).status == 1)
  }

  @Test func theSettingsOfAProjectStillApply() throws {
    let stored = try StoredFiles("0.6.0")
    func check(_ design: String) throws -> Program {
      try Program.run(["check", design, "--format", "json"], in: stored.root.appendingPathComponent("proj"))
    }
    #expect(try JSONReport(check("late.yaml").output).search()?["depth"] as? String == "faults")
    #expect(try check("defaults.yaml").status == 1)
  }

  @Test(arguments: ["0.4.0", "0.5.0"]) func aNewProjectStillPasses(release: String) throws {
    let stored = try StoredFiles(release)
    let result = try Program.run(["check", "."], in: stored.root.appendingPathComponent("proj"))
    #expect(result.status == 0, "\(result.output)\(result.messages)")
    withExtendedLifetime(stored) {}
  }
}
