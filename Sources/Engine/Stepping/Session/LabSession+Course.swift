import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Tracing

/// How a run ends, as its judge has it.
public struct RunEnding: Equatable, Sendable {
  public let step: Int
  public let requests: [RequestReport]
  /// What breaks an expectation.
  public let failures: [FailureID]
  /// The anomalies that break none.
  public let others: [FailureID]
  public let isCut: Bool
  public let hasUnstruckFault: Bool
}

extension LabSession {
  /// Explains this failure if the present run has it, or else its first one, or else how it gets through.
  public func explainRun(_ riddle: Riddle? = nil, blamed blame: Blame? = nil, pace: @escaping () -> Pace = { .goOn })
    -> Explanation
  {
    if let failure = riddle.flatMap(step) == nil ? leadingFailure(pace: pace) : riddle {
      let explanation = explain(failure, blamed: failure == riddle ? blame : nil, pace: pace)
      if explanation.evidence != nil { return explanation }
    }
    guard case .anomaly(_, let subject)? = riddle else { return explainCourse(pace: pace) }
    return explainCourse(about: subject, pace: pace)
  }

  /// Says how the present run gets through its faults, and how it ends.
  ///
  /// - Parameter subject: the effect or node whose protection matters most.
  public func explainCourse(about subject: String? = nil, pace: @escaping () -> Pace = { .goOn }) -> Explanation {
    let branch = branches[point.branch]
    // A request whose later events were not kept would seem to stop halfway.
    let trace =
      branch.tracedSteps == nil ? branch.trace : branch.trace.filter { [.fault, .recovery].contains($0.kind) }
    let ending = ending
    let strikes = strikes(behind: ending, pace: pace)
    var explanation = Explanation(
      .course, about: .course(ending, about: subject), in: trace, of: graph, request: playedRequest, needing: strikes)
    explanation.load = branch.load
    return explanation
  }

  /// The faults without which the work would not be parked or missing; nil for all. Work that gets done has survived
  /// every fault, so its story leaves out none.
  private func strikes(behind ending: RunEnding, pace: @escaping () -> Pace) -> [AnomalyOrigin.Strike]? {
    guard faults.count > 1, ending.failures.isEmpty,
      let damage = ending.others.first(where: { [.parked, .lost, .stuck].contains($0.code) })
    else { return nil }
    let needed = recipe(of: point.branch).necessaryFaults(for: damage, in: deployment, seed: options.seed, pace: pace)
    return needed == [] ? nil : needed
  }

  public var ending: RunEnding {
    let branch = branches[point.branch]
    let failures = branch.judgement.violations.map { FailureID($0.cause, in: deployment.graph) }.withoutRepeats
    let anomalies = branch.judgement.anomalies.map { FailureID($0, in: deployment.graph) }.withoutRepeats
    return RunEnding(
      step: branch.tip, requests: branch.judgement.requestReports(in: deployment.graph), failures: failures,
      others: anomalies.filter { !failures.contains($0) }, isCut: branch.isCut,
      hasUnstruckFault: branch.unstruckCount > 0 && faults.contains { !$0.kind.isHold })
  }
}
