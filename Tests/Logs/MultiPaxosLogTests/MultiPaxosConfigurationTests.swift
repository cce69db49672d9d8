import MultiPaxosLog
import LogContract
import Testing

@Suite struct MultiPaxosConfigurationTests {
  @Test func `the sound configuration is possible and has nothing to warn of`() {
    #expect(MultiPaxosConfiguration().impossibility == nil && MultiPaxosConfiguration().warnings.isEmpty)
  }
}
