import Primitives
import Testing

/// Stored runs replay only if every draw is the same. The sum is that of the series as a loop, evaluated in Python.
@Suite struct LogarithmTests {
  @Test func `the logarithm keeps its last bit`() {
    let sum = (1...10_000).reduce(0 as UInt64) { $0 &+ naturalLogarithm(Double($1) / 10_000).bitPattern }
    #expect(sum == 11_757_815_027_037_279_635)
  }
}
