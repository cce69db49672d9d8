import ProgressGraph
import Properties
import Results
import Text

/// Describes an anomaly of one run as a clause without a full stop. It claims only what the recorded cause proves.
struct AccountWording {
  let account: AnomalyAccount
  let subject: String
  /// A phrase that names the affected request, such as ` for order-1`; may be empty.
  let about: String
  let count: Int

  var clause: String {
    switch account.recovery {
    case nil: fact
    case _ where account.reason == .parkedAgain: fact
    case .survived: "even after the recovery, \(fact)"
    case .appeared: "after the recovery, \(fact)"
    }
  }

  private var fact: String {
    let times = count == 2 ? "twice" : "\(count) times"
    let message = "the message in \(subject)\(about)"
    return switch account.reason {
    case .repeated: "\(subject) happened \(times)\(about)"
    case .differentKeys: "\(subject) happened \(times)\(about), in steps that do not share a key"
    case .repeatedForValue: "\(subject) happened \(times)\(about), counted across all triggers"
    case .sentTwice: "\(subject) stored the same message \(times)\(about)"
    case .calledTwice: "the call to \(subject) took effect \(times)\(about)"
    case .recordGone: "\(message) is gone, and \(worker) has not done its work"
    case .outputLost: "the output of \(worker)\(about) never reached \(subject)"
    case .unconfirmed: "the message of \(worker)\(about) never reached \(subject), and nobody waited for a confirmation"
    case .journalLost: "the journal of \(subject) lost its run\(about) before any effect"
    case .timerLost: "the timer of \(subject) was due\(about), and its work was never done"
    case .repliedEarly: "\(subject) replied ok\(about), and then never did its work"
    case .notAwaited: "\(subject) never did its work\(about), and its caller did not wait for a reply"
    case .keyShared: "\(worker) skipped \(subject)\(about), because another trigger had used the same key"
    case .runShared: "\(subject) did no work\(about), because another trigger had used the same key"
    case .requestFailed: "\(subject) gave up\(about) after an error, and no effect remains"
    case .requestTimedOut: "\(subject) gave up\(about) after a timeout, and no effect remains"
    case .unfinished: "\(subject) ended\(about) without doing its work"
    case .abandoned: "\(subject) gave up\(about), so an effect that must eventually happen never does"
    case .skipped: "\(subject) finished without an error\(about), but skipped an effect that must eventually happen"
    case .swallowed: "\(subject) went on after a failure\(about), so an effect that must eventually happen never does"
    case .omitted: "\(subject) left out an effect that must happen\(about), and nothing will retry it"
    case .notRiddenOut: "accepted work\(about) \(account.result?.predicate ?? "is not done") at \(subject)"
    case .lockHeld: "\(subject) never releases the lock that it took\(about), so no later work with that key can start"
    case .recordKept: "\(worker) never finishes \(message)" + (waits.map { ": \($0)" } ?? ", which stays stored")
    case .notAcknowledged: "\(worker) did its work, but never acknowledges \(message) in time"
    case .triggerKept, .waiting:
      "\(subject) is stuck\(about): \(waits ?? "its trigger is stored, and its work never finishes")"
    case .endless: "\(subject) still had work\(about) when the run hit its limit"
    case .rowStuck: "\(row)\(about) stays in \(state), but must end in \(expected)"
    case .rowCycles: "\(row)\(about) returns to \(state) forever, but must end in \(expected)"
    case .parkedAgain: "\(worker) still cannot finish its work\(about) after the recovery, so no redrive will help"
    case .outOfRange: "\(row)\(about) became \(state), but its range is \(account.expected ?? "another")"
    case .consequenceMissing: "\(other) holds\(about), but \(expected) does not"
    case .contradiction where account.other == nil: "\(subject) is inconsistent\(about)"
    case .contradiction: "\(other) and \(expected) both hold\(about)"
    case .deadLetter: "\(message) went to a dead-letter queue, where it waits for a redrive"
    case .suspended: "\(subject) has no attempt left\(about), and its run waits for an operator"
    case .partlyDone: "\(subject) did only part of its work\(about)" + (effects.map { " (\($0))" } ?? "")
    case .restSkipped:
      "\(subject) did part of its work\(about)" + (effects.map { " (\($0))" } ?? "") + ", and then skipped the rest"
    case .groupSplit: "of \(subject), only \(effects ?? "some") took effect\(about), and nothing undid that"
    case .runAborted: "\(subject) gave up\(about), and left \(effects ?? "effects") in place"
    case .overwritten: "\(subject) was overwritten\(about) by the effect of an older trigger"
    case .storedOutOfOrder: "\(subject) stored the message of an older trigger\(about) after that of a newer one"
    case .parkedBehind: "a parked message has yet to perform \(subject)\(about), after a newer trigger did"
    case .callFailed: "\(subject) got an error or no answer from \(other)\(about), although effects of the call exist"
    case .replyIgnored: "the reply of \(other)\(about) came when \(subject) no longer waited, and its effects exist"
    case .signalUnused: "\(subject) received \(other)\(about), but no `wait` step consumed it"
    case .decidedTwice: "\(subject) took two branches that exclude each other\(about)"
    case .bothExclusive: "\(count) of \(subject) happened\(about), although they exclude each other"
    case .staleRead: "\(worker) acted\(about) on a snapshot of \(subject) that was older than its `max_age`"
    case .staleWrite: "\(worker) overwrote \(subject)\(about): another attempt wrote it between its read and its write"
    case .overloaded: "\(subject) does not keep up\(about), although no fault is active"
    }
  }

