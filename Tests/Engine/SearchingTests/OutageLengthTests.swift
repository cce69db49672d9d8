import Primitives
import Testing

@testable import Searching

/// Which lengths of a long outage a section tries, given the outcome of each as one letter.
struct OutageLengthTests {
  private func tried(_ series: String..., thinning: Bool = true) -> [Int] {
    let outcomes = Array(series.joined().utf8)
    let lengths = series.flatMap { (1...$0.count).map { SimDuration.seconds(Int64($0)) } }
    var positions: [Int] = []
    let untried = FaultHistory.tryLengths(lengths, thinning: thinning) { position in
      positions.append(position)
      return UInt64(outcomes[position])
    }
    #expect(untried == outcomes.count - positions.count && Set(positions).count == positions.count)
    return positions.sorted()
  }

  @Test func `lengths between two with one outcome are left out, but only in a section`() {
    #expect(tried("aaaaaaaaaaaa") == [0, 1, 2, 3, 4, 5, 11])
    #expect(tried("aaaaaaaaaaaa", thinning: false) == Array(0..<12))
    #expect(tried("aaaaaaa") == Array(0..<7))
  }

  @Test(arguments: 6..<19) func `a single length between two other outcomes is found`(_ position: Int) {
    let outcomes = String(repeating: "a", count: position) + "b" + String(repeating: "c", count: 19 - position)
    #expect(tried(outcomes).contains(position))
  }

  @Test func `the lengths of one series do not stand for those of the next`() {
    #expect(tried("aaaaaaaaab", "aba") == [0, 1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12])
  }
}
