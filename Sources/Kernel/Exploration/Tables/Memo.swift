import Synchronization

/// The results of a pure function, by a fingerprint of its arguments. Threads read and fill it without a lock.
///
/// It is a cache: it may forget a result, and two threads may compute the same one. Neither changes an answer.
struct Memo: ~Copyable, @unchecked Sendable {
  private struct Entry: ~Copyable {
    /// 0 while the entry is free.
    let key = Atomic<UInt64>(0)
    /// 0 until whoever claimed the entry has stored it.
    let result = Atomic<UInt32>(0)
  }

  /// A power of two of them, probed linearly.
  private var entries = Memo.allocate(1 << 12)
  /// Apart from `entries`, whose cache line every look-up reads.
  private let misses = Counter()

  private final class Counter: Sendable { let value = Atomic<Int>(0) }

  /// 512 MiB. A breadth-first search leaves most results behind for good, so a full table begins anew.
  private static var mostEntries: Int { 1 << 25 }
  private static var longestProbe: Int { 32 }

  deinit { entries.deallocate() }

  /// - Parameter compute: never returns 0.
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

  /// Precondition: no other thread uses the memo meanwhile.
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
