import EngineTesting
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// What a person does to a run beside breaking it: healing, sending, deciding what comes next.
@Suite struct ManualActionTests {
  private static let text = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: stock}, {call: pay}, {publish: orders}]}
      stock: {do: [{write: reserved}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    """

  private func session(_ text: String = text, logs: LogChoice = .ideal) throws -> LabSession {
    let graph = try graph(text).graph
    return LabSession(graph, .calm(of: graph), RunOptions(logs: logs))
  }

  private func offer(_ words: String, _ subject: Offer.Subject, in session: LabSession) throws -> Intervention {
    let offers = session.offers(subject)
    let found = offers.first { $0.text.contains(words) }
    return try #require(found?.intervention, "no \(words) among \(offers.map(\.text))")
  }

  private func violated(_ session: LabSession) -> Bool {
    var session = session
    session.go(to: session.history.tip)
    return session.moment.properties.contains { $0.verdict == .violated }
  }

  // MARK: Healing

  /// Method: a crash for good keeps the order from being reserved; restarted by hand at the next step, the same crash
  /// does no harm.
  @Test func whatIsHealedWorksAgain() throws {
    var session = try session()
    session.go(to: 4)
    session.act(try fault("{crash: stock, at: 0s, restart: never}", in: session))
    let stock = try #require(session.graph.node(named: "stock"))
    session.go(to: 5)
    #expect(session.moment.nodes[stock.index].health == .crashed)
    #expect(!session.history.events.contains { $0.text.contains("writes reserved") })
    session.act(.heal(.address("stock")))
    session.go(to: 6)
    #expect(session.moment.nodes[stock.index].health == .up)
    #expect(session.moment.activeFaults.isEmpty)
    #expect(session.history.events.contains { $0.text.contains("writes reserved") })
    session.refuse(.heal(.address("stock")), "what works cannot be healed")
  }

  /// Method: every kind of outage, each healed as the list of faults offers it; nothing is broken then, and the end
  /// that the outage would have had by itself comes no second time.
  @Test(arguments: [
    "{pause: stock, at: 0s, for: 1h}", "{down: stock, at: 0s, for: 1h}", "{slow: stock, at: 0s, by: 1s, for: 1h}",
    "{partition: [shop, stock], at: 0s, for: 1h}", "{skew: stock, at: 0s, by: 30s, for: 1h}",
    "{crash: stock, at: 0s, restart: 1h}",
  ]) func everyOutageIsHealed(text: String) throws {
    var session = try session()
    session.go(to: 8)
    session.act(try fault(text, in: session))
    session.go(to: 11)
    session.act(try offer("stock", .faults, in: session))
    session.go(to: session.history.tip)
    #expect(session.moment.activeFaults.isEmpty)
    #expect(session.moment.time < SimInstant(microseconds: 3_600_000_000))
    #expect(session.offers(.faults).compactMap(\.refusal).count == 2, "\(session.offers(.faults))")
  }

  /// Method: two faults, one acting and one that waits for its moment; after `quiet` the run ends as if there had been
  /// neither.
  @Test func quietLeavesTheSystemToItself() throws {
    var session = try session()
    session.go(to: 6)
    session.act(try fault("{crash: mailer, at: 0s, restart: never}", in: session))
    session.act(try fault("{crash: pay, after: work}", in: session))
    #expect(session.offers(.faults).contains { $0.text.contains("is pending") })
    #expect(!session.history.branches[2].codes.isEmpty)
    session.go(to: 8)
    session.act(.quiet)
    #expect(session.history.branches[3].codes == session.history.branches[0].codes)
    #expect(!session.history.events.contains { $0.actor == "pay" && $0.kind == .fault })
  }

  /// Method: a fault that waits for a second message where there is one alone. While the run goes on it may still
  /// strike; at its end nothing promises that any more.
  @Test func whatNeverStruckIsToldAtTheEnd() throws {
    var session = try session()
    session.go(to: 6)
    session.act(try fault("{drop: shop -> pay, nth: 2}", in: session))
    #expect(session.offers(.faults).contains { $0.text == "{drop: shop -> pay, nth: 2} is pending" })
    session.go(to: session.history.tip)
    let end = session.offers(.faults)
    #expect(end.contains { $0.text == "{drop: shop -> pay, nth: 2} was never injected" && $0.refusal != nil })
    #expect(!end.contains { $0.text.contains("is pending") })
  }

  // MARK: Messages

  /// Method: each thing that can befall a message, on one that is under way, told in the trace of the branch; the run
  /// still comes to its end.
  @Test func oneMessageIsBroken() throws {
    var session = try session()
    session.go(to: 3)
    let tip = session.history.tip
    let flight = try #require(session.moment.inFlight.first)
    let faults: [(MessageFault, String)] = [
      (.drop, "drops the request"), (.duplicate, "duplicates"), (.delay(by: .seconds(5)), "delays the request"),
    ]
    for (fault, words) in faults {
      session.switchBranch(to: 0)
      session.go(to: 3)
      session.act(.message(fault, flight.code, text: "it"))
      #expect(session.history.events.contains { $0.kind == .fault && $0.text.contains(words) }, "\(fault)")
      #expect(!session.history.isCut)
    }
    session.switchBranch(to: 0)
    session.go(to: 3)
    session.refuse(.message(.reorder, flight.code, text: "it"), "nothing follows it")
    session.go(to: tip)
    session.refuse(.message(.drop, flight.code, text: "it"), "it has arrived")
  }

  // MARK: What comes next

  /// Method: at every tenth step everything that is offered is chosen once: it is the next thing that happens, and the
  /// scheduler goes on to an end.
  @Test func whatIsChosenHappensNext() throws {
    var session = try session()
    for step in stride(from: 0, to: session.history.tip, by: 10) {
      session.switchBranch(to: 0)
      session.go(to: step)
      let offers = session.offers(.next)
      #expect(!offers.isEmpty)
      for offer in offers {
        session.switchBranch(to: 0)
        session.go(to: step)
        session.act(try #require(offer.intervention))
        #expect(!session.history.isCut)
        session.go(to: step + 1)
        #expect(session.moment.step == step + 1)
      }
    }
  }

  /// Method: the first offer is what the scheduler would have done anyway: the branch ends in the same state.
  @Test func theFirstOfferChangesNothing() throws {
    var session = try session()
    session.go(to: session.history.tip)
    let end = session.moment.stateHash
    for step in [0, 5, 17] {
      session.switchBranch(to: 0)
      session.go(to: step)
      session.act(try #require(session.offers(.next).first?.intervention))
      session.go(to: session.history.tip)
      #expect(session.moment.stateHash == end)
    }
  }

  /// Method: a time-out of five seconds is chosen while the replicas of a log beat; the answer is late, and no replica
  /// takes the leap for a silence of its leader.
  @Test func aLeapInTimeStartsNoElection() throws {
    var session = try session(logs: .replicated)
    session.go(to: session.history.tip)
    let leaders = session.history.events.filter { $0.text.hasPrefix("leads") }.count
    let begun = try #require(session.history.events.first { $0.actor == "shop" && $0.text.hasPrefix("calls pay") })
    session.go(to: begun.step)
    session.act(try offer("gives up on pay", .next, in: session))
    #expect(session.history.events.contains { $0.text.contains("gives up on pay") })
    #expect(session.history.events.filter { $0.text.hasPrefix("leads") }.count == leaders)
  }

  // MARK: From outside

  /// Method: one more order in the middle of the run, and one after its end; each is worked off.
  @Test func oneMoreTriggerIsWorkedOff() throws {
    var session = try session()
    for step in [10, session.history.tip] {
      session.switchBranch(to: 0)
      session.go(to: step)
      session.act(try offer("web starts", .inputs, in: session))
      session.go(to: session.history.tip)
      #expect(session.moment.progress.map(\.isComplete) == [true, true])
    }
    session.act(try offer("web starts", .inputs, in: session))
    session.go(to: session.history.tip)
    #expect(session.moment.progress.count == 3, "each has a number of its own")
  }

  /// Method: a run that waits for a signal that nobody sends; sent by hand it goes on. A timer fires once more.
  @Test func signalsAndTimersComeFromOutside() throws {
    var session = try session(
      """
      name: approval
      horizon: 1h
      nodes:
        web: {kind: client, do: [{call: desk, await: false}]}
        desk: {work: durable, do: [{wait: approved}, {effect: letter}]}
        sweeper: {trigger: every 10m, do: [{write: swept}]}
      """)
    session.go(to: session.history.tip)
    #expect(!session.history.events.contains { $0.text.contains("letter") })
    session.act(try offer("approved for", .inputs, in: session))
    #expect(session.history.events.contains { $0.text.contains("performs letter") })
    let swept = session.history.events.filter { $0.text.contains("swept") }.count
    session.go(to: session.history.tip)
    session.act(try offer("timer of sweeper", .inputs, in: session))
    #expect(session.history.events.filter { $0.text.contains("swept") }.count == swept + 1)
  }
}
