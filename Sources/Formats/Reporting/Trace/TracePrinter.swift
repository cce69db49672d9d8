import Explaining
import GraphNodes
import LabEngine
import MachineContract
import ProgressGraph
public import Results
import Text
public import Tracing

/// Formats trace events, identically for the command line, the lab, reports and lessons.
public enum TracePrinter: Sendable {
  case current
  /// The event wording of release 0.2.0, which lesson files may still use to name an action.
  case previous
  /// The event wording of release 0.1.0, which lesson files may still use to name an action.
  case former

  /// The event's text without its actor: `calls stock`. No line breaks.
  package func text(of event: TraceEvent) -> String {
    let parts = Parts(event, self)
    if self == .former, let phrase = parts.formerPhrase { return phrase }
    return (self == .current ? nil : parts.previousPhrase) ?? parts.phrase
  }

  package func noun(for message: TraceEvent.Message) -> String {
    switch message.kind {
    case .request: "the request"
    case .reply: self == .former ? "the answer" : "the reply"
    case .record: "the message"
    case .stored: "the confirmation"
    case .delivery: "the delivery"
    case .ack: "the acknowledgement"
    case .signal: "the signal \(message.signal ?? "")"
    case .processed: self == .former ? "the news of progress" : "the progress report"
    case .acked, .revoked, .subscribe, .subscribed, .nack, .log: "a message"
    case nil: "a message of the log"
    }
  }

  /// The fragments of text from which an event's description is built. Each is empty if it does not apply.
  struct Parts {
    let verb: TraceEvent.Verb
    let actor: String
    let key: String
    let isInMemory: Bool
    let isCommit: Bool
    let isLocal: Bool
    private(set) var subject = ""
    private(set) var detail = ""
    private(set) var number: UInt64 = 0
    private(set) var isNamedAnswer = false
    private(set) var isByServer = false

    init(_ event: TraceEvent, _ printer: TracePrinter) {
      (verb, actor, key) = (event.verb, event.actor, event.key ?? "")
      isInMemory = event.isRowInMemory
      isCommit = event.commitsStagedRow
      isLocal = event.links.isLocal
      switch event.subject {
      case .name(let name): subject = name
      case .message(let message): subject = "\(printer.noun(for: message)) from \(message.from) to \(message.to)"
      case .link(let from, let to): subject = "from \(from) to \(to)"
      case nil: break
      }
      switch event.detail {
      case .number(let value): number = value
      case .duration(let duration): detail = duration.written
      case .failure(.conflict) where event.isRowInNode: detail = "the guard refused it"
      case .failure(.terminal) where event.rollsBack && printer == .current:
        detail = "a terminal error, which rolls back the tx"
      case .failure(let reason): detail = Self.text(of: reason, printer)
      case .repeated(let count, let isForgotten):
        detail = ": \(Self.ordinal(count)) time" + (isForgotten ? " (key forgotten)" : "")
      case .compensation: detail = ", as a compensation"
      case .state(let state): detail = state
      case .byServer: isByServer = true
      case .namedAnswer: isNamedAnswer = true
      case nil: break
      }
    }
  }
}

