import LogBench
import LogContract
import Testing

@Suite struct BenchPayloadTests {
  @Test func `payloads have letters, and numbers once the letters are used up`() {
    #expect([1, 2, 26, 27, 53].map { BenchPayload($0).description } == ["a", "b", "z", "a2", "a3"])
  }
}
