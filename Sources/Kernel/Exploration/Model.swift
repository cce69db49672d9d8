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
  /// History variables. They are part of the state, because an effect without a key leaves no trace in any machine.
  associatedtype History: Fingerprintable, Equatable, Sendable
  /// The cost of an action, charged to the environment.
  associatedtype Cost: Fingerprintable, Equatable, Sendable

  /// All enabled actions. Their order matters: a path stores indices into it.
  func enabled(in cluster: Cluster<M>, _ environment: Environment) -> [Enabled<M, Cost>]

  /// Updates the environment. Must change nothing if there is no cost and no event that the environment reads.
  func advance(_ environment: inout Environment, paying cost: Cost?, _ events: [Event<M>])

  /// - Parameter cluster: the state after the action. Only the machines' own states (slots) may be read.
  func record(_ events: [Event<M>], paying cost: Cost?, _ cluster: Cluster<M>, in history: inout History)

  func marks(of history: History) -> StateMarks

  var reductions: SearchReductions { get }

  /// A bound for exhaustive searches: while more replies than this are deliverable, only replies are delivered. Nil,
  /// the default, means no bound.
  var lateAnswers: Int? { get }
  func isAnswer(_ message: M.Message) -> Bool

  // MARK: Declared inputs

  /// Hashes every field of a machine's state that `enabled` reads. `enabled` may always read the links.
  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter)

  /// The classes of a message, as a bit set. `enabled` reads only which classes are in flight.
  func classes(of envelope: Envelope<M>) -> UInt64

  func environmentReads(_ event: Event<M>) -> Bool
  func historyReads(_ event: Event<M>) -> Bool

  /// Hashes every field of a machine's state that `record` reads.
  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter)
}

extension Model {
  public var lateAnswers: Int? { nil }
  public func isAnswer(_ message: M.Message) -> Bool { false }
}

/// Enabled actions. One case covers all messages, so the same list serves any set of messages in flight.
public enum Enabled<M: Machine, Cost: Equatable & Sendable>: Equatable, Sendable {
  /// The delivery of each message whose receiver is not paused.
  case deliveries
  /// An action that involves no message in flight.
  case action(Action<M>, Cost? = nil)
  /// An action that is enabled only if no delivery would change anything. It must be listed after `deliveries`.
  case whenQuiet(Action<M>)
  /// The loss and the duplication of each message; nil for a fault that is not allowed.
  case messageFaults(drop: Cost?, duplicate: Cost?)
}

/// The reductions that an exhaustive search may apply. Other ways of building a path ignore them.
public struct SearchReductions: Sendable {
  /// Symmetries: machine permutations that preserve behaviour, the identity first. Symmetric states are explored once.
  public var renamings = [Renaming.identity]
  /// Skips a delivery that would change nothing: the network could equally delay it forever.
  public var skipsIdleDeliveries = false
  /// Skips a timer that would only resend messages still in flight, since the copies would grow without bound.
  public var skipsRepetitions = false

  public init() {}
}

/// Flags that say how a search treats a state when it first reaches it.
public struct StateMarks: OptionSet, Sendable {
  public let rawValue: UInt8
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// The state is not expanded.
  public static var final: Self { Self(rawValue: 1) }
  /// The state is reported to the search's `visit` callback.
  public static var notable: Self { Self(rawValue: 2) }
  /// If no action is enabled in the state, it is not expanded, and is reported to the `visit` callback.
  public static var notableAtRest: Self { Self(rawValue: 4) }
  /// The state is only counted, which is much cheaper than reporting it to the `visit` callback.
  public static var counted: Self { Self(rawValue: 8) }
}
