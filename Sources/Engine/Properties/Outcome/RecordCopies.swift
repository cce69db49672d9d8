import MachineContract
import Primitives
import ProgressGraph

/// The records of one send: repeats, the copies of a topic's queues, and dead letters.
extension Evidence {
  /// In the order in which they were stored, the record itself included.
  func copies(of record: StoredRecord) -> some Sequence<StoredRecord> {
    recordsBySend[SIMD2(record.root, record.path), default: []].lazy.map { [stored = ledger.stored] in stored[$0] }
  }

  /// Nil for a record from outside the design.
  func origin(of record: StoredRecord) -> StoredRecord.Origin? { copies(of: record).first { $0.origin != nil }?.origin }

  func event(of record: StoredRecord) -> NameID? {
    if let origin = origin(of: record) { return graph[origin.step].verb.event }
    guard case .channel(_, let event) = graph.entryPoint(ofRoot: record.root)?.source else { return nil }
    return event
  }

  /// Positions in `WorkLedger.stored`, by root and path.
  func findRecordsBySend() -> [SIMD2<UInt64>: [Int]] {
    Dictionary(grouping: ledger.stored.indices) { SIMD2(ledger.stored[$0].root, ledger.stored[$0].path) }
  }
}
