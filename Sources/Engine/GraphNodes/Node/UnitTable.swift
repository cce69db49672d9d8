import MachineContract
import Primitives

/// A unit's slot in its node's `UnitTable`. Slots are reused, so state refers to a unit by its serial instead.
struct UnitHandle: Equatable {
  fileprivate let slot: Int
  /// Tells its unit from a later one in the same slot.
  fileprivate let serial: UInt32
}

/// A node's units of work: a slab with hash indexes, because a client or a durable node may hold its whole load.
///
/// Queries return units in the order of their serials, which is the order of admission or fork.
struct UnitTable: ~Copyable {
  /// Each bucket of an index is a doubly linked ring of rows, sorted by serial. `all` has one bucket.
  private enum Index: Int, CaseIterable { case all, serial, identity, awaited }

  /// Slots; -1 for none. A row is also a bucket, so that the table needs only one buffer.
  private struct Links {
    @Narrow var previous = -1
    @Narrow var next = -1
    @Narrow var firstOfBucket = -1
  }

  private struct Row {
    /// Stale in a free row, and with a serial that no run reaches, so that no handle fits.
    var unit: Unit
    /// By `Index`. In a free row, the `next` of `all` continues the free list.
    var links = InlineArray<4, Links>(repeating: Links())
  }

  private var rows = Table<Row>()
  private var firstFree = -1
  /// One less than the number of buckets, which is the largest power of two that fits into `rows`.
  private var mask = 0
  private(set) var count = 0
  private(set) var strandCount = 0
  /// The units that take a slot of the node. Strands and visits run in that of another unit.
  private(set) var slotCount = 0

  var isEmpty: Bool { count == 0 }

  init() {}

  init(copying other: borrowing UnitTable) {
    if other.isEmpty { return }
    rows = Table(copying: other.rows, spare: 2)
    (firstFree, mask, count, strandCount) = (other.firstFree, other.mask, other.count, other.strandCount)
    slotCount = other.slotCount
  }

  /// Precondition: a change leaves the unit's serial, identity and awaited id alone.
  subscript(unit: UnitHandle) -> Unit {
    @inline(__always) _read { yield rows[slot(of: unit)].unit }
    @inline(__always) _modify { yield &rows[slot(of: unit)].unit }
  }

  @inline(__always)
  private func slot(of unit: UnitHandle) -> Int {
    precondition(rows[unit.slot].unit.serial == unit.serial, "the unit has ended")
    return unit.slot
  }

  @inline(__always)
  private func handle(at slot: Int) -> UnitHandle { UnitHandle(slot: slot, serial: rows[slot].unit.serial) }

  // MARK: Changing

  @discardableResult @inline(__always)
  mutating func insert(_ unit: consuming Unit) -> UnitHandle {
    if firstFree < 0 { firstFree = addRow() }
    let slot = firstFree
    firstFree = self[slot, .all].next
    rows[slot].unit = consume unit
    return enter(slot)
  }

  @inline(never)
  private mutating func addRow() -> Int {
    let work = WorkUnit(node: NodeID(0), handler: HandlerID(0), root: 0, path: 0, trigger: 0)
    return rows.append(Row(unit: Unit(serial: .max, trigger: Arrival(work: work, identity: 0))))
  }

  mutating func remove(_ unit: UnitHandle) {
    if self[unit].isStrand { strandCount -= 1 } else if !self[unit].takesNoSlot { slotCount -= 1 }
    count -= 1
    // After a burst, copies should not pay for its rows. Only an empty table can shrink: handles name slots.
    if isEmpty, mask >= 63 {
      self = UnitTable()
      return
    }
    unlink(unit.slot, .all)
    unlink(unit.slot, .serial)
    unlink(unit.slot, .identity)
    unlink(unit.slot, .awaited)
    rows[unit.slot].unit.serial = .max
    self[unit.slot, .all].next = exchange(&firstFree, with: unit.slot)
  }

  /// Starts the unit afresh for another trigger, under the same serial.
  mutating func restart(_ unit: UnitHandle, for trigger: Arrival) {
    unlink(unit.slot, .identity)
    unlink(unit.slot, .awaited)
    self[unit] = Unit(serial: self[unit].serial, trigger: trigger)
    link(unit.slot, .identity)
  }

  /// - Parameter id: of the request or message that the unit waits for; 0 for none.
  mutating func setAwaited(_ id: UInt64, at unit: UnitHandle) {
    unlink(unit.slot, .awaited)
    self[unit].attempts.awaited = id
    link(unit.slot, .awaited)
  }

  // MARK: Finding

  @inline(__always)
  func handle(of serial: UInt32) -> UnitHandle? { first(.serial, UInt64(serial)) { _ in true } }

  /// Strands have the identity of their run.
  @inline(__always)
  func first(ofRun identity: UInt64, where fits: (Unit) -> Bool = { _ in true }) -> UnitHandle? {
    first(.identity, identity) { fits(self[$0]) }
  }

  func handles(ofRun identity: UInt64) -> [UnitHandle] { handles(.identity, identity) { _ in true } }

  /// `body` must not change the table.
  @inline(__always)
  func visit(awaiting id: UInt64, _ body: (UnitHandle) -> Void) { visit(.awaited, id, body) }

  // These scan all units.

