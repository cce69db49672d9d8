import LogContract
import Testing
import VirtualLog

@Suite struct VirtualLogConfigurationTests {
  private static let all = VirtualLogConfiguration.knobs + VirtualLogConfiguration.settings

  @Test func `the sound configuration is possible and has nothing to warn of`() {
    #expect(VirtualLogConfiguration().impossibility == nil && VirtualLogConfiguration().warnings.isEmpty)
  }

  @Test func `the first value of every knob is the default, and every value can be set and read`() {
    for knob in Self.all {
      #expect(knob.value(in: VirtualLogConfiguration()) == knob.values[0], "\(knob.name)")
      for value in knob.values where !value.contains("...") {
        var configuration = VirtualLogConfiguration()
        #expect(knob.set(value, in: &configuration) && knob.value(in: configuration) == value, "\(knob.name)")
      }
      var configuration = VirtualLogConfiguration()
      #expect(!knob.set("nonsense", in: &configuration) && configuration == VirtualLogConfiguration(), "\(knob.name)")
    }
  }

  @Test func `quorums that need not meet are warned of`() {
    var configuration = VirtualLogConfiguration()
    configuration.storeQuorum = 1
    #expect(configuration.warnings.count == 2)
    configuration.tailQuorum = 3
    configuration.sealQuorum = 3
    #expect(configuration.warnings.isEmpty)
  }
}
