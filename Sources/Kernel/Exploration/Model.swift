public import ClusterModel
public import MachineContract
public import Primitives

/// The system under check: a cluster, the environment that may act on it, and the history that its invariants need.
///
/// A model also declares the inputs that each of its functions reads. The search memoizes a function by those inputs,
/// so a declaration that is too narrow makes it unsound, and one that is too wide only makes it slow.
public protocol Model: Sendable {
  associatedtype M: Machine
  /// State outside the cluster that decides which actions are enabled, such as remaining budgets or a clock.
  associatedtype Environment: Fingerprintable, Equatable, Sendable
  /// The facts about the past that invariants need. They are part of the search state, because a side effect without an
  /// idempotency key leaves no trace in any machine.
  associatedtype History: Fingerprintable, Equatable, Sendable
  /// The amount that an action takes from the `Environment`, such as one crash from a budget of faults.
  associatedtype Cost: Fingerprintable, Equatable, Sendable

  /// All actions that can happen next. Their order matters: a recorded path stores each action as its list position.
  func enabled(in cluster: Cluster<M>, _ environment: Environment) -> [Enabled<M, Cost>]

  /// Updates the environment after an action. Must be a no-op without a cost or an event that `environmentReads`.
  func advance(_ environment: inout Environment, paying cost: Cost?, _ events: [Event<M>])

  /// Adds an action to the history. `cluster` is the state after the action; only its machines' states may be read.
  func record(_ events: [Event<M>], paying cost: Cost?, _ cluster: Cluster<M>, in history: inout History)

  func marks(of history: History) -> StateMarks

  var reductions: SearchReductions { get }

  /// A bound for exhaustive searches: while more than this many replies await delivery, the only possible action is to
  /// deliver a reply. Nil, the default, means no bound.
  var lateAnswers: Int? { get }
  func isAnswer(_ message: M.Message) -> Bool

  // MARK: Declared inputs

  /// Hashes every field of a machine's state that `enabled` reads. Network links need no such declaration.
  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter)

  /// A message's model-defined classes, as a bit set. Of the messages in flight, `enabled` may read only the classes.
  func classes(of envelope: Envelope<M>) -> UInt64

  func environmentReads(_ event: Event<M>) -> Bool
  func historyReads(_ event: Event<M>) -> Bool

  /// False if `record` ignores its cluster, so that the search need not build one. The default is true.
  var recordsMachines: Bool { get }

  /// Hashes every field of a machine's state that `record` reads.
  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter)
}

extension Model {
  public var lateAnswers: Int? { nil }
  public var recordsMachines: Bool { true }
  public func isAnswer(_ message: M.Message) -> Bool { false }
}

/// An entry in a state's list of possible actions. Entries name no message, so one list serves any messages in flight.
public enum Enabled<M: Machine, Cost: Equatable & Sendable>: Equatable, Sendable {
  /// The delivery of each message whose receiver is not paused.
  case deliveries
  /// An action that delivers, drops or duplicates no message, with its cost if it has one.
  case action(Action<M>, Cost? = nil)
  /// An action that is possible only if no message delivery would change the state. List it after `deliveries`.
  case whenQuiet(Action<M>)
  /// The loss or duplication of any message in flight, each with its cost; a nil cost forbids that fault.
  case messageFaults(drop: Cost?, duplicate: Cost?)
}

/// The shortcuts by which an exhaustive search may skip states. Random walks and replays ignore them.
public struct SearchReductions: Sendable {
  /// Symmetries: machine permutations that preserve behaviour, the identity first. Symmetric states are explored once.
  public var renamings = [Renaming.identity]
  /// Whether to skip a delivery that would change nothing. This is sound, as the network could delay it forever.
  public var skipsIdleDeliveries = false
  /// Whether to skip a timer that would only resend messages still in flight, whose copies would grow without bound.
  public var skipsRepetitions = false

  public init() {}
}

/// Flags that say how a search treats a state when it first reaches it.
public struct StateMarks: OptionSet, Sendable {
  public let rawValue: UInt8
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// The search does not explore the successors of a state with this flag.
  public static var final: Self { Self(rawValue: 1) }
  /// The search reports a state with this flag to its `visit` callback.
  public static var notable: Self { Self(rawValue: 2) }
  /// If a state with this flag has no enabled action, the search treats it as both `notable` and `final`.
  public static var notableAtRest: Self { Self(rawValue: 4) }
  /// The search counts the states with this flag, which is much cheaper than reporting each to its `visit` callback.
  public static var counted: Self { Self(rawValue: 8) }
}
