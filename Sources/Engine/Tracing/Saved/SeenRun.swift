import LabEngine
public import Primitives

/// Ties a saved run to the recorded trace that it was fitted to. No replay depends on it.
public struct SeenRun: Equatable, Sendable {
  /// A span, and the step of the run that stands for it.
  public struct Event: Equatable, Sendable {
    public var step: Int
    public var node: String
    /// The label of a step; empty for an attempt of a handler.
    public var label: String
    /// Which of the run's attempts with this node and label it is, from 1. Nil in files of 0.3.0.
    public var nth: Int?
    /// `succeeded`, `failed`, `timed out` or `unknown`.
    public var result: String
    public var traceID = ""
    public var spanID = ""
    /// From the first span of the recording.
    public var start = SimDuration.zero
    public var duration = SimDuration.zero

    public init(step: Int, node: String, label: String, result: String) {
      (self.step, self.node, self.label, self.result) = (step, node, label, result)
    }
  }

  /// Sorted by step.
  public var events: [Event]
  /// Where the run and the trace differ, as a clause; nil if the run fits.
  public var mismatch: String?

  public init(events: [Event], mismatch: String?) { (self.events, self.mismatch) = (events, mismatch) }
}
