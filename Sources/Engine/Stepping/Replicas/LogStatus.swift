public import LabEngine
public import LogPictures
public import LogStories
public import Primitives
public import ProgressGraph
public import Tracing

/// A replicated log at a moment.
public struct LogStatus: Equatable, Sendable {
  /// The channel or node whose log it is; nil for that of the durable-execution engine.
  public var place: Edge.End?
  /// `orders`, `pay/journal`: how faults name it.
  public var name: String
  /// The protocol that runs, as files name it.
  public var runs: String
  /// In `LabMoment.logs`.
  public var position = 0
  public var picture: LogPicture { details.picture.value }
  /// One step earlier; nil at the first step.
  public var before: LogPicture? { details.before.value }
  /// How far each consumer of a topic has come.
  public var consumers: [String] { details.consumers.value }
  public var machines: [Machine] { details.machines.value }
  /// The latest ones, the oldest first.
  public var messages: [ReplicaMessage] { details.messages.value }
  /// Nil for the ideal log.
  public var anatomy: LogAnatomy? {
    LogProtocol(rawValue: runs).flatMap { LogAnatomy($0, parts: machines.map(\.part)) }
  }
  /// True while its machines talk or write.
  public var isReplicating = false
  let details: Details

  public struct Machine: Equatable, Sendable {
    public let id: MachineID
    public let name: String
    public let health: PlaceStatus.Health
    /// How a fault names it; nil for what never fails.
    public let target: FaultTarget?
    public var part = LogPart.ordersAndStores
    /// Nil in an ideal log.
    public var state: ReplicaState?
    /// True if some of its messages are lost to a partition.
    public var isCutOff = false
    /// True if it reaches no other machine.
    public var isIsolated = false
    public var isolation: Intervention?
    /// The earliest first.
    public var timeouts: [Timeout] = []
    /// Empty unless the log runs alone.
    public var requests: [Request] = []

    public var isOrderer: Bool { health != .crashed && state?.isOrderer == true }
  }

  /// A running timer that detects a failure.
  public struct Timeout: Equatable, Sendable {
    public let name: String
    public let dueIn: SimDuration
    public let forcing: Intervention
  }

  /// What a client or an operator can ask of a machine.
  public struct Request: Equatable, Sendable {
    public let words: String
    public let isAppend: Bool
    public let asking: Intervention
  }

  struct Details: Equatable, Sendable {
    var picture: OnDemand<LogPicture>
    var before = OnDemand<LogPicture?>(known: nil)
    var consumers = OnDemand<[String]>(known: [])
    var machines = OnDemand<[Machine]>(known: [])
    var messages = OnDemand<[ReplicaMessage]>(known: [])
  }
}

/// A message to or from a machine of a log.
public struct ReplicaMessage: Equatable, Sendable {
  /// Nil for the broker or node that uses the log. Likewise `to`.
  public let from: MachineID?
  public let to: MachineID?
  public let label: MessageLabel
  public let journey: Journey
  /// How interventions name it; nil once it has arrived or is lost.
  public let code: String?
}
