import EngineTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import Testing

@testable import LabEngine
@testable import Tracing

/// Method: one run for each kind of fault; its trace must say what struck, whom, and when, in a line of its own.
@Suite struct FaultTraceTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order}, {publish: orders}, {publish: orders}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    """

  @Test(arguments: [
    ("{crash: pay, after: work}", "pay crashes"),
    ("{pause: pay, before: work, for: 2s}", "pay pauses"),
    ("{down: pay, for: 2s}", "pay refuses all work"),
    ("{slow: pay, by: 2s, for: 5s}", "pay becomes slow: each piece of work takes 2s longer"),
    ("{skew: pay, at: 1ms, by: 5s, for: 3s}", "pay has its clock jump ahead by 5s"),
    ("{poison: pay/charge}", "pay will always fail at charge for this trigger"),
    ("{partition: [shop, pay], for: 5s}", "network drops all messages from shop to pay"),
    ("{drop: shop -> pay}", "network drops the request from shop to pay"),
    ("{duplicate: shop -> pay}", "network duplicates this message"),
    ("{delay: orders -> mailer, by: 46s}", "network delays the delivery from orders/broker to mailer by 46s"),
    ("{delay: pay -> shop, by: 3s}", "network delays the reply from pay to shop by 3s"),
    (
      "{reorder: orders -> mailer}",
      "network holds the delivery from orders/broker to mailer back, to be overtaken by the next"
    ),
    ("{duplicate: orders}", "orders/broker will store record 1 twice"),
  ])
  func `every fault has its line`(fault: String, line: String) throws {
    let (loaded, _) = try graph(Self.design)
    for logs in LogChoice.allCases {
      guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: [fault], as: "fault") else {
        Issue.record("\(fault) is no fault")
        return
      }
      let trace = try #require(Lab.run(loaded, plan, RunOptions(logs: logs)).scenarios.first).trace
      let lines = trace.filter { $0.kind == .fault }.map { "\($0.actor) \($0.text)" }
      #expect(lines.contains(line), "\(logs): \(lines)")
      #expect(zip(trace, trace.dropFirst()).allSatisfy { $0.step <= $1.step && $0.time <= $1.time })
      #expect(trace.enumerated().allSatisfy { position, event in event.cause.map { $0 < position } ?? true })
    }
  }

  @Test func `what a fault ends is told too`() throws {
    let (loaded, _) = try graph(Self.design)
    let faults = ["{slow: pay, by: 2s, for: 1s}", "{skew: shop, at: 1ms, by: 5s, for: 1s}"]
    let request = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault")
    let read: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let plan = try #require(read, "\(request)")
    let trace = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first).trace
    let lines = trace.filter { $0.kind == .recovery }.map { "\($0.actor) \($0.text)" }
    #expect(lines.contains("pay is as fast as before"))
    #expect(lines.contains("shop has its clock jump back by 5s"))
  }
}
