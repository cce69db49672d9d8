public import Primitives

/// A decision of a log protocol, as one sentence with its reason.
public struct LogEvent: Equatable, Sendable {
  public enum Kind: String, CaseIterable, Sendable {
    /// A machine takes an entry from a client, and gives it a position.
    case append
    case commit
    case read
    /// A machine concludes that another has failed, and starts to replace it.
    case suspicion
    case vote
    /// A machine starts or stops ordering entries.
    case leadership
    /// A machine promises to refuse a former writer, or does refuse it: a fence, a seal, a newer ballot.
    case fence
    /// A step in finding the end of the former log, or in copying it.
    case recovery
    /// Another ISR, ensemble, layout or set of members.
    case membership
    /// A ledger or a loglet begins or ends.
    case segment
    case holeFill
    /// Stored entries are deleted, or are missing after a restart.
    case truncation
    /// What a driver tells: no narrator makes these.
    case acknowledgement, fault, restart, violation
  }

  public let kind: Kind
  public let machine: MachineID
  public let sentence: String
  /// True if the protocol does this only because a rule is weakened, or if it gives up data as a last resort.
  public let isUnsafe: Bool

  public init(_ kind: Kind, at machine: MachineID, _ sentence: String, isUnsafe: Bool = false) {
    (self.kind, self.machine, self.isUnsafe) = (kind, machine, isUnsafe)
    let first = sentence.prefix { $0 != " " }
    // A name such as `w1` keeps its case.
    let opening =
      Self.articled[first]
      ?? (first.contains(where: \.isNumber) ? "\(first)" : first.prefix(1).uppercased() + first.dropFirst())
    self.sentence = opening + sentence.dropFirst(first.count)
  }

  /// Machines that are named after their role.
  private static let articled: [Substring: String] = [
    "controller": "The controller", "store": "The metadata store", "meta": "The MetaStore",
    "pageserver": "The pageserver",
  ]

  public func names(_ entry: String) -> Bool {
    ["[\(entry)]", "[\(entry),", ", \(entry)]", ", \(entry),"].contains { sentence.contains($0) }
  }
}

/// What a machine is for. The lab groups machines by it, in this order.
public enum LogPart: CaseIterable, Sendable {
  /// It neither orders nor stores: a client that writes the copies itself, a reader, a repair job.
  case uses
  case orders, ordersAndStores, stores, keepsMetadata

  public var words: String {
    switch self {
    case .uses: "uses the log"
    case .orders: "orders"
    case .ordersAndStores: "replicas"
    case .stores: "stores"
    case .keepsMetadata: "keeps metadata"
    }
  }
}

/// A machine at one moment, for a box that is about 16 columns wide.
public struct ReplicaState: Equatable, Sendable {
  /// One or two words: `leader`, `bookie`.
  public let role: String
  /// Short phrases, the most important first: `term 3`, `fenced`.
  public let details: [String]
  /// The term, ballot, epoch, ledger or loglet that it is in.
  public let epoch: UInt64?
  /// True while it believes that it orders the entries.
  public var isOrderer: Bool
  /// True in the log of another protocol that holds loglets.
  public internal(set) var isHost = false
  init(_ role: String, _ details: [String] = [], epoch: UInt64? = nil, isOrderer: Bool = false) {
    (self.role, self.details, self.epoch, self.isOrderer) = (role, details, epoch, isOrderer)
  }
}

/// What an arrow between two machines says.
public struct MessageLabel: Equatable, Sendable {
  public enum Plane: Sendable {
    /// It carries, requests or confirms entries.
    case data
    /// It decides who orders and who stores.
    case control
    /// It would be sent in an idle log too, and says nothing new.
    case routine
  }

  public let plane: Plane
  public let text: String

  public init(_ plane: Plane, _ text: String) { (self.plane, self.text) = (plane, text) }
}
