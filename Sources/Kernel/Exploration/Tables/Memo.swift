import Synchronization

/// A lock-free cache of a pure function's results, keyed by a fingerprint of its arguments.
///
/// The cache may forget a result, and two threads may compute the same result. Neither changes what a lookup returns.
struct Memo: ~Copyable, @unchecked Sendable {
  private struct Entry: ~Copyable {
    /// The fingerprint of the function's arguments; 0 while the cache entry is free.
    let key = Atomic<UInt64>(0)
    /// The cached result; 0 until the thread that claimed the cache entry has stored it.
    let result = Atomic<UInt32>(0)
  }

  /// A hash table with linear probing. Its size is a power of two.
  private var entries = Memo.allocate(1 << 12)
  /// The number of cache misses, allocated separately to keep it off the CPU cache line that every lookup reads.
  private let misses = Counter()

  private final class Counter: Sendable { let value = Atomic<Int>(0) }

  /// The most entries in the cache (512 MiB). A full cache is cleared: a breadth-first search reuses few old results.
  private static var mostEntries: Int { 1 << 25 }
  private static var longestProbe: Int { 32 }

  deinit { entries.deallocate() }

  /// The cached result for a key, computed and stored on a miss. `compute` must never return 0.
  @inline(__always)
  func result(for key: UInt64, orCompute compute: () -> UInt32) -> UInt32 {
    for probe in 0..<Self.longestProbe {
      let position = position(of: key, probe)
      let found = entries[position].key.load(ordering: .relaxed)
      guard found == key || found == 0 else { continue }
      let result = entries[position].result.load(ordering: .acquiring)
      if found != 0, result != 0 { return result }
      break
    }
    let result = compute()
    misses.value.add(1, ordering: .relaxed)
    store(result, for: key)
    return result
  }

  /// Grows the cache once it is half full, or clears it at its size limit. Precondition: no other thread is using it.
  mutating func makeRoom() {
    let (former, count) = (entries, misses.value.load(ordering: .relaxed))
    guard count * 2 > former.count else { return }
    defer { former.deallocate() }
    entries = Self.allocate(min(former.count * (former.count < 1 << 18 ? 4 : 2), Self.mostEntries))
    guard former.count < Self.mostEntries else { return misses.value.store(0, ordering: .relaxed) }
    for position in former.indices {
      store(former[position].result.load(ordering: .relaxed), for: former[position].key.load(ordering: .relaxed))
    }
  }

  private func store(_ result: UInt32, for key: UInt64) {
    guard key != 0 else { return }
    for probe in 0..<Self.longestProbe {
      let position = position(of: key, probe)
      let (isClaimed, found) = entries[position].key.compareExchange(expected: 0, desired: key, ordering: .relaxed)
      if isClaimed { entries[position].result.store(result, ordering: .releasing) }
      if isClaimed || found == key { return }
    }
  }

  private func position(of key: UInt64, _ probe: Int) -> Int {
    (Int(truncatingIfNeeded: key) &+ probe) & (entries.count &- 1)
  }

  private static func allocate(_ count: Int) -> UnsafeMutableBufferPointer<Entry> {
    let entries = UnsafeMutableBufferPointer<Entry>.allocate(capacity: count)
    for position in 0..<count { entries.initializeElement(at: position, to: Entry()) }
    return entries
  }
}
