import MachineContract
import Primitives

/// One piece of work, whatever its attempts' triggers are.
struct WorkKey: Equatable, Fingerprintable, Sendable {
  var root: UInt64
  var path: UInt64
  var node: NodeID
  var handler: HandlerID

  /// Only for lookups. The path is a fingerprint already.
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(root ^ path ^ UInt64(handler.raw) << 48)
  }
}

extension WorkKey {
  /// No graph has so many nodes.
  static var none: WorkKey { WorkKey(root: 0, path: 0, node: NodeID(raw: .max), handler: HandlerID(raw: .max)) }

  init(_ unit: WorkUnit) { self.init(root: unit.root, path: unit.path, node: unit.node, handler: unit.handler) }
}

/// The id of a trigger, signal or message at a node or channel.
struct LocalKey<Place: Equatable & Fingerprintable & Sendable>: Equatable, Fingerprintable, Sendable {
  var place: Place
  var id: UInt64

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(place)
    fingerprinter.feed(id)
  }

  func fingerprint(with work: Int) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(self)
    fingerprinter.feed(work)
    return fingerprinter.value
  }
}