extension TracePrinter.Parts {
  fileprivate var phrase: String {
    switch verb {
    case .started: "starts \(key)"
    case .began: "begins \(subject.isEmpty ? "work" : subject) for \(key)\(again("attempt"))"
    case .journaled: "records the run in its journal"
    case .attached: "already has this run and starts nothing"
    case .replayed: "skips \(subject): it is in the journal"
    case .skipped: "skips \(subject): an earlier attempt completed it"
    case .chose: "decides: \(subject)" + (number > 0 ? " (turn \(number))" : "")
    case .leftLoop: "decides: exit the loop"
    case .failed: "fails\(subject.isEmpty ? "" : " at \(subject)"): \(detail)"
    case .branchFailed: "fails in one branch at \(subject): \(detail)"
    case .blockFailed:
      subject.isEmpty ? "leaves its block: the time is up" : "leaves its block at \(subject): \(detail)"
    case .caught: "catches the error of \(subject)"
    case .deadlinePassed: "reaches the \(detail) deadline of \(subject)"
    case .interrupted: "is interrupted at \(subject)"
    case .blockRestarted: "resumes \(subject) from its first step"
    case .branched: "takes the branch for the reply \(subject)"
    case .unbranched: "has no branch for this reply of \(subject), and goes on"
    case .willBeAnswered: "asks a person, who will answer \(subject)"
    case .willBeIgnored: "asks a person, who will not answer"
    case .willBeAnsweredLate: "asks a person, who will answer \(subject) too late"
    case .joinedRun: "lets \(key) join the open run of \(subject)"
    case .refusedAsBusy: "refuses \(key): the run of \(subject) is still open"
    case .replacedRun: "replaces the open run of \(subject) with \(key)"
    case .aborted: "ends the run with an error"
    case .retrying: "will retry \(subject) (attempt \(number))"
    case .compensating: "compensates, last step first"
    case .checkpointed: "checkpoints \(key)"
    case .rewound: "rolls back to its last checkpoint"
    case .readTable: "reads \(number == 0 ? "the empty" : "snapshot \(number) of") \(subject)"
    case .wrote: "\(isCommit ? "commits" : "writes") \(subject) for \(key)\(detail)"
    case .sent: "has sent \(subject) for \(key)\(detail)"
    case .published: "has published \(subject) for \(key)\(detail)"
    // An external node without steps has one effect, which has the node's name.
    case .did: "\(subject == actor.withoutInstance ? "handles the call" : performs(subject)) for \(key)\(detail)"
    case .deduplicated: "detects a duplicate and skips \(subject)" + (key.isEmpty ? "" : " for \(key)")
    case .outdated: "rejects a stale version of \(subject)"
    case .movedRow where isCommit: "commits \(subject) for \(key)" + (detail.isEmpty ? "" : ": \(detail)")
    case .movedRow: rowWrite + (isInMemory ? ", in memory" : "")
    case .stagedRow: "\(rowWrite), not committed yet"
    case .rowRolledBack: "rolls \(subject) for \(key) back to \(detail)"
    case .rowLost: "loses \(subject) for \(key), which was only in memory"
    case .rowExpired: "forgets \(subject) for \(key): it expires \(detail) after its last write"
    case .windowClosed: "forgets \(subject) for \(key): its \(detail) window has closed"
    case .rowCreated: "has \(subject) for \(key): \(detail)"
    case .rowAged: "has \(subject) for \(key) unchanged for \(detail)"
    case .scanned: "scans \(subject), and selects \(counted(Int(clamping: number), "row"))"
    case .unserializable: "aborts its transaction on \(subject) for \(key): a serialization failure"
    case .deadlocked: "aborts its transaction on \(subject) for \(key): a deadlock"
    case .booted: "boots"
    case .foundRow: "reads \(subject) for \(key): \(detail.isEmpty ? "found" : detail)"
    case .missedRow: "reads \(subject) for \(key): missing"
    case .overwrote: "made a stale write: \(subject) for \(key) changed after it was read"
    case .writeRefused:
      "cannot write \(subject) for \(key): "
        + (detail.isEmpty ? "a row changed after it was read" : "the row is \(detail), and the guard fails")
    case .blockedOnRow: "cannot write \(subject) for \(key) yet: another transaction holds a row lock"
    case .stopped: "stops early for \(key): \(subject)"
    case .locked: "takes the lock on \(subject) for \(key)"
    case .unlocked: "releases the lock on \(subject) for \(key)"
    case .lockExpired: "sees the lock on \(subject) for \(key) expire"  // Any instance may notice, not just its holder.
    case .held: "holds back \(heldWork)"
    case .released: "continues \(key.isEmpty ? "with the work that was held" : heldWork)"
    case .codeChanged: "now runs code that differs at step \(subject)"
    case .called: isLocal ? "starts a background task" : "calls \(subject)\(again("attempt"))"
    case .receivedReply: "receives the reply of \(subject)"
    case .gaveUp: "gives up on \(subject): \(detail)"
    case .replied where isByServer: "replies through its server"
    case .replied: isNamedAnswer ? "replies" : "replies ok"
    case .repliedError: "replies: \(detail)"
    case .ignoredReply: "ignores a reply that it no longer waits for"
    case .sleeping: "waits \(detail)"
    case .waiting: "waits for \(subject)" + (detail.isEmpty ? "" : ", at most \(detail)")
    case .timedOut: "times out waiting for \(subject)"
    case .serverStoredStart: "has no worker for \(key) yet: its server stores the start"
    case .serverStoredTimer:
      "has no worker: its server stores \(subject.isEmpty ? "a timeout" : "the answer \(subject)")"
    case .receivedSignal where isByServer: "has no worker: its server stores \(subject) for \(key)"
    case .receivedSignal: "receives \(subject) for \(key)"
    case .tookSignal: "continues after \(subject)"
    case .timerFired: "fires its timer: \(key)"
    case .durableTimerFired: "fires its durable timer: \(key)"
    case .timerMissed: "is down when its timer is due: \(key) is missed"
    case .storedInvocation: "stores the invocation for \(subject)"
    case .delivered: "delivers \(key) to \(subject)\(again("delivery"))"
    case .leaseExpired: "gets no acknowledgement from \(subject): the lease expires"
    case .acknowledged: "acknowledges \(key)"
    case .parked: "parks \(key) in its dead-letter queue"
    case .discarded:
      number == 0
        ? "drops \(key) after its last delivery" : "drops \(key): its deliveries are used up, or \(number) others wait"
    case .expired: "deletes \(key) unfinished: its retention has expired"
    case .declined: "cannot take the delivery now, and leaves it in \(subject)"
    case .sentUnconfirmed: "sends to \(subject), and does not wait for a confirmation"
    case .storedAgain: "does not recognise the repeated send: \(key) is stored again, with a new id"
    case .passedOver: "skips \(key): \(subject) has no stored offset and starts at the latest record"
    case .suspended: "has no attempt left at \(subject), and waits for a person"
    case .outputAborted: "loses the output of its checkpoint: the transaction has timed out"
    case .skippedRecord: "skips \(key) of \(subject) after its error"
    case .skippedUnprocessed: "skips \(key) of \(subject) unprocessed: an earlier record of its poll has failed"
    case .requeued: "gets \(key) back from \(subject), which shuts down"
    case .storedUncommitted: "has a record for \(key) that is not committed yet"
    case .abandoned: "leaves the open run of \(key) in its journal, and does not resume it"
    case .shed: "is at its limit, and refuses \(key)"
    case .breakerOpened: "opens its breaker for \(subject)"
    case .breakerClosed: "closes its breaker for \(subject)"
    case .shortCircuited: "sends nothing to \(subject): the breaker is open"
    case .cacheHit: "has the answer of \(subject) for \(key) in its cache"
    case .becameLeader: "\(Self.takeover(in: LogProtocol(rawValue: subject))) \(number)"
    case .truncated: "truncates its log from \(number)"
    case .crashed: "crashes" + (number == 0 ? "" : " and loses \(counted(Int(clamping: number), "unsynced write"))")
    case .wiped: "crashes and loses its disk"
    case .restarted: "restarts"
    case .paused: "pauses"
    case .resumed: "resumes"
    case .refusing: "refuses all work"
    case .accepting: "accepts work again"
    case .slowed: "becomes slow: each piece of work takes \(detail) longer"
    case .spedUp: "is as fast as before"
    case .clockAhead: "has its clock jump ahead by \(detail)"
    case .clockBack: "has its clock jump back by \(detail)"
    case .poisoned: "will always fail at \(subject) for this trigger"
    case .resultLost: "loses the result of \(subject), which has taken effect"
    case .storingTwice: "will store record \(number) twice"
    case .recoveryBegan: "begins: every fault ends, and pending work gets another chance"
    case .fixed: "is fixed, and no longer fails"
    case .redriven: "gets \(key) back from its dead-letter queue"
    case .resumedRun: "resumes \(key) at \(subject)"
    case .rerun: "is told by an operator to repeat \(key)"
    case .severed: "drops all messages \(subject)"
    case .healed: "carries messages \(subject) again"
    case .dropped: "drops \(subject)"
    case .lost: "loses \(subject)"
    case .undeliverable: "cannot deliver \(subject): the receiver is down"
    case .duplicated: "duplicates this message"
    case .delayed: "delays \(subject) by \(detail)"
    case .heldBack: "holds \(subject) back, to be overtaken by the next"
    }
  }

