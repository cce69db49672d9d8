import CouplingAnalysis
import LabEngine
import Primitives
package import ProgressGraph
package import Results
import Testing
import Tracing

/// One run of a small design on ideal logs, with what its report says.
package struct JudgedRun {
  package let report: ScenarioReport
  package let forecast: [AnomalyCode]

  package init(_ design: String, _ faults: String..., load: String? = nil) throws {
    let (loaded, graph) = try graph(design)
    let request = Lab.plan(loaded, scenario: nil, load: load, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let ran = Lab.run(loaded, try #require(plan, "\(request)"), RunOptions(logs: .ideal))
    report = try #require(ran.scenarios.first)
    forecast = CouplingReport(graph).exposure.forecast
    #expect(report.unstruck.isEmpty)
  }

  package var outcome: [AnomalyCode] { report.outcome }
  package var violated: [String] { report.violated }
  package var findings: [String] { report.anomalies.map { "\($0.code.rawValue) \($0.subject) \($0.key)" } }
}
