import LogContract
import LogPictures
import LogViews
import ObjectLog
import Primitives

/// Describes a log on object storage: identical brokers, the object store, and the metadata service.
struct ObjectLogDescriptor: LogDescriptor {
  typealias M = ObjectMachine

  /// The time allowed for recovery after a crash: none, because this log has no elections.
  static let settlingTime = SimDuration.zero

  private let group: ObjectGroup

  init(_ configuration: ObjectConfiguration, first: MachineID) {
    group = ObjectGroup(configuration, first: first, runsItself: true)
  }

  func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  static func payloads(in machine: M) -> [Erased] {
    if case .objectStore(let store) = machine { payloads(on: .objects(store.objects)) } else { [] }
  }

  static func payloads(on disk: M.Store) -> [Erased] {
    if case .objects(let objects) = disk { objects.values.flatMap { $0.entries.map(\.payload) } } else { [] }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    ObjectPicture(group, of: cluster, word: word).picture()
  }

  static func status(of machine: M, on disk: M.Store) -> String? {
    switch machine {
    case .broker(let broker):
      let facts = broker.facts { _ in "·" }
      return facts.isEmpty ? "idle" : facts.joined(separator: ", ")
    case .objectStore(let store): return "objects \(store.objects.keys.count)"
    case .service(let service): return "committed \(service.catalog.log.end)"
    }
  }
}
