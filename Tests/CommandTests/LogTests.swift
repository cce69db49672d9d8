import Foundation
import LabTesting
import LogBench
import Testing

/// Method: the real program with small orders of every mode; streams, exit codes and files compared with docs/logs.md
/// and with each other. Nothing here depends on which protocols there are, but for Raft's examples.
@Suite struct LogTests {
  private struct JSON {
    let root: [String: Any]

    init(_ text: String) throws {
      root = try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
    }

    subscript(_ key: String) -> Any? { root[key] }
    var verdict: String? { root["verdict"] as? String }
    var violation: [String: Any]? { root["violation"] as? [String: Any] }
    var steps: [[String: Any]] { violation?["steps"] as? [[String: Any]] ?? [] }
  }

  /// A leader that nobody else has voted for, while the one before leads on: found in a few states.
  private static let weak = ["raft", "--elections", "2", "--weaken", "election_quorum=1"]
  /// Acknowledged from memory, which a crash takes away.
  private static let forgetful = [
    "raft", "--set", "fsync=false", "--unsynced-crashes", "2", "--elections", "2", "--seeds", "300",
  ]

  /// More states than anybody waits for.
  private static let vast = ["raft", "--exhaustive", "--elections", "3", "--crashes", "3", "--appends", "3"]

  private func log(_ arguments: [String], in folder: Folder? = nil) throws -> Program {
    try Program.run(["log"] + arguments, in: folder?.url)
  }

  // MARK: Long searches

  @Test func aSearchGoesOnFromItsCheckpoint() throws {
    let folder = try Folder()
    let search = ["raft", "--exhaustive", "--without", "commuting-deliveries", "--format", "json"]
    let kept = folder.url.appendingPathComponent("raft.search")
    let stopped = try log(search + ["--budget", "100", "--checkpoint", "raft.search"], in: folder)
    #expect(stopped.status == 3 && FileManager.default.fileExists(atPath: kept.path))
    let bytes = try Data(contentsOf: kept)
    let resumed = try log(search + ["--checkpoint", "raft.search"], in: folder)
    #expect(resumed.status == 0 && !FileManager.default.fileExists(atPath: kept.path))
    let whole = try JSON(try log(search, in: folder).output)
    #expect(try JSON(resumed.output)["distinctStates"] as? Int == whole["distinctStates"] as? Int)
    try bytes.dropLast(3).write(to: kept)
    let damaged = try log(search + ["--checkpoint", "raft.search"], in: folder)
    #expect(damaged.status == 2 && damaged.messages.contains("--checkpoint"))
    #expect(try log(["raft", "--seeds", "3", "--checkpoint", "raft.search"], in: folder).status == 64)
  }

  // MARK: What there is

