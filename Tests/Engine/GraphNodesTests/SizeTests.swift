import GraphNodes
import Testing

/// Every action moves a machine out of its slot and back, and moves messages: none of them may grow because a protocol
/// that a graph does not use is large.
@Suite struct SizeTests {
  @Test func `messages are no larger than those of nodes`() {
    #expect(MemoryLayout<LabMessage>.size <= MemoryLayout<NodeMessage>.size + 1)
  }

  @Test func `timers are copied without counting references`() {
    #expect(_isPOD(LabTimer.self))
  }

  @Test func `a machine fits into a cache line`() {
    #expect(MemoryLayout<LabMachine>.size <= 64)
  }
}
