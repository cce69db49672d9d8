import LogContract
import LogPictures
import LogViews
import Primitives
import SequencedLog

/// Describes a Corfu-style log: storage servers, two sequencers, a configuration (layout) store and two app servers.
struct SequencedLogDescriptor: LogDescriptor {
  typealias M = SequencedMachine

  /// The time allowed for recovery: none, as this log has no background activity. Every timer serves a pending request.
  static let settlingTime = SimDuration.zero

  private let group: SequencedGroup

  init(_ configuration: SequencedConfiguration, first: MachineID) {
    group = SequencedGroup(configuration, first: first, appServers: 2, runsItself: true)
  }

  func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  static func payloads(in machine: M) -> [Erased] {
    if case .storage(let server) = machine { payloads(on: .storage(server.disk)) } else { [] }
  }

  static func payloads(on disk: M.Store) -> [Erased] {
    if case .storage(let disk) = disk { disk.log.cells.compactMap { $0.content?.payload } } else { [] }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    SequencedPicture(group, of: cluster, word: word).picture()
  }

  static func status(of machine: M, on disk: M.Store) -> String? {
    switch machine {
    case .storage(let server): server.disk.words
    case .sequencer(let sequencer): sequencer.words
    case .appServer(let server): server.facts { _ in "an entry" }.joined(separator: ", ")
    case .layoutStore(let store): store.group.words(for: store.layout)
    }
  }
}
