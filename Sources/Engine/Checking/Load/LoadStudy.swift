public import LabEngine
public import Primitives
public import ProgressGraph
public import Results

/// What `headway load` found: how much a design bears, what keeps it down, and what would help.
public struct LoadStudy: Equatable, Sendable {
  /// One run that shows a claim. It can be made again from its plan and its seed.
  public struct Trial: Equatable, Sendable {
    public enum Result: Equatable, Sendable {
      /// Callers are served: all along, or again so long after the shock.
      case served(after: SimDuration)
      /// Not within `recovers`, or `drains`.
      case late
      /// Never: it is getting worse, or no better.
      case down
      /// Neither, after ten minutes; or the fault never came, or never ends.
      case undecided
    }

    public var rate: Rate
    public var plan: RunPlan
    public var seed: UInt64
    public var result: Result
    /// As far as it ran, of one that has failed.
    public var measures: LoadReport?

    public var hasFailed: Bool { result == .late || result == .down }
    public var isServed: Bool { if case .served = result { true } else { false } }
  }

  /// The node with the least capacity.
  public struct Bottleneck: Equatable, Sendable {
    public var node: String
    /// Nil where its `rate` is the limit.
    public var places: Int?
    /// How long places are held for one trigger.
    public var demand: SimDuration
    public var capacity: Rate
  }

  public struct Finding: Equatable, Sendable {
    public var shock: Shock
    /// The lowest load at which it fails, or else the highest that was tried. Nil where the budget ended before.
    public var trial: Trial?

  }

  public struct Help: Equatable, Sendable {
    public var remedy: LoadRemedy
    /// With the worst shock: the highest load after which it comes back. Nil where that is not a third more than
    /// without.
    public var trial: Trial?
    /// With how many of the worst shocks it was tried.
    public var tried = 1
    /// Those of them that still keep the design down. Nil where they were not tried.
    public var remaining: [Shock]?
  }

  public enum Part: String, CaseIterable, Sendable {
    case capacity, faults, smallest, help
  }

  public var file: String
  public var options: RunOptions
  /// The changes that were made to the design beforehand.
  public var changes: [LoadRemedy]
  /// The only load that was tried, if any.
  public var at: Rate?
  /// What the callers and the channels are held to.
  public var answers: [LoadReport.Answers] = []
  public var bottleneck: Bottleneck?
  /// The highest load that is borne, and the lowest that is not.
  @Boxed public var borne: Trial?
  @Boxed public var notBorne: Trial?
  public var findings: [Finding] = []
  /// The shock of the lowest load that tips it over, at the lowest load at which it never comes back.
  @Boxed public var forGood: Finding?
  /// The longest that any of `answers` may take to recover.
  public var recovers = SimDuration.zero
  /// The shortest shock that was found to tip it over at 80% of the highest load.
  @Boxed public var smallest: Finding?
  public var help: [Help] = []
  /// What the budget, or a signal, left unfinished.
  public var unfinished = Part.allCases
  public var runs = 0

  /// The lowest load first.
  public var staysDown: [(shock: Shock, trial: Trial)] {
    findings.compactMap { found in found.trial.flatMap { $0.hasFailed ? (found.shock, $0) : nil } }
      .sorted { $0.1.rate < $1.1.rate }
  }

  /// Only a load that was asked for can fail, and a design that bears none.
  public var verdict: Verdict {
    if borne == nil && !unfinished.contains(.capacity) || at != nil && !staysDown.isEmpty { return .fail }
    let isOpen = at != nil && findings.contains { $0.trial?.result == .undecided }
    return unfinished.isEmpty && !isOpen ? .pass : .inconclusive
  }
}
