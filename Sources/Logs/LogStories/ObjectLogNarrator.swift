import LogContract
import MachineContract
import ObjectLog
import Primitives
import Text

/// Tells how an entry is stored in an object first, and gets its position afterwards.
struct ObjectLogNarrator: LogNarrator {
  typealias M = ObjectMachine
  typealias Step = ReplicaStep<M>

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .broker: .uses
    case .objectStore: .stores
    case .service: .orders
    }
  }

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .broker(let broker):
      let (gathered, stored) = (broker.gathered.entries.count, broker.uploads.count(where: \.isStored))
      let details = [
        gathered > 0 ? "gathers \(gathered)" : nil,
        broker.uploads.count > stored ? "puts \(counted(broker.uploads.count - stored, "object"))" : nil,
        stored > 0 ? "\(stored) to commit" : nil,
        broker.isCompacting ? "compacts" : broker.reads.isEmpty ? nil : "reads",
      ].compactMap { $0 }
      return ReplicaState("broker", details.isEmpty ? ["idle"] : Array(details.prefix(3)))
    case .objectStore(let store): return ReplicaState("object store", [counted(store.objects.keys.count, "object")])
    case .service(let service):
      let log = service.catalog.log
      let details = [counted(log.pointers.count, "pointer")] + (log.first > 0 ? ["\(log.first) trimmed"] : [])
      return ReplicaState("metadata service", details, isOrderer: true)
    }
  }

  func timeout(_ timer: ObjectTimer, of machine: M) -> String? { timer == .collect ? "orphan timeout" : nil }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .client(let message): label(ofClient: message)
    case .put(_, let batch): MessageLabel(.data, "put object \(words(for: batch))")
    case .stored: MessageLabel(.data, "object stored")
    case .get: MessageLabel(.data, "get object")
    case .object(_, let batch): MessageLabel(.data, batch.map { "object \(words(for: $0))" } ?? "object is gone")
    case .delete(let keys): MessageLabel(.control, "delete \(counted(keys.count, "object"))")
    case .list: MessageLabel(.control, "list objects")
    case .listed(let keys): MessageLabel(.control, "has \(counted(keys.count, "object"))")
    case .commit: MessageLabel(.data, "commit object")
    case .committed(_, let positions, _):
      MessageLabel(.data, positions.compactMap { $0 }.max().map { "committed at \($0 + 1)" } ?? "out of sequence")
    case .condemned: MessageLabel(.control, "refused: condemned")
    case .find(_, let position): MessageLabel(.data, "pointers from \(position + 1)?")
    case .found(_, let range): MessageLabel(.data, counted(range.pointers.count, "pointer"))
    case .condemn: MessageLabel(.control, "which are garbage?")
    case .verdict(let garbage, let uncommitted):
      MessageLabel(
        .control, "\(garbage.count) to delete" + (uncommitted.isEmpty ? "" : ", \(uncommitted.count) to commit"))
    case .swap(let old, _): MessageLabel(.control, "swap \(counted(old.pointers.count, "pointer"))")
    case .trim(let end): MessageLabel(.control, "trim up to \(end)")
    case .released(let keys, _): MessageLabel(.control, "\(counted(keys.count, "object")) released")
    }
  }

  func events(in step: Step) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.broker(let old), .broker(let new)): events(in: step, from: old, to: new)
    case (.service(let old), .service(let new)): events(in: step, from: old.catalog, to: new.catalog)
    case (.objectStore(let old), _): events(in: step, holding: old.objects)
    case (.broker, _), (.service, _): []
    }
  }

  func words(for batch: Batch) -> String { list(entries: batch.entries.map(\.payload)) }

  // MARK: The object store

  private func events(in step: Step, holding objects: KeyMap<Batch>) -> [LogEvent] {
    let own = name(step.id)
    if case .objectStore(let crashed)? = step.crashed {
      return zip(crashed.objects.keys, crashed.objects.values).filter { objects[$0.0] == nil }.map {
        step.event(.truncation, "\(own) has lost the object with \(words(for: $0.1)), which it had not yet confirmed.")
      }
    }
    if case .persisted(.object(_, let batch?)) = step.input {
      return [
        step.event(
          .append, "\(own) has the object with \(words(for: batch)) on disk, so a crash of the broker cannot lose it.")
      ]
    }
    if case .message(.put(let key, let batch), let sender) = step.input, let old = objects[key], old != batch {
      let sentence = "\(own) overwrites the object with \(words(for: old)), because \(name(sender)) uses a key twice."
      return [step.event(.truncation, sentence, isUnsafe: true)]
    }
    guard case .message(.delete(let keys), let sender) = step.input else { return [] }
    let batches = keys.compactMap { objects[$0] }
    guard !batches.isEmpty else { return [] }
    let deleted = batches.count == 1 ? "the object" : "\(batches.count) objects"
    let entries = list(entries: batches.flatMap(\.entries).map(\.payload))
    return [step.event(.truncation, "\(own) deletes \(deleted) with \(entries), as \(name(sender)) asks.")]
  }
}
