package import MachineContract
import ProgressGraph
package import Properties

/// Where the trace of its run shows an anomaly.
public struct AnomalyOrigin: Equatable, Codable, Sendable {
  public struct Strike: Equatable, Codable, Sendable {
    public let fault: NamedFault
    public let step: Int

    package init(of fault: NamedFault, at step: Int) {
      self.fault = fault
      self.step = step
    }
  }

  public let root: UInt64
  /// As `TraceEvent.Links.work`; nil if no work began, or the anomaly is about a whole request.
  public let work: UInt64?
  public let step: Int
  /// The faults that it needs; nil if it needs all.
  public package(set) var necessaryFaults: [Strike]?
  /// That of its blame. Only replays can tell which branch or stale write of the run has mattered.
  public package(set) var condition: Blame.Condition?

  package init(_ anomaly: Anomaly) {
    root = anomaly.root
    work = anomaly.unit?.workID
    step = anomaly.step
  }

  package init(_ failure: CleanFailure) {
    root = failure.root
    work = nil
    step = failure.step
  }
}

extension WorkUnit {
  package var workID: UInt64 { TraceEvent.Links.work(root: root, path: path, at: node) }
}

extension ViolationReport {
  /// Its anomaly, as the report of its run has it.
  public var anomaly: AnomalyReport {
    var anomaly = AnomalyReport(code: code, subject: subject, key: key, count: count, step: origin?.step ?? steps)
    anomaly.account = account
    anomaly.origin = origin
    return anomaly
  }
}

extension ScenarioReport {
  /// The position of the anomaly by which it fails.
  public var decisiveAnomaly: Int? {
    let undeclared = anomalies.indices.filter { expected?.contains(anomalies[$0].code) != true }
    return undeclared.first { failures.contains(anomalies[$0].failure) } ?? undeclared.first
  }
}