  /// The event's description as release 0.2.0 worded it; nil if that equals the current wording.
  fileprivate var previousPhrase: String? {
    let phrases: [TraceEvent.Verb: String] = [
      .leftLoop: "decides: no further turn", .did: "does \(subject) for \(key)\(detail)",
      .ignoredReply: "ignores a reply that nobody waits for",
      .expired: "deletes \(key), which nobody finished in time",
      .poisoned: "can never get past \(subject) with this trigger", .severed: "loses everything \(subject)",
      .undeliverable: "cannot deliver \(subject): it is down",
      .lockExpired: "loses the lock on \(subject) for \(key): the lease expires",
    ]
    return phrases[verb]
  }

  /// The event's description as release 0.1.0 worded it; nil if that equals the wording of 0.2.0.
  fileprivate var formerPhrase: String? {
    let phrases: [TraceEvent.Verb: String] = [
      .journaled: "has the run in its journal", .attached: "has this run already and starts nothing",
      .skipped: "skips \(subject): an earlier attempt came past it",
      .branchFailed: "has a strand fail at \(subject): \(detail)",
      .retrying: "will try \(subject) again (attempt \(number))", .compensating: "undoes what it did, last step first",
      .checkpointed: "has \(key) in its checkpoint", .rewound: "goes back to its last checkpoint",
      .deduplicated: "knows this one and skips \(subject)",
      .outdated: "has a newer \(subject) and rejects this one as old", .receivedReply: "has the answer of \(subject)",
      .replied: "answers ok", .repliedError: "answers: \(detail)",
      .ignoredReply: "ignores an answer that nobody waits for", .timedOut: "has waited long enough for \(subject)",
      .receivedSignal: "has \(subject) for \(key)", .tookSignal: "has what it waits for and goes on: \(subject)",
      .timerFired: "has its timer go off: \(key)", .durableTimerFired: "has its durable timer go off: \(key)",
      .timerMissed: "is down when its timer should go off: \(key) is missed",
      .leaseExpired: "has no acknowledgement from \(subject) and its lease ends",
      .becameLeader: "leads term \(number)", .acknowledged: "is done with \(key) for \(actor)",
      .truncated: "cuts its log back to before \(number)",
      .wiped: "crashes and its disk is gone", .restarted: "comes up again", .paused: "stops without dying",
      .resumed: "goes on as if nothing had happened", .accepting: "takes work again",
    ]
    return phrases[verb]
  }

