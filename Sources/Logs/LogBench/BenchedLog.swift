public import ClusterModel
public import LogContract
public import LogPictures
public import LogViews
public import MachineContract
public import Primitives

/// One protocol as the bench sees it: a group of machines that needs nobody else, what the outside may do to it, and
/// the laws it has to keep.
///
/// The bench asks machines directly (`LogOperation`), with no client machine in between; a client's hop is a delay that
/// the answers' order does not depend on. Everything here depends on the state alone, so that a path can be replayed.
public protocol BenchedLog: AnyBenchedLog, ReplicaGroup where M.Operation: LogOperation {
  associatedtype Configuration: LogConfiguration
  associatedtype M
  associatedtype Laws: LogLaws where Laws.M == M

  /// The protocol in a line, for lists: `Raft, the converged baseline`.
  static var title: String { get }

  /// - Parameters:
  ///   - clients: independent writers: the zombie and the one that takes over are two. Protocols whose clients hold no
  ///     state of the protocol take appends from any.
  ///   - spares: machines that no configuration holds at the start, for reconfigurations to bring in.
  init(_ configuration: Configuration, clients: Int, spares: Int)

  /// The same where time passes: with whoever watches over it, which a search leaves to requests.
  static func inTime(_ configuration: Configuration, clients: Int) -> Self

  var configuration: Configuration { get }

  /// Every machine with its disk, by `MachineID`, settled: an orderer is there where the protocol elects one. Machines
  /// that can stand for each other come first, so that their positions in sets are their numbers.
  func machines() -> [(machine: M, store: M.Store)]

  func laws() -> Laws

  /// How many of the first machines can be exchanged for each other: a state and one with them exchanged have the same
  /// future. 1 where a rule of the protocol looks at their order.
  var interchangeable: Int { get }

  /// Where an append can have an effect now. Elsewhere it would be turned away.
  func appendTargets(in cluster: ClusterView<M>) -> [MachineID]

  /// Where a linearizable read can have an effect now. By default, wherever an append can.
  func readTargets(in cluster: ClusterView<M>) -> [MachineID]

  /// What whoever runs the system may ask now, beside appends and reads. Where nothing bounds a request, the state has
  /// to: it is offered only as long as it changes something.
  func requests(in cluster: ClusterView<M>) -> [BenchRequest<M>]

  /// When a timer that is armed may fire in a search.
  func allowance(for timer: M.Timer, of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance

  /// Feeds all that targets, requests and allowances read of a slot, beside whether it runs. By default, everything.
  func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter)

  /// What they read of the messages in flight, as in `Model.classes`. By default, nothing.
  func classes(of envelope: Envelope<Replica>) -> UInt64

  /// Whether a message is what its receiver has asked for. `--late-answers` bounds those.
  func isAnswer(_ message: M.Message) -> Bool

  /// Who puts appends in their order now; nil where nobody does.
  func orderer(in cluster: ClusterView<M>) -> MachineID?

  /// Whether a machine takes part in every append, or stores what others could store in its place: not one of a control
  /// plane, a learner or a client.
  func isPeer(_ machine: MachineID) -> Bool

  /// Of three zones, with the client in zone 0; nil for a service that every zone has. By default the peers take turns,
  /// and all others are with the client.
  func zone(of machine: MachineID) -> Int?

  /// How long an append waits for others before anything is sent. By default, not at all.
  var batchingWait: SimDuration { get }

  /// Whether the request of an append is its producer's sequence number. Appends are then asked for in their order, and
  /// a client may repeat one at any target, at the cost of a duplicate. By default, not.
  var numbersAppends: Bool { get }

  /// The faults that the configuration claims to survive, as if nothing of it were weakened.
  var tolerance: FaultTolerance { get }

  // MARK: For people

  /// What a machine is called: `S1`, `bookie 2`, `controller`.
  func name(of machine: MachineID) -> String
  func words(for message: M.Message) -> String
  func words(for timer: M.Timer) -> String
  func words(for write: M.Write) -> String
  func words(for operation: M.Operation) -> String
  /// For a menu. Unlike the words, which are the default, no saved run has it.
  func label(for operation: M.Operation) -> String
  func picture(of cluster: ClusterView<M>, _ laws: Laws) -> LogPicture
}

extension BenchedLog {
  public static func inTime(_ configuration: Configuration, clients: Int) -> Self {
    Self(configuration, clients: clients, spares: 0)
  }
  public func readTargets(in cluster: ClusterView<M>) -> [MachineID] { appendTargets(in: cluster) }
  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) { view.feed(slot) }
  public func classes(of envelope: Envelope<Replica>) -> UInt64 { 0 }
  public func orderer(in cluster: ClusterView<M>) -> MachineID? { appendTargets(in: cluster).first }
  public func isPeer(_ machine: MachineID) -> Bool { true }
  public func zone(of machine: MachineID) -> Int? { isPeer(machine) ? machine.index % 3 : 0 }
  public var batchingWait: SimDuration { .zero }
  public var numbersAppends: Bool { false }
  public func label(for operation: M.Operation) -> String { words(for: operation) }
}

// The bench has no client machines, and shows a log by its picture.
extension BenchedLog {
  public static func wrap(_ message: LogMessage<Payload>) -> M.Message { preconditionFailure("no client has sent it") }
  public static func unwrap(_ message: M.Message) -> LogMessage<Payload>? { nil }
  public static func payloads(in machine: M) -> [Payload] { [] }
  public static func payloads(on disk: M.Store) -> [Payload] { [] }
  public static func status(of machine: M, on disk: M.Store) -> String? { nil }
}

/// Something that whoever runs the system may ask of a machine.
public struct BenchRequest<M: Machine>: Equatable, Sendable {
  public let machine: MachineID
  public let operation: M.Operation
  /// What it costs; nil where it is free.
  public let budget: Budget?

  public init(_ operation: M.Operation, at machine: MachineID, costs budget: Budget? = nil) {
    self.machine = machine
    self.operation = operation
    self.budget = budget
  }
}

/// When an armed timer may fire in a search, which knows no time.
public enum TimerAllowance: Equatable, Sendable {
  /// It would change nothing that anybody looks at.
  case never
  /// Once nothing is on its way or being written that would change something: it was long against all of that.
  case whenQuiet
  /// At any time, at the cost of a budget; a free one has to become a no-op, or the search never ends.
  case anyTime(costs: Budget?)
}

/// How many faults of each kind a configuration claims to survive; nil is any number.
public struct FaultTolerance: Equatable, Sendable {
  public var unsyncedCrashes: Int?
  public var wipes: Int?

  public init(unsyncedCrashes: Int?, wipes: Int?) {
    self.unsyncedCrashes = unsyncedCrashes
    self.wipes = wipes
  }
}
