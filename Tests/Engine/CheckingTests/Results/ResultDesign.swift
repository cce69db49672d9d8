import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing
import Tracing

/// A design that the tests of results run and check, on ideal logs.
struct ResultDesign {
  let loaded: LoadedGraph
  static let options = RunOptions(logs: .ideal)

  init(_ text: String) throws {
    loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))\n\(text)")
  }

  /// `web` sends a job to `worker`, and `pay` has the effect `charge`.
  static func queued(_ worker: String, queue: String = "", nodes: String = "", rest: String = "") -> String {
    """
    channels: {jobs: {kind: queue, lease: 10s, \(queue)}}
    nodes:
      web: {kind: client, do: [{send: jobs, key: id}]}
      worker: {trigger: jobs, \(worker)}
      pay: {do: [{effect: charge, key: id}]}
      \(nodes)
    \(rest)
    """
  }

  func run(_ faults: [String], load: String? = nil) throws -> ScenarioReport {
    var plan: RunPlan?
    if case .plan(let read) = Lab.plan(loaded, scenario: nil, load: load, faults: faults, as: "fault") { plan = read }
    let report = Lab.run(loaded, try #require(plan, "\(faults)"), Self.options, isTold: false)
    return try #require(report.scenarios.first)
  }

  func check(faults: Int = 1, rules: RuleOptions? = nil) -> GraphReport {
    var options = CheckOptions(run: Self.options, rules: rules, faults: faults)
    options.isTraced = false
    return Lab.check(loaded, options) { $0.tried < 5_000 ? .goOn : .stop }
  }

  /// Runs a violation again from the texts that its command has.
  func repeated(_ violation: ViolationReport) throws -> ScenarioReport {
    try run(violation.faults.texts, load: violation.load)
  }

  var verdict: Verdict { check().verdict(failOn: .error) }
}
