import Testing

@testable import LabTesting

/// No case is left out of all ten tenths, and each tenth has the small sample.
@Suite struct SweepTests {
  private static let tenths = (0..<10).map(Sweep.Level.tenth)

  @Test(arguments: [1, 3, 10, 14, 111, 500], [true, false])
  func `the tenths share the small sample and divide the rest`(count: Int, areSeeds: Bool) {
    let all = Array(0..<UInt64(count))
    func cases(_ level: Sweep.Level) -> [UInt64] {
      areSeeds ? level.seeds(count, small: nil, fresh: nil) : level.sample(all, small: nil)
    }
    let small = Set(cases(.small))
    let rests = Self.tenths.map { Set(cases($0)).subtracting(small) }
    #expect(small.count == (count + 49) / 50)
    #expect(Self.tenths.allSatisfy { small.isSubset(of: cases($0)) })
    #expect(rests.allSatisfy { $0.count <= (count + 9) / 10 })
    #expect((Array(small) + rests.joined()).sorted() == all)
    #expect(cases(.full) == all)
  }

  /// A law that has `enough` relies on it.
  @Test func `the seeds of a tenth begin with the small sample`() {
    #expect(Self.tenths.allSatisfy { $0.seeds(100, small: 3, fresh: nil).starts(with: 0..<3) })
  }

  @Test func `fresh seeds are added to the fixed ones`() {
    #expect(Sweep.Level.full.seeds(20, small: nil, fresh: 700) == Array(0..<20) + [700, 701])
  }

  @Test func `the small sample of a table has every row and column, and CI has every cell`() {
    let cells = Array(0..<100)
    let small = Sweep.Level.small.table(cells, small: nil)
    #expect(small.map { $0 / 10 } == Array(0..<10))
    #expect(Set(small.map { $0 % 10 }).count == 10)
    #expect(Sweep.Level.tables.table(cells, small: nil) == cells)
    #expect(Sweep.Level.tenth(4).table(cells, small: nil) == cells)
  }

  @Test func `a mistyped level is not taken for another`() {
    let levels = ["", "7", "full", "10", "-1", "all"].map { Sweep.Level($0) }
    #expect(levels == [.small, .tenth(7), .full, nil, nil, nil])
  }
}
