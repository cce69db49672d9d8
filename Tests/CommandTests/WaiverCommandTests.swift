import Foundation
import Testing

/// Whoever ignores a finding says why. The excuse can end, it is counted in every report, and one that excuses nothing
/// any more is a finding itself.
///
/// Method: the real program over one design, with other words in its `allow` list each time.
@Suite struct WaiverCommandTests {
  private func lint(allow: String, _ arguments: String...) throws -> (Program, JSONReport) {
    let folder = try Folder()
    try folder.write(
      "pay.yaml",
      """
      name: payment
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge]}
      allow: [\(allow)]

      """)
    let run = try Program.run(["lint", "pay.yaml", "--format", "json"] + arguments, in: folder.url)
    // What is no JSON was asked for as text, and is looked at as text.
    return (run, try JSONReport(run.output.hasPrefix("{") ? run.output : "{}"))
  }

  private func rules(_ report: JSONReport) -> [String] {
    report.list("findings").compactMap { $0["rule"] as? String }
  }

  @Test func withoutAReasonItIsAMistake() throws {
    let (run, report) = try lint(allow: "{rule: HW202}")
    #expect(run.status == 2 && report.list("diagnostics").contains { $0["code"] as? String == "HW015" })
  }

  @Test func withAReasonItIsCounted() throws {
    let (run, report) = try lint(allow: "{rule: HW202, on: charge, because: a test}")
    #expect(run.status == 0)
    let finding = try #require(report.list("findings").first)
    #expect(finding["suppressed"] as? Bool == true && finding["because"] as? String == "a test")
    let text = try lint(allow: "{rule: HW202, because: a test}", "--format", "text").0.output
    #expect(text.contains("known        1 under `allow` or `tolerate` (HW202)"))
  }

  @Test func itEndsOnTheDayThatItNames() throws {
    let entry = "{rule: HW202, because: a test, until: 2027-01-31}"
    #expect(try lint(allow: entry, "--today", "2027-01-31").0.status == 0)
    let (run, report) = try lint(allow: entry, "--today", "2027-02-01")
    #expect(run.status == 1 && rules(report) == ["HW202", "HW905"])
  }

  @Test func theSameDayGivesTheSameBytes() throws {
    let entry = "{rule: HW202, because: a test, until: 2027-01-31}"
    let outputs = try (0..<2).map { _ in try lint(allow: entry, "--today", "2027-02-01").0.output }
    #expect(outputs[0] == outputs[1])
  }

  @Test func oneThatExcusesNothingIsAFinding() throws {
    let (run, report) = try lint(allow: "{rule: HW202, because: a test}, {rule: HW201, because: long gone}")
    #expect(run.status == 0 && rules(report) == ["HW202", "HW904"])
    #expect(try lint(allow: "{rule: HW201, because: long gone}", "--fail-on", "warning").0.status == 1)
  }

  @Test func aRuleIsGradedAnewOrSwitchedOff() throws {
    #expect(try lint(allow: "").0.status == 1)
    #expect(try lint(allow: "", "--rule", "HW202=warning").0.status == 0)
    #expect(try lint(allow: "", "--rule", "HW202=off").0.status == 0)
    #expect(try lint(allow: "", "--exit-zero").0.status == 0)
  }

  /// Method: every format but JUnit's, which has cases and no remarks; the flag and the project's file are one list.
  @Test func whatIsSwitchedOffIsNamedInTheReport() throws {
    let off = ["--rule", "HW202=off"]
    let (_, report) = try lint(allow: "", off[0], off[1])
    #expect(report.root["rulesOff"] as? [String] == ["HW202"])
    for format in ["text", "sarif", "github", "markdown"] {
      #expect(try lint(allow: "", off[0], off[1], "--format", format).0.output.contains("HW202"), "\(format)")
      #expect(try !lint(allow: "", "--rule", "HW303=warning", "--format", format).0.output.contains("witched off"))
    }
    let folder = try Folder()
    try folder.write("headway.toml", "[rules]\nHW202 = \"off\"\nHW103 = \"off\"\n")
    try folder.write("a.yaml", Designs.twice)
    let whole = try Program.run(["check", "a.yaml", "--quiet"], in: folder.url)
    #expect(whole.output.contains("\nRules switched off: HW103 and HW202.\nFAIL"), "\(whole.output)")
    _ = try Program.run(["check", "a.yaml", "--quiet", "--shard", "1/1", "--output", "part.json"], in: folder.url)
    #expect(try Program.run(["merge", "part.json"], in: folder.url).output == whole.output)
  }

  @Test(arguments: ["''", "'  '", "\"\\t\""])
  func aReasonHasWords(_ reason: String) throws {
    let (run, report) = try lint(allow: "{rule: HW202, because: \(reason)}")
    #expect(run.status == 2 && report.list("diagnostics").first?["code"] as? String == "HW019")
    #expect(report.list("diagnostics").first?["line"] as? Int == 6)
  }

  /// Method: days that do not exist, and a clock that is none.
  @Test func theDayIsOneThatExists() throws {
    for day in ["2026-02-30", "2026-13-01", "today"] {
      #expect(try lint(allow: "", "--today", day, "--format", "text").0.status == 64, "\(day)")
    }
    let folder = try Folder()
    try folder.write("a.yaml", Designs.sound)
    func run(at epoch: String) throws -> Program {
      try Program.run(["lint", "a.yaml"], in: folder.url, environment: ["SOURCE_DATE_EPOCH": epoch])
    }
    #expect(try run(at: "1767225600").status == 0)
    for epoch in ["garbage", "-1", "99999999999999"] {
      let run = try run(at: epoch)
      #expect(run.status == 2 && run.messages.contains("SOURCE_DATE_EPOCH is '\(epoch)'"), "\(run.messages)")
    }
    #expect(try lint(allow: "", "--rule", "HW999=off", "--format", "text").0.status == 64)
  }
}
