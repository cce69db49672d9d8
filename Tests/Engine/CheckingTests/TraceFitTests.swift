import Checking
import EngineTesting
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import SpanChecking
import Stepping
import Testing
import Tracing

/// Method: traces in the shapes that real libraries record, written as indented lines, are fitted to small designs.
@Suite struct TraceFitTests {
  private static let pay = "pay: {concurrency: 9, do: [{effect: charge}]}"
  private static let retrying = "shop: {do: [{call: pay, timeout: 1s, retry: 3, backoff: 0s}]}"
  private static let billing = "shop: {do: [{send: orders}]}, billing: {trigger: orders, do: [{call: pay}]}"
  private static let order = ["web/shop", " shop"]

  private func design(_ nodes: String, web: String = "timeout: 10s") -> String {
    "nodes: {web: {kind: client, do: [{call: shop, \(web)}]}, \(nodes), \(Self.pay)}\nexpect: {once: [charge]}\n"
      + (nodes == Self.billing ? "channels: {orders: {product: rabbitmq}}" : "")
  }

  private func charge(_ call: String, at depth: Int) -> [String] {
    [call, " pay", "  pay/charge"].map { String(repeating: " ", count: depth) + $0 }
  }

  /// A line is `node` or `node/step`, then its result unless it succeeded. A space of indentation makes it a child.
  private func trace(_ lines: [String], in graph: Graph) -> SeenTrace {
    var (seen, parents) = (SeenTrace(), [Int]())
    (seen.visibleSteps, seen.visibleNodes) = (Set(graph.stepIDs), Set(graph.nodeIDs))
    let results: [String: SeenTrace.Result] = ["failed": .failed, "late": .timedOut, "?": .unknown]
    for (position, line) in lines.enumerated() {
      let words = line.split(separator: " ").map(String.init)
      let steps = graph.stepIDs.filter { "\(graph[graph[graph[$0].handler].node].name)/\(graph[$0].label)" == words[0] }
      let subject: SeenTrace.Event.Subject =
        graph.node(named: words[0]).map { .attempt($0, nil) } ?? (steps.isEmpty ? .foreign(words[0]) : .step(steps))
      parents = Array(parents.prefix(line.prefix { $0 == " " }.count))
      var event = SeenTrace.Event(subject, results[words[words.count - 1]] ?? .succeeded, parent: parents.last)
      (event.traceID, event.spanID) = ("4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902\(position + 10)")
      event.start = .milliseconds(Int64(position))
      seen.events.append(event)
      parents.append(position)
    }
    return seen
  }

  private func fit(
    _ design: String, _ lines: [String], _ code: AnomalyCode? = nil, isComplete: Bool = false
  ) throws -> (fit: SpanReport.Fit, run: RunFile?) {
    let (loaded, graph) = try graph(design)
    var seen = trace(lines, in: graph)
    seen.isComplete = isComplete
    return Lab.fit(seen, showing: code, in: loaded, RunOptions(), triesPairs: true) { .goOn }
  }

  private func retries(_ count: Int) -> [String] {
    Self.order + (0..<count).flatMap { _ in charge("shop/pay late", at: 2) } + charge("shop/pay", at: 2)
  }

  @Test func `a healthy trace needs no fault`() throws {
    #expect(try fit(design(Self.retrying), retries(0), isComplete: true).fit.faults == [[]])
  }

