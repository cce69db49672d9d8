public import Primitives
import Quorums

/// Who is who: bookies, then brokers, then the metadata store, then auto-recovery where it is asked for, with the rules
/// they follow. Constant over a run.
///
/// A class, so that the machines of a group share one: they are copied at every step of a search.
public final class BookKeeperGroup: Equatable, Sendable {
  public let configuration: BookKeeperConfiguration
  /// The first bookie; a bookie's position counts from here, and is its bit in every `ServerSet`.
  public let first: MachineID
  public let brokers: Int
  /// True: sessions expire, silence is suspected, and a new owner opens a ledger by itself, as under a graph. False:
  /// whoever runs the system asks for each of these (`BookKeeperOperation`), and no timer is armed.
  public let runsItself: Bool

  public init(
    _ configuration: BookKeeperConfiguration, first: MachineID = MachineID(0), brokers: Int, runsItself: Bool
  ) {
    precondition(configuration.impossibility == nil, configuration.impossibility ?? "")
    precondition(brokers >= 1, "somebody writes")
    self.configuration = configuration
    self.first = first
    self.brokers = brokers
    self.runsItself = runsItself
  }

  public static func == (left: BookKeeperGroup, right: BookKeeperGroup) -> Bool {
    left === right
      || left.configuration == right.configuration && left.first == right.first && left.brokers == right.brokers
        && left.runsItself == right.runsItself
  }

  public func bookie(_ position: Int) -> MachineID { MachineID(first.index + position) }
  public func broker(_ position: Int) -> MachineID { MachineID(first.index + configuration.bookies + position) }
  public var metadataStore: MachineID { broker(brokers) }
  public var autoRecovery: MachineID? { configuration.autoRecovery ? MachineID(metadataStore.index + 1) : nil }
  public var machineCount: Int { configuration.bookies + brokers + (configuration.autoRecovery ? 2 : 1) }

  /// Where clients append and read.
  public var fronts: [MachineID] { (0..<brokers).map { broker($0) } }

  /// Nil for anybody who is no bookie.
  public func position(ofBookie machine: MachineID) -> Int? {
    let position = machine.index - first.index
    return (0..<configuration.bookies).contains(position) ? position : nil
  }

  public func isBroker(_ machine: MachineID) -> Bool {
    (0..<brokers).contains(machine.index - first.index - configuration.bookies)
  }

  var allBookies: ServerSet { ServerSet(first: configuration.bookies) }

  /// The first bookies: the ensemble of the first ledger.
  var firstEnsemble: Ensemble { ensemble(Array(0..<configuration.ensemble)) }

  func ensemble(_ bookies: [Int]) -> Ensemble {
    Ensemble(bookies, isStriped: configuration.ensemble > configuration.writeQuorum)
  }

  func writeSet(of entry: EntryID, in fragment: LedgerFragment) -> ServerSet {
    fragment.ensemble.writeSet(of: entry, writeQuorum: configuration.writeQuorum)
  }
}

/// The position of an entry as observers are told it: ordered as the ledgers are, and greater than 0.
public func observedIndex(_ ledger: LedgerID, _ entry: EntryID) -> UInt64 {
  UInt64(ledger) << 32 | UInt64(entry + 1)
}
