import MachineContract
import Primitives
import ProgressGraph

/// A work unit while a node holds it: where it stands, what it waits for, and whom it owes an answer.
struct Unit: Equatable, Sendable {
  /// What the unit waits for; its timer means the end of exactly this.
  enum Phase: Equatable, Sendable {
    /// The channel's confirmation of an acknowledgement given before the work.
    case acknowledging
    /// A decision on whether the attempt fails at its start.
    case trying
    /// Nothing: it has arrived and its start goes to the journal next.
    case arrived
    /// The journal's confirmation of an entry.
    case journaling(JournalEntry)
    /// The handler's latency to pass.
    case latency
    /// Nothing: the step has begun and is done next. A phase of its own, so that a crash fits before every step.
    case ready
    /// A decision on which branch it takes.
    case choosing
    /// A computation to end.
    case computing
    /// A reply.
    case calling
    /// Enough of its strands to end, or the body of its block.
    case joining
    /// The next attempt at the step.
    case backingOff
    /// A channel's confirmation that a message is stored, or a node's that it has a signal.
    case storing
    /// A timer, a signal or a reply.
    case waiting
    /// The asking node's confirmation that it has the reply.
    case replying
    /// The latest snapshot of a table.
    case reading
    /// Nothing: the step is done and goes to the journal next. A phase of its own, so that a crash fits between doing
    /// and recording.
    case performed
    /// Nothing: all is done, and answered or acknowledged next.
    case finished
    /// Nothing that could come: its replay left the way that its journal has.
    case lost
    /// A person: its attempts at the step are used up.
    case suspended
    /// The instance that crashed with it, or another that takes it over.
    case unclaimed
    /// The next stage of an attempt that the engine's server times.
    case attempt(AttemptStage)
    /// The end of another transaction, which has locked a row.
    case blocked
    /// The visit to a row that its scan has selected, or the lock for that visit.
    case scanning
  }

  enum AttemptStage: UInt64, Sendable {
    /// A worker to take it. A crash here uses up no attempt.
    case scheduled
    /// Nothing: it counts from here on. A stage of its own, so that a fault fits before its work.
    case started
    /// Its work to end, after which it acts.
    case working
    /// Nothing: its result reaches the server next. A stage of its own, so that a timeout that is due comes first.
    case reporting
    /// Its timeout, because its worker has crashed.
    case interrupted
  }

  enum JournalEntry: Sendable {
    case start, wait, step, compensation, end
  }

  /// The attempts at the step in hand; every step begins with new ones.
  struct Attempts: Equatable, Sendable {
    /// The request or message that they share.
    var awaited: UInt64 = 0
    /// Names this execution of the step at the engine's server; 0 where the worker keeps the attempts.
    var execution: UInt64 = 0
    /// Names the timer of the attempt that is working.
    var ticket: UInt32 = 0
    /// Beyond the first.
    @Narrow var retries = 0
    /// How often `awaited` was sent without being confirmed.
    @Narrow var repeats = 0
    /// One of them ended with an unknown outcome.
    var isOutcomeUnknown = false
  }

  /// Where a durable run, or a strand of it, stands in its journal.
  struct Replay: Equatable, Sendable {
    var recordedSteps = 0
    /// What is still to be gone through, oldest first; its strands' as well.
    var history: [Recorded] = []
    /// Recorded waits that it has still to come to, by the path of their strand.
    var openWaits: [[UInt64]] = []
    /// True from recovery until a step is done: the first one may have happened in an earlier life.
    var isResumed = false
    /// True from when the journal has the wait in hand.
    var isWaitRecorded = false
    /// All that the journal has of the run; kept only where a step is not recorded, and a replay can be seen.
    var journal: [Recorded] = []
    /// A wait is over, and the run begins again at its first step.
    var isDue = false
  }

  struct Compensation: Equatable, Sendable {
    /// Registered so far; once it runs, those still to do, next one first.
    var undos: [Undo] = []
    var isRunning = false
    var cause = FailureReason.failed
  }

  /// Who is told the result.
  struct Waiter: Equatable, Sendable {
    let request: UInt64
    /// That of the request.
    var retry: UInt32 = 0
    let machine: MachineID
  }

  /// A step that the journal has as done, and where the run went on.
  struct Recorded: Equatable, Sendable {
    /// The path of the strand; empty for the unit itself.
    let strand: [UInt64]
    let step: StepID
    let next: Int
    /// Counts the steps of the strand from 1.
    let number: Int
  }

  /// What is acknowledged when the work is done.
  struct Lease: Equatable, Sendable, Fingerprintable {
    var number: UInt64
    let channel: ChannelID

