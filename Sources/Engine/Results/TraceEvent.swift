public import GraphNodes
public import MachineContract
public import Primitives
public import ProgressGraph

/// One event of a run: its actor, verb, subject and time, and the earlier event that caused it.
///
/// It holds names from the design, not sentences. `TracePrinter` builds those, in a layer that the engine cannot
/// import.
public struct TraceEvent: Equatable, Codable, Sendable {
  /// The actor of an event. A name alone is ambiguous: a node may be called `network`, or share its queue's name.
  public struct Lane: Hashable, Codable, Sendable {
    /// `pay`, `orders`, `orders/log/2`, `network`.
    public let actor: String
    /// The node or channel of the file that the actor is or belongs to; nil for the network, the engine and the
    /// recovery.
    public let place: Edge.End?

    public init(actor: String, place: Edge.End?) { (self.actor, self.place) = (actor, place) }

    package static let network = Lane(actor: "network", place: nil)
    package static let recovery = Lane(actor: "recovery", place: nil)
  }

  /// The family of an event; decides its mark and colour.
  public enum Kind: String, Codable, Sendable, CaseIterable {
    case fault, recovery, effect, anomaly, failure, message, timer, log, note
  }

  public enum Verb: String, Codable, Sendable, CaseIterable {
    // Work
    case started, began, journaled, attached, replayed, skipped, chose, leftLoop, failed, branchFailed, aborted
    case retrying, compensating, checkpointed, rewound, readTable, suspended, outputAborted
    // Blocks and named replies
    case blockFailed, caught, deadlinePassed, interrupted, blockRestarted, branched, unbranched
    // What the person at a wait is going to do
    case willBeAnswered, willBeIgnored, willBeAnsweredLate
    // What an engine's server does without a worker
    case serverStoredStart, serverStoredTimer
    // A second start
    case joinedRun, refusedAsBusy, replacedRun
    // Effects
    case wrote, sent, published, did, deduplicated, outdated
    // Rows and locks
    case movedRow, rowCreated, rowAged, scanned, unserializable, deadlocked, booted
    case foundRow, missedRow, overwrote, writeRefused, blockedOnRow, stopped, locked, unlocked, lockExpired
    // Rows that live in a node, or only for some time
    case stagedRow, rowRolledBack, rowLost, rowExpired, windowClosed
    // Races
    case held, released
    // Calls
    case called, receivedReply, gaveUp, replied, repliedError, ignoredReply
    // Waits and timers
    case sleeping, waiting, timedOut, receivedSignal, tookSignal, timerFired, durableTimerFired, timerMissed
    // Channels
    case storedInvocation, delivered, leaseExpired, acknowledged, parked, discarded, expired, storedAgain, passedOver,
      declined, sentUnconfirmed
    // Client libraries
    case skippedRecord, skippedUnprocessed, requeued, storedUncommitted, abandoned
    // Limits
    case shed, breakerOpened, breakerClosed, shortCircuited, cacheHit
    // Logs
    case becameLeader, truncated
    // Faults of machines
    case crashed, wiped, restarted, paused, resumed, refusing, accepting, slowed, spedUp, clockAhead, clockBack
    case poisoned, resultLost, storingTwice, codeChanged
    // Recovery
    case recoveryBegan, fixed, redriven, resumedRun, rerun
    // Faults of the network
    case severed, healed, dropped, lost, undeliverable, duplicated, delayed, heldBack
  }

  public enum Subject: Hashable, Codable, Sendable {
    /// The name of a step, effect, handler, signal, node or channel.
    case name(String)
    case message(Message)
    case link(from: String, to: String)
  }

  public struct Message: Hashable, Codable, Sendable {
    /// The kind; nil for a message between the replicas of a log.
    public let kind: MessageKind?
    public let signal: String?
    public let from: String
    public let to: String

    package init(kind: MessageKind?, signal: String?, from: String, to: String) {
      (self.kind, self.signal, self.from) = (kind, signal, from)
      self.to = to
    }
  }

  public enum Detail: Hashable, Codable, Sendable {
    /// An attempt, a delivery, a turn, a term, a position, or a count of writes.
    case number(UInt64)
    case duration(SimDuration)
    case failure(FailureReason)
    /// The number of times that the effect has been applied so far.
    case repeated(Int, isKeyForgotten: Bool)
    case compensation
    /// The state of a declared row.
    case state(String)
    /// Of a reply or a signal that is one of several possible answers.
    case namedAnswer
    /// Of a reply or a signal that an engine's server has handled without a worker.
    case byServer
  }

  /// The attempt that an event belongs to, as the run's record of attempts has it.
  public struct Owner: Hashable, Codable, Sendable {
    /// A position in `RunAttempts.entries`.
    public let attempt: Int
    /// Distinguishes the parallel branches of the attempt.
    public let branch: UInt32

    package init(attempt: Int, branch: UInt32 = 0) { (self.attempt, self.branch) = (attempt, branch) }
  }

