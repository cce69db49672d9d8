import Checking
import DesignRules
import LabEngine
import Primitives
import Results
import Testing

/// Method: blames are added to the findings of a rule's failing design without a search, and to a small check.
@Suite struct PredictedBlameTests {
  @Test(arguments: [
    ("HW102", Blame.Kind.earlyAck, Cause.shortFault), ("HW103", .noDeadLetters, .poisonOrLostDisk),
    ("HW105", .weakLog, .poisonOrLostDisk), ("HW107", .timer, .longOutage), ("HW201", .gap, .shortFault),
    ("HW202", .repetition, .shortFault), ("HW208", .rule, .shortFault), ("HW212", .race, .race),
    ("HW503", .replay, .shortFault),
  ])
  func `a finding without a run has the blame and cause of its rule`(code: String, kind: Blame.Kind, cause: Cause)
    throws
  {
    let loaded = try ResultDesign(try #require(RuleBook.guide(to: code)).failing).loaded
    var report = Lab.lint(loaded, RuleOptions())
    report.search = SearchReport(faults: 0, runs: 0, states: 0, isComplete: true)
    report.addBlames(of: loaded, ResultDesign.options) { .goOn }
    let entry = try #require(report.problems.entries.first { $0.lead.code == code })
    #expect(entry.lead.predictedBlame?.kind == kind && entry.cause == cause)
  }

  @Test func `only a run for a command drops the choices that it does not need`() throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{choose: {small: [], large: []}}, {effect: mail}]}
      expect: {at_most_once: [mail]}
      """)
    var checked = design.check()
    checked.search?.violations[0].choices[1] = 0
    let hasChoices = [false, true].map { shortens in
      var report = checked
      report.addBlames(of: design.loaded, ResultDesign.options, shortensCommands: shortens) { .goOn }
      return report.search?.violations.first?.blame?.run.choices.isEmpty == false
    }
    #expect(hasChoices == [true, false])
  }
}
