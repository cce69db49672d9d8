public import Results

/// The work that all advice on one check may take, with its search for a fix
/// (Sources/Engine/Remedies/README.md#advice).
///
/// It is counted in simulator actions, because a time limit would make reports nondeterministic.
public struct AdviceBudget: Sendable {
  /// Negative once the last run has exceeded it.
  public internal(set) var left: Int
  private let whole: Int

  /// For small designs; about a second.
  private static let least = 1_500_000
  /// The trials of one run, without their fault searches.
  static let trialsOfRun = 600_000
  /// Besides: the runs that show which other problems an advice ends. Most of it is the charge for their setup.
  static let otherEndings = 3_000_000
  /// Besides, for a large design: the searches that show which steps an advice disables.
  static let reachability = 600_000
  /// Added for an overload, each of whose trials repeats the whole load.
  static let overload = 4_000_000

  /// As much as the check's own search took.
  public init(after report: GraphReport) {
    let hasOverload = report.scenarios.contains { !$0.passed && $0.isOverloaded }
    whole = max(report.search?.actions ?? 0, Self.least) + (hasOverload ? Self.overload : 0)
    left = whole
  }

  /// What the next of so many problems may use: about half of what is left, since the first ones matter most and most
  /// need far less, and for the last about all of it.
  ///
  /// It is the whole budget divided by a power of two, and at most 1.5 times that part. So a rehearsal from an older
  /// budget usually gets the same.
  func share(among count: Int) -> Int {
    let most = max(0, count > 1 ? left / 4 * 3 : left / 2 * 3)
    var share = whole
    while share > most { share /= 2 }
    return share
  }
}
