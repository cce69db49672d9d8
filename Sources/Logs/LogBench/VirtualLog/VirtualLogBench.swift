import ClusterModel
import LogContract
import LogDescriptors
public import LogPictures
public import LogViews
public import Primitives
import Quorums
public import VirtualLog

/// Virtual Consensus on the bench: LogServers first, then app servers of their own, then the MetaStore.
///
/// Clients are app servers. With converged placement the last LogServers are inside them, so those before, which no
/// client talks to, are the ones that can stand for each other; all of them, where each has a client.
public struct VirtualLogBench: BenchedLog {
  public typealias M = VirtualLogMachine

  public static let title = "Virtual Consensus: a chain of loglets, each sealed before the next, ordered by a metastore"

  public let configuration: VirtualLogConfiguration
  public let group: VirtualLogGroup

  /// What a native loglet can be swapped for.
  private var otherHome: Loglet.Home
  /// - Parameter spares: not used: the next loglet is placed on the same LogServers, as any loglet may be.
  public init(_ configuration: VirtualLogConfiguration, clients: Int, spares: Int) {
    self.configuration = configuration
    group = VirtualLogGroup(configuration, clients: clients, host: configuration.loglet.host)
    otherHome = configuration.loglet.home
  }

  /// A striped loglet needs no further machines. Searches leave this swap to `loglet=striped`.
  public static func inTime(_ configuration: VirtualLogConfiguration, clients: Int) -> VirtualLogBench {
    var bench = VirtualLogBench(configuration, clients: clients, spares: 0)
    if configuration.loglet == .native { bench.otherHome = .striped }
    return bench
  }

  public func label(for operation: M.Operation) -> String {
    guard case .move(let home) = operation else { return words(for: operation) }
    return "swap to a \(configuration.kind(of: home).rawValue) loglet"
  }
  public func machines() -> [(machine: M, store: M.Store)] { group.machines() }

  public func laws() -> VirtualLogLaws { VirtualLogLaws(group: group) }

  public func isPeer(_ machine: MachineID) -> Bool { group.logServers.contains(machine) }

  /// The sequencer of the loglet that is appended to.
  public func orderer(in cluster: ClusterView<M>) -> MachineID? {
    VirtualLogView(cluster: cluster, group: group).chain.last.sequencer
  }

  public var interchangeable: Int {
    // The logs of other protocols keep running fingerprints, which know machines by their own names; stripes have an
    // order.
    guard group.replicas.isEmpty, configuration.loglet != .striped else { return 1 }
    switch configuration.placement {
    case .disaggregated: return configuration.logServers
    case .converged:
      let silent = configuration.logServers - group.appServers.filter { group.logServers.contains($0) }.count
      return silent == 0 ? configuration.logServers : silent
    }
  }

  public func isAnswer(_ message: M.Message) -> Bool {
    switch message {
    case .appended, .refused, .stored, .tail, .entries, .trimmed, .repaired, .foreignDisk, .backedUp, .chain: true
    case .client, .shared, .replica, .append, .store, .seal, .tailQuery, .read, .repair, .trim, .backUp, .getChain,
      .setChain:
      false
    }
  }

  // MARK: What the outside does

  public func appendTargets(in cluster: ClusterView<M>) -> [MachineID] {
    group.appServers.filter { cluster[$0].isRunning }
  }

  public func requests(in cluster: ClusterView<M>) -> [BenchRequest<M>] {
    let view = VirtualLogView(cluster: cluster, group: group)
    return appendTargets(in: cluster).flatMap { machine -> [BenchRequest<M>] in
      guard let server = cluster[machine].machine.appServer else { return [] }
      var requests = reconfigurations(by: server, at: machine, view)
      if canLearn(server, view) { requests.append(BenchRequest(.learn, at: machine)) }
      return requests
    }
  }

