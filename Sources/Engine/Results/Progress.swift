/// How far long work has come, told to whoever asked for it.
public struct Progress: Equatable, Sendable {
  public var part: CheckPart
  /// Runs done, of `total`.
  public var runs: Int
  public var total: Int
  public var states: Int
  /// Runs behind them where a part takes more than one: all second faults after one first fault.
  public var tried: Int
  /// Those of `tried` that reorder another run. Each counts as a state against a budget.
  public var raceRuns = 0
  /// Nil outside the rounds of the fault search.
  public var round: SearchRound?
  /// About how many runs the rounds after `longFaults` take. Set during them, if they are long and nothing has failed.
  public var deepRuns: Int?
  /// True during the runs for outage limits, which follow the search.
  public var isMeasuringLimits = false

  public init(part: CheckPart, runs: Int, total: Int, states: Int, tried: Int = 0) {
    self.tried = tried
    self.part = part
    self.runs = runs
    self.total = total
    self.states = states
  }
}

/// The answer to a progress report: whether to go on. Stopping leaves a partial result, marked incomplete.
public enum Pace: Equatable, Sendable {
  case goOn, stop
}
