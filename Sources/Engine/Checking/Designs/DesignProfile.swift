package import CouplingRuns
package import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// What one design does and costs, in terms that need no names in common with another design.
package struct DesignProfile: Equatable, Sendable {
  /// Of a check with every single fault, with its outage limits.
  package let report: GraphReport
  package let times: RequestTimes?
  package let coupling: DesignCoupling
  /// For lookup only.
  package let parts: [OperatedPart: Int]

  /// Nil if the design has errors.
  package init?(
    of loaded: LoadedGraph, _ options: CheckOptions, regressions: [SavedRun] = [], crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace = { .goOn }
  ) {
    guard let graph = loaded.graph else { return nil }
    times = RequestTimes(measuring: graph, options.run, pace: pace)
    var options = options
    options.isTraced = false
    options.isFinal = true
    var report = Lab.check(loaded, options, regressions: regressions, crew: crew) { _ in pace() }
    report.measureLimits(of: loaded, options.run, crew: crew, pace: pace)
    self.report = report
    coupling = DesignCoupling(of: graph)
    parts = Dictionary(uniqueKeysWithValues: OperatedPart.allCases.map { ($0, $0.count(in: graph)) })
  }
}
