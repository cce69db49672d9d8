import LogContract
import Primitives
import Quorums
import RaftLog
import Testing

/// Knobs as text: every listed value is taken and changes something, every other one is refused.
@Suite struct RaftConfigurationTests {
  private let sound = RaftConfiguration()

  @Test func `every knob and setting takes its values, and the first is the default`() {
    for knob in RaftConfiguration.knobs + RaftConfiguration.settings {
      #expect(knob.value(in: sound) == knob.values[0], "\(knob.name)")
      for (position, value) in knob.values.enumerated() {
        var configuration = sound
        let text = value.contains("...") ? "1" : value
        let accepted = knob.set(text, in: &configuration)
        #expect(accepted && knob.value(in: configuration) == text, "\(knob.name)=\(value)")
        #expect((configuration == sound) == (position == 0), "\(knob.name)=\(value)")
      }
    }
  }

  @Test func `names are told once, as the protocol's list has them`() {
    let names = RaftConfiguration.knobs.map(\.name)
    #expect(Set(names).count == names.count && names.allSatisfy { $0 == $0.lowercased() })
  }

  @Test(arguments: [
    ("election_quorum", "10"), ("replication_quorum", "most"), ("persist_vote", "maybe"), ("read_mode", "fast"),
    ("reconfig_mode", "both"), ("", ""),
  ])
  func `what is not there is refused`(knob: String, value: String) {
    var configuration = sound
    let accepted = configuration.set(knob: knob, value: value)
    #expect(!accepted && configuration == sound)
    #expect(RaftConfiguration(servers: sound.servers, settings: [(knob: knob, value: value)]) == nil)
  }

  @Test func `on and off stand for true and false`() {
    let settings = [(knob: "persist_vote", value: "off"), (knob: "pre_vote", value: "on")]
    let configuration = RaftConfiguration(servers: sound.servers, settings: settings)
    #expect(configuration?.persistVote == false && configuration?.preVote == true)
  }

  @Test func `a group of another size is numbered on from its first server, spare ones last`() {
    var configuration = RaftConfiguration(servers: [MachineID(4), MachineID(5)])
    configuration.replicas = 3
    #expect(configuration.servers == (4...6).map { MachineID($0) })
    let placed = configuration.placed(at: MachineID(1), spares: 2)
    #expect(placed.servers == (1...5).map { MachineID($0) } && placed.replicas == 3)
    #expect(placed.initialMembership == RaftMembership(ServerSet(first: 3)))
  }

  @Test func `a quorum of more than everybody is impossible, small ones are worth a warning`() {
    var configuration = sound
    #expect(configuration.impossibility == nil && configuration.warnings.isEmpty)
    configuration.electionQuorum = 4
    #expect(configuration.impossibility == "election_quorum <= replicas")
    configuration.electionQuorum = nil
    configuration.replicationQuorum = 4
    #expect(configuration.impossibility == "replication_quorum <= replicas")
    configuration.replicationQuorum = 1
    #expect(configuration.impossibility == nil && configuration.warnings.count == 1)
    configuration.electionQuorum = 1
    #expect(configuration.warnings.count == 2)
    configuration.electionQuorum = 3
    #expect(configuration.warnings.isEmpty)
  }
}
