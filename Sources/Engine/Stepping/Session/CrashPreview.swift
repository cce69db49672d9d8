import GraphNodes
public import LabEngine
public import Primitives
import ProgressGraph
import Properties
public import Results
public import Tracing

/// How the present run ends if a node crashes at one of its steps, from a run of just that.
public struct CrashPreview: Equatable, Sendable {
  public struct Ending: Equatable, Sendable {
    /// What breaks an expectation.
    public let failures: [FailureID]
    /// The other anomalies, except repeated messages: those matter only by what their consumers repeat.
    public let anomalies: [FailureID]
    /// Of the requests that are not done, or whose caller does not know that.
    public let requests: [RequestReport]

    public var isClean: Bool { failures.isEmpty && anomalies.isEmpty && requests.isEmpty }

    init(_ judgement: Judgement, in graph: Graph) {
      let failures = judgement.violations.map { FailureID($0.cause, in: graph) }.withoutRepeats
      self.failures = failures
      anomalies = judgement.anomalies.filter { $0.reason != .sentTwice }.map { FailureID($0, in: graph) }
        .withoutRepeats.filter { !failures.contains($0) }
      requests = judgement.requests.map(\.outcome).filter { $0.result != .done || $0.caller != nil && $0.told != .ok }
        .map { RequestReport($0, in: graph) }
    }
  }

  public let node: NodeID
  public let point: LabPoint
  /// Nil if the run was cut before it came to rest.
  public let ending: Ending?
  /// That of the run without this crash.
  public let usual: Ending
}

extension LabSession {
  /// A crash at the present step, with a restart after a second.
  public func crash(of node: NodeID) -> Intervention {
    var fault = Fault(kind: .crash(.node(node), restart: .seconds(1), disk: .keep), point: .at(moment.time), text: "")
    fault.text = FaultText(graph: graph).text(of: fault)
    return .fault(fault)
  }

  /// Runs `crash(of:)` on a copy, without a trace. Nil if `pace` stops it.
  public func previewCrash(of node: NodeID, pace: () -> Pace = { .goOn }) -> CrashPreview? {
    var track = present
    let isInjected = track.apply(crash(of: node))
    var run = track.execution
    run.finish(atStep: LabBranch.stepLimit, pace: pace)
    guard !run.isStopped else { return nil }
    return CrashPreview(
      node: node, point: point,
      ending: isInjected && run.rest != nil ? .init(run.judgement, in: deployment.graph) : nil,
      usual: .init(branches[point.branch].judgement, in: deployment.graph))
  }
}
