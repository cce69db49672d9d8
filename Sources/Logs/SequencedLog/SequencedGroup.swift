public import Primitives

/// The machines of the log: storage servers, two sequencers, app servers and the layout store. Constant over a run.
///
/// The group is a class so that its machines share one instance: machines are copied at every step of a search.
public final class SequencedGroup: Equatable, Sendable {
  public let rules: SequencedConfiguration
  /// The id of the first storage server. Machine indices in the group (`place`, and `ServerSet` bits) count from it.
  public let first: MachineID
  public let appServerCount: Int
  /// Whether app servers retry requests and replace silent machines on their own timers, as in a graph. If false, a
  /// simulated operator requests reconfigurations, and the only timer is the one that fills unwritten positions.
  public let runsItself: Bool

  public init(_ rules: SequencedConfiguration, first: MachineID = MachineID(0), appServers: Int, runsItself: Bool) {
    precondition(rules.impossibility == nil && appServers >= 1, "a log that can work, and somebody who writes to it")
    (self.rules, self.first, appServerCount, self.runsItself) = (rules, first, appServers, runsItself)
  }

  public static func == (left: SequencedGroup, right: SequencedGroup) -> Bool {
    left === right
      || left.rules == right.rules && left.first == right.first && left.appServerCount == right.appServerCount
        && left.runsItself == right.runsItself
  }

  public var servers: Range<Int> { 0..<rules.storageServers }
  public var sequencers: [MachineID] { (0..<2).map { machine(servers.count + $0) } }
  public var appServers: [MachineID] { (0..<appServerCount).map { machine(servers.count + 2 + $0) } }
  public var layoutStore: MachineID { machine(servers.count + 2 + appServerCount) }

  public func machine(_ place: Int) -> MachineID { MachineID(first.index + place) }
  public func place(of machine: MachineID) -> Int { machine.index - first.index }

  /// The sequencer that serves an epoch. The two sequencers alternate, as the previous one is likelier to have failed.
  public func sequencer(of epoch: Int) -> MachineID { machine(servers.count + (epoch - 1) % 2) }

  /// A machine's short name: `S1` (storage server), `Q2` (sequencer), `A1` (app server) or `L` (layout store).
  public func name(of machine: MachineID) -> String {
    let beyond = place(of: machine) - servers.count
    if beyond < 0 { return "S\(place(of: machine) + 1)" }
    if beyond < 2 { return "Q\(beyond + 1)" }
    return machine == layoutStore ? "L" : "A\(beyond - 1)"
  }

  /// Formats a configuration as `e2: Q2 from 2 on S1 S3`: epoch, sequencer, first position (from 1), storage servers.
  public func words(for layout: Layout) -> String {
    let members = layout.members.map { name(of: machine($0.server)) }.joined(separator: " ")
    return "e\(layout.epoch): \(name(of: sequencer(of: layout.epoch))) from \(layout.start + 1) on \(members)"
  }
}