  private var rowWrite: String {
    detail.isEmpty ? "writes \(subject) for \(key)" : "sets \(subject) for \(key) to \(detail)"
  }

  private var heldWork: String { (key.isEmpty ? "arriving work" : key) + (subject.isEmpty ? "" : " at \(subject)") }

  private func again(_ noun: String) -> String { number > 1 ? ", \(noun) \(number)" : "" }

  fileprivate static func ordinal(_ count: Int) -> String {
    if count <= 3 { return count == 2 ? "second" : "third" }
    let endings = (11...13).contains(count % 100) ? [:] : [1: "st", 2: "nd", 3: "rd"]
    return "\(count)\(endings[count % 10] ?? "th")"
  }

  fileprivate static func text(of reason: FailureReason, _ printer: TracePrinter) -> String {
    switch reason {
    case .timedOut: "no answer in time"
    case .refused: "refused"
    case .failed: "the attempt failed"
    case .terminal: "a terminal error"
    case .cancelled: "its key was cancelled"
    case .poisoned: printer == .current ? "the trigger is poison" : "this trigger never gets past it"
    case .killed: printer == .current ? "it exceeded its time limit" : "it ran longer than it may"
    case .conflict: printer == .current ? "the database refused it" : "a row changed after it was read"
    case .busy: "busy with another run"
    case .replaced: "newer work replaced the run"
    case .mismatched: "the journal has another step here"
    }
  }
}

extension TraceEvent {
  /// The event without its actor: `calls stock`.
  public var text: String { TracePrinter.current.text(of: self) }
  /// The event with its actor: `shop calls stock`.
  public var sentence: String { "\(actor) \(text)" }
}

extension Passage {
  /// The message's label, such as `call order-1`.
  public var words: String { (isDuplicate ? "duplicate " : "") + name + (about.isEmpty ? "" : " \(about)") }
}

extension Passage.Loss {
  public var text: String {
    switch self {
    case .dropped: "dropped in transit"
    case .partitioned: "the network is partitioned"
    case .receiverDown: "the receiver is down"
    }
  }
}

extension TracePrinter.Parts {
  fileprivate static func takeover(in runs: LogProtocol?) -> String {
    switch runs {
    case .raft: "leads term"
    case .multipaxos: "leads ballot"
    case .bookkeeper: "writes ledger"
    case .virtualLog: "is sequencer of loglet"
    case .sequencedLog: "is sequencer in epoch"
    case .kafka, .objectLog, .ideal, nil: "leads epoch"
    }
  }
}
