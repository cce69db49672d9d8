/// Merges the sorted runs of an `ExternalSort` while they are read.
final class SortCursor<Record: SortRecord> {
  /// A run with records left.
  private struct Head {
    /// The `sortKey` of `next`.
    var key: UInt64
    var next: UnsafeMutablePointer<Record>
    var end: UnsafeMutablePointer<Record>
    let run: Int
  }

  private final class Chunk<Group> {
    var groups: [Group] = []
  }

  private let store: any SpillStore
  private let blockCount: Int
  /// A block of records for each run.
  private let blocks: UnsafeMutablePointer<Record>
  /// Indexed by run: the bytes that are still in the store.
  private var unread: [Range<Int>]
  /// A binary heap with the least head first.
  private var heap: [Head] = []

  init(merging runs: [Range<Int>], in store: any SpillStore, blockCount: Int) {
    (self.store, self.blockCount, unread) = (store, blockCount, runs)
    blocks = .allocate(capacity: blockCount * runs.count)
    heap = runs.indices.compactMap(nextBlock)
    for position in heap.indices.reversed() { siftDown(position) }
  }

  /// Reads records that were never spilled.
  convenience init(_ records: [Record], in order: [Int], _ store: any SpillStore) {
    self.init(merging: [0..<0], in: store, blockCount: records.count)
    for (slot, position) in order.enumerated() { (blocks + slot).initialize(to: records[position]) }
    if !records.isEmpty { heap = [Head(key: blocks.pointee.sortKey, next: blocks, end: blocks + blockCount, run: 0)] }
  }

  deinit { blocks.deallocate() }

  var peek: Record? { heap.first?.next.pointee }
  var nextKey: UInt64? { heap.first?.key }

  func next() -> Record? {
    guard let record = peek else { return nil }
    advance()
    return record
  }

  /// Skips the records below a key, and returns the next one if it has that key.
  func seek(_ key: UInt64) -> Record? {
    while let least = nextKey, least < key { advance() }
    return nextKey == key ? peek : nil
  }

  /// Reads the records with the next key that belong with the first of them. Beyond `limit + 1` they are skipped.
  func nextGroup(limit: Int, by belongs: (Record, Record) -> Bool) -> [Record]? {
    guard let key = nextKey else { return nil }
    var group: [Record] = []
    group.reserveCapacity(16)
    repeat {
      if group.count <= limit { group.append(heap[0].next.pointee) }
      advance()
    } while nextKey == key && belongs(group[0], heap[0].next.pointee)
    return group
  }

  /// Calls `body` for each of the groups that `nextGroup` would give.
  ///
  /// A job merges the next groups meanwhile, and prepares them. So `prepare` must use nothing but its argument.
  func forEachGroup<Group>(
    limit: Int, by belongs: @escaping (Record, Record) -> Bool = { _, _ in true }, while goesOn: () -> Bool,
    prepare: @escaping ([Record]) -> Group, _ body: (Group) -> Void
  ) {
    var (ready, next) = (Chunk<Group>(), Chunk<Group>())
    repeat {
      let awaitNext = store.start { [self, next] in
        // The thread that allocates the groups also frees them.
        next.groups.removeAll(keepingCapacity: true)
        var count = 0
        while count < 4_096, let records = nextGroup(limit: limit, by: belongs) {
          count += records.count
          next.groups.append(prepare(records))
        }
      }
      for group in ready.groups where goesOn() { body(group) }
      awaitNext()
      swap(&ready, &next)
    } while !ready.groups.isEmpty && goesOn()
  }

  private func advance() {
    heap[0].next += 1
    if heap[0].next < heap[0].end {
      heap[0].key = heap[0].next.pointee.sortKey
    } else if let refilled = nextBlock(of: heap[0].run) {
      heap[0] = refilled
    } else {
      heap.swapAt(0, heap.count - 1)
      heap.removeLast()
    }
    siftDown(0)
  }

  private func nextBlock(of run: Int) -> Head? {
    let (block, count) = (blocks + run * blockCount, min(blockCount, unread[run].count / MemoryLayout<Record>.stride))
    let bytes = UnsafeMutableRawBufferPointer(start: block, count: count * MemoryLayout<Record>.stride)
    guard count > 0, store.read(into: bytes, at: unread[run].lowerBound) else { return nil }
    unread[run].removeFirst(bytes.count)
    return Head(key: block.pointee.sortKey, next: block, end: block + count, run: run)
  }

  private func siftDown(_ start: Int) {
    heap.withUnsafeMutableBufferPointer { heap in
      var position = start
      while case var child = 2 * position + 1, child < heap.count {
        if child + 1 < heap.count, Self.isBefore(heap[child + 1], heap[child]) { child += 1 }
        guard Self.isBefore(heap[child], heap[position]) else { return }
        heap.swapAt(child, position)
        position = child
      }
    }
  }

  /// Of equal records, the one that was added first is read first.
  @inline(__always)
  private static func isBefore(_ left: Head, _ right: Head) -> Bool {
    guard left.key == right.key else { return left.key < right.key }
    return left.run < right.run
      ? !right.next.pointee.precedes(left.next.pointee) : left.next.pointee.precedes(right.next.pointee)
  }
}
