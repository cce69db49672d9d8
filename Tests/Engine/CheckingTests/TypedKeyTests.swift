import Checking
import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Testing
import Tracing

/// A key that is missing or generated protects nothing, however the file spells it.
@Suite struct TypedKeyTests {
  @Test(arguments: [
    ("effect: charge, key: none", true), ("effect: charge, key: false", true), ("effect: charge, key: uuid()", true),
    ("effect: charge, key: id+attempt", true), ("write: charge, key: id, version: now()", true),
    ("effect: charge, key: order_uuid", false), ("effect: charge, key: hash(body)", false),
  ])
  func `a retry repeats the charge unless its key is stable`(step: String, repeats: Bool) {
    let text = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 3}]}
        pay: {do: [{\(step)}]}
      expect: {once: [charge]}
      """
    let report = Lab.check(Lab.load(Array(text.utf8), file: "a.yaml"), CheckOptions(rules: RuleOptions()))
    #expect(report.search?.violations.contains { $0.code == .dup } == repeats)
  }

  @Test(arguments: ["none", "uuid()"])
  func `a run of an earlier release replays with its stable key`(key: String) throws {
    let text = "nodes: {web: {kind: client, do: [{call: pay, retry: 3}]}, pay: {do: [{effect: charge, key: KEY}]}}"
    let loaded = Lab.load(Array(text.utf8), file: "a.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: ["{drop: pay -> web}"], choices: .none, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let recorded = Lab.record(loaded, try #require(plan), RunOptions())
    var file = try #require(recorded)
    file.graphText = text.replacing("KEY", with: key)
    #expect(Lab.replay(file).replay?.divergedAt != nil)
    file.rules = .release5
    #expect(try #require(Lab.replay(file).replay).divergedAt == nil)
  }
}
