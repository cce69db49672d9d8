import CouplingAnalysis
import CouplingRuns
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

func load(_ text: String) throws -> (loaded: LoadedGraph, graph: Graph) {
  let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
  return (loaded, try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))\n\(text)"))
}

/// Method: small designs whose right answer is known, one for each kind of result.
@Suite struct StudyTests {
  private func study(web: String = "{call: shop, retry: 2}", shop: String, pay: String = "do: [{effect: charge}]")
    throws -> CouplingStudy
  {
    let text = "nodes: {web: {kind: client, do: [\(web)]}, shop: {\(shop)}, pay: {\(pay)}}"
    return CouplingStudy(measuring: try load(text).graph, RunOptions(logs: .ideal))
  }

  private func impacts(of place: Edge.End = .node(NodeID(2)), _ length: OutageLength = .long, in study: CouplingStudy)
    -> [Impact]
  {
    #expect(study.isMeasured(place))
    return study.impacts(of: place, length).map(\.impact)
  }

  @Test(arguments: [
    ("do: [{call: pay}]", Impact.fails, Impact.fails),
    ("do: [{call: pay, on_error: ignore}]", .unaffected, .degraded),
    ("do: [{reply: ok}, {call: pay}]", .unaffected, .fails),
    ("do: [{choose: {free: [], paid: [{call: pay}]}, weights: {free: 1000, paid: 1}}]", .fails, .fails),
    ("work: durable, do: [{call: pay}]", .fails, .waits),
    ("work: durable, do: [{reply: ok}, {wait: 3d}, {call: pay}]", .unaffected, .behind),
    (
      "work: durable, do: [{reply: ok}, {effect: seat, undo: {effect: free}}, {call: pay, retry: 1}]", .unaffected,
      .compensates
    ),
  ])
  func `an outage has the impact of the way in which it is called`(shop: String, onWeb: Impact, onShop: Impact) throws {
    #expect(impacts(in: try study(shop: shop)) == [onWeb, onShop, .unaffected])
  }

  @Test func `a consumer survives a brief outage, and a broker blocks its producer`() throws {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, max_deliveries: 3}}
      nodes: {web: {kind: client, do: [{send: jobs}]}, shop: {trigger: jobs, do: [{call: pay}, {call: mail}]}, pay: {}, mail: {}}
      """.replacing("{}", with: "{kind: external}")
    let study = CouplingStudy(measuring: try load(text).graph, RunOptions())
    #expect(impacts(of: .node(NodeID(2)), .brief, in: study) == [.unaffected, .behind, .unaffected, .behind])
    #expect(impacts(in: study) == [.unaffected, .fails, .unaffected, .starved])
    #expect(impacts(of: .channel(ChannelID(0)), in: study) == [.waits, .behind, .behind, .behind])
  }

  @Test(arguments: [
    ("retry: 2", "{call: pay}", RetryVerdict.repeats), ("retry: 0", "{call: pay}", .unsafe),
    ("retry: 2", "{call: pay, key: id}", .safe),
  ])
  func `a caller inherits the repeats of its callee`(retry: String, call: String, verdict: RetryVerdict) throws {
    let pay = "kind: external, idempotency: true, do: [{effect: charge}]"
    let study = try study(web: "{call: shop, \(retry)}", shop: "do: [\(call)]", pay: pay)
    let claim = study.retry(of: NodeID(1))
    #expect(claim.verdict == verdict && claim.witness != nil && claim.effects == (verdict == .safe ? [] : ["charge"]))
    #expect(CouplingStudy(estimating: study.graph).retry(of: NodeID(1)).verdict == verdict)
  }

  @Test func `a later caller of a shared node fails too`() throws {
    let study = try study(web: "{call: pay}, {call: shop}", shop: "do: [{call: pay}]")
    #expect(impacts(in: study) == [.fails, .fails, .unaffected])
  }

  @Test(arguments: [
    ("{send: jobs}", "trigger: jobs, do: [{effect: charge, key: id}]", 1, "safe to retry; consumers absorb"),
    ("{call: pay, on_error: ignore, timeout: 100ms}", "do: [{effect: charge}]", 2, "a retry repeats charge"),
    (
      "{call: pay.take, undo: {call: pay.give}}",
      "handlers: {take: [{effect: charge, key: id}], give: [{effect: refund}]}", 2, "a retry repeats refund"
    ),
    (
      "{call: pay.take, undo: {call: pay.give}}",
      "handlers: {take: [{effect: charge, key: id}], give: [{effect: refund}]}", 1, "one retry is safe, but"
    ),
    (
      "{call: pay}", "work: durable, do: [{effect: charge, key: id, undo: {effect: refund}}]", 2,
      "one retry is safe, but"
    ),
  ])
  func `a retry is judged with the nodes around it`(step: String, pay: String, node: Int, words: String) throws {
    #expect(try study(shop: "do: [\(step)]", pay: pay).retry(of: NodeID(node)).words.hasPrefix(words))
  }

  @Test func `what was not run is marked as an estimate`() throws {
    let nodes = (0...CouplingStudy.mostPlaces).map { "n\($0): {do: [\($0 == 0 ? "{call: n1}" : "{write: row}")]}" }
    let large = CouplingStudy(measuring: try load("nodes: {\(nodes.joined(separator: ", "))}").graph, RunOptions())
    let stopped = CouplingStudy(measuring: try study(shop: "do: [{call: pay}]").graph, RunOptions()) { _, _ in .stop }
    for study in [large, stopped] {
      let matrix = OutageMatrix(study)
      let cursor = matrix.cursor(near: study.graph.nodes[1].name)
      #expect(matrix.sentence(at: cursor).hasPrefix("Estimate") && matrix.sentence(at: cursor).hasSuffix("fails."))
      #expect(OutageRanking(matrix).entries.first?.name.hasSuffix("?") == true)
      #expect(matrix.witness(at: cursor) == nil && study.retry(of: NodeID(1)).witness == nil)
    }
  }

  @Test func `a comparison says what a queue changes`() throws {
    let queued = try study(shop: "do: [{send: jobs}]", pay: "trigger: jobs, do: [{effect: charge}]")
    let matrix = OutageMatrix(try study(shop: "do: [{call: pay}]"), against: queued)
    #expect(
      matrix.sentence(at: matrix.cursor(near: "pay"))
        == "If pay is down for 10m, web fails. Second design: is unaffected.")
    let lines = OutageRanking(matrix).entries.map { "\($0.name): \($0.words)" }
    #expect(lines.first == "pay: web and shop no longer fail" && lines.last == "shop: no change")
    #expect(lines.contains { $0.hasPrefix("jobs: new: ") })
  }

  @Test func `the ranking puts the worst outage first, and only counts nodes downstream`() throws {
    let ranking = OutageRanking(OutageMatrix(try study(shop: "do: [{call: pay}]")))
    #expect(ranking.entries.map(\.name) == ["pay", "shop"])
    #expect(ranking.entries.map(\.words) == ["web and shop fail", "web fails; 1 misses work"])
  }

  @Test func `outages that only delay work share a line`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{send: first}]}
        a: {trigger: first, do: [{send: second}]}
        b: {trigger: second, do: [{send: third}]}
        c: {trigger: third, do: [{effect: mail}]}
      """
    let study = CouplingStudy(measuring: try load(text).graph, RunOptions(logs: .ideal))
    let lines = OutageRanking(OutageMatrix(study)).folded
    let delaying = try #require(lines.first { $0.words == "only nodes downstream fall behind" })
    #expect(delaying.names.contains("a") && delaying.names.contains("b") && lines.last?.names == ["c"])
  }
}
