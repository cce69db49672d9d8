import Primitives

/// A node's units of work in order of admission or fork, which is also the order of their serial numbers.
///
/// A client or a durable node may hold its whole load at once. So units are indexed, and boxed: removing one from the
/// middle moves only references.
struct UnitTable: Equatable, Sendable {
  struct Row: Equatable, Sendable, Indexed {
    enum Column: Int, CaseIterable { case identity, awaited }

    let serial: UInt32
    var unit: Boxed<Unit>
    /// Copies of the unit's keys, so that a scan reads no unit.
    var identity: UInt64
    var awaited: UInt64

    func key(_ column: Column) -> UInt64? { column == .identity ? identity : awaited == 0 ? nil : awaited }
  }

  private var rows = IndexedList<Row>()
  private(set) var strandCount = 0

  mutating func append(_ unit: consuming Unit) {
    if unit.strand != nil { strandCount += 1 }
    let (serial, identity, awaited) = (unit.serial, unit.trigger.identity, unit.attempts.awaited)
    rows.append(Row(serial: serial, unit: Boxed(wrappedValue: unit), identity: identity, awaited: awaited))
  }

  mutating func remove(at position: Int) {
    if self[position].strand != nil { strandCount -= 1 }
    rows.remove(at: position)
  }

  /// - Parameter positions: the indices of the units to remove, ascending.
  mutating func remove(at positions: [Int]) {
    for position in positions.reversed() { remove(at: position) }
  }

  /// Changes a unit of work and re-indexes it. Use this for any change to its `identity` or awaited reply id.
  mutating func update(at position: Int, _ change: (inout Unit) -> Void) {
    rows.update(at: position) { row in
      change(&row.unit.wrappedValue)
      row.identity = row.unit.wrappedValue.trigger.identity
      row.awaited = row.unit.wrappedValue.attempts.awaited
    }
  }

  mutating func setAwaited(_ id: UInt64, at position: Int) { update(at: position) { $0.attempts.awaited = id } }

  /// The index of the unit of work with this serial number, by a binary search that consecutive serials narrow down.
  func position(of serial: UInt32) -> Int? {
    guard count > 0 else { return nil }
    if rows[count - 1].serial == serial { return count - 1 }
    var low = Swift.max(0, count - 1 - (Int(rows[count - 1].serial) - Int(serial)))
    var high = Swift.min(count, Int(serial) - Int(rows[0].serial))
    while low < high {
      let middle = (low + high) / 2
      if rows[middle].serial < serial { low = middle + 1 } else { high = middle }
    }
    return low < count && rows[low].serial == serial ? low : nil
  }

  /// The index of the first unit of work, parallel branches included, that has this workflow id and satisfies `fits`.
  func firstIndex(ofRun identity: UInt64, where fits: (Unit) -> Bool = { _ in true }) -> Int? {
    rows.firstIndex(.identity, identity) { fits($0.unit.wrappedValue) }
  }

  /// Serials ascend, `strandCount` counts the strands, and each row has its unit's keys.
  var isConsistent: Bool {
    zip(rows, rows.dropFirst()).allSatisfy { $0.serial < $1.serial } && strandCount == self.count { $0.strand != nil }
      && zip(rows, self).allSatisfy {
        ($0.serial, $0.identity, $0.awaited) == ($1.serial, $1.identity, $1.attempts.awaited)
      }
  }

  func positions(ofRun identity: UInt64) -> [Int] { rows.positions(.identity, identity) }

  func firstIndex(awaiting id: UInt64, from start: Int) -> Int? { rows.firstIndex(.awaited, id, from: start) }
}

extension UnitTable: RandomAccessCollection {
  var startIndex: Int { 0 }
  var endIndex: Int { rows.count }
  var count: Int { rows.count }

  subscript(position: Int) -> Unit {
    @inline(__always) unsafeAddress { rows[position].unit.pointer }
    @inline(__always) _modify { yield &rows[position].unit.wrappedValue }
  }
}

extension UnitTable: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(count)
    for position in indices { self[position].feed(into: &fingerprinter) }
  }
}
