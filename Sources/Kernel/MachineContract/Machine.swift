public import Primitives

/// A deterministic state machine: the seam between what is simulated and who simulates it.
///
/// A machine is a value. It knows no clock, draws no number, and reads and writes nothing but its own state; everything
/// it wants goes to the outbox, in the order in which it must happen, and the driver interprets it. That is why one
/// transition function serves the simulator, the search, replay and a person stepping by hand.
public protocol Machine: Fingerprintable, Equatable, Sendable {
  associatedtype Message: Fingerprintable, Equatable, Sendable
  associatedtype Timer: Fingerprintable, Equatable, Sendable
  /// One write to the machine's disk.
  associatedtype Write: Fingerprintable, Equatable, Sendable
  /// What survives a crash.
  associatedtype Store: Fingerprintable, Equatable, Sendable
  /// What the outside may ask of the machine directly: a client's request, an operator's command.
  associatedtype Operation: Fingerprintable, Equatable, Sendable
  /// Room that nested machines reuse between steps, so that a step allocates nothing. Never part of the state.
  associatedtype Workspace = Void

  /// Reacts to one input. Never throws: what is impossible traps with context, what is possible is an output.
  mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>)

  /// The same as `step` for the two most frequent inputs. A machine may implement them to avoid building an `Input`.
  mutating func step(receiving message: Message, from sender: MachineID, into out: inout Outbox<Self>)
  mutating func step(firing timer: Timer, into out: inout Outbox<Self>)

  /// Applies one write, now durable, to the store.
  static func absorb(_ write: Write, into store: inout Store)

  /// The machine as it comes up again from its disk. Its next input is `.start`.
  ///
  /// - Parameter previous: what it was when it crashed, for configuration only (its name, its peers); using any
  ///   volatile part of it would be a bug that the mutant tests look for. What its server knows is not volatile.
  static func restart(from store: Store, previous: Self) -> Self

  /// The store of a machine whose disk was replaced by an empty one.
  static func wiped(_ store: Store) -> Store

  /// What a machine that refuses all work answers to a message; nil for a message that it takes in as usual, because
  /// it asks for no work.
  static func refusal(of message: Message) -> Message?

  /// What becomes of an operation that finds its machine down; nil where that is no news to anybody.
  static func miss(_ operation: Operation) -> MissedOperation<Self>?

  /// Whether somebody waits for what this message sets off, whatever set off the message itself.
  static func isWork(_ message: Message) -> Bool

  /// The work that a request, record or trigger brings; nil for a reply, an acknowledgement or a command.
  static func work(in message: Message) -> (root: UInt64, path: UInt64)?
  static func root(of operation: Operation) -> UInt64?

  static func makeWorkspace() -> Workspace

  /// An invariant of its state that does not hold between two steps; nil if all do. For tests.
  var brokenInvariant: String? { get }

  // MARK: Connections

  /// Whether a message arrives within the action that sends it. That stands for what a standing connection tells, such
  /// as heartbeats, which as messages of their own would outnumber all others.
  static func isInstant(_ message: Message) -> Bool

  /// What the sender learns at once of a message whose receiver cannot be reached; nil where it learns nothing.
  static func bounce(_ message: Message, hasCrashed: Bool) -> Message?

  /// The instant messages by which others learn that its process was killed: the operating system closes its
  /// connections. A power failure sends none.
  func closingNotices() -> [(message: Message, receiver: MachineID)]

  /// Whether it sends over a reliable transport, which `notice` stands for. It never changes.
  var noticesLosses: Bool { get }

  /// Learns what a transport would find out by acknowledgements and heartbeats. As messages, those would keep a run
  /// busy for as long as anything waits. The machine may be paused, so it only arms timers.
  mutating func notice(_ loss: Loss<Self>, into out: inout Outbox<Self>)

  // MARK: A server that outlives the process

  /// Whether a part of its state belongs to a server, such as that of a workflow engine. It never changes.
  var hasServer: Bool { get }

  /// Whether its server takes this input, in a usual `step`, while the process is not `serving`. It never changes.
  func serverTakes(_ input: Input<Self>) -> Bool

  /// Tells a machine with a server what has become of its process.
  mutating func tellServer(_ process: ProcessState, into out: inout Outbox<Self>)

  // MARK: Instances

  static func routing(of message: Message) -> Routing

  /// - Parameter message: nil for work from outside.
  func claim(on message: Message?) -> Claim

  /// Whether a commit also reaches the stores of the other services that share a database.
  static func isShared(_ write: Write) -> Bool

  /// Takes in a write to its store that it has not made itself.
  mutating func learn(_ write: Write)

  /// The timer by which it picks up what is left undone in its store, after its own outage or the crash of another
  /// instance; nil where nothing is.
  func catchUp(afterCrash: Bool) -> Timer?

  /// The timer by which it looks at what the other instances have done to its store while it was paused.
  func catchUpAfterPause() -> Timer?

  /// True where a shutdown would interrupt no work.
  var isIdle: Bool { get }

  // MARK: Time

  /// For finding an armed timer. Equal timers have equal hashes.
  static func hash(of timer: Timer) -> UInt32

  /// - Parameter timer: one that is armed.
  func role(of timer: Timer) -> TimerRole

  /// - Parameter timer: armed by its last step.
  func pacing(of timer: Timer) -> Pacing

  /// The length of a backoff for an unlucky request; nil for any other timer.
  ///
  /// - Parameter timer: armed by its last step, with a random length.
  func unluckyBackoff(of timer: Timer) -> SimDuration?
}

