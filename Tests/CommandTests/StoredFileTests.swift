import Foundation
import LabEngine
import Reporting
import Stepping
import Testing

/// What a released program stored opens, whole. The files lie in `Tests/Fixtures/stored`, as that program wrote them.
///
/// Method: each is opened in a copy, by the command that a person would type.
@Suite struct StoredFileTests {
  private static let releases = ["0.1.0", "0.2.0"]

  @Test func everyReleaseHasItsFiles() throws {
    let names = { try FileManager.default.contentsOfDirectory(atPath: Program.root + $0).sorted() }
    #expect(try names("/Tests/Fixtures/stored") == Self.releases)
    #expect(try names("/Tests/Promises").filter { $0.hasSuffix(".txt") } == Self.releases.map { $0 + ".txt" })
  }

  @Test(
    arguments: releases,
    [
      ("replay run.json", 0, "The same run: 70 steps, 2 state hashes equal."),
      ("show run.json --step 37 --pane inspector", 0, "effects   charge 2  (was charge 1)"),
      ("export run.json --to mermaid", 0, "second time"),
      ("replay logruns/raft-persist_vote-R-I7.json", 0, "The same run: R-I7 is broken at step 7."),
      ("show logruns/raft-persist_vote-R-I7.json --step 5", 0, "down t2"),
      ("check try.yaml --faults 0", 1, "order-events-PARTIAL-shop.json still shows PARTIAL"),
      ("lint try.yaml --baseline baseline.json", 0, "AS DECLARED: 1 known failure in"),
      ("config show", 0, "step_forward = [\".\", \"n\"]"),
      ("learn 3 --plain", 0, "as you left it; --fresh starts over\n\nStep 2 of 4"),
    ])
  func aCommandOpensIt(release: String, _ row: (command: String, status: Int, expected: String)) throws {
    try StoredFiles(release).expect(row.command, row.status, row.expected)
  }

  @Test(arguments: [
    // A corrected result: its outbox sends again, and its consumer goes by the id of the record.
    ("0.1.0", "check proj --faults 0 -v", 1, "scenario shop-dies shows DUP"),
    // Corrected defaults: its `kafka` has one partition and `min_isr: 1` now.
    ("0.2.0", "replay run-under-load.json --quiet", 0, "The same outcome by different steps"),
    ("0.2.0", "check real.yaml --baseline baseline-check.json", 0, "7 known from the baseline"),
    // These warnings have no subject, so the baseline matches on their messages.
    ("0.2.0", "check warnings.yaml --faults 0 --fail-on warning --baseline baseline-warnings.json", 0, "14 known"),
    ("0.2.0", "replay run-from-lab.json", 0, "The same run: 232 steps, 4 state hashes equal."),
    // Today its late reply would be refused, and its timer would fire in both instances.
    ("0.2.0", "replay run-durable.json", 0, "The same run: 66 steps, 2 state hashes equal."),
    ("0.2.0", "replay infra/run.json", 0, "The same run: 45 steps, 1 state hash equal."),
    ("0.2.0", "record run-from-lab.json --step 40 --still text", 0, "branch heal-mailer 7/7  step 40/232"),
    ("0.2.0", "check infra/template.yaml", 0, "the one expectation holds"),
    ("0.2.0", "learn", 0, " 1  done  See the graph"),
  ])
  func aCommandOpensWhatOneReleaseHas(release: String, command: String, status: Int, expected: String) throws {
    try StoredFiles(release).expect(command, status, expected)
  }

  @Test(arguments: [
    ("0.1.0", "raft --elections 2 --budget 30000 --checkpoint raft.search", "30000 distinct states, 41908 transitions"),
    ("0.2.0", "raft --elections 2 --budget 8000 --checkpoint raft.search", "8000 distinct states, 10810 transitions"),
    (
      "0.2.0",
      "object_log --set brokers=2 --crashes 1 --duplicates 1 --reconfigurations 1 --budget 4000 "
        + "--checkpoint object.search",
      "4000 distinct states, 9551 transitions"
    ),
  ])
  func aSearchGoesOn(release: String, search: String, expected: String) throws {
    try StoredFiles(release).expect("log \(search) --exhaustive", 3, expected)
  }

  @Test func theRulesOfAProjectStillApply() throws {
    let stored = try StoredFiles("0.2.0")
    let result = try Program.run(["check", "."], in: stored.root.appendingPathComponent("proj"))
    #expect(result.status == 0 && result.output.contains("Rules switched off: HW310."), "\(result.output)")
  }

  @Test func partsOfAnotherVersionAreRefused() throws {
    let stored = try StoredFiles("0.2.0")
    let result = try Program.run(["merge", "parts/part1.json", "parts/part2.json"], in: stored.root)
    #expect(result.status == 2 && result.messages.contains("another version of headway made it (0.2.0)"))
  }

  @Test(arguments: [("0.1.0", "token.txt", 48), ("0.2.0", "token.txt", 70), ("0.2.0", "token-from-lab.txt", 66)])
  func aTokenReplaysAndOneOfALaterFormatIsNamed(release: String, file: String, steps: Int) throws {
    let token = try StoredFiles(release).text(file).filter { !$0.isNewline }
    #expect(try Program.run(["replay", token]).output.contains("The same run: \(steps) steps"))
    #expect(try Program.run(["replay", "hw2" + token.dropFirst(3)]).messages.contains("a later version"))
  }

