import Foundation
import Testing

/// Method: checks of small designs as the real program: verdicts, exit codes, bounds, signals, saved failures.
@Suite struct CheckTests {
  /// Method: a scenario that has the outcome that it declares, because its fault never struck.
  @Test func aFaultThatNeverStruckIsNamedAsTheReason() throws {
    let folder = try Folder()
    let scenario = "scenarios: {one: {faults: [{crash: shop, after: work, nth: 9}], outcome: []}}"
    try folder.write("a.yaml", Designs.sound.replacing("scenarios:\n  calm: {outcome: []}", with: scenario))
    let run = try Program.run(["check", "a.yaml", "--faults", "0"], in: folder.url)
    #expect(run.status == 1 && !run.output.contains("OUTCOME"))
    let reason = "error[HW901]: scenario one tests nothing: {crash: shop, after: work, nth: 9} was never injected"
    #expect(run.output.contains(reason), "\(run.output)")
  }

  /// Method: the loop that the rule about it shows, busy until its horizon: it comes to the same points thousands of
  /// times, and the check of it has to end, in parts as well.
  @Test func aLoopIsBrokenTheFirstTimeRoundOnly() throws {
    let folder = try Folder()
    _ = try Program.run(["explain", "HW406", "--example", "a.yaml"], in: folder.url)
    let loop = try folder.text("a.yaml")
    #expect(loop.contains("horizon: 30s"))
    // Long enough to be cut, and short enough for a test.
    try folder.write("a.yaml", loop.replacing("horizon: 30s", with: "horizon: 1s"))
    let check = ["check", "a.yaml", "--format", "json", "--quiet", "--logs", "ideal"]
    let whole = try Program.run(check, in: folder.url)
    let search = try #require(JSONReport(whole.output).search())
    #expect(search["complete"] as? Bool == false && (search["gap"] as? String)?.contains("never settles") == true)
    #expect((10...200).contains(search["runs"] as? Int ?? 0), "\(search["runs"] ?? 0)")
    for number in ["1", "2"] {
      _ = try Program.run(check + ["--shard", "\(number)/2", "--output", "\(number).json"], in: folder.url)
    }
    let merged = try Program.run(["merge", "1.json", "2.json", "--format", "json"], in: folder.url)
    #expect(merged.output == whole.output && merged.status == whole.status)
  }

  private func folder(_ name: String, _ text: String) throws -> Folder {
    let folder = try Folder()
    try folder.write(name, text)
    return folder
  }

  private func check(_ arguments: [String], in folder: Folder) throws -> (Program, JSONReport) {
    let run = try Program.run(["check", "--format", "json", "--logs", "ideal"] + arguments, in: folder.url)
    return (run, try JSONReport(run.output))
  }

  @Test func aSoundDesignPasses() throws {
    let (run, report) = try check(["sound.yaml"], in: folder("sound.yaml", Designs.sound))
    #expect(run.status == 0)
    #expect(report.verdict == "pass")
    #expect(report.root["schema"] as? String == "headway.report/1")
    #expect(report.graphs.first?["checks"] as? [String] == ["load", "rules", "scenarios", "search"])
    #expect(report.search()?["complete"] as? Bool == true)
    #expect((report.search()?["runs"] as? Int ?? 0) > 5)
  }

  @Test func theNaiveDesignFailsWithTheShortestRunPerViolation() throws {
    let (run, report) = try check(["naive.yaml"], in: folder("naive.yaml", Designs.naive))
    #expect(run.status == 1)
    let violations = report.search()?["violations"] as? [[String: Any]] ?? []
    #expect(violations.contains { $0["code"] as? String == "DUP" && $0["subject"] as? String == "charge" })
    #expect(violations.allSatisfy { ($0["faults"] as? [String])?.count == 1 && $0["declared"] as? Bool == false })
    for expectation in report.list("expectations") where expectation["state"] as? String == "broken" {
      let position = try #require(expectation["violatedBy"] as? Int)
      #expect(violations.indices.contains(position))
    }
  }

