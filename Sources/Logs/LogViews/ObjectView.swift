import ClusterModel
public import LogContract
public import ObjectLog
import Primitives

/// A global view of a log on object storage, across all its machines.
public struct ObjectView {
  /// The log index that the metadata service guarantees: the one on disk or, without `service_sync`, the one in memory.
  public let catalog: Catalog
  /// The durable objects in the store.
  public let objects: KeyMap<Batch>

  public init(_ group: ObjectGroup, _ cluster: ClusterView<ObjectMachine>) {
    let service = cluster[group.service]
    guard case .objects(let objects) = cluster[group.objectStore].store, case .catalog(var catalog) = service.store
    else {
      preconditionFailure("behind the brokers stand the store and the service")
    }
    if !group.rules.serviceSync, service.status == .up, case .service(let running) = service.machine {
      catalog = running.catalog
    }
    (self.catalog, self.objects) = (catalog, objects)
  }

  /// The payload at a log position; nil if the position has no pointer, or its object is missing or holds other data.
  public func payload(at position: Int) -> Payload? {
    guard let pointer = catalog.log[position], let payload = objects[pointer.key]?.entry(at: pointer)?.payload else {
      return nil
    }
    return payload.fingerprint == pointer.checksum ? payload : nil
  }

  /// The first log position whose entry cannot be read, because its object is missing or holds other data.
  public var firstUnreadable: Int? { (catalog.log.first..<catalog.log.end).first { payload(at: $0) == nil } }
}
