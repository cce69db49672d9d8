import Foundation
import Testing

/// Method: runs of the twelve-line design as the real program, compared with what Tests/Engine/failure-tables.md
/// predicts, with each other, and with their replays.
@Suite struct RunTests {
  private let crash = "{crash: pay, after: work}"

  private func naive() throws -> Folder {
    let folder = try Folder()
    try folder.write("naive.yaml", Designs.naive)
    return folder
  }

  @Test(arguments: [[], ["--logs", "ideal"]])
  func aRetryAfterACrashDoublesWhatWasDone(_ logs: [String]) throws {
    let folder = try naive()
    let run = try Program.run(
      ["run", "naive.yaml", "--fault", crash, "--format", "json"] + logs, in: folder.url)
    #expect(run.status == 1)
    let report = try JSONReport(run.output)
    #expect(report.root["command"] as? String == "run")
    #expect(report.verdict == "fail")
    let scenario = try #require(report.list("scenarios").first)
    #expect(report.list("scenarios").count == 1)
    #expect(scenario["outcome"] as? [String] == ["DUP"])
    #expect(scenario["faults"] as? [String] == [crash])
    let anomalies = scenario["anomalies"] as? [[String: Any]] ?? []
    #expect(anomalies.compactMap { $0["subject"] as? String }.sorted() == ["charge", "reserved"])
    #expect(anomalies.allSatisfy { $0["count"] as? Int == 2 })
  }

  @Test func `a run takes a branch by its name, and is saved with it`() throws {
    let folder = try Folder()
    try folder.write(
      "desk.yaml",
      "nodes: {desk: {do: [{weights: {excuse: 999}, choose: {refund: [{effect: money_back}], excuse: []}}]}}")
    let run = try Program.run(["run", "desk.yaml", "--choose", "refund", "--save", "run.json"], in: folder.url)
    #expect(run.status == 0 && run.output.contains("performs money_back"))
    let replay = try Program.run(["replay", "run.json"], in: folder.url)
    #expect(replay.status == 0 && replay.output.contains("The same run"))
    #expect(try Program.run(["run", "desk.yaml", "--choose", "refnud"], in: folder.url).status == 64)
  }

  @Test func withoutARetryTheCallerIsOrphaned() throws {
    let folder = try Folder()
    try folder.write("once.yaml", Designs.naive.replacing(", retry: 2", with: ""))
    let run = try Program.run(["run", "once.yaml", "--fault", crash, "--format", "json"], in: folder.url)
    let outcome = try JSONReport(run.output).list("scenarios").first?["outcome"] as? [String]
    #expect(outcome?.contains("ORPHAN") == true)
    #expect(outcome?.contains("DUP") == false)
  }