extension Machine {
  public mutating func step(receiving message: Message, from sender: MachineID, into out: inout Outbox<Self>) {
    step(.message(message, from: sender), into: &out)
  }

  public mutating func step(firing timer: Timer, into out: inout Outbox<Self>) { step(.timer(timer), into: &out) }

  public static func isWork(_ message: Message) -> Bool { false }
  public static func work(in message: Message) -> (root: UInt64, path: UInt64)? { nil }
  public static func root(of operation: Operation) -> UInt64? { nil }
  public static func refusal(of message: Message) -> Message? { nil }
  public static func miss(_ operation: Operation) -> MissedOperation<Self>? { nil }
  public static func isInstant(_ message: Message) -> Bool { false }
  public static func bounce(_ message: Message, hasCrashed: Bool) -> Message? { nil }
  public func closingNotices() -> [(message: Message, receiver: MachineID)] { [] }
  public var noticesLosses: Bool { false }
  public mutating func notice(_ loss: Loss<Self>, into out: inout Outbox<Self>) {}
  public var hasServer: Bool { false }
  public func serverTakes(_ input: Input<Self>) -> Bool { false }
  public mutating func tellServer(_ process: ProcessState, into out: inout Outbox<Self>) {}
  public static func routing(of message: Message) -> Routing { .direct }
  public func claim(on message: Message?) -> Claim { .load(0, capacity: .max) }
  public static func isShared(_ write: Write) -> Bool { false }
  public mutating func learn(_ write: Write) {}
  public func catchUp(afterCrash: Bool) -> Timer? { nil }
  public func catchUpAfterPause() -> Timer? { nil }
  public var brokenInvariant: String? { nil }
  public var isIdle: Bool { true }
  public static func hash(of timer: Timer) -> UInt32 { timer.lookupHash }
  public func role(of timer: Timer) -> TimerRole { .housekeeping }
  public func pacing(of timer: Timer) -> Pacing { .fixed }
  public func unluckyBackoff(of timer: Timer) -> SimDuration? { nil }
}

extension Machine where Workspace == Void {
  public static func makeWorkspace() {}
}

/// An operation that came while its machine was down.
public struct MissedOperation<M: Machine>: Sendable {
  /// What whoever asked for it keeps until the machine is up, if anything.
  public let write: M.Write?
  public let observation: WorkObservation

