import CouplingRuns
import LabEngine
import Primitives
package import ProgressGraph
package import Results
import Testing
import Tracing

/// One run of a small design on ideal logs, with what its report says.
package struct JudgedRun {
  package let report: ScenarioReport
  @Boxed private var design: Graph

  package init(_ design: String, _ faults: String..., load: String? = nil) throws {
    let (loaded, graph) = try graph(design)
    let request = Lab.plan(loaded, scenario: nil, load: load, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let ran = Lab.run(loaded, try #require(plan, "\(request)"), RunOptions(logs: .ideal))
    report = try #require(ran.scenarios.first)
    self.design = graph
    #expect(report.unstruck.isEmpty)
  }

  /// The codes of `M24.forecast`. Each use runs the search.
  package var forecast: [AnomalyCode] {
    get throws {
      let codes = CouplingStudy.singleFaultCodes(of: design, RunOptions(logs: .ideal))
      return try #require(codes, "the search was cut short")
    }
  }
  package var outcome: [AnomalyCode] { report.outcome }
  package var violated: [String] { report.violated }
  package var findings: [String] { report.anomalies.map { "\($0.code.rawValue) \($0.subject) \($0.key)" } }
}