  private func code(_ name: String) -> String { "`\(clipped(name))`" }
  private var worker: String { account.worker.map(code) ?? "its consumer" }
  private var other: String { account.other.map(code) ?? "another node" }

  private var row: String { account.row.map(code) ?? "the row" }
  private var state: String { account.state.map(code) ?? "a wrong state" }
  private var expected: String { account.expected.map(code) ?? "what is expected" }
  private var effects: String? { account.effects.isEmpty ? nil : enumerated(account.effects.map(code), limit: 5) }

  // MARK: Wait chains

  private var waits: String? {
    guard !account.waits.isEmpty else { return nil }
    var phrases = account.waits.indices.map { phrase(account.waits[$0], isLast: $0 == account.waits.count - 1) }
    if phrases.count > 6 { phrases.replaceSubrange(2..<phrases.count - 3, with: ["\(phrases.count - 5) more waits"]) }
    guard let start = account.cycleStart else { return phrases.joined(separator: "; ") }
    var cycle: [String] = []
    for name in account.waits[start...].flatMap({ [$0.waiter, $0.target] }) where name != cycle.last {
      cycle.append(name)
    }
    if cycle.count == 1 || cycle.last != cycle[0] { cycle.append(cycle[0]) }
    return phrases.joined(separator: "; ") + " (a deadlock: \(cycle.map(code).joined(separator: " -> ")))"
  }

  private func phrase(_ wait: AnomalyAccount.Wait, isLast: Bool) -> String {
    let (waiter, target) = (code(wait.waiter), code(wait.target))
    let waiting =
      switch wait.kind {
      case .reply where isLast && wait.obstacle == nil: "\(waiter) waits forever for the reply of \(target)"
      case .reply: "\(waiter) waits for \(target)"
      case .retry: "\(waiter) retries \(target) forever"
      case .signal: "\(waiter) waits forever for the signal \(target)"
      case .confirmation: "\(waiter) waits forever for the confirmation of \(target)"
      case .start: "the trigger waits for \(target)"
      }
    return switch wait.obstacle {
    case .full: waiting + ", which has no free slot"
    case .serial: waiting + ", which is busy with the same `serial` key"
    case nil: waiting
    }
  }
}
