package import LabEngine
import Primitives
import ProgressGraph
package import Results
import Testing
import Tracing

/// One run of a small design under load.
package struct LoadRun {
  package let report: GraphReport
  package let run: ScenarioReport
  package let load: LoadReport

  /// A client and a server of 10/s.
  package static func pair(call: String = "timeout: 1s", server: String = "concurrency: 1", expect: String = "{}")
    -> String
  {
    """
    nodes:
      web: {kind: client, latency: 0s, do: [{call: api, \(call)}]}
      api: {latency: 100ms, \(server), do: [{read: row}]}
    expect: \(expect)
    """
  }

  package static func plan(_ text: String, _ load: String, _ faults: [String] = []) throws -> (LoadedGraph, RunPlan) {
    let loaded = Lab.load(Array(text.utf8), file: "load.yaml")
    let request = Lab.plan(loaded, scenario: nil, load: load, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return (loaded, try #require(plan, "\(request)"))
  }

  package init(_ text: String, _ load: String, _ faults: String..., isTold: Bool = false) throws {
    let (loaded, plan) = try Self.plan(text, load, faults)
    report = Lab.run(loaded, plan, RunOptions(), isTold: isTold)
    run = try #require(report.scenarios.first)
    self.load = try #require(run.load)
    #expect(run.isComplete)
  }

  package var answers: LoadReport.Outcomes { load.answers[0].whole.outcomes }
  package var server: LoadReport.Node { load.nodes[1] }
  package var sent: Int { load.calls[0].sent.reduce(0, +) }
  package var milliseconds: Int { Int(load.length.microseconds / 1_000) }
}