  /// A new loglet has its price. Where one is on its way already, whoever else makes one is free: at most one of them
  /// gets into the chain, and with it the others are over.
  private func reconfigurations(
    by server: AppServer, at machine: MachineID, _ view: VirtualLogView
  ) -> [BenchRequest<M>] {
    guard server.change == nil else { return [] }
    let budget = server.chain.version == view.chain.version && isEnding(view) ? nil : Budget.reconfigurations
    let changes = [.reconfigure(servers: nil)] + moves(from: server.chain.last.home)
    return changes.map { BenchRequest($0, at: machine, costs: budget) }
  }

  /// Where the loglets are not native, a chain goes from them to native ones and back.
  private func moves(from home: Loglet.Home) -> [M.Operation] {
    let other = home == .logServers ? otherHome : .logServers
    return other == home ? [] : [.move(to: other)]
  }

  private func isEnding(_ view: VirtualLogView) -> Bool {
    view.copies(of: view.chain.last).contains(where: \.isSealed)
      || group.appServers.contains { other in
        view.cluster[other].status == .up
          && view.cluster[other].machine.appServer?.change?.expected == view.chain.version
      }
  }

  /// Whether some LogServer holds what the learner may read next.
  private func canLearn(_ server: AppServer, _ view: VirtualLogView) -> Bool {
    guard let segment = server.chain.segment(holding: server.learner.end) else { return false }
    let (stripe, next) = segment.loglet.place(of: server.learner.end - segment.start)
    let native = segment.loglet.stripe(stripe)
    guard !isReading(server, view.cluster) else { return false }
    if segment.loglet.home == .sharedLog { return false }
    if segment.loglet.home == .backupStore { return view.backup(of: segment.loglet)?[next] != nil }
    return view.servers(of: native).contains { position in
      guard view.cluster[group.logServers[position]].isRunning, !view.isLost(native, at: position),
        view.known(position)[native.id]?[next] != nil
      else { return false }
      let known = view.cluster[group.logServers[position]].machine.logServer?.knownTail(of: native.id) ?? 0
      // How far stripes are known says nothing of what lies between.
      return segment.stop != nil || configuration.readBound == .localTail || native.id.stripe == nil && known > next
    }
  }

  /// Whether entries that the learner asked for are still to come. Their answer may wait for the disk of a LogServer:
  /// without a look at that, a search could ask for ever while one write is pending.
  private func isReading(_ server: AppServer, _ cluster: ClusterView<M>) -> Bool {
    cluster.hasInFlight { learner(of: $0) == server.id }
      || cluster.machineIDs.contains { machine in
        cluster[machine].isHolding(for: server.id) { if case .entries = $0 { true } else { false } }
      }
  }

  /// The sender of a read or the receiver of its reply; nil for any other message.
  func learner(of envelope: Envelope<Replica>) -> MachineID? {
    let message = envelope.message[as: M.Message.self]
    if case .read = message { return envelope.from }
    return if case .entries = message { envelope.to } else { nil }
  }

  /// What is asked again changes nothing while the first answer may still come. Replacing a loglet that does not answer
  /// is among the requests.
  public func allowance(for timer: VirtualLogTimer, of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance
  {
    switch timer {
    case .retry, .resend: .whenQuiet
    case .reconfigure: .never
    case .replica(let timer): allowance(for: timer, in: cluster)
    }
  }

  /// Every LogServer but a majority may lose its disk. A machine of another protocol may not, which its own bench looks
  /// into. Unsynced writes were told to nobody, unless nobody waits for them.
  public var tolerance: FaultTolerance {
    let wipes = group.replicas.isEmpty ? configuration.logServers - configuration.majority : 0
    return FaultTolerance(unsyncedCrashes: configuration.fsync ? nil : 0, wipes: wipes)
  }

  // MARK: For people

  public func name(of machine: MachineID) -> String { group.name(of: machine) }

  public func picture(of cluster: ClusterView<M>, _ laws: VirtualLogLaws) -> LogPicture {
    VirtualLogPicture(group, of: cluster) { "\($0)" }.picture(committed: laws.committedTail(of: cluster))
  }
}
