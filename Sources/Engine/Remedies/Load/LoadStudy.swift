public import LabEngine
public import Primitives
public import ProgressGraph
public import Results

/// The result of `headway load`: the rate that a design sustains, the faults that it never recovers from, and remedies.
public struct LoadStudy: Equatable, Sendable {
  /// One run that supports a claim. Its plan and random seed reproduce it.
  public struct Trial: Equatable, Sendable {
    public enum Result: Equatable, Sendable {
      /// Callers get their answers: throughout, or again this long after the disturbance.
      case served(after: SimDuration)
      /// No recovery within the deadline that `recovers` or `drains` sets.
      case late
      /// No recovery at all: the system is getting worse, or no better.
      case down
      /// No result after ten minutes; or the fault never fired, or never ends.
      case undecided
    }

    public var rate: Rate
    public var plan: RunPlan
    public var seed: UInt64
    public var result: Result
    /// The measurements of a failed trial, up to where it stopped.
    public var measures: LoadReport?

    public var hasFailed: Bool { result == .late || result == .down }
    public var isServed: Bool { if case .served = result { true } else { false } }
  }

  /// The node with the least capacity.
  public struct Bottleneck: Equatable, Sendable {
    public var node: String
    /// The number of slots; nil if the node's `rate` is the limit.
    public var places: Int?
    /// The total time for which one trigger occupies slots.
    public var demand: SimDuration
    public var capacity: Rate
  }

  public struct Finding: Equatable, Sendable {
    public var disturbance: Disturbance
    /// The trial at the lowest failing rate, or else at the highest rate tried. Nil if the budget ran out first.
    public var trial: Trial?

  }

  public struct Help: Equatable, Sendable {
    public var remedy: LoadRemedy
    /// The highest rate with recovery from the worst disturbance. Nil unless the remedy raises it by a third.
    public var trial: Trial?
    /// The number of the worst disturbances that the remedy was tried against.
    public var tried = 1
    /// The worst disturbances that the design still does not recover from with the remedy. Nil if they were not tried.
    public var remaining: [Disturbance]?
  }

  public enum Part: String, CaseIterable, Sendable {
    case capacity, faults, smallest, help
  }

  public var file: String
  public var options: RunOptions
  /// The remedies applied to the design before the search.
  public var changes: [LoadRemedy]
  /// The only rate that was tested, if one was given.
  public var at: Rate?
  /// The latency and success targets (`answers`) that the callers are checked against.
  public var answers: [LoadReport.Answers] = []
  public var bottleneck: Bottleneck?
  /// The trials at the highest sustained rate, and at the lowest rate that is not sustained.
  @Boxed public var sustained: Trial?
  @Boxed public var notSustained: Trial?
  public var findings: [Finding] = []
  /// The worst disturbance, at the lowest rate at which the design never recovers from it.
  @Boxed public var forGood: Finding?
  /// The longest recovery time that any `answers` expectation allows.
  public var recovers = SimDuration.zero
  /// The shortest disturbance found to cause a collapse at 80% of the highest sustained rate.
  @Boxed public var smallest: Finding?
  public var help: [Help] = []
  /// The phases left unfinished by the budget or a signal.
  public var unfinished = Part.allCases
  public var runs = 0

  /// The disturbances without timely recovery, lowest rate first.
  public var staysDown: [(disturbance: Disturbance, trial: Trial)] {
    findings.compactMap { found in found.trial.flatMap { $0.hasFailed ? (found.disturbance, $0) : nil } }
      .sorted { $0.1.rate < $1.1.rate }
  }

  /// The verdict. It fails only for a rate that the user gave, or for a design that sustains no load at all.
  public var verdict: Verdict {
    if sustained == nil && !unfinished.contains(.capacity) || at != nil && !staysDown.isEmpty { return .fail }
    let isOpen = at != nil && findings.contains { $0.trial?.result == .undecided }
    return unfinished.isEmpty && !isOpen ? .pass : .inconclusive
  }
}
