public import LabEngine
public import Primitives
public import ProgressGraph
public import Results

/// The result of `headway load`: the rate that a design sustains, the faults that it never recovers from, and remedies.
public struct LoadStudy: Equatable, Sendable {
  /// One run under load that backs a reported result. Its plan and random seed reproduce it.
  public struct Trial: Equatable, Sendable {
    public enum Result: Equatable, Sendable {
      /// Callers get timely answers: throughout the run, or again this long after the fault or spike has ended.
      case served(after: SimDuration)
      /// The system did not recover within the deadline that the file's `recovers` or `drains` sets.
      case late
      /// The system does not recover at all: its queues keep growing, or its success rate does not improve.
      case down
      /// Recovery was still unclear after ten simulated minutes, or the fault never fired or never ends.
      case undecided
    }

    public var rate: Rate
    public var plan: RunPlan
    public var seed: UInt64
    public var result: Result
    /// The load measurements of a failed trial run, up to the time at which it was stopped.
    public var measures: LoadReport?

    public var hasFailed: Bool { result == .late || result == .down }
    public var isServed: Bool { if case .served = result { true } else { false } }
  }

  /// The node with the least capacity.
  public struct Bottleneck: Equatable, Sendable {
    public var node: String
    /// The bottleneck node's number of concurrency slots; nil if its `rate` limit is the bottleneck instead.
    public var places: Int?
    /// The total time for which one trigger's work occupies slots of the bottleneck node.
    public var demand: SimDuration
    public var capacity: Rate
  }

  public struct Finding: Equatable, Sendable {
    public var disturbance: Disturbance
    /// The run with this disturbance at the lowest failing rate, else at the highest rate tried; nil if never run.
    public var trial: Trial?

  }

  public struct Help: Equatable, Sendable {
    public var remedy: LoadRemedy
    /// The run at the highest rate at which this remedy survives the worst disturbance; nil if it gains under a third.
    public var trial: Trial?
    /// How many disturbances (faults or load spikes), worst first, this remedy was tested against.
    public var tried = 1
    /// The worst faults or spikes that the design does not recover from even with this remedy; nil if not tested.
    public var remaining: [Disturbance]?
  }

  public enum Part: String, CaseIterable, Sendable {
    case capacity, faults, smallest, help
  }

  public var file: String
  public var options: RunOptions
  /// The settings (`--with`) that were applied to the design before the load search.
  public var changes: [LoadRemedy]
  /// The only request rate that was tested, if the user gave one.
  public var at: Rate?
  /// The latency and success targets (`answers`) that the callers are checked against.
  public var answers: [LoadReport.Answers] = []
  public var bottleneck: Bottleneck?
  /// The run at the highest rate that the design sustains. `notSustained` is the run at the lowest rate that fails.
  @Boxed public var sustained: Trial?
  @Boxed public var notSustained: Trial?
  public var findings: [Finding] = []
  /// The worst fault or load spike, with a run at the lowest rate at which the design never recovers from it.
  @Boxed public var forGood: Finding?
  /// The longest recovery time that any `answers` expectation allows.
  public var recovers = SimDuration.zero
  /// The shortest fault or spike that the design never recovers from, at `at` or 80% of its highest sustained rate.
  @Boxed public var smallest: Finding?
  public var help: [Help] = []
  /// The phases of the load search that did not finish, because the budget ran out or the user interrupted it.
  public var unfinished = Part.allCases
  public var runs = 0

  /// The faults and load spikes from which the design recovered late or never, lowest failing rate first.
  public var staysDown: [(disturbance: Disturbance, trial: Trial)] {
    findings.compactMap { found in found.trial.flatMap { $0.hasFailed ? (found.disturbance, $0) : nil } }
      .sorted { $0.1.rate < $1.1.rate }
  }

  /// The verdict of `headway load`: a failure only at a rate that the user gave, or if no rate at all is sustained.
  public var verdict: Verdict {
    if sustained == nil && !unfinished.contains(.capacity) || at != nil && !staysDown.isEmpty { return .fail }
    let isOpen = at != nil && findings.contains { $0.trial?.result == .undecided }
    return unfinished.isEmpty && !isOpen ? .pass : .inconclusive
  }
}
