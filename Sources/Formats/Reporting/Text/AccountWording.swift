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

  /// Set for the last line of a story, which has its names without backticks.
  var story: StoryEnding?
  var clause: String {
    switch account.recovery {
    case nil: fact
    case _ where account.reason == .parkedAgain: fact
    case .survived: "even after the recovery, \(fact)"
    case .appeared: "after the recovery, \(fact)"
    }
  }

  /// The same as the last line of a story.
  var brief: String { wordings.brief ?? fact }

  private var fact: String { wordings.full }

  private var wordings: (full: String, brief: String?) {
    let request = story?.request ?? ""
    let result = account.result?.predicate ?? "is not done"
    let times = count == 2 ? "twice" : "\(count) times"
    let isItem = account.item != nil
    let keyReuse = "another \(isItem ? "item" : "trigger") had used the same key"
    let skipped = "\(account.item ?? request) is skipped: another \(isItem ? "item" : "request") has used its key"
    let message = "the message in \(subject)\(about)"
    return switch account.reason {
    case .repeated: ("\(subject) happened \(times)\(about)", story?.repeated())
    case .differentKeys:
      ("\(subject) happened \(times)\(about), in steps that do not share a key", story?.repeated(" (no shared key)"))
    case .repeatedForValue:
      ("\(subject) happened \(times)\(about), counted across all requests", story?.repeated(", for \(request)"))
    case .sentTwice: ("\(subject) stored the same message \(times)\(about)", story?.repeated())
    case .calledTwice: ("the call to \(subject) took effect \(times)\(about)", story?.repeated())
    case .recordSkipped:
      (
        "\(worker) skipped \(message) after an error, and never did its work",
        "\(worker) skips the message of \(request)"
      )
    case .recordGone:
      (
        "\(message) is gone, and \(worker) has not done its work",
        "the message of \(request) is gone from \(subject), unprocessed"
      )
    case .outputLost:
      ("the output of \(worker)\(about) never reached \(subject)", "the output of \(worker) never reaches \(subject)")
    case .unconfirmed:
      (
        "the message of \(worker)\(about) never reached \(subject), and nobody waited for a confirmation",
        "the message of \(worker) never reaches \(subject)"
      )
    case .journalLost:
      ("the journal of \(subject) lost its run\(about) before any effect", "the journal of \(subject) loses \(request)")
    case .timerLost:
      (
        "the timer of \(subject) was due\(about), and its work was never done",
        "\(subject) never does the work of \(request)"
      )
    case .repliedEarly:
      ("\(subject) replied ok\(about), and then never did its work", "\(subject) never does the work of \(request)")
    case .notAwaited:
      (
        "\(subject) never did its work\(about), and its caller did not wait for a reply",
        "\(subject) never does the work of \(request)"
      )
    case .keyShared: ("\(worker) skipped \(subject)\(about), because \(keyReuse)", skipped)
    case .runShared: ("\(subject) did no work\(about), because \(keyReuse)", skipped)
    case .requestFailed:
      (
        "\(subject) gave up\(about) after an error, and no effect remains",
        "\(request) fails and its work is never done"
      )
    case .requestTimedOut:
      (
        "\(subject) gave up\(about) after a timeout, and no effect remains",
        "\(request) fails and its work is never done"
      )
    case .unfinished:
      ("\(subject) ended\(about) without doing its work", "\(subject) never does the work of \(request)")
    case .abandoned:
      (
        "\(subject) gave up\(about), so an effect that must eventually happen never does",
        story?.lacking
      )
    case .skipped:
      (
        "\(subject) finished without an error\(about), but skipped an effect that must happen",
        story?.lacking
      )
    case .swallowed:
      (
        "\(subject) went on after a failure\(about), so an effect that must eventually happen never does",
        story?.lacking
      )
    case .omitted:
      (
        "\(subject) left out an effect that must happen\(about), and nothing will retry it",
        story?.lacking
      )
    case .notRiddenOut: ("accepted work\(about) \(result) at \(subject)", "\(request) was accepted, and \(result)")
    case .lockHeld:
      (
        "\(subject) never releases the lock that it took\(about), so no later work with that key can start",
        "\(subject) never releases its lock"
      )
    case .recordKept:
      (
        "\(worker) never finishes \(message)" + (waits.map { ": \($0)" } ?? ", which stays stored"),
        "the message of \(request) stays in \(subject) forever"
      )
    case .notAcknowledged:
      (
        "\(worker) did its work, but never acknowledges \(message) in time",
        "\(worker) never acknowledges \(request) in time"
      )
    case .notResumed:
      ("\(subject) restarted, and nothing resumes its run\(about)", "nothing resumes \(request) at \(subject)")
    case .triggerKept, .waiting:
      (
        "\(subject) is stuck\(about): \(waits ?? "its trigger is stored, and its work never finishes")",
        account.waits.last.flatMap { story?.wait($0) } ?? "\(subject) never finishes \(request)"
      )
    case .endless:
      ("\(subject) still had work\(about) when the run hit its limit", "this goes on forever")
    case .rowStuck: ("\(row)\(about) stays in \(state), but must end in \(expected)", "\(row) stays in \(state)")
    case .rowExpired:
      (
        "\(subject) skipped \(other)\(about), because \(row) had expired",
        "\(row) has expired, and \(other) never happens"
      )
    case .rowNotInMemory:
      (
        "\(subject) skipped \(other)\(about), because its memory lacked an earlier write of \(row)",
        "\(subject) lacks a write of \(row), and \(other) never happens"
      )
    case .rowCycles:
      ("\(row)\(about) returns to \(state) forever, but must end in \(expected)", "\(row) returns to \(state) forever")
    case .parkedAgain:
      (
        "\(worker) still cannot finish its work\(about) after the recovery, so no redrive will help",
        "\(request) is parked again, with no fault"
      )
    case .outOfRange:
      (
        "\(row)\(about) became \(state), but its range is \(account.expected ?? "another")",
        "\(row) becomes \(state), outside its range"
      )
    case .consequenceMissing: ("\(other) holds\(about), but \(expected) does not", story?.damage)
    case .preconditionMissing:
      (
        account.isPremature == true
          ? "\(other) happened\(about) without \(expected)"
          : "\(other) holds\(about) at a moment when \(expected) does not",
        story?.premature(lacking: expected) ?? story?.damage
      )
    case .forbiddenEffect: ("\(subject) happened\(about), but must never happen", story?.forbidden)
    case .contradiction where account.other == nil: ("\(subject) is inconsistent\(about)", nil)
    case .contradiction: ("\(other) and \(expected) both hold\(about)", story?.damage)
    case .deadLetter:
      (
        "\(message) went to a dead-letter queue, where it waits for a redrive",
        "\(subject) parks \(request) as a dead letter"
      )
    case .suspended:
      (
        "\(subject) has no attempt left\(about), and its run waits for an operator",
        "\(subject) has no attempt left and pauses"
      )
    case .partlyDone:
      ("\(subject) did only part of its work\(about)" + (effects.map { " (\($0))" } ?? ""), story?.halfDone)
    case .restSkipped:
      (
        "\(subject) did part of its work\(about)" + (effects.map { " (\($0))" } ?? "") + ", and then skipped the rest",
        story?.halfDone
      )
    case .groupSplit:
      ("of \(subject), only \(effects ?? "some") took effect\(about), and nothing undid that", story?.halfDone)
    case .runAborted: ("\(subject) gave up\(about), and left \(effects ?? "effects") in place", story?.halfDone)
    case .overwritten:
      (
        "\(subject) was overwritten\(about) by the effect of an older trigger",
        "the older \(request) overwrites \(subject)"
      )
    case .storedOutOfOrder:
      (
        "\(subject) stored the message of an older trigger\(about) after that of a newer one",
        "\(subject) stores the older \(request) last"
      )
    case .parkedBehind:
      (
        "a parked message has yet to perform \(subject)\(about), after a newer trigger did",
        "\(request) is parked, and newer work passes it"
      )
    case .callFailed:
      (
        "\(subject) got an error or no answer from \(other)\(about), although effects of the call exist",
        story?.unnoticedEffect
      )
    case .replyIgnored:
      (
        "the reply of \(other)\(about) came when \(subject) no longer waited, and its effects exist",
        story?.unnoticedEffect
      )
    case .signalUnused:
      (
        "\(subject) received \(other)\(about), but no `wait` step consumed it",
        "\(subject) gets \(other) with no wait for it"
      )
    case .decidedTwice: ("\(subject) took two branches that exclude each other\(about)", story?.secondBranch)
    case .bothExclusive:
      ("\(count) of \(subject) happened\(about), although they exclude each other", story?.secondBranch)
    case .staleRead:
      (
        "\(worker) acted\(about) on a snapshot of \(subject) that was older than its `max_age`",
        "\(worker) acts on a stale \(subject) (max_age)"
      )
    case .staleWrite:
      (
        "\(worker) overwrote \(subject)\(about): another attempt wrote it between its read and its write",
        story?.staleWrite
      )
    case .overloaded:
      (
        "\(subject) does not keep up\(about), although no fault is active",
        story?.isChannel == true ? "the backlog of \(subject) stays" : "\(subject) is still not served in time"
      )
    }
  }

  private func code(_ name: String) -> String { story == nil ? "`\(clipped(name))`" : shortName(name) }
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
