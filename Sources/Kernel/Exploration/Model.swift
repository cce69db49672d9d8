public import ClusterModel
public import MachineContract
public import Primitives

/// What is checked: a cluster, the environment that may act on it, and the history that its invariants need.
///
/// A model also declares what each of its functions reads. The search computes a function once for each combination of
/// those inputs, so a declaration that is too narrow makes it unsound, and one that is too wide only makes it slow.
public protocol Model: Sendable {
  associatedtype M: Machine
  /// What decides the next actions beside the cluster: budgets that are left, a clock.
  associatedtype Environment: Fingerprintable, Equatable, Sendable
  /// History variables. They are part of the state, because an effect without a key leaves no trace in any machine.
  associatedtype History: Fingerprintable, Equatable, Sendable
  /// What an action takes from the environment.
  associatedtype Cost: Fingerprintable, Equatable, Sendable

  /// Everything that may come next. The order is part of what a path is.
  func enabled(in cluster: Cluster<M>, _ environment: Environment) -> [Enabled<M, Cost>]

  /// Does nothing without a cost or an event that it reads.
  func advance(_ environment: inout Environment, paying cost: Cost?, _ events: [Event<M>])

  /// - Parameter cluster: as it is after the action. Only its slots may be read.
  func record(_ events: [Event<M>], paying cost: Cost?, _ cluster: Cluster<M>, in history: inout History)

  func marks(of history: History) -> StateMarks

  var reductions: SearchReductions { get }

  /// A bound of exhaustive searches: while more answers than this could be delivered, nothing else happens. Nil, the
  /// default, for any number.
  var lateAnswers: Int? { get }
  func isAnswer(_ message: M.Message) -> Bool

  // MARK: What is read

  /// Feeds all that `enabled` reads of a slot. It may always read the links.
  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter)

  /// The classes that a message belongs to, a bit for each. `enabled` reads only which classes are in flight.
  func classes(of envelope: Envelope<M>) -> UInt64

  func environmentReads(_ event: Event<M>) -> Bool
  func historyReads(_ event: Event<M>) -> Bool

  /// Feeds all that `record` reads of a slot.
  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter)
}

extension Model {
  public var lateAnswers: Int? { nil }
  public func isAnswer(_ message: M.Message) -> Bool { false }
}

/// Actions that may come next. Messages are named all at once, so that one list serves whatever is in flight.
public enum Enabled<M: Machine, Cost: Equatable & Sendable>: Equatable, Sendable {
  /// The delivery of each message whose receiver is not paused.
  case deliveries
  /// An action that is about no message.
  case action(Action<M>, Cost? = nil)
  /// The same, but only if no delivery would change anything. It stands behind `deliveries`.
  case whenQuiet(Action<M>)
  /// The loss and the duplication of each message; nil for a fault that is not allowed.
  case messageFaults(drop: Cost?, duplicate: Cost?)
}

/// What an exhaustive search may leave out. Other paths take everything as it comes.
public struct SearchReductions: Sendable {
  /// Exchanges of machines that keep the future of a state, the identity first. Such states are explored once.
  public var renamings = [Renaming.identity]
  /// A message that would change nothing is not delivered: a network may as well delay it for ever.
  public var skipsIdleDeliveries = false
  /// A timer that would only send again what is still in flight does not fire: the copies would never end.
  public var skipsRepetitions = false

  public init() {}
}

/// What a search does with a state when it first reaches it.
public struct StateMarks: OptionSet, Sendable {
  public let rawValue: UInt8
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Nothing comes next.
  public static var final: Self { Self(rawValue: 1) }
  /// The visitor sees it.
  public static var notable: Self { Self(rawValue: 2) }
  /// It is final and notable if no action is enabled.
  public static var notableAtRest: Self { Self(rawValue: 4) }
  /// It is counted, which is much cheaper than a visit.
  public static var counted: Self { Self(rawValue: 8) }
}