  /// What ties an event to others where no message or timer does, as behind a timeout or a wait in a queue.
  public struct Links: Equatable, Codable, Sendable {
    /// The same for all attempts at one piece of work, and for the deliveries that start them.
    public var work: UInt64?
    /// The id of the request or record that the event sends, delivers, takes up or gives up on.
    public var message: UInt64?
    /// The node that its step calls.
    public var callee: String?
    /// True for a call that nobody awaits, and for an acknowledgement that comes before the work.
    public var isEarly = false
    /// True for a call that starts a background task.
    public var isLocal = false
    /// True for a refused write that finds its row in the state that it would set.
    public var isAlreadySet = false
    /// Of a crash: the work that was under way.
    public var interrupted: [UInt64] = []

    package init() {}

    package static func work(root: UInt64, path: UInt64, at node: NodeID) -> UInt64 {
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(root)
      fingerprinter.feed(path)
      fingerprinter.feed(node.index)
      return fingerprinter.value
    }
  }

  public var lane: Lane
  public var verb: Verb
  public var subject: Subject?
  /// The trigger or business key that the event is for: `web-1`, `order-2`.
  public var key: String?
  /// The innermost item or turn of an effect: `part-1.2`.
  public var item: String?
  /// The `event` of a message that is sent or published.
  public var eventName: String?
  public var detail: Detail?
  /// The number of the action in which the event happened, from 1. Never decreases along a trace.
  public var step = 0
  public var time = SimInstant.start
  /// The trace index of the event that caused this one; always an earlier one.
  public var cause: Int?
  /// The step of the graph that the event is about, if any.
  public var site: StepID?
  /// The root trigger of the work that the event belongs to, if any.
  public var root: UInt64?
  /// Nil for what no attempt does, such as a fault or a delivery.
  public var owner: Owner?
  public var links = Links()
  /// For a row read or write, an identifier that distinguishes the attempts accessing the row.
  public var attempt: UInt32?
  /// True if that row is declared, and so the same for all nodes.
  public var isRowShared = false
  /// Of a failure: true if the row of its step lives in the node, so that no database is involved.
  public var isRowInNode = false
  /// Of a failure: true if its step is in a `tx`, whose writes it takes back.
  public var rollsBack = false
  /// The rows that this `tx` sets to their initial state on every path to that step.
  public var rolledBackResets: [String] = []
  /// True if each instance has its own copy of that row.
  public var isRowInMemory = false
  /// True for a write of a stream job that lasts from now on. The job has seen it since its `stagedRow` event.
  public var commitsStagedRow = false
  /// The source location of the step, or else of the actor. Set in failure traces, for formats that link to it.
  public var span: SourceSpan?

  public init(_ lane: Lane, _ verb: Verb, _ subject: Subject? = nil, for key: String? = nil, detail: Detail? = nil) {
    (self.lane, self.verb, self.subject, self.key, self.detail) = (lane, verb, subject, key, detail)
  }

  public var actor: String { lane.actor }
  public var place: Edge.End? { lane.place }
  /// True where work goes on with one of several possible replies or signals.
  public var takesAnswer: Bool { detail == .namedAnswer && (verb == .branched || verb == .tookSignal) }

  public var kind: Kind {
    switch verb {
    case .wrote, .sent, .published, .did: if case .repeated = detail { .anomaly } else { .effect }
    case .movedRow, .rowCreated, .stagedRow: .effect
    case .rowRolledBack, .rowLost, .windowClosed: .failure
    case .rowExpired: .timer
    case .skippedRecord, .skippedUnprocessed, .abandoned: .anomaly
    case .requeued, .storedUncommitted: .message
    case .parked, .discarded, .expired, .suspended, .outputAborted, .passedOver, .overwrote: .anomaly
    case .crashed, .wiped, .paused, .refusing, .slowed, .clockAhead, .poisoned, .storingTwice, .severed, .dropped,
      .duplicated, .delayed, .heldBack, .codeChanged, .resultLost:
      .fault
    case .restarted, .booted, .resumed, .accepting, .spedUp, .clockBack, .healed, .recoveryBegan, .fixed, .redriven,
      .resumedRun, .rerun:
      .recovery
    case .failed, .branchFailed, .aborted, .rewound, .gaveUp, .repliedError, .timedOut, .timerMissed, .lost,
      .undeliverable, .storedAgain, .shed, .breakerOpened, .writeRefused, .lockExpired, .unserializable,
      .deadlocked, .blockFailed, .deadlinePassed, .interrupted, .refusedAsBusy:
      .failure
    case .began, .journaled, .checkpointed, .readTable, .called, .receivedReply, .replied, .receivedSignal,
      .storedInvocation, .delivered, .acknowledged, .foundRow, .missedRow, .scanned, .sentUnconfirmed,
      .serverStoredStart:
      .message
    case .retrying, .sleeping, .waiting, .timerFired, .durableTimerFired, .leaseExpired, .serverStoredTimer: .timer
    case .becameLeader, .truncated: .log
    case .started, .attached, .replayed, .skipped, .chose, .leftLoop, .compensating, .deduplicated, .outdated,
      .ignoredReply, .declined, .tookSignal, .breakerClosed, .shortCircuited, .cacheHit, .blockedOnRow, .stopped,
      .locked, .unlocked, .held, .released, .rowAged, .caught, .blockRestarted, .branched, .unbranched, .willBeAnswered,
      .willBeIgnored, .willBeAnsweredLate, .joinedRun, .replacedRun:
      .note
    }
  }
}
