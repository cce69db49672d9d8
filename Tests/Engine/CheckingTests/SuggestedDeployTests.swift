import Checking
import DesignDiff
import EngineTesting
import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

/// Method: the step `old` of a durable node is renamed, and the fault that `diff` names is run on the old version.
@Suite struct SuggestedDeployTests {
  @Test(arguments: [
    "do: [{effect: old}, {wait: 30m}, {effect: b}]", "do: [{effect: old}, {effect: b}]",
    "do: [{wait: old, timeout: 1h}]",
    "do: [{tx: [{write: a}, {write: old}]}, {effect: b}]", "do: [{choose: {x: [{effect: a}], y: [{effect: old}]}}]",
    "do: [{parallel: [[{effect: old}, {effect: a}], [{effect: b}]]}]",
    "do: [{read: a, row: id, found: [{effect: old}], missing: [{write: a, row: id}]}]",
    "do: [{reply: \"it's old, too\"}, {effect: work}]",
    "handlers: {jobs: [{effect: old}, {effect: b}], other: [{effect: b}, {effect: old}]}",
  ])
  func `the fault of a change of steps leaves a run stuck`(_ steps: String) throws {
    let trigger = steps.hasPrefix("do") ? "trigger: jobs, " : ""
    let text = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        task: {work: durable, \(trigger)\(steps)}
      """
    let old = try graph(text).loaded
    let new = try graph(text.replacing("reply", with: "compute").replacing("old", with: "new")).loaded
    let reason = try #require(Lab.diff(from: old, to: new)?.changes.first).change.reason
    let fault = String(try #require(reason.firstMatch(of: /`(\{deploy: .*\})`$/), "\(reason)").1)
    guard case .plan(let plan) = Lab.plan(old, scenario: nil, faults: [fault], as: "--fault") else {
      Issue.record("\(fault) does not load")
      return
    }
    let run = try #require(Lab.run(old, plan, RunOptions(logs: .ideal)).scenarios.first)
    #expect(run.outcome.contains(.stuck) && run.unstruck.isEmpty, "\(fault)")
  }
}