  @Test(arguments: 1...3) func `retries after time-outs fit`(count: Int) throws {
    let (fit, run) = try fit(design(Self.retrying), retries(count), .dup)
    #expect(fit.mismatch == nil && run?.expected.outcome == [.dup])
    if count == 1 { #expect(fit.faults.first == ["{drop: pay -> shop}"] && fit.faults.count > 1) }
  }

  @Test func `a client's retry fits without a span around its tries`() throws {
    let below = [" shop"] + charge("shop/pay", at: 2)
    let design = design("shop: {do: [{call: pay}]}", web: "timeout: 1s, retry: 1")
    let found = try fit(design, ["web/shop late"] + below + ["web/shop"] + below, .dup)
    #expect(found.fit.faults.first == ["{drop: shop -> web}"])
  }

  @Test(arguments: [
    ["pay", " pay/charge"], ["billing/pay", " pay", "  pay/charge"],
    ["billing ?", " billing/pay", "  pay", "   pay/charge"],
  ])
  func `a worker whose span is missing has crashed`(orphans: [String]) throws {
    let lines = orphans + Self.order + ["  shop/orders", "   billing"] + charge("billing/pay", at: 4)
    let (fit, run) = try fit(design(Self.billing), lines, .dup)
    #expect(fit.faults.first?.first?.hasPrefix("{crash: billing") == true)
    let charges = try #require(run?.seen).events.filter { $0.label == "charge" }
    #expect(charges.count == 2 && charges[0].start < charges[1].start && run?.view?.step == charges[1].step)
  }

  @Test func `a Temporal activity that timed out fits`() throws {
    let nodes = """
      shop: {do: [{call: flow, await: false, reliable: true, key: order_id}]}, \
      flow: {engine: temporal, timeout: 2s, do: [{call: pay}]}
      """
    let lines = Self.order + ["  shop/flow", "   flow ?"] + charge("flow/pay ?", at: 4) + charge("flow/pay", at: 4)
    #expect(try fit(design(nodes), lines, .dup).fit.faults.first == ["{drop: pay -> flow}"])
  }

  @Test func `the branches and failures that were seen are forced`() throws {
    let shop = "shop: {fails: 1%, do: [{choose: {a: [{effect: a}], b: [{effect: b}], c: [{call: pay}]}, loop: 6}]}"
    let lines = ["web/shop failed", " shop failed"] + Self.order + ["b", "b", "a", "b"].map { "  shop/\($0)" }
    #expect(try fit(design(shop, web: "retry: 1"), lines, isComplete: true).fit.faults == [[]])
  }

  @Test func `what no run does is the mismatch`() throws {
    let once = design("shop: {do: [{call: pay}, {write: order}]}")
    #expect(try fit(once, retries(0) + ["  fraud"]).fit.mismatch == "fraud")
    #expect(try fit(once, retries(0), isComplete: true).fit.mismatch != nil)
    #expect(try fit(once, Self.order + ["  shop/order"] + charge("shop/pay", at: 2)).fit.faults.isEmpty)
    let (fit, run) = try fit(once, retries(0) + charge("shop/pay", at: 2))
    #expect(fit.mismatch == "`shop` calls `pay` (try 2), which succeeds" && run?.seen?.mismatch == fit.mismatch)
  }

  @Test func `a stopped search claims nothing`() throws {
    let (loaded, graph) = try graph(design(Self.retrying))
    let found = Lab.fit(trace(retries(1), in: graph), showing: nil, in: loaded, RunOptions(), triesPairs: true) {
      .stop
    }
    #expect(found.run == nil && found.fit.mismatch == nil && !found.fit.isExhaustive)
  }

  @Test(arguments: [true, false]) func `spans find their attempts at other steps`(storesNth: Bool) throws {
    let text = design(Self.retrying)
    let (loaded, graph) = try graph(text)
    let run = try #require(try fit(text, retries(1), .dup).run)
    let seen = try #require(run.seen)
    func marked(_ events: [SeenRun.Event], faults: [String]) -> SeenRun? {
      guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "faults") else { return nil }
      var session = LabSession(graph, plan, RunOptions())
      session.mark(SeenRun(events: events, mismatch: nil))
      return session.history.seen
    }
    let moved = seen.events.map { event in
      var event = event
      event.step += 3
      if !storesNth { event.nth = nil }
      return event
    }
    #expect(marked(moved, faults: run.faults) == seen)
    // The span of the first charge is missing, and the second one must not take its place.
    let first = try #require(moved.first { $0.label == "charge" })
    let rest = marked(moved.filter { $0 != first }, faults: run.faults)
    #expect(rest?.events.filter { $0.label == "charge" }.map(\.nth) == [2])
    #expect(marked(moved, faults: [])?.mismatch?.contains("lacks") == true)
  }

  @Test func `the saved run replays, and fails a check until the design is fixed`() throws {
    let text = design(Self.retrying)
    let run = try #require(try fit(text, retries(1), .dup).run)
    #expect(try RunFileJSON.read(RunFileJSON.bytes(of: run)) == run)
    #expect(try #require(Lab.replay(run).replay).difference == nil)
    let fails = try [text, text.replacing("effect: charge", with: "effect: charge, key: order_id")].map { text in
      let saved = [SavedRun(path: "run.json", content: .run(run))]
      return Lab.check(try graph(text).loaded, CheckOptions(), regressions: saved).regressions[0].state == .failing
    }
    #expect(fails == [true, false])
  }
}
