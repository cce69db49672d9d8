import LogContract
import LogPictures
import LogViews
import Primitives
import VirtualLog

/// Describes a Delos-style virtual log: app servers, LogServers, the MetaStore, and any other machines that store its
/// segments (loglets).
struct VirtualLogDescriptor: LogDescriptor {
  typealias M = VirtualLogMachine

  /// The time allowed for recovery; an unresponsive loglet (log segment) is replaced after half a second. A protocol
  /// that hosts the loglets adds its own time.
  static let settlingTime = SimDuration.seconds(2)

  private let group: VirtualLogGroup

  /// Creates the log's machines: one app server per LogServer in converged placement, otherwise two app servers.
  init(_ configuration: VirtualLogConfiguration, first: MachineID) {
    let clients =
      switch configuration.placement {
      case .converged: configuration.logServers
      case .disaggregated: 2
      }
    group = VirtualLogGroup(configuration, clients: clients, first: first, host: configuration.loglet.host)
  }

  func machines() -> [(machine: M, store: M.Store)] { group.machines() }

  static func payloads(in machine: M) -> [Erased] {
    switch machine {
    case .appServer, .logServer: machine.logServer?.memory.payloads ?? []
    case .replica(let replica): replica.payloads.compactMap(payload(of:))
    // Every payload in these two stores is also on their disks, so `payloads(on:)` already reports it.
    case .metaStore, .backupStore: []
    }
  }

  static func payloads(on disk: M.Store) -> [Erased] {
    switch disk {
    case .logServer(let store), .backupStore(let store): store.payloads
    case .replica(let store): store.payloads.compactMap(payload(of:))
    case .none, .metaStore: []
    }
  }

  private static func payload(of record: Erased) -> Erased? { record[as: LogletRecord.self].entry?.payload }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    let view = VirtualLogView(cluster: cluster, group: group)
    // A segment hosted in another protocol's log reports no commits, so compute its committed end from its entries.
    let shared = view.chain.segments.last { $0.loglet.home == .sharedLog }.map { segment in
      segment.stop ?? segment.start + UInt64(view.shared(segment.loglet).entries.count)
    }
    return VirtualLogPicture(group, of: cluster, word: word).picture(committed: max(committed.last, shared ?? 0))
  }

  static func status(of machine: M, on disk: M.Store) -> String? { machine.words(disk) }
}

extension LogServerStore {
  fileprivate var payloads: [Payload] { copies.flatMap { $0.entries.compactMap { $0?.payload } } }
}

// MARK: - Status

extension VirtualLogMachine {
  fileprivate func words(_ disk: VirtualLogStore) -> String {
    switch self {
    case .appServer(let server):
      var parts = ["chain \(server.chain.version), applied \(server.learner.end)"]
      if server.change != nil { parts.append("changes the chain") }
      if let logServer = server.logServer { parts.append(logServer.words(disk)) }
      return parts.joined(separator: "; ")
    case .logServer(let server): return server.words(disk)
    case .replica(let replica):
      guard case .replica(let disk) = disk else { preconditionFailure("a machine with another's disk") }
      return replica.status(on: disk) ?? ""
    case .backupStore(let store):
      let segments = store.memory.copies.map { "loglet \($0.id.version) up to \($0.start + $0.tail)" }
      return segments.isEmpty ? "stores nothing" : segments.joined(separator: "; ")
    case .metaStore(let store):
      let segments = store.chain.segments.map { segment in
        "loglet \(segment.loglet.id.version) from \(segment.start + 1)"
          + (segment.stop.map { " to \($0)" } ?? "") + " on \(segment.loglet.servers.numbers)"
      }
      return "chain \(store.chain.version): " + segments.joined(separator: "; ")
    }
  }
}

extension LogServer {
  fileprivate func words(_ disk: VirtualLogStore) -> String {
    guard !memory.copies.isEmpty else { return "stores nothing" }
    return memory.copies.map { copy in
      let stored: UInt64 = if case .logServer(let disk) = disk { disk[copy.id]?.tail ?? 0 } else { copy.tail }
      let stripe = copy.id.stripe.map { "stripe \($0.number + 1) of " } ?? ""
      return "\(ordered.contains { $0.id == copy.id } ? "orders" : "stores") \(stripe)loglet \(copy.id.version) "
        + "committed \(knownTail(of: copy.id)) last \(copy.tail)" + durable(stored, of: copy.tail)
        + (copy.isSealed ? " sealed" : "")
    }.joined(separator: "; ")
  }
}
