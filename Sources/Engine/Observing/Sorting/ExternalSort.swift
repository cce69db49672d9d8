/// Plain data with an order.
protocol SortRecord {
  var sortKey: UInt64 { get }
  /// Decides between records with the same key.
  func precedes(_ other: Self) -> Bool
}

extension SortRecord {
  func precedes(_ other: Self) -> Bool { false }
}

/// The positions of the keys in ascending order. It is not generic, so that the sort is compiled only once.
@inline(never)
private func order(of keys: [UInt64], breakingTies precedes: (Int, Int) -> Bool) -> [Int] {
  // Keys are hashes, so a counting sort by their first bits leaves a few in each bucket.
  let shift = keys.count.leadingZeroBitCount
  var ends = Array(repeating: 0 as Int32, count: 1 << (64 - shift) + 1)
  for key in keys { ends[Int(key >> shift) + 1] += 1 }
  for bucket in ends.indices.dropFirst() { ends[bucket] += ends[bucket - 1] }
  var order = Array(repeating: 0, count: keys.count)
  for (position, key) in keys.enumerated() {
    order[Int(ends[Int(key >> shift)])] = position
    ends[Int(key >> shift)] += 1
  }
  order.withUnsafeMutableBufferPointer { order in
    var start = 0
    for end in ends.lazy.map({ Int($0) }) {
      defer { start = end }
      guard end > start + 1 else { continue }
      var bucket = UnsafeMutableBufferPointer(rebasing: order[start..<end])
      bucket.sort { keys[$0] == keys[$1] ? precedes($0, $1) : keys[$0] < keys[$1] }
    }
  }
  return order
}

/// A merge sort in bounded memory: sorted runs are spilled to a store, and merged while they are read. It is stable.
final class ExternalSort<Record: SortRecord> {
  /// Records in the order in which they were added. They are large, so their keys are sorted, and each is moved once.
  private final class Batch {
    var records: [Record] = []
    var keys: [UInt64] = []

    var sortedPositions: [Int] {
      records.withUnsafeBufferPointer { records in order(of: keys) { records[$0].precedes(records[$1]) } }
    }

    func add(_ record: Record, reserving capacity: Int) {
      // Doubling could overshoot the capacity by as much again.
      if keys.count == 1_024 { records.reserveCapacity(capacity) }
      records.append(record)
      keys.append(record.sortKey)
    }

    func move(to store: any SpillStore, at offset: Int) {
      let (positions, size) = (sortedPositions, MemoryLayout<Record>.stride)
      // A block stays in the processor's cache until it is written.
      let block = UnsafeMutableBufferPointer<Record>.allocate(capacity: 1_024)
      defer { block.deallocate() }
      for start in stride(from: 0, to: positions.count, by: block.count) {
        let count = min(block.count, positions.count - start)
        for slot in 0..<count { block.initializeElement(at: slot, to: records[positions[start + slot]]) }
        store.write(UnsafeRawBufferPointer(start: block.baseAddress, count: count * size), at: offset + start * size)
      }
      records.removeAll(keepingCapacity: true)
      keys.removeAll(keepingCapacity: true)
    }
  }

  private let store: any SpillStore
  /// In records.
  private let capacity: Int
  private var filling = Batch()
  /// Owner: the job that spills it, until `awaitSpill` has returned.
  private var spilling = Batch()
  private var awaitSpill: (() -> Void)?
  /// Byte ranges of the store.
  private var runs: [Range<Int>] = []

  /// - Parameter bytes: the size of each of its two batches.
  init(store: any SpillStore, bytes: Int) {
    precondition(_isPOD(Record.self), "records are stored as their bytes")
    // Sorting takes three more words for each record.
    (self.store, capacity) = (store, max(1, bytes / (MemoryLayout<Record>.stride + 24)))
  }

  deinit { awaitSpill?() }

  var isEmpty: Bool { filling.keys.isEmpty && runs.isEmpty }

  func add(_ record: Record) {
    filling.add(record, reserving: capacity)
    if filling.keys.count >= capacity { spill() }
  }

  /// Reads all records in order. It may be called again, to read them again.
  func sorted() -> SortCursor<Record> {
    guard !runs.isEmpty else { return SortCursor(filling.records, in: filling.sortedPositions, store) }
    if !filling.keys.isEmpty { spill() }
    awaitSpill.take()?()
    (filling, spilling) = (Batch(), Batch())
    return SortCursor(merging: runs, in: store, blockCount: max(32, capacity / 4 / runs.count))
  }

  private func spill() {
    awaitSpill.take()?()
    swap(&filling, &spilling)
    let size = spilling.keys.count * MemoryLayout<Record>.stride
    let offset = store.reserve(size)
    runs.append(offset..<offset + size)
    awaitSpill = store.start { [spilling, store] in spilling.move(to: store, at: offset) }
  }
}
