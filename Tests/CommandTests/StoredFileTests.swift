import Documents
import Foundation
import LabEngine
import LabTesting
import Primitives
import Reporting
import SessionText
import Stepping
import Testing
import Tracing

/// What a released program stored opens, whole. The files lie in `Tests/Fixtures/stored`, as that program wrote them.
///
/// Method: each is opened in a copy, by the command that a person would type.
@Suite struct StoredFileTests {
  private static let releases = ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"]

  @Test func everyReleaseHasItsFiles() throws {
    let names = { try FileManager.default.contentsOfDirectory(atPath: Program.root + $0).sorted() }
    #expect(try names("/Tests/Fixtures/stored") == Self.releases)
    #expect(try names("/Tests/Promises").filter { $0.hasSuffix(".txt") } == Self.releases.map { $0 + ".txt" })
  }

  @Test(
    arguments: ["0.1.0", "0.2.0"],
    Sweep.table(
      [
        ("replay run.json", 0, "The same run"),
        ("show run.json --pane events", 0, "second time"),
        ("export run.json --to mermaid", 0, "second time"),
        ("replay logruns/raft-persist_vote-R-I7.json", 0, "The same run: R-I7 is broken at step 7."),
        ("show logruns/raft-persist_vote-R-I7.json --step 5", 0, "down t2"),
        ("check try.yaml --faults 0", 1, "order-events-PARTIAL-shop.json still shows PARTIAL"),
        ("lint try.yaml --baseline baseline.json", 0, "KNOWN  1 known failure in"),
        ("config show", 0, "step_forward = [\".\", \"n\"]"),
        ("learn 3 --plain", 0, "as you left it; --fresh starts over\n\nStep 2 of 4"),
      ], small: 1))
  func aCommandOpensIt(release: String, _ row: (command: String, status: Int, expected: String)) throws {
    try StoredFiles(release).expect(row.command, row.status, row.expected)
  }

