import GraphFile
import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// What a check that proves nothing says: a fault that never struck, an effect that no run came to.
extension Lab {
  /// A scenario declares a fault whose moment never comes.
  public static let unstruckFaultCode = ScenarioReport.unstruckFaultCode
  static func warnings(onUnstruckFaultsOf scenario: ScenarioReport) -> [Diagnostic] {
    guard let span = scenario.span else { return [] }
    return scenario.unstruck.map { fault in
      Diagnostic(
        code: unstruckFaultCode, severity: .warning,
        message: "\(fault.unstruckWords) in scenario `\(scenario.name)`: the run shows nothing about it",
        hint: fault.isRedrive
          ? "add a fault that parks a record before it, such as `poison`"
          : "name a point that the run reaches, or a lower `nth`", span: span)
    }
  }

  /// - Parameter reached: what the runs of the check came to.
  static func judgeSometimes(
    _ reached: Set<Sometimes>, _ deployment: Deployment, of loaded: LoadedGraph, into report: inout GraphReport
  ) {
    let graph = deployment.graph
    for sometimes in Sometimes.all(in: graph) {
      // Only a search starts the other entry points.
      if case .completes(let node) = sometimes, node != graph.workflow.start, report.search == nil { continue }
      // The rounds that were left may reach it.
      if report.search?.isBounded == true, !reached.contains(sometimes) { continue }
      let name = sometimes.name(in: graph)
      report.sometimes.append(SometimesReport(name: name, isReached: reached.contains(sometimes)))
      guard !reached.contains(sometimes), let span = span(of: sometimes, deployment, in: loaded) else { continue }
      report.diagnostics.append(
        Diagnostic(
          code: neverReachedCode, severity: .warning,
          message: "`\(name)` is true in no run of this check, so its expectations are not tested",
          hint: "add a scenario that reaches it, or remove it from `expect`", span: span))
    }
  }

  private static func span(
    of sometimes: Sometimes, _ deployment: Deployment, in loaded: LoadedGraph
  ) -> SourceSpan? {
    let sources = loaded.decoded.sources
    let graph = deployment.graph
    switch sometimes {
    case .completes(let node):
      return SourceSpan(sources.span(of: node), in: loaded.decoded.source)
    case .happens(let name):
      let step = graph.stepIDs.first { graph[$0].isNamed(name, deployment.channelNames) }
      return step.map { SourceSpan(sources.span(of: $0), in: loaded.decoded.source) }
    }
  }
}

extension Step {
  /// True for a step whose effect an expectation can call by this name.
  fileprivate func isNamed(_ name: NameID, _ channelNames: [NameID]) -> Bool {
    verb.ownEffect == name || verb.event == name || verb.output.map { channelNames[$0.index] } == name
  }
}
