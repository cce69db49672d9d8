import Foundation
import Testing

/// Green means that everything asked for was checked and holds.
///
/// Method: a table of ways to look green without being it, each done to the real program, with the exit code it has to
/// end with.
@Suite struct FalsePassTests {
  private struct Fixture: Sendable {
    var name: String
    var arguments: [String]
    var status: Int32
    /// What the report or the messages must say of it.
    var words: String

    init(_ name: String, _ arguments: [String], _ status: Int32, _ words: String) {
      (self.name, self.arguments, self.status, self.words) = (name, arguments, status, words)
    }
  }

  private static let fixtures = [
    Fixture("all holds", ["check", "sound.yaml", "--faults", "0"], 0, "PASS"),
    // Something is wrong.
    Fixture("an outcome that does not come", ["check", "wrong.yaml", "--faults", "0"], 1, "but declares DUP"),
    Fixture("a budget exceeded", ["check", "deep.yaml", "--faults", "0"], 1, "HW702"),
    Fixture("a finding, forgiven by nobody", ["lint", "naive.yaml"], 1, "HW201"),
    Fixture("a failure, then designs that hold", ["check", "wrong.yaml", "sound.yaml", "--faults", "0"], 1, "FAIL"),
    Fixture("a tolerance for another effect", ["check", "tolerant.yaml"], 1, "\nbroken       once charge\n"),
    // A bound is reached first; it hides no failure.
    Fixture("a bound reached", ["check", "sound.yaml", "--budget", "1"], 3, "INCOMPLETE"),
    Fixture("a bound after a failure", ["check", "wrong.yaml", "--budget", "1"], 1, "FAIL"),
    // Nothing could be judged, or not all.
    Fixture("an unknown budget", ["check", "typo.yaml", "--faults", "0"], 2, "sync_dept"),
    Fixture("no file at all", ["check", "empty"], 2, "there is no *.yaml file below"),
    Fixture("a design without anything", ["check", "nothing.yaml"], 2, "HW0"),
    Fixture("a file that is not there", ["check", "nowhere.yaml"], 2, "no such file"),
    Fixture("one bad file among good ones", ["check", "sound.yaml", "broken.yaml", "--faults", "0"], 2, "HW002"),
    Fixture("a bad file, forgiven", ["check", "broken.yaml", "--exit-zero"], 2, "HW002"),
    Fixture(
      "a report that cannot be written", ["check", "sound.yaml", "--faults", "0", "--output", "/nowhere/report"], 2,
      "cannot write"),
    Fixture("a full disk", ["lint", "sound.yaml", "--output", "/dev/full"], 2, "cannot write"),
    Fixture("runs that cannot be saved", ["check", "sound.yaml", "--save", "naive.yaml"], 2, "cannot make the folder"),
    Fixture("wrong usage", ["check", "sound.yaml", "--faults", "9"], 64, "Expected `0`"),
    // Excuses that excuse nothing any more.
    Fixture("a waiver that ended", ["lint", "ended.yaml", "--today", "2026-02-01"], 1, "HW905"),
    Fixture("a waiver that waives nothing", ["lint", "idle.yaml", "--fail-on", "warning"], 1, "HW904"),
    Fixture(
      "a baseline for what is gone", ["lint", "sound.yaml", "--baseline", "old", "--fail-on", "warning"], 1, "HW906"),
    Fixture(
      "a saved run that cannot be read", ["check", "saved/sound.yaml", "--faults", "0", "--exit-zero"], 2,
      "saved/headway-regressions/a.json:1:2"),
    // One part of three.
    Fixture("a part that is missing", ["merge", "part.json"], 2, "parts 2 and 3 are missing"),
  ]

  private static func folder() throws -> Folder {
    let folder = try Folder()
    let waiver = "allow: [{rule: HW202, because: samples, until: 2026-01-01}]\n"
    let stale = """
      {"schema": "headway.baseline/1", "known": [{"code": "HW201", "file": "sound.yaml", "subject": "shop",
        "message": "once", "foundBy": "rules", "faults": 0, "fingerprint": "0000000000000000:0"}]}
      """
    let files = [
      "sound.yaml": Designs.sound, "naive.yaml": Designs.naive, "broken.yaml": "nodes: [", "nothing.yaml": "",
      "wrong.yaml": Designs.sound.replacing("outcome: []", with: "outcome: [DUP]"),
      "deep.yaml": Designs.sound + "budgets: {sync_depth: 0}\n",
      "typo.yaml": Designs.sound + "budgets: {sync_dept: 9}\n", "ended.yaml": Designs.twice + waiver,
      "idle.yaml": Designs.sound + waiver, "empty/notes.txt": "no design", "old": stale,
      "tolerant.yaml": """
      channels: {orders: {kind: queue, dlq: true, redrive: support}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        worker: {trigger: orders, do: [{effect: email}, {effect: charge}]}
      expect: {once: [charge, email], tolerate: [{anomaly: DUP, of: email, because: harmless}]}
      allow: [{rule: HW202, because: left to the search}]
      """,
      "saved/sound.yaml": Designs.sound, "saved/headway-regressions/a.json": "{",
    ]
    for (path, text) in files.sorted(by: { $0.key < $1.key }) { try folder.write(path, text) }
    _ = try Program.run(
      ["check", "sound.yaml", "--faults", "0", "--shard", "1/3", "--output", "part.json"], in: folder.url)
    return folder
  }

  @Test func nothingElseIsGreen() throws {
    let folder = try Self.folder()
    for fixture in Self.fixtures {
      let run = try Program.run(fixture.arguments, in: folder.url)
      #expect(run.status == fixture.status, "\(fixture.name): \(run.output) \(run.messages)")
      #expect((run.output + run.messages).contains(fixture.words), "\(fixture.name): \(run.output) \(run.messages)")
    }
  }

  /// Whoever stops a check gets what there is, marked as a part; so does a pipeline that runs out of time. A shard that
  /// was stopped leaves the joined report open.
  @Test(arguments: [(SIGINT, 130), (SIGTERM, 143)] as [(Int32, Int32)])
  func aCheckThatIsKilledIsNoResult(_ signal: Int32, _ status: Int32) throws {
    let folder = try Folder()
    try folder.write("a.yaml", Designs.sound)
    try folder.write("b.yaml", Designs.endless)
    for (more, name) in [(["--format", "json"], "report.json"), (["--shard", "1/1"], "part.json")] {
      let check = ["check", "a.yaml", "b.yaml", "--jobs", "1", "--output", name] + more
      #expect(try Program.interrupt(check, in: folder, at: "b.yaml (2 of 2)", with: signal) == status)
    }
    #expect(try JSONReport(folder.text("report.json")).isComplete == false)
    let merged = try Program.run(["merge", "part.json"], in: folder.url)
    #expect(merged.status == 3 && merged.output.contains("Stopped before the end"), "\(merged.output)")
  }
}
