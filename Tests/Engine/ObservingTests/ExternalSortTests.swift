import LabTesting
import Primitives
import Testing

@testable import Observing

/// Method: seeded records with few distinct keys, against the sort of the standard library.
@Suite struct ExternalSortTests {
  private struct Record: SortRecord, Equatable {
    let sortKey: UInt64
    let rank: UInt64
    let serial: Int

    func precedes(_ other: Self) -> Bool { rank < other.rank }
  }

  private func filled(_ count: Int, bytes: Int) -> (ExternalSort<Record>, sorted: [Record]) {
    var generator = SeededGenerator(seed: UInt64(count))
    let records = (0..<count).map {
      Record(sortKey: (generator.next() % 500).fingerprint, rank: generator.next() % 3, serial: $0)
    }
    let sort = ExternalSort<Record>(store: MemoryStore(), bytes: bytes)
    records.forEach(sort.add)
    return (sort, records.sorted { ($0.sortKey, $0.rank, $0.serial) < ($1.sortKey, $1.rank, $1.serial) })
  }

  @Test(arguments: Sweep.table([0, 1, 100, 10_000], small: 2), [1, 4_800, 100_000, 1 << 20])
  func `the order is stable, and can be read again`(_ count: Int, _ bytes: Int) {
    let (sort, sorted) = filled(count, bytes: bytes)
    #expect(Array(AnyIterator(sort.sorted().next)) == sorted)
    var groups: [[Record]] = []
    sort.sorted().forEachGroup(limit: count, while: { true }, prepare: \.self, { groups.append($0) })
    #expect(Array(groups.joined()) == sorted && groups.count == Set(sorted.map(\.sortKey)).count)
  }

  @Test func `a group is cut just beyond its limit, and reading can be stopped`() {
    var sizes: [Int] = []
    filled(10_000, bytes: 4_800).0.sorted()
      .forEachGroup(limit: 2, while: { sizes.count < 300 }, prepare: \.count, { sizes.append($0) })
    #expect(sizes == Array(repeating: 3, count: 300))
  }
}
