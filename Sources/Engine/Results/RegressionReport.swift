public import ProgressGraph

/// What became of a saved run that was executed again before a check.
public struct RegressionReport: Equatable, Codable, Sendable {
  public enum State: String, Codable, Sendable {
    /// It shows what it was saved for, or something else that violates an expectation.
    case failing
    /// It violates nothing any more.
    case fixed
    /// It does not fit the graph any more: a finding says so. One whose faults violate something all the same is
    /// `failing`.
    case stale
    /// Nobody knows what it says, and so not whether its failure is back: an error says why.
    case unreadable
    /// Somebody stopped it.
    case open
  }
  public var run: String
  public var state: State
  /// Of the anomalies that violate an expectation, sorted, each once.
  public var codes: [AnomalyCode]
  /// True when the file declares all of them.
  public var isDeclared: Bool
  /// True when the baseline lists that it still fails in just this way.
  public var isKnown = false

  public init(run: String, state: State, codes: [AnomalyCode] = [], isDeclared: Bool = false) {
    self.run = run
    self.state = state
    self.codes = codes
    self.isDeclared = isDeclared
  }
}
