import Checking
import EngineTesting
import GraphFile
import LabEngine
import Primitives
import Results
import Testing

/// A scenario that names its branches has one verdict, and one that leaves them to the seed is told so.
@Suite struct ScenarioBranchTests {
  private static let branches = ["refund: [{effect: money_back}]", "replace: [{effect: parcel}]", "excuse: []"]

  private static func design(_ scenario: String, branches: [String] = branches) -> String {
    """
    name: support
    nodes:
      web: {kind: client, do: [{call: desk, timeout: 1s, retry: 3}]}
      desk: {do: [{choose: {\(branches.joined(separator: ", "))}}, {compute: gap}]}
    scenarios: {one: {\(scenario)}}
    """
  }

  private static func check(_ text: String, seed: UInt64) throws -> GraphReport {
    Lab.check(try graph(text).loaded, CheckOptions(run: RunOptions(seed: seed, logs: .ideal), faults: 0))
  }

  @Test(arguments: [
    "choose: [refund], effects: {money_back: 1, parcel: 0}",
    "choose: [refund, replace], faults: [{crash: desk, before: gap}], effects: {money_back: 1, parcel: 1}",
    "choose: [excuse, replace], load: 5, effects: {money_back: 0, parcel: 4}",
  ])
  func `named branches are taken with any seed and in any order of the file`(scenario: String) throws {
    for branches in [Self.branches, Self.branches.reversed()] {
      for seed in UInt64(1)...10 {
        let report = try Self.check(Self.design(scenario, branches: branches), seed: seed)
        #expect(report.scenarios.map(\.mismatches) == [[]], "seed \(seed)")
        #expect(!report.diagnostics.contains { $0.code == "HW913" })
      }
    }
  }

  @Test(arguments: [("effects: {money_back: 1}", 1), ("result: done", 0)])
  func `only a claim that rests on a draw gets a warning, with any seed`(scenario: String, warnings: Int) throws {
    for seed: UInt64 in [1, 2, 77] {
      let report = try Self.check(Self.design(scenario), seed: seed)
      #expect(report.diagnostics.count { $0.code == "HW913" } == warnings)
    }
  }

  private static let nested = """
    name: support
    nodes:
      web: {kind: client, do: [{call: desk}]}
      desk:
        fails: 0.1%
        do:
          - weights: {plain: 999}
            choose: {plain: [], rare: [{choose: {sorry: [], "200": [{effect: coupon}]}}]}
          - {wait: {approve: []}, from: outside, timeout: 1s, else: [{effect: escalated}]}
    """

  @Test(arguments: [
    ("effects: {coupon: 0}", "fails with `rare, 200, approve`"),
    ("choose: [\"200\"], effects: {escalated: 0}", "never takes the branch `200`"),
    ("choose: [rare, \"200\", no_answer], effects: {coupon: 1, escalated: 1}", nil),
  ])
  func `a rare or missed branch gets a warning`(scenario: String, words: String?) throws {
    let report = try Self.check(Self.nested + "\nscenarios: {one: {\(scenario)}}", seed: 1)
    let warning = report.diagnostics.first { $0.code == "HW913" }?.message
    #expect(report.scenarios.map(\.mismatches) == [[]])
    #expect(words.map { warning?.contains($0) == true } ?? (warning == nil), "\(warning ?? "none")")
  }

  @Test func `the draw of a random failure uses up no name`() throws {
    let scenario = "choose: [refund, replace], load: 2, effects: {money_back: 1, parcel: 1}"
    let text = Self.design(scenario).replacing("desk: {do:", with: "desk: {fails: 0.1%, do:")
    #expect(try Self.check(text, seed: 1).scenarios.map(\.mismatches) == [[]])
  }

  @Test func `an unknown branch is an error with the nearest name`() {
    let loaded = Lab.load(Array(Self.design("choose: [refnud]").utf8), file: "support.yaml")
    #expect(loaded.graph == nil && loaded.diagnostics.map(\.hint) == ["did you mean `refund`?"])
  }

  @Test func `the text of the choices keeps the names`() throws {
    let choices = try #require(ForcedChoices("refund 2=1 200"))
    #expect(choices.branches == ["refund", "200"] && ForcedChoices(choices.text) == choices)
  }
}
