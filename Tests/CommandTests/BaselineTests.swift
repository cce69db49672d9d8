import Foundation
import LabTesting
import Testing

/// Method: a design with many problems is written into a baseline and then changed; the real program must fail for what
/// is new, for nothing else, and tell of what the baseline has in vain.
@Suite struct BaselineTests {
  private static let formats = ["text", "json", "sarif", "junit", "github", "markdown"]

  /// The naive design, and the list of everything that is wrong with it.
  private func folder() throws -> Folder {
    let folder = try Folder()
    try folder.write("naive.yaml", Designs.naive)
    let written = try run(["check", "naive.yaml", "--write-baseline", "known.json"], in: folder)
    #expect(written.status == 0, "\(written.output) \(written.messages)")
    return folder
  }

  private func run(_ arguments: [String], in folder: Folder) throws -> Program {
    let logs = arguments[0] == "check" ? ["--logs", "ideal"] : []
    return try Program.run(arguments + logs + ["--quiet"], in: folder.url)
  }

  private func rules(_ report: JSONReport, known: Bool) -> [String] {
    report.list("findings").filter { ($0["known"] as? Bool ?? false) == known }.compactMap { $0["rule"] as? String }
  }

  @Test func whatIsKnownPassesAndIsCountedInEveryFormat() throws {
    let folder = try folder()
    for format in Sweep.table(Self.formats) {
      let run = try run(["check", "naive.yaml", "--baseline", "known.json", "--format", format], in: folder)
      #expect(run.status == 0, "\(format)")
      let listed = ["junit", "markdown"].contains(format) ? "already listed in the baseline" : "known"
      #expect(run.output.contains(format == "sarif" ? "the baseline lists it" : listed), "\(format)")
    }
    #expect(try run(["check", "naive.yaml"], in: folder).status == 1)
  }

