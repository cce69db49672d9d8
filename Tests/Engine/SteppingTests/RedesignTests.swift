import EngineTesting
import LabEngine
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// A design is changed while somebody has branches of it: they run again on the new one, and tell whether it helped.
@Suite struct RedesignTests {
  private static let text = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay, key: order_id}, {publish: orders}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    expect: {once: [charge, email]}
    scenarios:
      payment-dies: {faults: [{crash: pay, after: work}]}
    """

  private func session(_ text: String) throws -> LabSession {
    let (loaded, graph) = try graph(text)
    return LabSession(graph, .calm(of: graph), RunOptions(), sources: PlaceSources(loaded))
  }

  /// The calm run, the scenario, a crash by hand just after the charge, one message dropped, and a branch of a branch.
  private func practised() throws -> LabSession {
    var session = try session(Self.text)
    session.start(try #require(Lab.plan(session.graph, scenario: "payment-dies", faults: [])))
    session.switchBranch(to: 0)
    let charge = try #require(session.history.events.first { $0.kind == .effect && $0.actor == "pay" })
    session.go(to: charge.step)
    session.act(try fault("{crash: pay}", in: session))
    session.switchBranch(to: 0)
    session.go(to: 3)
    let flight = try #require(session.moment.inFlight.first)
    session.act(.message(.drop, flight.code, text: "drop the call"))
    session.go(to: session.history.tip)
    session.act(try #require(session.offers(.inputs).first?.intervention))
    session.switchBranch(to: 2)
    return session
  }

  /// Method: the payment becomes idempotent. Each branch is there again under its name and with its faults; what was
  /// doubled no longer is, and the screen stands where it stood.
  @Test func branchesTellWhetherAChangeHelped() throws {
    let old = try practised()
    #expect(old.history.branches[1].codes == ["DUP"] && old.history.branches[2].codes == ["DUP"])
    var new = try session(Self.text.replacing("pay: {do", with: "pay: {work: idempotent, do"))
    let sequels = new.takeOver(old)
    #expect(sequels.map(\.name) == old.history.branches.map(\.name))
    #expect(new.history.branches.map(\.name) == old.history.branches.map(\.name))
    #expect(sequels[0].words == "still clean")
    #expect(sequels[1].words == "was DUP charge, now clean" && sequels[2].words == "was DUP charge, now clean")
    #expect(new.point.branch == 2)
    let strike = try #require(new.history.events.first { $0.kind == .fault })
    #expect(new.history.events.last { $0.step < strike.step }?.text.contains("charge") == true)
  }

  /// Method: a node in front makes every run longer, so that steps and instants are others; a crash behind the charge
  /// still strikes behind the charge.
  @Test func momentsAreFoundByWhatHappened() throws {
    let old = try practised()
    let longer = Self.text.replacing("web: {kind: client, do: [{call: shop, retry: 2}]}", with: """
      web: {kind: client, do: [{call: gate, timeout: 5s, retry: 2}]}
        gate: {do: [{call: shop}]}
      """)
    var new = try session(longer)
    let sequels = new.takeOver(old)
    #expect(sequels[2].words == "still DUP charge", "\(sequels.map(\.words))")
  }

  /// Method: the payment is gone; its crash is told as impossible with the reason, everything else runs.
  @Test func whatHasNoPlaceIsTold() throws {
    let old = try practised()
    var new = try session(
      Self.text.replacing("{call: pay, key: order_id}, ", with: "")
        .replacing("\n  pay: {do: [{effect: charge}]}", with: "")
        .replacing("once: [charge, email]", with: "once: [email]")
        .replacing("{faults: [{crash: pay, after: work}]}", with: "{faults: [{crash: shop, after: work}]}"))
    let sequels = new.takeOver(old)
    guard case .impossible(let reason) = sequels[2].outcome else {
      Issue.record("\(sequels[2])")
      return
    }
    #expect(reason.contains("pay"))
    // A scenario is the one that the file has now.
    #expect(new.history.branches[1].summary == "{crash: shop, after: work}")
  }

  /// Method: back to the old design: its own session has every branch already, and none twice.
  @Test func whatIsThereIsNotMadeTwice() throws {
    let old = try practised()
    var same = old
    let sequels = same.takeOver(old)
    #expect(same.history.branches.count == old.history.branches.count)
    #expect(sequels.allSatisfy { $0.words.hasPrefix("still") })
  }
}
