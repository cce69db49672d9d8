import ClusterModel
import LogContract
public import LogPictures
public import LogViews
public import Primitives
public import SequencedLog

/// The test harness for the sequenced log, a Corfu-style protocol. Every client is an app server.
///
/// The test does not model time, so a simulated operator requests each reconfiguration, and names the storage server to
/// drop and the one to add.
public struct SequencedBench: BenchedLog {
  public typealias M = SequencedMachine

  public static let title = "After Corfu: a sequencer hands out positions, clients write to the storage servers"

  public let group: SequencedGroup
  public var configuration: SequencedConfiguration { group.rules }

  /// Sets up the log under test. `spares` (spare servers) is ignored: only a server that was dropped earlier can join.
  public init(_ configuration: SequencedConfiguration, clients: Int, spares: Int = 0) {
    group = SequencedGroup(configuration, appServers: max(1, clients), runsItself: false)
  }

  private init(_ group: SequencedGroup) { self.group = group }

  public static func inTime(_ configuration: SequencedConfiguration, clients: Int) -> Self {
    Self(SequencedGroup(configuration, appServers: max(1, clients), runsItself: true))
  }

  public func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  public func laws() -> SequencedLaws { SequencedLaws(group) }

  /// The number of storage servers that a search may treat as symmetric: all with quorum writes, 1 in an ordered chain.
  public var interchangeable: Int { configuration.isChain ? 1 : configuration.storageServers }

  public func isPeer(_ machine: MachineID) -> Bool { group.servers.contains(machine.index) }

  public func orderer(in cluster: ClusterView<M>) -> MachineID? {
    group.sequencer(of: SequencedView(group, cluster).layout.epoch)
  }

  public func isAnswer(_ message: M.Message) -> Bool {
    switch message {
    case .position, .tail, .over, .idle, .answer, .layout: true
    case .client, .next, .askTail, .request, .copy, .getLayout, .putLayout, .join: false
    }
  }

  public func appendTargets(in cluster: ClusterView<M>) -> [MachineID] {
    group.appServers.filter { cluster[$0].isRunning }
  }

  public func requests(in cluster: ClusterView<M>) -> [BenchRequest<M>] {
    let trims = trims(in: cluster)
    return appendTargets(in: cluster).flatMap { machine -> [BenchRequest<M>] in
      guard case .appServer(let server) = cluster[machine].machine, !server.isReconfiguring else { return [] }
      return (changes(of: server.layout) + trims).map { BenchRequest($0, at: machine, costs: .reconfigurations) }
    }
  }

  /// The possible reconfigurations. A replication chain may drop one member if enough remain, or add one non-member.
  private func changes(of layout: Layout) -> [M.Operation] {
    let plain = M.Operation.reconfigure(suspecting: nil, adding: nil)
    guard configuration.isChain else { return [plain] }
    let outside = group.servers.filter { layout.member($0) == nil }
    let canShrink = layout.members.count > 1 && configuration.storageServers > configuration.minCopies
    return [plain] + (canShrink ? layout.members.map { .reconfigure(suspecting: $0.server, adding: nil) } : [])
      + outside.map { .reconfigure(suspecting: nil, adding: $0) }
  }

  /// The possible requests to trim the log. Only decided positions may be trimmed, and none while a member's disk is
  /// lost: that disk may have held fewer entries than the others, and have been copied to a joining server.
  private func trims(in cluster: ClusterView<M>) -> [M.Operation] {
    guard configuration.trim else { return [] }
    let view = SequencedView(group, cluster)
    guard !view.layout.members.contains(where: view.isLost), view.decidedEnd > view.trimmed else { return [] }
    return [.trim(below: view.trimmed + 1)]
  }

  /// When a search may fire a timer. An unwritten position may be filled at any moment, but two fills could outbid each
  /// other forever, so each Paxos round after an app server's first is charged to the budget of elections.
  public func allowance(for timer: M.Timer, of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance {
    guard timer == .hole, case .appServer(let server) = cluster[machine].machine else { return .never }
    return .anyTime(costs: server.round == 0 ? nil : .elections)
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    if configuration.trim { laws().feedRead(of: slot, into: &view) }
    guard slot.status == .up, case .appServer(let server) = slot.machine else { return }
    view.feed(numbers: server.isReconfiguring ? 1 : 0, min(server.round, 1), then: server.layout)
  }

  public var tolerance: FaultTolerance {
    FaultTolerance(
      unsyncedCrashes: configuration.fsync ? nil : 0,
      wipes: configuration.isChain ? configuration.minCopies - 1 : configuration.storageServers - configuration.majority
    )
  }

  public func name(of machine: MachineID) -> String { group.name(of: machine) }

  public func picture(of cluster: ClusterView<M>, _ laws: SequencedLaws) -> LogPicture {
    SequencedPicture(group, of: cluster) { "\($0)" }.picture()
  }
}
