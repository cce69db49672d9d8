import LabEngine
import LogPictures
import ProgressGraph
import Reporting
public import Stepping
import Text
public import Tracing

/// The status labels on the boxes of a drawn graph, shared by `headway lab` and `headway show`.
extension PlacedAnomaly {
  /// A short label for the anomaly, such as `lost` or `stuck`, without the name of the affected effect.
  ///
  /// - Parameter times: the multiplication sign to put before the count of a duplicated effect, as in `x2`.
  public func words(times: String) -> String {
    switch code {
    case .dup: times + String(applications)
    case .lost: effect == nil ? "work lost" : "lost"
    case .stuck: "stuck"
    case .partial: "half done"
    case .saga: "not undone"
    case .orphan: "orphaned"
    case .parked: "parked"
    case .ooo: "reordered"
    case .stale: "stale"
    case .state: "inconsistent"
    case .diverge: "diverged"
    case .overload: "overload"
    }
  }

  public func sentence(times: String) -> String { (effect.map { $0 + " " } ?? "") + words(times: times) }
}

extension LogStatus {
  /// A label for how many replicas hold the log's last record, such as `2 copies`; nil unless the log is replicating.
  public var replication: String? {
    guard isReplicating else { return nil }
    let ends = picture.rows.filter { !$0.cells.isEmpty }.map { $0.firstPosition + UInt64($0.cells.count) }
    let copies = ends.count { $0 == ends.max() }
    return copies == 0 ? "appends" : counted(copies, "copy", "copies")
  }
}

extension Fact {
  public var value: String { event?.text ?? reading }
  /// The watched value as releases 0.1.0 and 0.2.0 worded it, but with current machine names.
  public var formerValues: [String] {
    guard let event else { return [formerReading ?? reading] }
    return [TracePrinter.former.text(of: event), TracePrinter.previous.text(of: event)]
  }
}
