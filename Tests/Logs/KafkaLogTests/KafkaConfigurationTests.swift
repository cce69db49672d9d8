import KafkaLog
import LogContract
import Testing

@Suite struct KafkaConfigurationTests {
  private static let all = KafkaConfiguration.settings + KafkaConfiguration.knobs

  @Test func `the sound configuration is possible and has nothing to warn of`() {
    #expect(KafkaConfiguration().impossibility == nil && KafkaConfiguration().warnings.isEmpty)
  }

  @Test func `every knob and setting takes its values, starts with the first, and takes nothing else`() {
    for knob in Self.all {
      var configuration = KafkaConfiguration()
      #expect(knob.value(in: configuration) == knob.values[0], "\(knob.name)")
      #expect(!knob.set("perhaps", in: &configuration) && configuration == KafkaConfiguration())
      for value in knob.values where !value.contains("...") {
        #expect(knob.set(value, in: &configuration), "\(knob.name)=\(value)")
        #expect(knob.value(in: configuration) == value)
      }
      #expect(knob.set(knob.values[0], in: &configuration) && configuration == KafkaConfiguration(), "\(knob.name)")
    }
  }

  @Test func `the keys of a graph file are settings, and names are not used twice in a list`() {
    let names = KafkaConfiguration.settings.map(\.name)
    let keys = [
      "replicas", "min_isr", "acks", "elr", "unclean_election", "fsync", "lag_timeout", "unreleased_longest_log",
    ]
    #expect(names == keys)
    #expect(Set(KafkaConfiguration.knobs.map(\.name)).count == KafkaConfiguration.knobs.count)
  }

  @Test(arguments: [(1, 1, true), (2, 2, true), (1, 2, false), (3, 9, false), (9, 9, true)])
  func `as many replicas as have to be in sync`(replicas: Int, minISR: Int, isPossible: Bool) {
    var configuration = KafkaConfiguration()
    configuration.replicas = replicas
    configuration.minISR = minISR
    #expect(configuration.impossibility == (isPossible ? nil : "min_isr <= replicas"))
  }

  @Test func `whatever does not wait for the in-sync set, or elects beside it, is warned of`() {
    for (name, value) in [("acks", "1"), ("acks", "0"), ("unclean_election", "on")] {
      #expect(KafkaScript.configuration([(name, value)]).warnings.count == 1)
    }
  }

  @Test func `eligible replicas need the protocol and the feature`() {
    #expect(KafkaConfiguration().usesELR)
    #expect(!KafkaScript.configuration([("elr", "off")]).usesELR)
    #expect(!KafkaScript.configuration([("protocol_version", "v3_5")]).usesELR)
  }
}
