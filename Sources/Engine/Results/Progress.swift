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
  /// True while `runs` and `total` count the runs whose races are searched.
  public var isRacing = false
  /// Which group of entry points is searched, from 0, and how many there are.
  public var group = 0
  public var groups = 1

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