  /// Method: the lab migrates the session. What it wrote then gets another version's name, so that this program is the
  /// third to open it.
  @Test(arguments: [
    ("0.1.0", "state/headway/sessions/shop-42da31c9e9280391.json"),
    ("0.1.0", "state/headway/sessions/order-mail-b9632d34ec1291f2.json"),
    ("0.1.0", "every-intervention.json"),
    ("0.2.0", "state/headway/sessions/shop-42da31c9e9280391.json"),
    ("0.2.0", "state/headway/sessions/template-dc0452a3e998d6c0.json"),
    ("0.2.0", "state/headway/sessions/teapot-shop-063c0140434be8dd.json"),
  ])
  func aSessionPassesFromVersionToVersion(release: String, path: String) throws {
    let stored = try StoredFiles(release)
    let original = try stored.text(path)
    let first = try SessionFileJSON.read(Array(original.utf8))
    for _ in ["second", "third"] {
      let lab = try stored.lab(path)
      try lab.wait(
        for: "back at step \(first.point.step) of \(first.branches[first.point.branch].name), as you left it")
      lab.type("q")
      #expect(try lab.waitForExit() == 0)
      let text = try stored.text(path)
      let next = try SessionFileJSON.read(Array(text.utf8))
      #expect(next.engine == RunFile.engineVersion && !next.moments.isEmpty)
      #expect(next.branches.map(essence) == first.branches.map(essence))
      #expect([next.bookmarks, next.done, next.undone] == [first.bookmarks, first.done, first.undone])
      // That one stands at a retry, whose number is part of the state since late replies no longer count.
      #expect(next.stateHash == first.stateHash || path == "every-intervention.json")
      #expect(first.screen.allSatisfy(next.screen.contains))
      try stored.write(path, text.replacing("\"\(RunFile.engineVersion)\"", with: "\"0.1.5\""))
    }
    #expect(try stored.text("\(path).v\(release)") == original)
  }

  private func essence(of branch: SavedSession.Branch) -> String {
    let beginning = if case .fork(let point, let done) = branch.beginning { "\(point) \(done.code)" } else { "" }
    return "\(branch.name) \(branch.isDeleted) \(branch.tip) \(branch.stateHash) \(beginning)"
  }

  @Test func aMessageOfAnOldSessionIsFoundByItsWay() throws {
    let text = try StoredFiles("0.1.0").text("every-intervention.json")
    #expect(text.contains("drop 0 3:"))
    let saved = try SessionFileJSON.read(Array(text.replacing("drop 0 3:", with: "drop 7 9:").utf8))
    #expect(try LabSession(resuming: saved, of: #require(saved.design.graph)).changes(since: saved).isEmpty)
  }

  @Test func twoCheckoutsKeepTheSessionThatTheyShare() throws {
    let stored = try StoredFiles("0.1.0")
    let text = try stored.text("shop.yaml")
    for (step, (path, comment)) in zip(3..., [("a/shop.yaml", ""), ("b/shop.yaml", ""), ("a/shop.yaml", "# Mine.\n")]) {
      let lab = try PseudoTerminal(["lab", stored.folder.write(path, comment + text)], environment: stored.environment)
      try lab.wait(for: "back at step \(step) of crash-web")
      lab.type(".q")
      #expect(try lab.waitForExit() == 0)
    }
  }

  @Test(
    arguments: [
      ("0.1.0", "shop.yaml", "step 3 of crash-web"), ("0.2.0", "shop.yaml", "step 40 of by-hand"),
      ("0.2.0", "real.yaml", "step 20 of crash-api"), ("0.2.0", "infra/template.yaml", "step 9 of crash-Jars"),
    ], ["", "# A comment.\n"])
  func aDesignFindsItsSession(_ row: (release: String, design: String, place: String), comment: String) throws {
    let stored = try StoredFiles(row.release)
    try stored.write(row.design, comment + stored.text(row.design))
    let lab = try stored.lab(row.design)
    try lab.wait(for: "back at \(row.place)")
    withExtendedLifetime(stored) {}
  }

  @Test func aRunFromTheLabOpensWhereItsSenderWas() throws {
    let stored = try StoredFiles("0.2.0")
    let lab = try stored.lab("run-from-lab.json")
    try lab.wait(for: "step 40/232")
    #expect(lab.screen.text.contains("branch heal-mailer"))
    withExtendedLifetime(stored) {}
  }
}

/// A copy of the files of one release, with its state and settings.
private struct StoredFiles {
  let folder: Folder
  let root: URL
  private let release: String

  init(_ release: String) throws {
    self.release = release
    folder = try Folder()
    root = folder.url.appendingPathComponent(release)
    try FileManager.default.copyItem(atPath: "\(Program.root)/Tests/Fixtures/stored/\(release)", toPath: root.path)
    // A session holds the absolute path of its design. In the fixtures, `/HERE` stands for their folder.
    let sessions = "state/headway/sessions"
    for name in try FileManager.default.contentsOfDirectory(atPath: "\(root.path)/\(sessions)") {
      try write("\(sessions)/\(name)", text("\(sessions)/\(name)").replacing("\"/HERE/", with: "\"\(root.path)/"))
    }
  }

  var environment: [String: String] {
    ["XDG_STATE_HOME": root.path + "/state", "XDG_CONFIG_HOME": root.path + "/config"]
  }

  func text(_ path: String) throws -> String { try folder.text("\(release)/\(path)") }

  func write(_ path: String, _ text: String) throws { try folder.write("\(release)/\(path)", text) }

  func lab(_ path: String) throws -> PseudoTerminal {
    try PseudoTerminal(["lab", path], in: root, columns: 120, environment: environment)
  }

  func expect(_ command: String, _ status: Int, _ expected: String) throws {
    let result = try Program.run(command.split(separator: " ").map(String.init), in: root, environment: environment)
    #expect(Int(result.status) == status && result.output.contains(expected), "\(result.output)\(result.messages)")
  }
}
