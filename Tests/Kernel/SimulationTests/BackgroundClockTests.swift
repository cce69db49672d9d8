import Primitives
import Testing

@testable import Simulation

/// Compares the queues of clocks with asking every clock before every piece of work.
@Suite struct BackgroundClockTests {
  private func first(of clocks: inout [BackgroundClock<Int>], before next: Turn, now: SimInstant) -> Turn? {
    for clock in clocks.indices where clocks[clock].isQuiet && next.instant > now {
      while let first = clocks[clock].first, first < next { clocks[clock].stop(for: next.instant - now) }
    }
    return clocks.compactMap(\.first).filter { $0 < next }.min()
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>) func `clocks that stop together stop as each would`(seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    func roll(_ sides: UInt64) -> Int { Int(generator.next(below: sides)) }
    let groups = (0..<6).map { BackgroundGroup(machines: $0..<$0 + 1, settlingTime: .microseconds(20)) }
    var clocks = BackgroundClocks<Int>(groups, machineCount: 6)
    var plain = clocks.clocks
    var now = SimInstant.start
    for round in 0..<300 as Range<UInt64> {
      let clock = roll(7)
      if roll(4) == 0 {
        let due = Due(instant: now + .microseconds(Int64(roll(12))), sequence: 2 * round, content: 0)
        clocks[clock].insert(due)
        plain[clock].insert(due)
      } else if roll(12) == 0 {
        clocks[clock].disturb(at: now)
        plain[clock].disturb(at: now)
      }
      let next = Turn(instant: now + .microseconds(Int64(roll(5))), sequence: UInt64(2 * roll(300) + 1))
      let found = clocks.first(before: next, now: now)
      #expect(found?.turn == first(of: &plain, before: next, now: now))
      #expect(clocks.clocks.map(\.first) == plain.map(\.first))
      if let found { _ = (clocks[found.clock].popFirst(), plain[found.clock].popFirst()) }
      now = found?.turn.instant ?? next.instant
    }
  }
}
