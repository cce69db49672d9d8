import LabEngine
import Synchronization

/// The parts of a check, for a count of the actions that each simulates (Benchmarks/README.md#work-without-a-clock).
///
/// Phases overlap on several threads, so the counts need `--jobs 1`.
enum Phase: String, CaseIterable {
  case scenarios, search
  case randomRound = "random round"
  case outageLimits = "outage limits"
  case drift, defaults, traces, advice, fix, tolerances

  private struct Account {
    var present = Phase.scenarios
    /// For lookup only.
    var actions: [Phase: Int] = [:]
    var counted = 0
  }

  private static let isCounted = Console.environment("HEADWAY_COUNT_ACTIONS") != nil
  private static let account = Mutex(Account())

  /// All actions from now on are those of this phase.
  func enter() {
    guard Self.isCounted else { return }
    ActionCount.start()
    Self.account.withLock { account in
      let total = ActionCount.total
      account.actions[account.present, default: 0] += total - account.counted
      (account.present, account.counted) = (self, total)
    }
  }

  static func printCounts() {
    guard isCounted else { return }
    scenarios.enter()
    let actions = account.withLock { $0.actions }
    for phase in allCases { Console.message("actions of \(phase.rawValue): \(actions[phase] ?? 0)") }
  }
}