    init(channel: ChannelID, number: UInt64) { (self.channel, self.number) = (channel, number) }

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(channel)
      fingerprinter.feed(number)
    }
  }

  /// A call to an external without steps: the call itself is the one effect.
  struct BlackBox: Equatable, Sendable {
    let effect: NameID
    /// The calling step.
    let step: StepID
    /// The value of the call's key, packed.
    let key: UInt64?
    /// What the checkers count the effect by, packed.
    let countedKey: UInt64
  }

  /// What a transaction has collected.
  struct Buffer: Equatable, Sendable {
    /// The `tx`; nil for a whole handler.
    let step: StepID?
    var effects: [AppliedEffect] = []
    var keys: [UInt64] = []
    /// Only of a stream job; elsewhere a commit finds out by itself.
    var rows: [RowVersion] = []
    var writes: [StagedWrite] = []
    var messages: [ChannelMessage] = []
    var answersAtCommit = false
    var answer: NameID?
    /// A `stop` has ended it.
    var isStopped = false
    /// Above read committed: the rows as they were at the first statement.
    var snapshot: [StoredRow] = []
    /// Of a serializable transaction.
    var readRows: [UInt64] = []

    mutating func take(_ other: Buffer) {
      effects += other.effects
      keys += other.keys
      rows += other.rows
      writes += other.writes
      messages += other.messages
    }
  }

  /// Most units never write these fields and share one default, so a unit is cheap to make and copy.
  struct RareParts: Equatable, Sendable {
    fileprivate static let none = Boxed(wrappedValue: RareParts())

    /// Nil for a unit of its own.
    var strand: Strand?
    /// Nil unless the unit is joining.
    var fork: Fork?
    /// Of the loops that it is in.
    var turns: [Turn] = []
    /// The errors of the step in hand, of kinds that have a limit of their own.
    var errors: [ErrorKind] = []
    var replay = Replay()
    var compensation = Compensation()
    /// Only within a transaction.
    @Rare var buffer: Buffer?
    /// The rows that this attempt has seen, each with the count of writes that it knows of.
    var reads: [RowVersion] = []
    /// The rows that its scan has still to visit, the next one last.
    var selected: [SelectedRow] = []
    /// True for the visit of a scan, and for a background task.
    var takesNoSlot = false
    /// The text of its first `reply`, if a caller branches on it.
    var answer: NameID?
    /// At a wait `from: outside`: a position in `Graph.responses`.
    var response: Int?

    fileprivate var hasBuffer: Bool { _buffer.exists }
  }

  /// What started it; in a strand with the strand.
  var trigger: Arrival
  /// Counted per machine; names its timers.
  var serial: UInt32
  /// Position in the handler's program.
  @Narrow var position = 0
  /// Where it goes on after the step in hand.
  @Narrow var next = 0
  var attempts = Attempts()
  var phase = Phase.latency
  var hasReplied = false
  @Boxed(sharing: RareParts.none) private var rare: RareParts

  @inline(__always)
  init(serial: UInt32, trigger: consuming Arrival, position: Int = 0) {
    self.serial = serial
    self.trigger = consume trigger
    self.position = position
  }

  var strand: Strand? {
    @inline(__always) _read { yield rare.strand }
    @inline(__always) _modify { yield &rare.strand }
  }
  var turns: [Turn] {
    @inline(__always) _read { yield rare.turns }
    @inline(__always) _modify { yield &rare.turns }
  }
  var errors: [ErrorKind] {
    @inline(__always) _read { yield rare.errors }
    @inline(__always) _modify { yield &rare.errors }
  }
  var replay: Replay {
    @inline(__always) _read { yield rare.replay }
    @inline(__always) _modify { yield &rare.replay }
  }
  var compensation: Compensation {
    @inline(__always) _read { yield rare.compensation }
    @inline(__always) _modify { yield &rare.compensation }
  }
  var buffer: Buffer? {
    @inline(__always) _read { yield rare.buffer }
    @inline(__always) _modify { yield &rare.buffer }
  }
  var reads: [RowVersion] {
    @inline(__always) _read { yield rare.reads }
    @inline(__always) _modify { yield &rare.reads }
  }

  var selected: [SelectedRow] {
    @inline(__always) _read { yield rare.selected }
    @inline(__always) _modify { yield &rare.selected }
  }

  var takesNoSlot: Bool {
    @inline(__always) get { rare.takesNoSlot }
    set { rare.takesNoSlot = newValue }
  }

  var answer: NameID? {
    get { rare.answer }
    set { rare.answer = newValue }
  }

  var response: Int? {
    get { rare.response }
    set { rare.response = newValue }
  }

  var fork: Fork? { rare.fork }

  mutating func join(_ fork: Fork) { (phase, rare.fork) = (.joining, fork) }
  mutating func endJoin() { rare.fork = nil }

  /// Precondition: it awaits nothing, because `UnitTable` indexes that.
  mutating func resetAttempts() {
    attempts = Attempts(isOutcomeUnknown: replay.isResumed)
    if !errors.isEmpty { errors = [] }
  }

  /// Nil unless it is a strand.
  var topSerial: UInt32? { @inline(__always) get { if let strand = rare.strand { strand.top } else { nil } } }
  var isStrand: Bool { @inline(__always) get { topSerial != nil } }
  var isInTransaction: Bool { @inline(__always) get { rare.hasBuffer } }
  var identity: UInt64 { trigger.identity }
  /// True where what it does undoes something: its own steps, or those of whoever triggered it.
  var isUndoing: Bool { trigger.isCompensation || compensation.isRunning }

  /// What it speaks of: a compensation is that of the strand which registered it.
  @inline(__always)
  var work: WorkUnit {
    var work = trigger.work
    if compensation.isRunning, let undo = compensation.undos.first {
      if undo.strand != .none { work.strand = undo.strand }
      work.items = undo.items
    } else if let turn = turns.last {
      work.items = turn.items
    }
    return work
  }

  /// False for a step that the history of this run has already.
  func lacks(_ recorded: Recorded) -> Bool {
    if recorded.strand.isEmpty { return recorded.number > replay.recordedSteps }
    return !replay.history.contains { $0.strand == recorded.strand && $0.number == recorded.number }
  }
}