  @Test func theTextPointsAtTheTrueStepAndSaysHowToSeeItAgain() throws {
    let folder = try folder("naive.yaml", Designs.naive)
    let run = try Program.run(["check", "naive.yaml", "--logs", "ideal", "-v"], in: folder.url)
    #expect(run.output.contains("  --> naive.yaml:11:15, with one short fault\n"))
    let again = try #require(
      run.output.firstMatch(of: /= again: headway run naive\.yaml --fault '([^']+)' --logs ideal\n/))
    let repeated = try Program.run(
      ["run", "naive.yaml", "--fault", String(again.1), "--logs", "ideal"], in: folder.url)
    #expect(repeated.status == 1)
  }

  @Test func anOutcomeOtherThanTheDeclaredOneFails() throws {
    let folder = try folder("mistaken.yaml", Designs.mistaken)
    let (run, report) = try check(["mistaken.yaml", "--faults", "0"], in: folder)
    #expect(run.status == 1)
    let scenario = try #require(report.list("scenarios").first)
    #expect(scenario["expected"] as? [String] == ["DUP"])
    #expect(scenario["passed"] as? Bool == false)
    #expect(report.search() == nil)
    #expect(report.graphs.first?["checks"] as? [String] == ["load", "rules", "scenarios"])
    let (forgiven, _) = try check(["mistaken.yaml", "--faults", "0", "--exit-zero"], in: folder)
    #expect(forgiven.status == 0)
  }

  @Test func errorsAreNotForgiven() throws {
    let (run, _) = try check(["wrong.yaml", "--exit-zero"], in: folder("wrong.yaml", Designs.wrong))
    #expect(run.status == 2)
  }

  @Test func warningsFailWhereTheyAreAskedTo() throws {
    // Neither expectations nor scenarios, and nothing that can go wrong without a fault: a warning, no failure.
    let folder = try folder(
      "bare.yaml",
      "name: bare\nnodes:\n  web: {kind: client, do: [{call: shop}]}\n  shop: {do: [{write: order}]}\n")
    let (calm, report) = try check(["bare.yaml", "--faults", "0"], in: folder)
    #expect(calm.status == 0)
    #expect(report.list("diagnostics").first?["severity"] as? String == "warning")
    let (strict, failed) = try check(["bare.yaml", "--faults", "0", "--fail-on", "warning"], in: folder)
    #expect(strict.status == 1)
    #expect(failed.verdict == "fail")
  }

  @Test(arguments: ["1", "1ms"])
  func aBoundThatIsReachedIsInconclusive(_ budget: String) throws {
    let design = budget == "1ms" ? Designs.endless : Designs.sound
    let (run, report) = try check(["a.yaml", "--budget", budget], in: folder("a.yaml", design))
    #expect(run.status == 3)
    #expect(report.verdict == "inconclusive")
    #expect(report.isComplete == false)
  }

  @Test func severalGraphsAreJudgedTogether() throws {
    let folder = try folder("a.yaml", Designs.sound)
    try folder.write("b.yaml", Designs.mistaken)
    let (run, report) = try check(["a.yaml", "b.yaml", "--faults", "0"], in: folder)
    #expect(run.status == 1)
    #expect(report.graphs.map { $0["verdict"] as? String } == ["pass", "fail"])
    let text = try Program.run(["check", "a.yaml", "b.yaml", "--faults", "0"], in: folder.url)
    #expect(text.output.contains(/\nFAIL  .* in 2 graphs: 1 pass and 1 fail\n$/))
  }

  @Test func manyJobsGiveTheSameBytes() throws {
    let folder = try Folder()
    for name in ["a", "b", "c", "d", "e"] { try folder.write("\(name).yaml", Designs.sound) }
    try folder.write("f.yaml", Designs.wrong)
    let one = try Program.run(["check", ".", "--format", "json"], in: folder.url)
    let four = try Program.run(["check", ".", "--format", "json", "--jobs", "4"], in: folder.url)
    #expect(one.output == four.output)
    #expect(one.status == four.status)
  }

  @Test func failuresAreSavedAndReplayTheSame() throws {
    let folder = try folder("naive.yaml", Designs.naive)
    let (_, report) = try check(["naive.yaml", "--save", "runs/failed"], in: folder)
    let violations = report.search()?["violations"] as? [[String: Any]] ?? []
    let saved = violations.compactMap { $0["run"] as? String }
    #expect(saved.count == violations.count)
    #expect(Set(saved).count == saved.count)
    for (path, violation) in zip(saved, violations) {
      let replay = try Program.run(["replay", path, "--format", "json"], in: folder.url)
      #expect(replay.status == 0, "\(path)")
      let outcome = try JSONReport(replay.output).list("scenarios").first?["outcome"] as? [String]
      #expect(outcome?.contains(violation["code"] as? String ?? "?") == true)
    }
  }

  @Test func progressGoesToTheMessagesAndEndsWithALine() throws {
    let folder = try folder("sound.yaml", Designs.sound)
    let run = try Program.run(["check", "sound.yaml"], in: folder.url)
    #expect(run.messages.contains(/checked 1 of 1: \d+ runs, \d+ states, \d+\.\d s\n/))
    let quiet = try Program.run(["check", "sound.yaml", "--quiet"], in: folder.url)
    #expect(quiet.messages.isEmpty)
    #expect(quiet.output == run.output)
  }

  @Test(arguments: [(SIGINT, 130), (SIGTERM, 143)] as [(Int32, Int32)])
  func aSignalLeavesAPartOfTheResult(_ signal: Int32, _ status: Int32) throws {
    let folder = try folder("a.yaml", Designs.sound)
    try folder.write("b.yaml", Designs.endless)
    try folder.write("partial.json", "old")
    let check = ["check", "a.yaml", "b.yaml", "--format", "json", "--output", "partial.json", "--save", "runs"]
    #expect(try Program.interrupt(check, in: folder, at: "b.yaml (2 of 2)", with: signal) == status)
    let report = try JSONReport(folder.text("partial.json"))
    #expect(report.isComplete == false)
    #expect(report.verdict == "inconclusive")
  }

  /// Method: where a single run is what takes long, a signal ends it as soon as one between two runs.
  @Test(arguments: [["check", "loop.yaml"], ["run", "loop.yaml", "--scenario", "busy", "--save", "run.json"]])
  func aSignalEndsASingleLongRun(_ arguments: [String]) throws {
    let folder = try folder("loop.yaml", Designs.loop + "scenarios: {busy: {load: {count: 100000, every: 10ms}}}\n")
    try folder.write("partial.json", "old")
    let options = ["--logs", "ideal", "--format", "json", "--output", "partial.json"]
    let terminal = try PseudoTerminal(arguments + options, in: folder.url)
    try terminal.wait(until: "began its run") { ["scenario", "recording"].contains { terminal.text.contains($0) } }
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
    let report = try JSONReport(folder.text("partial.json"))
    #expect(report.isComplete == false)
    #expect(report.verdict == "inconclusive")
    #expect(try !folder.names().contains("run.json"), "half a run cannot be replayed")
  }

  /// Method: a file so large that reading and laying it out take seconds, and report no progress.
  @Test func aSignalEndsTheWorkBeforeTheFirstRun() throws {
    let nodes = (0..<60_000).map { "  n\($0): {do: [{write: x\($0)}]}\n" }.joined()
    let folder = try folder("large.yaml", "nodes:\n" + nodes)
    let terminal = try PseudoTerminal(["check", "large.yaml"], in: folder.url)
    try terminal.wait(until: "read the file", looking: 5) { terminal.bytesRead >= nodes.utf8.count }
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
  }

  /// Method: reading reports no progress, and this input never ends. The signal comes when the program waits for it.
  @Test func aSignalEndsWorkThatReportsNoProgress() throws {
    let terminal = try PseudoTerminal(["import", "-", "--from", "mermaid"])
    terminal.type("flowchart LR\n")
    try terminal.settle()
    terminal.send(SIGINT)
    #expect(try terminal.waitForExit() == 130)
  }

  @Test func whatTheFileDeclaresIsNotSaved() throws {
    let folder = try folder("mistaken.yaml", Designs.naive + "scenarios: {twice: {outcome: [DUP]}}\n")
    let run = try Program.run(["check", "mistaken.yaml", "--logs", "ideal", "--save", "runs"], in: folder.url)
    #expect(run.status == 1, "the scenario does not show it")
    let saved = try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/runs")
    #expect(!saved.contains { $0.contains("DUP") })
    #expect(!saved.isEmpty || !run.output.contains("error[ORPHAN]"))
  }
}
