import LabEngine
import ProgressGraph
package import Properties
import Results

/// Says from which step of a run an anomaly may be shown.
///
/// The judge dates missing work by its cause, such as an early acknowledgement. It has only gone missing once its
/// request has had its last event, and the fault that follows has struck.
package struct AnomalyClock: Sendable {
  /// By request, before any recovery. For lookup only.
  private var lastSteps: [UInt64: Int] = [:]
  /// Ascending.
  private var faultSteps: [Int] = []
  private let tip: Int
  /// False if the trace lacks later events, so that only the end shows that a request has had its last one.
  private let isWhole: Bool

  init(_ trace: [TraceEvent], tip: Int, isWhole: Bool) {
    self.isWhole = isWhole
    self.tip = tip
    for event in trace.lazy.prefix(while: { $0.verb != .recoveryBegan }) {
      if case .fault = event.kind { faultSteps.append(event.step) }
      if let root = event.root { lastSteps[root] = event.step }
    }
  }

  package func step(of cause: ViolationCause) -> Int {
    let isAbsence =
      [.lost, .stuck, .partial, .saga, .orphan].contains(cause.code) || cause.anomaly?.reason == .contradiction
    guard isAbsence, let root = cause.anomaly?.root ?? cause.failure?.root else { return min(max(0, cause.step), tip) }
    guard isWhole else { return tip }
    let last = max(cause.step, lastSteps[root] ?? 0)
    return min(faultSteps.first { $0 >= last } ?? last, tip)
  }
}