extension Unit: Fingerprintable {
  /// Left out: `attempt`, which is only told to observers; `memory`, which has admitted it; `journal`, which the log
  /// has; `takesNoSlot`, which its handler tells.
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(serial))
    fingerprinter.feed(trigger.work)
    fingerprinter.feed(identity)
    fingerprinter.feed(trigger.event)
    let stored: UInt64 = (trigger.isStored ? 32768 : 0) | (trigger.isCopy ? 65536 : 0)
    fingerprinter.feed(
      phase.code | (trigger.isCompensation ? 256 : 0) | (compensation.isRunning ? 512 : 0)
        | (hasReplied ? 1024 : 0) | (attempts.isOutcomeUnknown ? 2048 : 0) | (trigger.isInvocation ? 4096 : 0)
        | (replay.isResumed ? 8192 : 0) | (replay.isDue ? 16384 : 0) | stored)
    if let batch = trigger.batch { fingerprinter.feed(batch) }
    for kind in errors { fingerprinter.feed(name: kind.rawValue) }
    fingerprinter.feed(replay.openWaits.count)
    for strand in replay.openWaits { fingerprinter.feed(strand) }
    fingerprinter.feed(replay.isWaitRecorded)
    fingerprinter.feed(trigger.replyTo)
    fingerprinter.feed(trigger.blackBox)
    fingerprinter.feed(trigger.waiters.count)
    for waiter in trigger.waiters {
      fingerprinter.feed(waiter.machine)
      fingerprinter.feed(waiter.request &+ UInt64(waiter.retry))
    }
    fingerprinter.feed(trigger.lease?.channel)
    fingerprinter.feed(trigger.lease?.number)
    fingerprinter.feed(trigger.origin)
    fingerprinter.feed(position)
    fingerprinter.feed(next)
    fingerprinter.feed(strand)
    fingerprinter.feed(fork)
    fingerprinter.feed(turns)
    fingerprinter.feed(replay.recordedSteps)
    fingerprinter.feed(replay.history.count)
    for recorded in replay.history {
      fingerprinter.feed(recorded.strand)
      fingerprinter.feed(recorded.step)
      fingerprinter.feed(recorded.next)
      fingerprinter.feed(recorded.number)
    }
    fingerprinter.feed(attempts.retries)
    fingerprinter.feed(attempts.repeats)
    fingerprinter.feed(attempts.awaited)
    if attempts.execution != 0 { fingerprinter.feed(attempts.execution &+ UInt64(attempts.ticket)) }
    fingerprinter.feed(compensation.undos)
    fingerprinter.feed(UInt64(compensation.cause.rawValue))
    if !reads.isEmpty { fingerprinter.feed(reads) }
    if !selected.isEmpty { fingerprinter.feed(selected) }
    if let answer { fingerprinter.feed(answer) }
    if let response { fingerprinter.feed(~response) }
    fingerprinter.feed(buffer != nil)
    guard let buffer else { return }
    fingerprinter.feed(buffer.step)
    fingerprinter.feed(buffer.keys)
    fingerprinter.feed(buffer.rows)
    fingerprinter.feed(buffer.effects)
    fingerprinter.feed(buffer.messages)
    fingerprinter.feed(buffer.answersAtCommit)
    if let answer = buffer.answer { fingerprinter.feed(answer) }
    if !buffer.writes.isEmpty { fingerprinter.feed(buffer.writes) }
    if buffer.isStopped { fingerprinter.feed(true) }
    guard !buffer.snapshot.isEmpty else { return }
    fingerprinter.feed(buffer.snapshot)
    fingerprinter.feed(buffer.readRows)
  }
}

extension Unit.Phase {
  /// State hashes of saved runs rest on these numbers.
  fileprivate var code: UInt64 {
    switch self {
    case .acknowledging: 0
    case .trying: 1
    case .arrived: 2
    case .journaling(.start): 3
    case .latency: 4
    case .ready: 5
    case .choosing: 6
    case .computing: 7
    case .calling: 8
    case .joining: 9
    case .backingOff: 10
    case .storing: 11
    case .journaling(.wait): 12
    case .waiting: 13
    case .replying: 14
    case .reading: 15
    case .performed: 16
    case .journaling(.step): 17
    case .journaling(.compensation): 18
    case .finished: 19
    case .journaling(.end): 20
    case .lost: 21
    case .suspended: 22
    case .unclaimed: 23
    case .blocked: 24
    case .scanning: 25
    case .attempt(let stage): 32 + stage.rawValue
    }
  }
}
