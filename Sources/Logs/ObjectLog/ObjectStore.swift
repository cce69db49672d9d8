import MachineContract
import Primitives

/// An S3-like store that puts, gets, lists and deletes whole objects, and never loses one. It knows nothing of the log.
public struct ObjectStore: Equatable, Sendable {
  /// The objects in memory, including those not yet durable.
  public internal(set) var objects: KeyMap<Batch>

  mutating func onMessage(
    _ message: ObjectMessage, from sender: MachineID, into out: inout Outbox<ObjectMachine>
  ) {
    switch message {
    case .put(let key, let batch):
      set(key, to: batch, into: &out)
      out.send(.stored(key), to: sender)
    case .get(let key): out.send(.object(key, objects[key]), to: sender)
    case .delete(let keys): for key in keys { set(key, to: nil, into: &out) }
    case .list: out.send(.listed(objects.keys), to: sender)
    case .client, .stored, .object, .listed, .commit, .committed, .condemned, .find, .found, .condemn, .verdict, .swap,
      .trim, .released:
      break
    }
  }

  private mutating func set(_ key: ObjectKey, to batch: Batch?, into out: inout Outbox<ObjectMachine>) {
    guard objects[key] != batch else { return }
    objects[key] = batch
    out.persist(.object(key, batch))
  }
}