  @Test func withoutAProtocolTheyAreListed() throws {
    let run = try log([])
    #expect(run.status == 0 && run.messages.isEmpty)
    for kind in BenchKind.allCases { #expect(run.output.contains("\(kind.rawValue) ")) }
    let names = try JSON(log(["--format", "json"]).output)["protocols"] as? [[String: Any]] ?? []
    #expect(names.compactMap { $0["name"] as? String } == BenchKind.allCases.map(\.rawValue))
  }

  @Test(arguments: BenchKind.allCases) func knobsAreListed(_ kind: BenchKind) throws {
    let page = try log([kind.rawValue, "--knobs"])
    #expect(page.status == 0)
    for knob in kind.settings + kind.knobs { #expect(page.output.contains("  \(knob.name) ")) }
    let knobs = try JSON(log([kind.rawValue, "--knobs", "--format", "json"]).output)["knobs"] as? [[String: Any]]
    #expect(knobs?.compactMap { $0["name"] as? String } == kind.knobs.map(\.name))
  }

  @Test(arguments: BenchKind.allCases) func everyProtocolRunsAndHolds(_ kind: BenchKind) throws {
    let run = try log([kind.rawValue, "--format", "json"])
    #expect(run.status == 0)
    let report = try JSON(run.output)
    #expect(report["schema"] as? String == "headway.log/1" && report["protocol"] as? String == kind.rawValue)
    #expect(report["mode"] as? String == "run" && report.verdict == "pass" && report["violation"] is NSNull)
    #expect(report["weakened"] as? [String] == [] && report["withinTolerance"] as? Bool == true)
    let config = try #require(report["config"] as? [String: Any])
    for name in config.keys { #expect(run.output.split(separator: "\"\(name)\": ").count == 2, "each key once") }
    #expect(config.keys.sorted() == Set((kind.settings + kind.knobs).map(\.name)).sorted())
    #expect((report["steps"] as? [[String: Any]])?.count == report["depth"] as? Int)
  }

  @Test func protocolsAreMeasuredSideBySide() throws {
    let table = try log(["--compare"])
    #expect(table.status == 0)
    for kind in BenchKind.allCases { #expect(table.output.contains("\n\(kind.rawValue) ")) }
    let json = try log(["--compare", "--format", "json", "--jobs", "2"])
    let rows = try JSON(json.output)["protocols"] as? [[String: Any]] ?? []
    #expect(rows.compactMap { $0["protocol"] as? String } == BenchKind.allCases.map(\.rawValue))
    #expect(rows.allSatisfy { ($0["messages"] as? Int ?? 0) > 0 && ($0["writes"] as? Int ?? 0) > 0 })
    #expect(try log(["--compare", "--format", "json", "--jobs", "1"]).output == json.output)
    let one = try JSON(log(["raft", "--compare", "--format", "json"]).output)["protocols"] as? [[String: Any]]
    #expect(one?.count == 1)
    let quorum = try log(["sequenced_log", "--compare", "--set", "replication=quorum", "--format", "json"])
    #expect((try JSON(quorum.output)["protocols"] as? [[String: Any]])?.first?["delaysToCommit"] as? Int == 4)
    #expect(try log(["object_log", "--compare", "--set", "flush_interval=250"]).status == 64)
    #expect(try log(["--compare", "--format", "mermaid"]).status == 64)
  }

  // MARK: Modes and exit codes

  @Test func aRunIsATranscript() throws {
    let run = try log(["raft"])
    #expect(run.status == 0)
    #expect(run.output.hasPrefix("raft · one run · seed 1\n"))
    #expect(run.output.contains("append a") && run.output.contains(/● client: a is acknowledged at 2/))
    #expect(run.output.contains(/S1 +leader t1 +\[·\/1\] \[a\/1\]/))
    #expect(run.output.hasSuffix("\nPASS  no invariant is broken\n"))
    #expect(run.messages.contains(/^raft: pass, \d+ steps, depth \d+, \d+\.\d s\n$/))
  }

  @Test func aSearchEndsWithAShortestViolation() throws {
    let run = try log(Self.weak + ["--exhaustive", "--format", "json"])
    #expect(run.status == 1)
    let report = try JSON(run.output)
    #expect(report.verdict == "fail" && report["complete"] as? Bool == false)
    #expect(report["weakened"] as? [String] == ["election_quorum=1"])
    #expect(report.steps.count == 2 && report["depth"] as? Int == 2)
    #expect((report["states"] as? Int ?? 0) >= (report["distinctStates"] as? Int ?? .max))
    let broken = report.steps.last?["broken"] as? [String]
    #expect(broken?.first == report.violation?["invariant"] as? String)
    let text = try log(Self.weak + ["--exhaustive"])
    #expect(text.output.contains("\nWEAKENED: election_quorum=1\n"))
    let again = "headway log raft --weaken election_quorum=1 --elections 2 --exhaustive"
    #expect(text.output.contains("\nagain     \(again)\n"))
  }

  @Test func goingOnShowsMoreLaws() throws {
    // Where the first leader has died, its successors do harm to each other.
    let search = Self.weak + ["--exhaustive", "--crashes", "1", "--reads", "0", "--format", "json"]
    let one = try JSON(log(search).output)
    let all = try JSON(log(search + ["--go-on", "--budget", "1500"]).output)
    let (few, many) = (one["brokenLaws"] as? [String] ?? [], all["brokenLaws"] as? [String] ?? [])
    #expect(Set(few).isStrictSubset(of: Set(many)))
    #expect(all.verdict == "fail" && all.steps.count == one.steps.count)
  }

  @Test func fewerLateAnswersMakeASmallerSearchThatSaysSo() throws {
    let search = ["raft", "--exhaustive", "--reads", "0"]
    let states = try [["--late-answers", "0"], ["--late-answers", "1"]].map {
      try #require(try JSON(log(search + $0 + ["--format", "json"]).output)["distinctStates"] as? Int)
    }
    #expect(states[0] < states[1], "\(states)")
    let found = try log(Self.weak + ["--exhaustive", "--reads", "0", "--late-answers", "0"])
    #expect(found.status == 1 && found.output.contains(", late-answers 0\n"))
    #expect(found.output.contains(" --late-answers 0 --exhaustive\n"))
  }

  @Test func schedulesFindItAndNameTheSeed() throws {
    let run = try log(Self.weak + ["--seeds", "200", "--format", "json"])
    #expect(run.status == 1)
    let violation = try #require(JSON(run.output).violation)
    let seed = try #require(violation["seed"] as? Int)
    let again = try log(Self.weak + ["--seed", "\(seed)", "--format", "json"])
    #expect(again.status == 1)
    #expect(try JSON(again.output).violation?["invariant"] as? String == violation["invariant"] as? String)
  }

  @Test func moreFaultsThanAreClaimedIsBeyondAndNoFailure() throws {
    let run = try log(Self.forgetful + ["--format", "json"])
    #expect(run.status == 0)
    let report = try JSON(run.output)
    #expect(report.verdict == "beyond" && report["withinTolerance"] as? Bool == false && report.violation != nil)
  }

  @Test(arguments: [["--exhaustive", "--budget", "50"], ["--seeds", "100000", "--budget", "100"]])
  func aBoundLeavesItOpen(_ mode: [String]) throws {
    let run = try log(["raft", "--elections", "1", "--format", "json"] + mode)
    #expect(run.status == 3)
    let report = try JSON(run.output)
    #expect(report.verdict == "inconclusive" && report["complete"] as? Bool == false)
    if mode[0] == "--exhaustive" { #expect(report["distinctStates"] as? Int == 50) }
    #expect(run.messages.contains("stopped before the end"))
  }

  @Test func timeIsABoundToo() throws {
    let run = try log(Self.vast + ["--budget", "1ms"])
    #expect(run.status == 3)
    #expect(run.output.contains("\nINCOMPLETE  "))
  }

  @Test func aSmallSpaceIsSeenWhole() throws {
    let run = try log(["raft", "--exhaustive", "--format", "json"])
    #expect(run.status == 0)
    let report = try JSON(run.output)
    #expect(report.verdict == "pass" && report["complete"] as? Bool == true)
    let without = try JSON(log(["raft", "--exhaustive", "--without", "symmetry", "--format", "json"]).output)
    #expect(without["without"] as? [String] == ["symmetry"] && without.verdict == "pass")
    #expect((without["distinctStates"] as? Int ?? 0) > (report["distinctStates"] as? Int ?? .max))
  }

  @Test func controlCLeavesAPartOfTheResult() throws {
    let terminal = try PseudoTerminal(["log"] + Self.vast)
    try terminal.wait(until: "searches") { terminal.text.contains("queued") }
    terminal.type("\u{3}")
    #expect(try terminal.waitForExit() == 130)
    #expect(terminal.text.contains("stopped before the end"))
  }

  // MARK: The same bytes

  @Test(
    arguments: Sweep.table([
      weak + ["--exhaustive"], weak + ["--seeds", "50"], weak, ["raft", "--seeds", "100"], ["raft", "--exhaustive"],
    ]))
  func equalOrdersGiveEqualBytesOnAnyNumberOfThreads(_ order: [String]) throws {
    for format in ["text", "json", "mermaid"] {
      let runs = try ["1", "1", "2", "5"].map { try log(order + ["--format", format, "--jobs", $0]) }
      #expect(runs.allSatisfy { $0.output == runs[0].output && $0.status == runs[0].status && !$0.output.isEmpty })
    }
  }

  @Test func onlyTimingTellsTheTime() throws {
    let plain = try log(["raft", "--format", "json"]).output
    #expect(!plain.contains("econds") && !plain.contains("PerSecond"))
    let timed = try JSON(log(["raft", "--exhaustive", "--timing", "--format", "json"]).output)
    #expect(timed["seconds"] is Double && timed["statesPerSecond"] is Int)
  }

  @Test func aDiagramHasAllMachinesAndTheViolation() throws {
    let diagram = try log(Self.weak + ["--exhaustive", "--format", "mermaid"]).output
    let lines = diagram.split(separator: "\n")
    #expect(lines.first == "sequenceDiagram")
    #expect(lines.dropFirst().prefix(3).allSatisfy { $0.contains(/^  participant M\d as S\d$/) })
    let form = /^  (Note (over|right of) M\d(,M\d)?: [^;#]+|M\d(->>|-x)M\d: [^;#]+)$/
    #expect(lines.dropFirst(4).allSatisfy { $0.wholeMatch(of: form) != nil })
    #expect(diagram.contains("ChangeAfterSeal") && diagram.contains("C9 QuorumSanity"))
  }

  // MARK: Saved violations

  private func saved() throws -> (folder: Folder, path: String) {
    let folder = try Folder()
    let run = try log(Self.weak + ["--exhaustive", "--save", "runs", "--format", "json"], in: folder)
    return (folder, try #require(JSON(run.output).violation?["run"] as? String))
  }

  @Test func aSavedViolationHappensAgainAndIsShown() throws {
    let (folder, path) = try saved()
    #expect(path.hasPrefix("runs/raft-election_quorum-"))
    let replay = try Program.run(["replay", path, "--format", "json"], in: folder.url)
    #expect(replay.status == 0)
    #expect((try JSON(replay.output)["replay"] as? [String: Any])?["same"] as? Bool == true)
    #expect(try Program.run(["replay", path], in: folder.url).output.contains("\nThe same run: "))
    let last = try Program.run(["show", path], in: folder.url)
    #expect(last.status == 0 && last.output.contains("\nstep 2/2\n") && last.output.contains("WEAKENED"))
    let start = try Program.run(["show", path, "--step", "0", "--pane", "log"], in: folder.url)
    #expect(start.output.contains("\nstep 0/2\n") && start.output.contains("leader t1"))
    for (arguments, status) in [(["--step", "3"], 64), (["--pane", "graph"], 64)] {
      #expect(try Program.run(["show", path] + arguments, in: folder.url).status == Int32(status))
    }
    let text = try log(Self.weak + ["--exhaustive", "--save", "runs"], in: folder).output
    #expect(text.contains("\nsaved     headway replay \(path)\n"))
  }

  @Test func aRunThatDiffersSaysWhere() throws {
    let (folder, path) = try saved()
    let text = try folder.text(path)
    let changes = [("election time-out", "election"), ("\"S-2\"", "\"C1\"")]
    try folder.write("renumbered.json", text.replacing("\"choices\": [\"", with: "\"choices\": [\"9"))
    #expect(try Program.run(["replay", "renumbered.json"], in: folder.url).status == 0, "its words still fit")
    for (good, bad) in changes {
      #expect(text.contains(good))
      try folder.write("other.json", text.replacing(good, with: bad))
      let replay = try Program.run(["replay", "other.json", "--format", "json"], in: folder.url)
      #expect(replay.status == 1)
      let found = try JSON(replay.output)["replay"] as? [String: Any]
      #expect(found?["same"] as? Bool == false && (found?["differsAt"] as? Int ?? 0) > 0)
      let shown = try Program.run(["show", "other.json"], in: folder.url)
      #expect(shown.status == 2 && shown.messages.contains("headway replay other.json"))
    }
  }

  @Test(arguments: [
    ("\"raft\"", "\"rafd\"", "bad.json:4:"), ("headway.logrun/1", "headway.logrun/9", "bad.json:2:"),
    ("election_quorum=1", "election_quorm=1", "did you mean `election_quorum`?"),
    ("election_quorum=1", "election_quorum=9", "election_quorum <= replicas does not hold"),
    ("\"elections\": 2", "\"elections\": 999", "bad.json:"),
  ])
  func aFileThatWasSpoiltIsRefused(_ good: String, _ bad: String, _ message: String) throws {
    let (folder, path) = try saved()
    try folder.write("bad.json", try folder.text(path).replacing(good, with: bad))
    for command in ["replay", "show"] {
      let run = try Program.run([command, "bad.json"], in: folder.url)
      #expect(run.status == 2 && run.output.isEmpty && run.messages.contains(message))
    }
  }

  // MARK: Schedules of one's own

  @Test func aScriptIsPlayedAndTold() throws {
    let folder = try Folder()
    try folder.write("a.steps", "S1: append a\nS1: crashes\n")
    let run = try log(["raft", "--crashes", "1", "--script", "a.steps"], in: folder)
    #expect(run.status == 0 && run.output.hasPrefix("raft · the script a.steps\n"))
    #expect(run.output.contains("again     headway log raft --crashes 1 --script a.steps\n"))
    let search = try log(["raft", "--crashes", "1", "--script", "a.steps", "--exhaustive"], in: folder)
    #expect(search.status == 0 && search.output.hasPrefix("raft · every interleaving after the script a.steps\n"))
  }

  @Test func aScriptThatCannotBePlayedIsRefused() throws {
    let folder = try Folder()
    try folder.write("a.steps", "S1: append a\nS1: restarts\n")
    // What would be cut off could be the line that matters.
    try folder.write("long.steps", String(repeating: "# nothing\n", count: 110_000))
    for (file, message) in [
      ("a.steps", "a.steps:2: `S1: restarts` cannot happen here"), ("long.steps", "more than 1048576 bytes"),
    ] {
      let run = try log(["raft", "--script", file], in: folder)
      #expect(run.status == 2 && run.output.isEmpty && run.messages.contains(message))
    }
  }

  @Test func aPlaceThatCannotBeWrittenIsFoundBeforeTheWork() throws {
    let folder = try Folder()
    try folder.write("file", "")
    let run = try log(Self.weak + ["--exhaustive", "--save", "file/runs"], in: folder)
    #expect(run.status == 2 && run.output.isEmpty)
  }

  // MARK: Wrong usage

  @Test(
    arguments: [
      (["raff"], "did you mean `raft`?"), (["raft", "--set", "replicas"], "`--set replicas`: expected"),
      (["raft", "--set", "=3"], "`--set =3`: expected"), (["raft", "--weaken", "x="], "`--weaken x=`: expected"),
      (["raft", "--set", "replcas=3"], "did you mean `replicas`?"),
      (["raft", "--set", "replicas=33"], "`replicas` takes a number from 1 to 9"),
      (["raft", "--set", "persist_vote=off"], "use `--weaken` to disable a rule"),
      (["raft", "--weaken", "replicas=3"], "use `--set` for a setting"),
      (["raft", "--weaken", "persist_vot=off"], "did you mean `persist_vote`?"),
      (["raft", "--weaken", "persist_vote=maybe"], "`persist_vote` takes `true` or `false`"),
      (["raft", "--weaken", "read_mode=read_indx"], "did you mean `read_index`?"),
      (["raft", "--appends", "x"], "from 0 to 64"), (["raft", "--appends", "-1"], "from 0 to 64"),
      (["raft", "--crashes", "201"], "from 0 to 200"), (["raft", "--clients", "0"], "from 1 to 9"),
      (["raft", "--seeds", "0"], "from 1 to"), (["raft", "--eletions", "1"], "Did you mean '--elections'?"),
      (["raft", "--seeds", "3", "--exhaustive"], "exclude each"),
      (["raft", "--run", "--exhaustive"], "exclude each"),
      (["raft", "--exhaustive", "--without", "symetry"], "did you mean `symmetry`?"),
      (["raft", "--without", "symmetry"], "`--exhaustive`"), (["raft", "--go-on"], "`--exhaustive`"),
      (["raft", "--format", "xml"], "`text`, `json` or `mermaid`"), (["raft", "--budget", "5x"], "budget"),
      (["raft", "kafka"], "kafka"), (["raft", "--late-answers", "0"], "`--exhaustive`"),
    ])
  func wrongUsageIsPointedAt(_ arguments: [String], _ message: String) throws {
    let run = try log(arguments)
    #expect(run.status == 64 && run.output.isEmpty)
    #expect(run.messages.hasPrefix("error: ") && run.messages.contains(message), "\(run.messages)")
  }

  @Test(arguments: [
    (["raft", "--weaken", "election_quorum=4"], "`--weaken election_quorum=4`: election_quorum <= replicas"),
    (["bookkeeper", "--set", "ack_quorum=4"], "`--set ack_quorum=4`: "),
  ])
  func anImpossibleQuorumNamesTheRule(_ arguments: [String], _ message: String) throws {
    let run = try log(arguments)
    #expect(run.status == 2 && run.output.isEmpty)
    #expect(run.messages.contains(message) && run.messages.contains(" does not hold"))
  }

  @Test func ofTwoThatSetTheSameTheLaterCounts() throws {
    let run = try log(["raft", "--set", "replicas=5", "--set", "replicas=1", "--format", "json"])
    #expect((try JSON(run.output)["config"] as? [String: Any])?["replicas"] as? Int == 1)
  }
}
