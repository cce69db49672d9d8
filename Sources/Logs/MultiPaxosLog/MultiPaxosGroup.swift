public import Primitives
import Quorums

/// Which machine plays which role of a timeline, and by which rules. Constant over a run.
///
/// Safekeepers come first, so that their positions in a `ServerSet` are their numbers where a group begins at machine
/// 0; then computes, pageservers, and the storage controller.
public struct MultiPaxosGroup: Equatable, Sendable {
  public let first: MachineID
  public let rules: MultiPaxosConfiguration
  /// Safekeepers that the first configuration does not hold.
  public let spares: Int
  /// Places in which the control plane can start a compute.
  public let computes: Int

  public init(at first: MachineID, _ rules: MultiPaxosConfiguration, spares: Int = 0, computes: Int = 1) {
    precondition(computes >= 1 && spares >= 0 && rules.acceptors + spares <= 16, "a timeline has a compute")
    self.first = first
    self.rules = rules
    self.spares = spares
    self.computes = computes
  }

  /// Members and spares.
  public var safekeeperCount: Int { rules.acceptors + spares }
  public var machineCount: Int { safekeeperCount + computes + rules.learners + 1 }

  public func safekeeper(_ position: Int) -> MachineID { MachineID(first.index + position) }
  public func compute(_ slot: Int) -> MachineID { MachineID(first.index + safekeeperCount + slot) }
  public func pageserver(_ number: Int) -> MachineID {
    MachineID(first.index + safekeeperCount + computes + number)
  }
  public var storageController: MachineID { MachineID(first.index + machineCount - 1) }

  /// The machines that take appends and reads of clients.
  public var fronts: [MachineID] { (0..<computes).map(compute) }

  /// The position of a safekeeper; nil for every other machine.
  public func position(of machine: MachineID) -> Int? {
    let position = machine.index - first.index
    return (0..<safekeeperCount).contains(position) ? position : nil
  }

  var pageservers: [MachineID] { (0..<rules.learners).map(pageserver) }

  func isPageserver(_ machine: MachineID) -> Bool { pageservers.contains(machine) }

  /// What the timeline begins with: the first `acceptors` safekeepers.
  public var firstMembership: MultiPaxosMembership {
    MultiPaxosMembership(generation: 1, members: ServerSet(first: rules.acceptors))
  }
}