  public init(write: M.Write?, observation: WorkObservation) {
    self.write = write
    self.observation = observation
  }
}

/// Why an answer may never come.
public enum Loss<M: Machine>: Sendable {
  /// A message from or to the machine will not arrive.
  case message(M.Message)
  /// Another machine has crashed.
  case memory(of: MachineID)
}

/// A machine's process, as its server sees it.
public enum ProcessState: UInt8, Sendable {
  case serving
  /// It goes on with its work, and takes no more.
  case refusing
  /// Crashed or paused.
  case stopped
}

/// What can happen to a machine.
public enum Input<M: Machine>: Equatable, Sendable {
  /// The first input after creation and after each restart. `incarnation` counts from 0.
  case start(incarnation: UInt32)
  case message(M.Message, from: MachineID)
  case timer(M.Timer)
  /// A write of `Outbox.persist` reached the disk. Writes complete in the order in which they were made.
  case persisted(M.Write)
  /// What an `Output.choose` left open is decided.
  case chosen(M.Timer, option: Int)
  case invoke(M.Operation)
}

/// What a machine asks of its driver. An `Outbox` has a method for each case.
public enum Output<M: Machine>: Equatable, Sendable {
  /// Leaves once every earlier write of this machine, from any step, is durable.
  case send(M.Message, to: MachineID)
  /// Leaves at once, whatever is still being written. Every use says why that is safe.
  case sendAhead(M.Message, to: MachineID)
  /// Arms a timer in place of an equal one that is still armed.
  case arm(M.Timer, after: DurationRange, purpose: TimerPurpose)
  /// Arms a timer whose deadline is stored outside the machine, so that a crash does not forget it. One that is armed
  /// keeps its first deadline; due while the machine is down, it fires when the machine is up. Once fired it stays
  /// known until it is disarmed, and armed again it fires again at once: at least once, whatever crashes.
  case armDurably(M.Timer, after: DurationRange, purpose: TimerPurpose = .work)
  /// Also takes back a choice that is still open under this token.
  case disarm(M.Timer)
  /// Leaves a choice to the driver, which answers with `Input.chosen`. The timer's type serves as the token that names
  /// what is chosen; it takes the place of an equal token that is still open. Weights are relative, one for each
  /// option; an option of weight zero is never chosen, and one weight at least is positive.
  case choose(M.Timer, weights: [UInt32])
  /// Starts a write that a crash may find unfinished.
  case persist(M.Write)
  /// A write that is durable within the step: the atomic commit of a database of the machine's own.
  case commit(M.Write)
  case observe(Observation)
}

/// Whether a timer is part of the work, runs out beside it, or only keeps an idle system alive.
public enum TimerPurpose: UInt8, Equatable, Sendable {
  /// Something waits for it: a run has not settled while it is armed.
  case work
  /// The end of something's time, such as a memory that is cleared: it keeps to the clock of the work, and a run
  /// settles without it, because only more work would notice.
  case expiry
  /// Heartbeats and election time-outs: a settled system arms them for ever.
  case background
}

/// What a timer means to a race, in which work can take any time without anybody giving up on it.
public enum TimerRole: UInt8, Sendable {
  /// Work, a sleep or a backoff: it can end before or after anything else.
  case delay
  /// A timeout, a lease or a window: only a fault makes it fire while the work that it waits for is under way.
  case deadline
  /// A machine's own rhythm, such as a flush.
  case housekeeping
}

/// What may change the length of a timer.
public enum Pacing: Sendable {
  case fixed
  /// It stands for work, and is longer while its machine is slow.
  case processing
  /// The wait before one more of many attempts that nothing limits or counts. A simulator may leave some of them out.
  case polling
  /// A lease or heartbeat that nothing limits. A longer one could let work succeed, so only an outage stretches it.
  case pollingInOutage

  /// So many attempts are always made.
  public static let attemptsBeforePolling = 64
}