  @inline(__always)
  func first(where fits: (Unit) -> Bool) -> UnitHandle? { first(.all, 0) { fits(self[$0]) } }
  @inline(__always)
  func contains(where fits: (Unit) -> Bool) -> Bool { first(where: fits) != nil }
  func handles(where fits: (Unit) -> Bool = { _ in true }) -> [UnitHandle] { handles(.all, 0) { fits(self[$0]) } }
  var all: [Unit] { handles().map { self[$0] } }

  func isEqual(to other: borrowing UnitTable) -> Bool {
    count == other.count
      && !contains { unit in other.handle(of: unit.serial).map { other[$0] != unit } ?? true }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(count)
    visit(.all, 0) { self[$0].feed(into: &fingerprinter) }
  }

  /// The counts are right, serials ascend, and each index finds what a scan finds.
  var isConsistent: Bool {
    let units = handles()
    guard units.count == count, handles(where: \.isStrand).count == strandCount,
      handles(where: { !$0.isStrand && !$0.takesNoSlot }).count == slotCount,
      zip(units, units.dropFirst()).allSatisfy({ self[$0].serial < self[$1].serial })
    else { return false }
    return Index.allCases.allSatisfy { index in
      Dictionary(grouping: units) { key(of: $0.slot, index) }.allSatisfy { key, expected in
        key.map { handles(index, $0) { _ in true } == expected } ?? true
      }
    }
  }
}

// MARK: - Indexes

extension UnitTable {
  private subscript(slot: Int, index: Index) -> Links {
    @inline(__always) get { rows[slot].links[index.rawValue] }
    @inline(__always) _modify { yield &rows[slot].links[index.rawValue] }
  }

  /// Nil for a unit that is not in this index. Keys are not hashed: nearly all are consecutive or fingerprints.
  @inline(__always)
  private func key(of slot: Int, _ index: Index) -> UInt64? {
    switch index {
    case .all: 0
    case .serial: UInt64(rows[slot].unit.serial)
    case .identity: rows[slot].unit.trigger.identity
    case .awaited: rows[slot].unit.attempts.awaited == 0 ? nil : rows[slot].unit.attempts.awaited
    }
  }

  @inline(__always)
  private func bucket(of key: UInt64) -> Int { Int(truncatingIfNeeded: key) & mask }

  @inline(__always)
  private func first(_ index: Index, _ wanted: UInt64, where fits: (UnitHandle) -> Bool) -> UnitHandle? {
    guard !isEmpty, case let first = self[bucket(of: wanted), index].firstOfBucket, first >= 0 else { return nil }
    var slot = first
    repeat {
      if key(of: slot, index) == wanted, fits(handle(at: slot)) { return handle(at: slot) }
      slot = self[slot, index].next
    } while slot != first
    return nil
  }

  @inline(__always)
  private func visit(_ index: Index, _ key: UInt64, _ body: (UnitHandle) -> Void) {
    _ = first(index, key) {
      body($0)
      return false
    }
  }

  private func handles(_ index: Index, _ key: UInt64, where fits: (UnitHandle) -> Bool) -> [UnitHandle] {
    var found: [UnitHandle] = []
    visit(index, key) { if fits($0) { found.append($0) } }
    return found
  }

  @inline(never)
  private mutating func enter(_ slot: Int) -> UnitHandle {
    if slot > 2 * mask { doubleBuckets() }
    count += 1
    if rows[slot].unit.isStrand { strandCount += 1 } else if !rows[slot].unit.takesNoSlot { slotCount += 1 }
    link(slot, .all)
    linkByKeys(slot)
    return handle(at: slot)
  }

  @inline(never)
  private mutating func doubleBuckets() {
    for bucket in 0...mask {
      self[bucket, .serial].firstOfBucket = -1
      self[bucket, .identity].firstOfBucket = -1
      self[bucket, .awaited].firstOfBucket = -1
    }
    mask = 2 * mask + 1
    var slot = self[0, .all].firstOfBucket
    for _ in 0..<count {
      linkByKeys(slot)
      slot = self[slot, .all].next
    }
  }

  @inline(__always)
  private mutating func linkByKeys(_ slot: Int) {
    link(slot, .serial)
    link(slot, .identity)
    link(slot, .awaited)
  }

  @inline(__always)
  private mutating func link(_ slot: Int, _ index: Index) {
    guard let key = key(of: slot, index) else { return }
    let (bucket, serial) = (bucket(of: key), rows[slot].unit.serial)
    let first = self[bucket, index].firstOfBucket
    guard first >= 0 else {
      self[bucket, index].firstOfBucket = slot
      return connect(slot, slot, index)
    }
    var previous = self[first, index].previous
    if serial < rows[first].unit.serial {
      self[bucket, index].firstOfBucket = slot
    } else {
      while serial < rows[previous].unit.serial { previous = self[previous, index].previous }
    }
    connect(slot, self[previous, index].next, index)
    connect(previous, slot, index)
  }

  @inline(__always)
  private mutating func unlink(_ slot: Int, _ index: Index) {
    guard let key = key(of: slot, index) else { return }
    let (bucket, links) = (bucket(of: key), self[slot, index])
    guard links.next != slot else {
      self[bucket, index].firstOfBucket = -1
      return
    }
    if self[bucket, index].firstOfBucket == slot { self[bucket, index].firstOfBucket = links.next }
    connect(links.previous, links.next, index)
  }

  @inline(__always)
  private mutating func connect(_ earlier: Int, _ later: Int, _ index: Index) {
    self[earlier, index].next = later
    self[later, index].previous = earlier
  }
}
