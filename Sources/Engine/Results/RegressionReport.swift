public import ProgressGraph

/// The result of replaying a saved failing run as a regression test before a check.
public struct RegressionReport: Equatable, Codable, Sendable {
  public enum State: String, Codable, Sendable {
    /// The run still shows its saved failure, or violates another expectation.
    case failing
    /// The run no longer violates any expectation.
    case fixed
    /// The saved run no longer fits the edited design, which a finding reports. If its faults still cause a violation,
    /// the state is `failing` instead.
    case stale
    /// The saved run's file cannot be read, so it is unknown whether its failure is back. An error gives the reason.
    case unreadable
    /// The replay was cancelled, or this version cannot repeat the run although the design is unchanged.
    case open
  }
  public var run: String
  public var state: State
  /// The codes of the anomalies that violate an expectation, sorted and unique.
  public var codes: [AnomalyCode]
  /// True if the graph file declares every anomaly code in `codes` as a known outcome.
  public var isDeclared: Bool
  /// True if the baseline file of accepted failures lists exactly this failure.
  public var isKnown = false

  public init(run: String, state: State, codes: [AnomalyCode] = [], isDeclared: Bool = false) {
    self.run = run
    self.state = state
    self.codes = codes
    self.isDeclared = isDeclared
  }
}
