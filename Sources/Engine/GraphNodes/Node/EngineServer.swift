import MachineContract
import Primitives

/// What a workflow engine keeps beside the journal. It outlives the node's process, and is empty in most runs.
struct EngineServer: Equatable, Sendable {
  static let empty = Boxed(wrappedValue: EngineServer())

  var worker = ProcessState.serving
  /// The starts and signals that wait for the worker, oldest first.
  var starts: [Arrival] = []
  var signals: [Signal] = []
  /// The ids of the runs that it has promised to start.
  var promisedRuns = KeySet()
  /// From a restart until the journal is read: the runs of the crashed worker of which the journal may lack a part.
  var orphans: [Unit] = []
  /// Timers of waits that have fired, and are not yet due at the worker.
  var heldAlarms: [NodeTimer] = []
  /// Open runs that an outage has delayed, and that are going to complete a wait of this node.
  var delayedInputs: [UInt64] = []
  var order = StoredOrder()
}

/// The order in which a server has stored signals and timer firings, by their ids.
struct StoredOrder: Equatable, Sendable {
  fileprivate var positions = RowVersions()
  private var count: UInt64 = 0

  var isEmpty: Bool { count == 0 }

  func contains(_ event: UInt64) -> Bool { position(of: event) > 0 }

  /// False unless it has both.
  func has(_ event: UInt64, before later: UInt64) -> Bool {
    contains(event) && position(of: event) < position(of: later)
  }

  /// An event that is repeated keeps its position.
  mutating func append(_ event: UInt64) {
    guard !contains(event) else { return }
    count += 1
    positions.set(RowVersion(row: event, version: count))
  }

  mutating func insert(_ event: UInt64, atPositionOf cause: UInt64) {
    positions.set(RowVersion(row: event, version: position(of: cause)))
  }

  mutating func remove(_ event: UInt64) { positions.set(RowVersion(row: event, version: 0)) }

  private func position(of event: UInt64) -> UInt64 { positions[event] ?? 0 }
}

extension EngineServer: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(worker.rawValue))
    fingerprinter.feed(starts)
    fingerprinter.feed(signals)
    fingerprinter.feed(promisedRuns)
    fingerprinter.feed(orphans)
    fingerprinter.feed(heldAlarms)
    fingerprinter.feed(delayedInputs)
    fingerprinter.feed(order.positions)
  }
}