  @Test(
    arguments: Sweep.table(
      [
        // A corrected result: its outbox sends again, and its consumer goes by the id of the record.
        ("0.1.0", "check proj --faults 0 -v", 1, "scenario shop-dies shows DUP"),
        // Corrected defaults: its `kafka` has one partition and `min_isr: 1` now.
        ("0.2.0", "replay run-under-load.json --quiet", 0, "The same outcome by different steps"),
        // Its six entries, and HW115, which is newer.
        ("0.2.0", "check real.yaml --baseline baseline-check.json", 0, "7 in the baseline or due to the upgrade"),
        // These warnings have no subject, so the baseline matches on their messages.
        ("0.2.0", "check warnings.yaml --faults 0 --fail-on warning --baseline baseline-warnings.json", 0, "14 known"),
        ("0.2.0", "replay run-from-lab.json", 0, "The same run"),
        // Today its late reply would be refused, and its timer would fire in both instances.
        ("0.2.0", "replay run-durable.json", 0, "The same run"),
        ("0.2.0", "replay infra/run.json", 0, "The same run"),
        ("0.2.0", "record run-from-lab.json --step 40 --still text", 0, "run heal-mailer"),
        ("0.2.0", "check infra/template.yaml", 0, "the one expectation holds"),
        ("0.2.0", "learn", 0, "done see-the-graph"),
        ("0.3.0", "show runs/log-by-hand.json --pane log", 0, "leader"),
        ("0.3.0", "export runs/hold.json --to mermaid", 0, "expired"),
        ("0.3.0", "replay logruns/raft-persist_vote-R-I7.json", 0, "R-I7 is broken"),
        ("0.3.0", "lint try.yaml --baseline baseline.json", 0, "known"),
        ("0.3.0", "check stock.yaml --baseline baseline-check.json", 0, "known"),
        ("0.3.0", "check tf --strict --baseline baseline-strict.json", 0, "baseline"),
        ("0.3.0", "observe shop.yaml spans.jsonl --baseline baseline-observe.json", 0, "KNOWN  2 known findings"),
        ("0.3.0", "run measured.yaml --scenario observed --quiet", 0, "PASS"),
        ("0.3.0", "check infra/template.yaml", 0, "the one expectation holds"),
        ("0.3.0", "config show", 0, "fault_deploy = [\"D\"]"),
        ("0.3.0", "learn", 0, "done see-the-graph"),
        ("0.3.0", "learn 3 --plain", 0, "Step 3 of 4"),
        ("0.4.0", "replay logruns/raft-persist_vote-R-I7.json", 0, "R-I7 is broken"),
        ("0.4.0", "check claim.yaml counter.yaml", 1, "FAIL"),
        ("0.4.0", "check claim.yaml counter.yaml --baseline baseline-rows.json", 0, "known"),
        ("0.4.0", "check tf --strict", 1, "FAIL"),
        ("0.4.0", "check tf --strict --baseline baseline-strict.json", 0, "baseline"),
        ("0.4.0", "run built.yaml --quiet", 0, "PASS"),
        ("0.4.0", "config show", 0, "theme = \"light\""),
        ("0.4.0", "config show", 0, "matrix = [\"Z\"]"),
        ("0.4.0", "learn status-or-workflow --plain", 0, "Step 3 of"),
        ("0.5.0", "show headway-regressions/endless-STUCK-jobs.json --step 40 --pane graph", 0, "worker"),
        ("0.5.0", "config show", 0, "crash_now = [\"F5\"]"),
        ("0.5.0", "config show", 0, "compare_edge = [\"F6\"]"),
        ("0.5.0", "config show", 0, "restore_rule = [\"F7\"]"),
        ("0.5.0", "config show", 0, "boundaries = [\"F8\"]"),
        ("0.5.0", "config show", 0, "focus_story = [\"Z\"]"),
        ("0.5.0", "learn charge-twice --plain", 0, "on drop"),
        ("0.5.0", "learn take-the-log-apart --plain", 0, "Step 3 of 6 Way C"),
        ("0.6.0", "config show", 0, "decide = [\"F5\"]"),
        ("0.6.0", "config show", 0, "replicas_view = [\"F8\"]"),
        ("0.6.0", "learn ask-first --plain", 0, "Step 2 of"),
        ("0.6.0", "learn join-in-time --plain", 0, "Step 3 of"),
      ], small: 1))
  func aCommandOpensWhatOneReleaseHas(release: String, command: String, status: Int, expected: String) throws {
    try StoredFiles(release).expect(command, status, expected)
  }

  @Test(
    arguments: Sweep.table([
      (
        "0.1.0", "raft --elections 2 --budget 30000 --checkpoint raft.search",
        "30000 distinct states, 41908 transitions"
      ),
      ("0.2.0", "raft --elections 2 --budget 8000 --checkpoint raft.search", "8000 distinct states, 10810 transitions"),
      (
        "0.2.0",
        "object_log --set brokers=2 --crashes 1 --duplicates 1 --reconfigurations 1 --budget 4000 "
          + "--checkpoint object.search",
        "4000 distinct states, 9551 transitions"
      ),
      ("0.3.0", "raft --elections 2 --budget 3000 --checkpoint raft.search", "3000 distinct states"),
      ("0.4.0", "raft --elections 2 --budget 3000 --checkpoint raft.search", "3000 distinct states"),
    ]))
  func aSearchGoesOn(release: String, search: String, expected: String) throws {
    try StoredFiles(release).expect("log \(search) --exhaustive", 3, expected)
  }

  @Test(arguments: ["0.2.0", "0.3.0"]) func theRulesOfAProjectStillApply(release: String) throws {
    let stored = try StoredFiles(release)
    let result = try Program.run(["check", "."], in: stored.root.appendingPathComponent("proj"))
    #expect(result.status == 0 && result.output.contains("Rules switched off: HW310."), "\(result.output)")
  }

  @Test(arguments: releases.dropFirst()) func partsOfAnotherVersionAreRefused(release: String) throws {
    let stored = try StoredFiles(release)
    let result = try Program.run(["merge", "parts/part1.json", "parts/part2.json"], in: stored.root)
    #expect(result.status == 2 && result.messages.contains("another version of headway made it (\(release))"))
  }

