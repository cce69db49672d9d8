import Checking
import Interchange
import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Results
import SpanChecking
import Testing

/// Method: a design with known numbers is run under load, and its spans are measured for the same design without them.
@Suite struct MeasuredNumberTests {
  private static func design(shop: String = "", weights: String = "", more: String = "") -> LoadedGraph {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 9s}]}
        shop: {\(shop) do: [{choose: {a: [{call: pay}], b: []}\(weights)}]}  # Ours.
        pay: {concurrency: 99, do: [{effect: charge}]}
      \(more)
      """
    return Lab.load(Array(text.utf8), file: "design.yaml")
  }

  private func spans(latency: String, seconds: Int = 20) throws -> [UInt8] {
    let real = Self.design(
      shop: "latency: \(latency), fails: 10%, concurrency: 5, instances: 2,", weights: ", weights: {a: 3, b: 1}",
      more: "scenarios: {day: {load: 25/s for \(seconds)s}}")
    let plan = try #require(real.graph.flatMap { Lab.plan($0, scenario: "day", faults: []) }, "\(real.diagnostics)")
    return OTLPExport.bytes(of: real, plan, RunOptions(logs: .ideal))
  }

  @Test(arguments: [("200ms", "200ms"), ("100ms..300ms", ".."), ("~200ms", "~")])
  func `the numbers of a run come back`(_ latency: String, _ mark: String) throws {
    let bytes = try spans(latency: latency)
    var system = try observe(Self.design(), bytes, isComplete: true)
    #expect(system.report.spans?.measured.first?.value.contains(mark) == true)
    let written = DesignEdit(writing: &system.measured, into: Self.design())
    let edit = try #require(written)
    let graph = try #require(edit.design.graph)
    let shop = graph.nodes[1]
    // Of a range, `typical` is the upper end.
    #expect(abs(shop.latency.typical.microseconds - (mark == ".." ? 300_000 : 200_000)) < 25_000)
    #expect(abs(shop.failureShare - 0.1) < 0.05)
    #expect(shop.instances == 2 && shop.concurrency == 5 && graph.nodes[2].concurrency == 99)
    let weights = graph.steps.flatMap {
      if case .choose(let choose) = $0.verb { choose.branches.map(\.weight) } else { [Double]() }
    }
    #expect((2.3..<4).contains(weights[0] / weights[1]))
    #expect(edit.design.text.contains("~25/s for 1m") && edit.design.text.contains("# Ours.  # measured: latency ("))
    var again = try observe(edit.design, bytes, isComplete: true)
    let second = DesignEdit(writing: &again.measured, into: edit.design)
    #expect(again.findings == [] && second == nil)
  }

  @Test func `a value that an anchor shares is not written`() throws {
    let design = Self.design(shop: "latency: &usual 5ms,", more: "  other: {latency: *usual, do: [{read: a}]}")
    var system = try observe(design, try spans(latency: "200ms", seconds: 3))
    let edit = DesignEdit(writing: &system.measured, into: design)
    #expect(
      edit?.design.text.contains("&usual 5ms") == true && system.measured[0].report.caveat?.contains("anchor") == true)
  }

  @Test func `a value needs thirty samples, and the load needs the promise`() throws {
    #expect(try observe(Self.design(), try spans(latency: "1ms", seconds: 1), isComplete: true).measured.isEmpty)
    let keys = try observe(Self.design(), try spans(latency: "1ms", seconds: 3)).measured.map(\.report.key)
    #expect(keys.contains("latency") && !keys.contains("load"))
  }
}