  @Test func `a known failure does not cover the silent loss of another effect`() throws {
    let design = """
      channels: {bills: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: bills}, {call: counter}]}
        counter: {do: [{effect: metric, key: id}]}
        billing: {trigger: bills, do: [{call: bank, on_error: fail}]}
        bank: {do: [{effect: charge, key: id}]}
      expect: {eventually: [metric, charge]}
      """
    let folder = try Folder()
    try folder.write("shop.yaml", design)
    #expect(try run(["check", "shop.yaml", "--write-baseline", "known.json"], in: folder).status == 0)
    try folder.write("shop.yaml", design.replacing("on_error: fail", with: "on_error: ignore"))
    let check = try run(["check", "shop.yaml", "--baseline", "known.json"], in: folder)
    #expect(
      check.status == 1 && check.output.contains("no `charge` if `billing` gives up on `bank`"), "\(check.output)")
  }

  /// Lines move, and one effect takes the name of a node, which is no rename: its problems are gone and new.
  @Test func onlyWhatIsNewFailsAndWhatIsGoneIsAFinding() throws {
    let folder = try folder()
    try folder.write("naive.yaml", "# moved\n\n" + Designs.naive.replacing("effect: charge", with: "effect: stock"))
    let run = try run(["check", "naive.yaml", "--baseline", "known.json", "--format", "json"], in: folder)
    let report = try JSONReport(run.output)
    #expect(run.status == 1)
    #expect(rules(report, known: false) == ["HW202", "HW906", "HW906"])
    let new = (report.search()?["violations"] as? [[String: Any]] ?? []).filter { $0["known"] == nil }
    #expect(new.map { $0["subject"] as? String } == ["stock"])
    for format in Sweep.table(Self.formats) {
      let page = try self.run(["check", "naive.yaml", "--baseline", "known.json", "--format", format], in: folder)
      // JUnit has cases for what fails; a warning does not.
      #expect(page.output.contains("HW906") || format == "junit", "\(format)")
    }
  }

  /// `lint` runs nothing: it cannot say that a violation is gone.
  @Test func nobodyComplainsAboutWhatWasNotLookedFor() throws {
    let folder = try folder()
    let lint = try run(["lint", "naive.yaml", "--baseline", "known.json", "--format", "json"], in: folder)
    #expect(lint.status == 0)
    #expect(try rules(JSONReport(lint.output), known: false).isEmpty)
    try folder.write("other.yaml", Designs.sound)
    let other = try run(["check", "other.yaml", "--baseline", "known.json", "--fail-on", "warning"], in: folder)
    #expect(other.status == 0, "\(other.output)")
    try FileManager.default.removeItem(at: folder.url.appendingPathComponent("naive.yaml"))
    let gone = try run(["check", "other.yaml", "--baseline", "known.json", "--fail-on", "warning"], in: folder)
    #expect(gone.status == 1)
    #expect(gone.output.contains("there is no naive.yaml any more"))
  }

  @Test func aScenarioThatGetsWorseIsNew() throws {
    let folder = try Folder()
    let scenarios = "scenarios: {dies: {faults: [{crash: pay, after: work}], outcome: []}}\n"
    try folder.write("a.yaml", Designs.naive + scenarios)
    let options = ["a.yaml", "--faults", "0"]
    #expect(try run(["check"] + options + ["--write-baseline", "known.json"], in: folder).status == 0)
    try folder.write("a.yaml", Designs.naive.replacing("retry: 2", with: "retry: 0") + scenarios)
    #expect(try run(["check"] + options + ["--baseline", "known.json"], in: folder).status == 1)
  }

  /// Two designs of one name in other folders would excuse each other.
  @Test func designsThatCannotBeToldApartHaveNoBaseline() throws {
    let folder = try folder()
    try folder.write("below/a.yaml", Designs.sound)
    let below = URL(fileURLWithPath: folder.url.path + "/below")
    for path in ["../naive.yaml", folder.url.path + "/naive.yaml"] {
      let run = try Program.run(["check", path, "--baseline", "../known.json"], in: below)
      #expect(run.status == 2 && run.messages.contains("is outside it"), "\(run.messages)")
    }
  }

  /// A careless merge of two lists, and a rule that the team has switched off since.
  @Test func doubledEntriesAndRulesThatAreOffAreNoFindings() throws {
    let folder = try folder()
    let list = try folder.text("known.json")
    let open = try #require(list.range(of: "["))
    let close = try #require(list.range(of: "\n  ]"))
    let entries = list[open.upperBound..<close.lowerBound]
    try folder.write("known.json", list[..<close.lowerBound] + ",\(entries)" + list[close.lowerBound...])
    let arguments = ["check", "naive.yaml", "--baseline", "known.json", "--fail-on", "warning"]
    let twice = try run(arguments, in: folder)
    #expect(twice.status == 0, "\(twice.output)")
    let off = try run(arguments + ["--rule", "HW103=off"], in: folder)
    #expect(off.status == 0, "\(off.output)")
  }

  /// Neither an unreadable design nor half a check makes a list, and a broken list is no empty one.
  @Test func nothingBrokenOrHalfDoneBecomesABaseline() throws {
    let folder = try folder()
    try folder.write("wrong.yaml", Designs.wrong)
    try folder.write("broken.json", "{\"schema\": \"headway.baseline/1\", \"known\": [{}]}")
    let cases = [
      (["wrong.yaml", "--write-baseline", "new.json"], "not every design was checked completely"),
      (["naive.yaml", "--budget", "1", "--write-baseline", "new.json"], "not every design was checked completely"),
      (["naive.yaml", "--write-baseline", "nowhere/new.json"], "cannot write"),
      (["naive.yaml", "--baseline", "absent.json"], "cannot read the baseline 'absent.json'"),
      (["naive.yaml", "--baseline", "broken.json"], "broken.json:1:44: invalid baseline: 'code' is missing"),
    ]
    for (arguments, message) in cases {
      let run = try run(["check"] + arguments + ["--exit-zero"], in: folder)
      #expect(run.status == 2, "\(arguments)")
      #expect(run.messages.contains(message), "\(run.messages)")
    }
    #expect(try folder.names() == ["broken.json", "known.json", "naive.yaml", "wrong.yaml"])
  }
}