  @Test func everyProcessWritesTheSameBytes() throws {
    let folder = try naive()
    for format in ["json", "text"] {
      let arguments = ["run", "naive.yaml", "--fault", crash, "--format", format]
      let first = try Program.run(arguments, in: folder.url)
      for _ in 0..<3 { #expect(try Program.run(arguments, in: folder.url).output == first.output) }
    }
  }

  /// Method: the shrunk run is told, fails as the whole one does, and its file replays; a run that breaks nothing is
  /// told whole, and a note says so.
  @Test func aFailingRunIsToldInTheFewestActions() throws {
    let folder = try Folder()
    let declared = Designs.naive + "expect: {once: [charge]}\n"
    try folder.write("naive.yaml", declared)
    let arguments = ["run", "naive.yaml", "--shrink", "--save", "short.json"]
    let run = try Program.run(arguments + ["--fault", crash], in: folder.url)
    #expect(run.status == 1)
    #expect(run.messages.contains(/note: shrunk from \d+ actions to \d+\n/))
    #expect(run.output.contains(/pay +performs charge for web-1: second time/))
    #expect(!run.output.contains("mailer"), "the failure does not need it")
    let replay = try Program.run(["replay", "short.json"], in: folder.url)
    #expect(replay.status == 0)
    #expect(replay.output.contains("The same run"))
    let calm = try Program.run(arguments, in: folder.url)
    #expect(calm.status == 0)
    #expect(calm.messages.contains("nothing to shrink"))
    #expect(calm.output.contains("mailer"))
  }

  /// That somebody waits for ever is no single action: it is told all the same.
  @Test func whatIsStuckStaysStuckInTheFewestActions() throws {
    let folder = try Folder()
    try folder.write("naive.yaml", Designs.naive + "horizon: 10m\n")
    let run = try Program.run(
      ["run", "naive.yaml", "--shrink", "--fault", "{poison: mailer/email}"], in: folder.url)
    #expect(run.status == 1)
    #expect(run.output.contains("FAIL  STUCK"), "\(run.output.suffix(300))")
  }

  @Test func theTraceSaysWhoWhatWhenWhyAndEndsInWords() throws {
    let folder = try naive()
    let page = try Program.run(["run", "naive.yaml", "--fault", crash], in: folder.url).output
    #expect(page.contains(/✗ pay +crashes/))
    #expect(page.contains(/shop +calls pay +← \d+/))
    #expect(page.contains("`charge` happened twice"))
    #expect(page.replacing("\n", with: " ").contains("Caused by one fault: \(crash) (pay at step"))
    #expect(page.contains("\nFAIL  DUP, "))
  }

  @Test func theCalmRunIsCalledCalm() throws {
    let folder = try naive()
    let run = try Program.run(["run", "naive.yaml", "--format", "json"], in: folder.url)
    #expect(run.status == 0)
    let scenario = try #require(JSONReport(run.output).list("scenarios").first)
    #expect(scenario["name"] as? String == "calm")
    #expect(scenario["expected"] is NSNull)
    #expect(scenario["outcome"] as? [String] == [])
  }

  @Test func everyLogRunsAsTheFileAsksForItAndNothingIsNoted() throws {
    let folder = try naive()
    let run = try Program.run(["run", "naive.yaml", "--format", "json"], in: folder.url)
    #expect(run.messages.isEmpty)
  }

  @Test(arguments: ["{crash: pya, after: work}", "{crash: pay}", "{", "nonsense", "{crash: pay, after: work, x: 1}"])
  func aWrongFaultIsALocatedMistake(_ fault: String) throws {
    let folder = try naive()
    let run = try Program.run(["run", "naive.yaml", "--fault", fault, "--format", "json"], in: folder.url)
    #expect(run.status == 2)
    let diagnostics = try JSONReport(run.output).list("diagnostics")
    #expect(diagnostics.contains { $0["file"] as? String == "--fault" && $0["severity"] as? String == "error" })
  }

  @Test(arguments: [
    "{poison: shop/order}", "{crash: orders/log/1, at: 20ms}", "{crash: orders/front, at: 20ms}",
    "{pause: pay, before: charge, for: 2s}", "{drop: shop -> pay}", "{partition: [shop, pay], at: 0s, for: 5s}",
  ])
  func everyKindOfPlaceCanBeNamed(_ fault: String) throws {
    let folder = try naive()
    let run = try Program.run(["run", "naive.yaml", "--fault", fault, "--format", "json"], in: folder.url)
    #expect([0, 1].contains(run.status))
    #expect(try JSONReport(run.output).list("scenarios").first?["faults"] as? [String] == [fault])
  }

  @Test func anUnknownScenarioGetsASuggestion() throws {
    let folder = try Folder()
    try folder.write("mistaken.yaml", Designs.mistaken)
    let run = try Program.run(["run", "mistaken.yaml", "--scenario", "clam"], in: folder.url)
    #expect(run.status == 64)
    #expect(run.messages.contains("did you mean `calm`?"))
  }

  // MARK: Saved runs

  @Test func aSavedRunIsReplayedExactlyFromItselfAlone() throws {
    let folder = try naive()
    _ = try Program.run(["run", "naive.yaml", "--fault", crash, "--save", "crash.json"], in: folder.url)
    let elsewhere = try Folder()
    try elsewhere.write("crash.json", folder.text("crash.json"))
    let replay = try Program.run(["replay", "crash.json", "--format", "json"], in: elsewhere.url)
    #expect(replay.status == 0)
    let report = try JSONReport(replay.output)
    #expect(report.root["command"] as? String == "replay")
    #expect((report.graphs.first?["replay"] as? [String: Any])?["exact"] as? Bool == true)
    #expect(report.list("scenarios").first?["outcome"] as? [String] == ["DUP"])
    let text = try Program.run(["replay", "crash.json"], in: elsewhere.url)
    #expect(text.output.contains("The same run: "))
  }

  @Test func aReplayThatDiffersSaysAtWhichStep() throws {
    let folder = try naive()
    _ = try Program.run(["run", "naive.yaml", "--fault", crash, "--save", "crash.json"], in: folder.url)
    let text = try folder.text("crash.json")
    let hash = try #require(text.firstMatch(of: /"values": \[\n +"([0-9a-f]{16})"/)?.1)
    try folder.write("changed.json", text.replacing(String(hash), with: "0123456789abcdef"))
    let replay = try Program.run(["replay", "changed.json", "--format", "json"], in: folder.url)
    #expect(replay.status == 1)
    let found = try JSONReport(replay.output).graphs.first?["replay"] as? [String: Any]
    #expect(found?["exact"] as? Bool == false)
    #expect((found?["divergedAt"] as? Int ?? 0) > 0)
  }

  @Test(arguments: ["{}", "", "[]", "{\"schema\": \"headway.run/99\"}", "not json", "\0"])
  func whatIsNoSavedRunEndsWith2(_ text: String) throws {
    let folder = try Folder()
    try folder.write("bad.json", text)
    let run = try Program.run(["replay", "bad.json"], in: folder.url)
    #expect(run.status == 2)
    #expect(run.output.isEmpty)
    #expect(run.messages.contains("bad.json:1:"))
  }

  @Test func aSavedRunWhoseTextWasChangedIsRefused() throws {
    let folder = try naive()
    _ = try Program.run(["run", "naive.yaml", "--save", "calm.json"], in: folder.url)
    let text = try folder.text("calm.json").replacing("effect: charge", with: "effect: chargf")
    try folder.write("forged.json", text)
    let run = try Program.run(["replay", "forged.json"], in: folder.url)
    #expect(run.status == 2)
    #expect(run.messages.contains("digest"))
  }
}
