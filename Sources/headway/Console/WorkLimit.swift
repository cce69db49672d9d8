import LabEngine
import Results
import Synchronization

/// Decides whether long work may go on: until a signal comes, the time is over, or the states are used up. One limit
/// counts for everything that one command does.
///
/// Owner: the command; its threads share it. The work asks at each progress report.
final class WorkLimit: Sendable {
  private struct Account {
    /// States of the parts that are finished.
    var spent = 0
    /// As `Progress.raceRuns`, of the part that is under way.
    var raceRuns = 0
    var hasStopped = false
    /// Questions of the work that only adds advice.
    var helped = 0
    var hasCutHelp = false
    /// Questions that traces and saved runs may ask whatever the budget: about 100,000 actions each.
    var grace = 400
    var graceOfSaving = 400
  }
  private let budget: SearchBudget?
  private let started = ProgressLine.milliseconds()
  private let account = Mutex(Account())

  init(_ budget: SearchBudget?) { self.budget = budget }

  func pace(at progress: Progress) -> Pace {
    if progress.part == .interleavings, !MemoryLimit.leavesRoom() { return .stop }
    account.withLock { $0.raceRuns = max($0.raceRuns, progress.raceRuns) }
    return allowsMore(with: progress.states + progress.raceRuns) ? .goOn : .stop
  }

  /// False where not even the next part may begin.
  func allowsMore() -> Bool { allowsMore(with: 0) }

  /// A part is finished: its states count for the parts after it.
  func finish(states: Int) { account.withLock { $0.spent += states + exchange(&$0.raceRuns, with: 0) } }

  /// True once it has told somebody to stop: something that was asked for was not done.
  var hasStopped: Bool { account.withLock { $0.hasStopped } }

  /// - Parameter states: of the part that is under way.
  func allowsMore(with states: Int) -> Bool {
    account.withLock { account in
      if isExhausted(account.spent + states) { account.hasStopped = true }
      return !account.hasStopped
    }
  }

  /// For advice and hints, which get what the work has left over. Each question counts as a state: one is asked for
  /// every run. To stop them leaves the result complete.
  func paceOfHelp() -> Pace {
    account.withLock { account in
      account.helped += 1
      if isExhausted(account.spent + account.helped) { account.hasCutHelp = true }
      return account.hasCutHelp ? .stop : .goOn
    }
  }

  /// For the trials of defaults. If the exit code depends on them, to stop them leaves the result incomplete.
  func paceOfTrials(isRequired: Bool) -> Pace {
    let pace = paceOfHelp()
    if isRequired, pace == .stop { account.withLock { $0.hasStopped = true } }
    return pace
  }

  /// For the traces of failures. They may overrun the budget a little, so that a check that was stopped still explains
  /// the first things that it found.
  func paceOfTraces() -> Pace {
    account.withLock { account in
      // Earlier traces leave some of it, for the design that the budget cuts.
      account.grace = isExhausted(account.spent) ? account.grace - 1 : max(account.grace - 1, 50)
      guard account.grace < 0 else { return .goOn }
      account.hasCutHelp = true
      return .stop
    }
  }

  /// The same for the runs that `--save` records, which only a time cuts short.
  func paceOfSaving() -> Pace {
    guard Interruption.signal == nil else { return .stop }
    return account.withLock { account in
      account.graceOfSaving -= 1
      return account.graceOfSaving < 0 && isExhausted(0) ? .stop : .goOn
    }
  }

  var hasCutHelp: Bool { account.withLock { $0.hasCutHelp } }

  private func isExhausted(_ states: Int) -> Bool {
    if Interruption.signal != nil { return true }
    switch budget {
    case nil: return false
    case .states(let limit): return states >= limit
    case .milliseconds(let limit): return ProgressLine.milliseconds() - started >= limit
    }
  }
}
