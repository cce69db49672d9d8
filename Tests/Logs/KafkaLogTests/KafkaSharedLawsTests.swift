import LogBench
import Testing

/// The laws that every log shares, S-1, S-2 and C3: each broken where a rule is left out, and kept by the same steps
/// with the rule. A proposal that breaks S-2 is in K-A8, a record that is gone in K-A14.
@Suite struct KafkaSharedLawsTests {
  /// Broker 1 is suspected, and never hears that 2 leads.
  private func leadingOnAfterAnElection(_ knobs: Knobs) -> KafkaScript {
    var script = KafkaScript(knobs)
    script.fence(1)
    script.deliver(0, 2)
    script.append(1, at: 1)
    script.settle(1, 2, 3)
    return script
  }

  @Test func `S-1: a leader that waits for nobody acknowledges after its epoch is over`() {
    let script = leadingOnAfterAnElection([("acks", "1")])
    #expect(script.leads(1) && script.leads(2) && script.acknowledged.count == 1 && script.broken.contains("S-1"))
  }

  @Test func `S-1, control: its successor is one of those that it waits for`() {
    let script = leadingOnAfterAnElection([])
    #expect(script.leads(1) && script.leads(2) && script.acknowledged.isEmpty && script.broken.isEmpty)
  }

  /// Both followers have the record, and their next fetches are on their way when 2 takes office.
  @Test func `S-1: what was fetched before the election is rightly acknowledged after it`() {
    var script = KafkaScript()
    script.append(1, at: 1)
    for follower in 2...3 { script.deliver(1, follower) }
    script.fence(1)
    script.deliver(0, 2)
    #expect(script.leads(2) && script.acknowledged.isEmpty)
    for follower in 2...3 { script.deliver(follower, 1, "Fetch") }
    #expect(script.leads(1) && script.acknowledged.count == 1 && script.broken.isEmpty, "\(script.broken)")
  }

  /// 1 and 2 are in sync, suspected and alive; 3 lags.
  @Test(arguments: [("on", true), ("off", false)])
  func `S-2: a replica that nobody waits for takes office beside the old leader`(unclean: String, isBroken: Bool) {
    var script = KafkaScript([("unclean_election", unclean)])
    script.cut(1, 3)
    script.append(1, at: 1)
    script.settle(1, 2)
    script.lag(1)
    script.settle(0, 1, 2)
    #expect(script.isr == [1, 2] && script.acknowledged.count == 1)
    for broker in 1...2 { script.fence(broker) }
    script.settle(0, 3)
    #expect(script.leads(3) == isBroken && script.broken.contains("S-2") == isBroken, "\(script.broken)")
  }
}