  @Test(
    arguments: Sweep.table([
      ("0.1.0", "token.txt"), ("0.2.0", "token.txt"), ("0.2.0", "token-from-lab.txt"), ("0.3.0", "token.txt"),
      ("0.3.0", "token-from-lab.txt"),
    ]))
  func aTokenReplaysAndOneOfALaterFormatIsNamed(release: String, file: String) throws {
    let token = try StoredFiles(release).text(file).filter { !$0.isNewline }
    #expect(try Program.run(["replay", token]).output.contains("The same "))
    #expect(try Program.run(["replay", "hw2" + token.dropFirst(3)]).messages.contains("a later version"))
  }

  /// Method: the lab migrates the session. What it wrote then gets another version's name, so that this program is the
  /// third to open it.
  @Test(
    arguments: Sweep.table(
      [
        ("0.1.0", "state/headway/sessions/shop-42da31c9e9280391.json"),
        ("0.1.0", "state/headway/sessions/order-mail-b9632d34ec1291f2.json"),
        ("0.1.0", "every-intervention.json"),
        ("0.2.0", "state/headway/sessions/shop-42da31c9e9280391.json"),
        ("0.2.0", "state/headway/sessions/template-dc0452a3e998d6c0.json"),
        ("0.2.0", "state/headway/sessions/teapot-shop-063c0140434be8dd.json"),
        ("0.3.0", "state/headway/sessions/ledger-760410c71d213730.json"),
        ("0.3.0", "state/headway/sessions/order-mail-08090779e086d909.json"),
        ("0.3.0", "state/headway/sessions/order-mail-b9632d34ec1291f2.json"),
        ("0.3.0", "state/headway/sessions/race-9fa3dbb05f6494e1.json"),
        ("0.3.0", "state/headway/sessions/shop-a1fb76c52e44d35c.json"),
        ("0.3.0", "state/headway/sessions/teapot-shop-063c0140434be8dd.json"),
        ("0.3.0", "state/headway/sessions/template-cb470c9bfd58e697.json"),
        ("0.3.0", "state/headway/sessions/trip-5daee476674eb99c.json"),
        ("0.4.0", "state/headway/sessions/doors-ac528f1900b2a69b.json"),
        ("0.4.0", "state/headway/sessions/job-9fd963cb7ae2c0fc.json"),
        ("0.4.0", "state/headway/sessions/shop-a1fb76c52e44d35c.json"),
        ("0.4.0", "state/headway/sessions/template-c768eb3fa4eb809c.json"),
        ("0.5.0", "state/headway/sessions/claim-9aff2e763e6c13e4.json"),
        ("0.5.0", "state/headway/sessions/names-f881c29a4eab927a.json"),
        ("0.5.0", "state/headway/sessions/orders-354e3490b404b457.json"),
        ("0.6.0", "state/headway/sessions/agent-2e69b52d957fd4f1.json"),
        ("0.6.0", "state/headway/sessions/count-529a426579faa0f0.json"),
        ("0.6.0", "state/headway/sessions/late-978bcb474f3aaf7b.json"),
        ("0.6.0", "state/headway/sessions/trip-578282e16c3bcbc6.json"),
      ], small: 1))
  func aSessionPassesFromVersionToVersion(release: String, path: String) throws {
    let stored = try StoredFiles(release)
    let original = try stored.text(path)
    let first = try SessionFileJSON.read(Array(original.utf8))
    for _ in ["second", "third"] {
      let lab = try stored.lab(path)
      try lab.wait(for: "back at step")
      try leave(lab, typing: "q")
      let text = try stored.text(path)
      let next = try SessionFileJSON.read(Array(text.utf8))
      #expect(next.engine == RunFile.engineVersion && !next.moments.isEmpty)
      #expect(next.branches.map(essence) == first.branches.map(essence))
      #expect(zip(first.branches, next.branches).allSatisfy { $0.outcome == nil || anomalies($0) == anomalies($1) })
      #expect(next.point.branch == first.point.branch)
      #expect(next.done.count == first.done.count && next.undone.count == first.undone.count)
      #expect(next.bookmarks.count == first.bookmarks.count)
      #expect(first.moments.isEmpty || markedEvents(in: next) == markedEvents(in: first))
      let session = try LabSession(resuming: next, of: #require(next.design.graph))
      #expect(session.history.branches.map(\.summary).filter { $0.hasPrefix("not possible") } == [])
      #expect(first.screen.allSatisfy(next.screen.contains))
      try stored.write(path, text.replacing("\"\(RunFile.engineVersion)\"", with: "\"0.1.5\""))
    }
    #expect(try stored.text("\(path).v\(release)") == original)
  }

  /// A bookmark follows an event in the protocol's own words, which may change, so only its branch is compared.
  @Test(
    arguments: Sweep.table([
      ("0.4.0", "raft-eba0a1baec9341f6", "--protocol raft"),
      ("0.4.0", "kafka-2af35448870ee79d", "--protocol kafka --set elr=off --weaken truncation=none"),
      ("0.4.0", "raft-persist_vote-R-I7.json-861491ad3bc1e899", "logruns/raft-persist_vote-R-I7.json"),
      ("0.5.0", "raft-figure-8-1f8d992a207192c5", "raft-figure-8"),
      ("0.5.0", "virtual_log-ceb0491b2fe01f49", "--protocol virtual_log"),
    ]))
  func aLogFindsItsSession(release: String, name: String, arguments: String) throws {
    let stored = try StoredFiles(release)
    let folder = "state/headway/sessions"
    let first = try SessionFileJSON.read(Array(stored.text("\(folder)/\(name).json").utf8))
    let lab = try stored.lab(arguments)
    try lab.wait(for: "step ")
    try leave(lab, typing: ",.q")
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(stored.root.path)/\(folder)")
    let sessions = try names.filter { $0.hasSuffix(".json") }.map { (file: String) in
      try SessionFileJSON.read(Array(stored.text("\(folder)/\(file)").utf8))
    }
    let upgraded = sessions.first { $0.engine == RunFile.engineVersion }
    let next = try #require(upgraded)
    #expect(next.branches.map(essence) == first.branches.map(essence))
    #expect(next.branches.map(anomalies) == first.branches.map(anomalies))
    #expect(next.point.branch == first.point.branch)
    #expect(next.done.count == first.done.count && next.undone.count == first.undone.count)
    #expect(markedBranches(in: next) == markedBranches(in: first))
    #expect(logSettings(in: next) == logSettings(in: first))
  }

  private func markedBranches(in session: SavedSession) -> [String] {
    session.bookmarks.map { mark in String(mark.prefix { $0 != ":" }) }
  }

  private func logSettings(in session: SavedSession) -> [String] {
    session.graphText.components(separatedBy: "\n").filter { line in
      line.hasPrefix("protocol ") || line.hasPrefix("set ") || line.hasPrefix("weaken ")
    }
  }

  /// A draft is named after the absolute path and the text of its design, and the pointer to it after the path alone.
  private func draftName(_ parts: [String]) -> String {
    var fingerprinter = Fingerprinter()
    for part in parts { fingerprinter.feed(name: part) }
    return "state/headway/drafts/shop-\(hexadecimal(fingerprinter.value))"
  }

  @Test(arguments: [
    ("0.4.0", "8e90f0b06fedbce6", "d4b45950a33ccfba"), ("0.5.0", "ba069cfc57a4984a", "612e9118767b6b5f"),
  ])
  func aPendingEditIsRestoredAndWrittenOnlyOnRequest(release: String, file: String, hash: String) throws {
    let stored = try StoredFiles(release)
    let design = try stored.text("shop.yaml")
    // The value of that release. With another hash function, the drafts that people have would not be found.
    #expect(draftName(["/HERE/shop.yaml", design]) == "state/headway/drafts/shop-\(hash)")
    let draft = try stored.text("state/headway/drafts/shop-\(file).yaml")
    try stored.write(draftName([stored.root.path + "/shop.yaml", design]) + ".yaml", draft)
    let lab = try stored.lab("shop.yaml")
    try lab.wait(for: "+1 edit")
    try closeUpgradeList(in: lab)
    lab.type("w")
    try lab.wait(for: "Write this to")
    #expect(try stored.text("shop.yaml") == design)
    lab.type("\r")
    try lab.wait(for: "wrote")
    #expect(try stored.text("shop.yaml") == draft)
  }

  @Test func anEditToAnEarlierTextIsFoundByItsPointer() throws {
    let stored = try StoredFiles("0.5.0")
    #expect(draftName(["/HERE/shop.yaml"]) == "state/headway/drafts/shop-be7b389030f0d84a")
    let target = try stored.text("state/headway/drafts/shop-9ca4cb984f61b6a0.latest")
    let draft: String = target.replacing("/HERE", with: stored.root.path)
    try stored.write(draftName([stored.root.path + "/shop.yaml"]) + ".latest", draft)
    try stored.write("shop.yaml", stored.text("shop.yaml").replacing("retry: 2", with: "retry: 3"))
    let lab = try stored.lab("shop.yaml")
    try lab.wait(for: "your edits to an earlier version")
    #expect(FileManager.default.fileExists(atPath: draft))
    withExtendedLifetime(stored) {}
  }

  @Test(arguments: Sweep.table(["refund-once", "refund-twice", "two-logs"])) func anAuthorsLessonStillWorks(
    name: String
  ) throws {
    let result = try StoredFiles("0.5.0").run("learn --check \(name)")
    #expect(result.status == 0 && result.messages.contains("1 step works"), "\(result.messages)")
  }

  @Test func aLessonThatPlaysThePersonStillWorks() throws {
    let result = try StoredFiles("0.6.0").run("learn --check twin/pay-once")
    #expect(result.status == 0 && result.messages.contains("2 steps work"), "\(result.messages)")
  }

  @Test func theCourseListsTheStoredScores() throws {
    let output = try StoredFiles("0.5.0").run("learn --list --format json").output
    let lessons = try JSONReport(output).root["lessons"] as? [[String: Any]] ?? []
    var scores: [String: Int] = [:]
    for lesson in lessons {
      if let id = lesson["id"] as? String, let score = lesson["score"] as? Int { scores[id] = score }
    }
    #expect(scores == ["charge-once": 2, "charge-twice": 1])
  }

  /// The solution of `one-coupon` was played, which earns no score.
  @Test(
    arguments: Sweep.table([
      ("charge-once", "charge-once.yaml"), ("fast-and-safe", "fast-and-safe.yaml"), ("one-coupon", "one-coupon.yaml"),
      ("refund-once", "refunds.yaml"),
    ]))
  func aVisitKeepsTheDesignAndScoreOfAChallenge(lesson: String, design: String) throws {
    let stored = try StoredFiles("0.5.0")
    func progress() throws -> [String] {
      let file = try JSONReport(stored.text("state/headway/learn.json"))
      let records = file.root["lessons"] as? [[String: Any]] ?? []
      let record: [String: Any] = records.first(where: { $0["id"] as? String == lesson }) ?? [:]
      let text = try stored.text("state/headway/lessons/\(lesson)/\(design)")
      let values: [String] = ["done", "score", "hints"].map { (key: String) in String(describing: record[key]) }
      return values + [text]
    }
    let before = try progress()
    let visit = try Program.run(
      ["learn", lesson, "--plain"], in: stored.root, environment: stored.environment, input: "edit\nquit\n")
    let after = try progress()
    #expect(visit.status == 0)
    #expect(after == before)
  }

  private func leave(_ lab: PseudoTerminal, typing keys: String) throws {
    try closeUpgradeList(in: lab)
    lab.type(keys)
    #expect(try lab.waitForExit() == 0)
  }

  /// Closes the list of changed branches, if the lab shows it.
  private func closeUpgradeList(in lab: PseudoTerminal) throws {
    try lab.settle()
    if lab.screen.text.contains(Self.upgradeTitle) {
      lab.type("\u{1B}")
      try lab.wait(until: "closed the list") { !lab.screen.text.contains(Self.upgradeTitle) }
    }
  }

  private static let upgradeTitle = "Runs that differ in this version"

  /// A branch without the numbers that an engine may change.
  private func essence(of branch: SavedSession.Branch) -> String {
    guard case .fork(let point, let done) = branch.beginning else { return "\(branch.name) \(branch.beginning)" }
    return "\(branch.name) \(branch.isDeleted) \(point.branch) \(done.code.filter { !$0.isNumber })"
  }

  private func anomalies(_ branch: SavedSession.Branch) -> [Substring]? {
    branch.outcome?.split(separator: " + ").sorted()
  }

  /// The events that the cursor and the bookmarks follow.
  private func markedEvents(in session: SavedSession) -> [String] {
    let code = { (point: LabPoint) in "\(point.branch):\(point.step)" }
    return ([code(session.point)] + session.bookmarks).map { mark in
      let anchor = session.moments.first { code($0.point) == mark }?.anchor
      return "\(anchor?.landmark ?? "start") #\(anchor?.nth ?? 0)"
    }
  }

  @Test func aMessageOfAnOldSessionIsFoundByItsWay() throws {
    let text = try StoredFiles("0.1.0").text("every-intervention.json")
    #expect(text.contains("drop 0 3:"))
    let saved = try SessionFileJSON.read(Array(text.replacing("drop 0 3:", with: "drop 7 9:").utf8))
    let session = try LabSession(resuming: saved, of: #require(saved.design.graph))
    #expect(session.history.branches[1].summary == "drop the message from shop to pay")
  }

  @Test func twoCheckoutsKeepTheSessionThatTheyShare() throws {
    let stored = try StoredFiles("0.1.0")
    let text = try stored.text("shop.yaml")
    // Up to 0.5.0, a session collected the paths of all equal files.
    let file = "state/headway/sessions/shop-42da31c9e9280391.json"
    var session = try SessionFileJSON.read(Array(stored.text(file).utf8))
    session.designPaths = try ["a/shop.yaml", "b/shop.yaml"].map { try stored.folder.write($0, text) }
    try stored.write(file, String(decoding: SessionFileJSON.bytes(of: session), as: UTF8.self))
    for (step, (path, comment)) in zip(3..., [("a/shop.yaml", ""), ("b/shop.yaml", ""), ("a/shop.yaml", "# Mine.\n")]) {
      let lab = try PseudoTerminal(["lab", stored.folder.write(path, comment + text)], environment: stored.environment)
      try lab.wait(for: "back at step \(step) of crash-web")
      try leave(lab, typing: ".q")
    }
  }

  @Test(
    arguments: Sweep.table(
      [
        ("0.1.0", "shop.yaml", "crash-web"), ("0.2.0", "shop.yaml", "by-hand"),
        ("0.2.0", "real.yaml", "crash-api"), ("0.2.0", "infra/template.yaml", "crash-Jars"),
        ("0.3.0", "shop.yaml", "by-hand"), ("0.3.0", "infra/template.yaml", "crash-Labeller"),
        ("0.4.0", "job.yaml", "crash-worker"), ("0.4.0", "doors.yaml", "hold-shop"),
        ("0.4.0", "infra/template.yaml", "crash-Labeller"),
        ("0.5.0", "claim.yaml", "crash-worker"), ("0.5.0", "names.yaml", "crash-pay"),
        ("0.5.0", "orders.yaml", "poison-pay"), ("0.6.0", "agent.yaml", "done"),
      ], small: 1), ["", "# A comment.\n"])
  func aDesignFindsItsSession(_ row: (release: String, design: String, branch: String), comment: String) throws {
    let stored = try StoredFiles(row.release)
    try stored.write(row.design, comment + stored.text(row.design))
    let lab = try stored.lab(row.design)
    try lab.wait(for: "back at step")
    try lab.wait(for: " of \(row.branch)")
    withExtendedLifetime(stored) {}
  }

  @Test(arguments: [
    ("0.2.0", "run-from-lab.json", "run heal-mailer"),
    ("0.4.0", "runs/by-hand.json", "run crash-worker"),
    ("0.5.0", "runs/by-hand.json", "run poison-pay"),
  ])
  func aRunFromTheLabOpensWhereItsSenderWas(release: String, path: String, branch: String) throws {
    let stored = try StoredFiles(release)
    let lab = try stored.lab(path)
    try lab.wait(for: branch)
    try lab.settle()
    #expect(lab.screen.text.contains(/step [1-9]\d*\//))
    withExtendedLifetime(stored) {}
  }
}
