import MachineContract
public import Primitives

/// One arming of a timer. A slot of the machine's table is used again, so the generation tells two armings apart.
public struct TimerID: Hashable, Sendable {
  let slot: Int32
  let generation: UInt32
  public let machine: MachineID
}

/// The armed timers of one machine: a slab, in which the scheduler finds a timer by slot and the machine by value.
///
/// Invariants: no timer appears twice; each row is either in the chain of its bucket or in the free list.
struct TimerTable<M: Machine>: Equatable, Sendable {
  /// A slot, and also a bucket of the hash index, so that a copy of the table is one allocation. -1 ends a chain.
  private struct Row: Sendable {
    /// Stale in a free row.
    var armed: ArmedTimer<M>
    var isUsed = false
    var hash: UInt32 = 0
    var next: Int32
    var firstOfBucket: Int32 = -1

    @inline(__always)
    mutating func fill(with armed: ArmedTimer<M>, hash: UInt32, next: Int32) {
      (self.armed, isUsed, self.hash, self.next) = (armed, true, hash, next)
    }

    @inline(__always)
    mutating func free(next: Int32) { (isUsed, self.next) = (false, next) }
  }

  /// The count is zero or a power of two.
  private var rows: [Row] = []
  private var firstFree: Int32 = -1
  private var count: Int32 = 0

  /// In arming order.
  var all: [ArmedTimer<M>] {
    var all: [ArmedTimer<M>] = []
    all.reserveCapacity(Int(count))
    visit { all.append($0) }
    if count > 1 { all.sort { $0.generation < $1.generation } }
    return all
  }

  /// In slot order, which is no part of the state.
  @inline(__always)
  func visit(_ body: (ArmedTimer<M>) -> Void) {
    for slot in rows.indices where rows[slot].isUsed { body(rows[slot].armed) }
  }

  @inline(__always)
  func contains(_ id: TimerID) -> Bool {
    Int(id.slot) < rows.count && rows[Int(id.slot)].isUsed && rows[Int(id.slot)].armed.generation == id.generation
  }

  subscript(slot: Int32) -> ArmedTimer<M> { @inline(__always) get { rows[Int(slot)].armed } }

  /// False only for a timer that is not armed. It compares no timers, so its callers need not retain the table.
  @inline(__always)
  func mayContain(hash: UInt32) -> Bool {
    guard count > 0 else { return false }
    var slot = rows[Int(hash) & (rows.count &- 1)].firstOfBucket
    while slot >= 0, rows[Int(slot)].hash != hash { slot = rows[Int(slot)].next }
    return slot >= 0
  }

  func slot(of timer: M.Timer) -> Int32? { slot(of: timer, hash: M.hash(of: timer)) }

  @inline(__always)
  func slot(of timer: M.Timer, hash: UInt32) -> Int32? {
    guard count > 0 else { return nil }
    var slot = rows[Int(hash) & (rows.count &- 1)].firstOfBucket
    while slot >= 0, rows[Int(slot)].hash != hash || rows[Int(slot)].armed.timer != timer {
      slot = rows[Int(slot)].next
    }
    return slot < 0 ? nil : slot
  }

  /// Returns the timer's slot. Precondition: the timer is not in the table.
  @inline(__always)
  mutating func insert(_ armed: ArmedTimer<M>, hash: UInt32) -> Int32 {
    if firstFree < 0 { grow(filling: armed) }
    let slot = Int(firstFree)
    firstFree = rows[slot].next
    count += 1
    let next = exchange(&rows[Int(hash) & (rows.count - 1)].firstOfBucket, with: Int32(slot))
    rows[slot].fill(with: armed, hash: hash, next: next)
    return Int32(slot)
  }

  @inline(__always)
  mutating func remove(at slot: Int32) {
    count -= 1
    // After a burst, copies and scans should not pay for its rows. Only an empty table can shrink: ids name slots.
    if count == 0, rows.count > 64 { return shrink() }
    let nextFree = exchange(&firstFree, with: slot)
    let (bucket, next) = (Int(rows[Int(slot)].hash) & (rows.count - 1), rows[Int(slot)].next)
    var previous = Int(rows[bucket].firstOfBucket)
    if previous == slot {
      rows[bucket].firstOfBucket = next
    } else {
      while rows[previous].next != slot { previous = Int(rows[previous].next) }
      rows[previous].next = next
    }
    rows[Int(slot)].free(next: nextFree)
  }

  @inline(never)
  private mutating func shrink() { self = TimerTable() }

  /// Keeps only the timers that survive a crash, each in its slot.
  mutating func keepDurable() {
    for slot in rows.indices where count > 0 && rows[slot].isUsed && !rows[slot].armed.isDurable {
      remove(at: Int32(slot))
    }
  }

  var isConsistent: Bool {
    let used = rows.indices.filter { rows[$0].isUsed }
    let free = sequence(first: firstFree) { rows[Int($0)].next }.lazy.prefix { $0 >= 0 }.prefix(rows.count + 1)
    return used.count == count && used.allSatisfy { slot(of: rows[$0].armed.timer) == Int32($0) }
      && free.count { !rows[Int($0)].isUsed } == rows.count - used.count
  }

  /// Precondition: every row is used.
  @inline(never)
  private mutating func grow(filling armed: ArmedTimer<M>) {
    let (used, capacity) = (rows.count, max(4, 2 * rows.count))
    rows.reserveCapacity(capacity)
    for slot in used..<capacity { rows.append(Row(armed: armed, next: slot + 1 < capacity ? Int32(slot + 1) : -1)) }
    firstFree = Int32(used)
    for slot in 0..<used { rows[slot].firstOfBucket = -1 }
    for slot in 0..<used {
      let bucket = Int(rows[slot].hash) & (capacity - 1)
      rows[slot].next = rows[bucket].firstOfBucket
      rows[bucket].firstOfBucket = Int32(slot)
    }
  }

  static func == (left: TimerTable, right: TimerTable) -> Bool { left.all == right.all }
}
