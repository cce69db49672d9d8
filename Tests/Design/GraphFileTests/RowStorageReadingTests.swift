import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: a design with a row in each kind of storage, and one mistake in it.
@Suite struct RowStorageReadingTests {
  private static let design = """
    rows:
      votes: {by: id, range: [0, 3], in: tally, expires: 5m}
      cached: {by: id, in: api, memory: true}
      items: {by: id, range: [0, 3], in: cart}
      stock: {by: id, range: [0, 3], expires: 1h}
    nodes:
      web: {kind: client, do: [{call: api}, {call: cart}, {publish: ballots}, {call: bank}]}
      api: {do: [{read: cached}, {write: cached}, {write: stock, add: 1}]}
      cart: {work: durable, do: [{read: items}, {write: items, add: 1}, {wait: 1s}]}
      tally: {kind: stream, trigger: ballots, do: [{read: votes}, {write: votes, add: 1}]}
    expect: {}
    """

  @Test func `each row has its storage and lifetime`() throws {
    let decoded = GraphReader.decode(Self.design, file: "rows.yaml")
    let graph = try #require(decoded.graph, "\(decoded.diagnostics)")
    #expect(decoded.diagnostics.isEmpty)
    #expect(graph.rows.indices.map(graph.storage) == [.job, .memory, .journal, .database])
    let settings = graph.rows.map { row in
      graph.settings(of: row).filter { ["in", "memory", "expires"].contains($0.key) }.map(\.value)
    }
    #expect(settings == [["tally", "5m"], ["api", "true"], ["cart"], ["1h"]])
  }

  @Test func `a write to memory is no effect`() throws {
    let graph = try #require(GraphReader.decode(Self.design, file: "rows.yaml").graph)
    #expect(graph.steps.filter(\.writesRow).map(\.effect) == [nil, nil, nil, nil])
  }

  private static let mistakes: [(String, String, String, String)] = [
    ("in: tally", "in: taly", "taly", "did you mean `tally`?"),
    ("in: tally", "in: postgres", "postgres", "leave `in` out"),
    ("in: tally", "node: tally", "node", "write `in: tally`"),
    ("in: api", "in: web", "web", "is a client"),
    ("in: api", "in: bank", "bank", "has no steps"),
    ("in: api, ", "", "memory", "needs `in`"),
    (", memory: true", "", "api", "add `memory: true`"),
    ("memory: true", "memroy: true", "memroy", "did you mean `memory`?"),
    ("work: durable", "work: durabel", "durabel", "`durable`"),
    ("expires: 5m", "expires: 0s", "0s", "longer than zero"),
    ("expires: 5m", "expires: forever", "forever", "duration"),
    ("expires: 5m", "ttl: 5m", "ttl", "write `expires: 5m`"),
    ("{read: cached}", "{read: votes}", "votes", "only `tally` can use"),
    ("{read: cached}", "{scan: items, do: []}", "items", "only `cart` can use"),
    ("{read: cached}", "{scan: cached, do: []}", "scan", "not for a row in memory"),
    ("{read: cached}", "{read: cached, lock: true}", "lock", "`serial`"),
    ("{write: cached}", "{write: cached, key: id}", "key", "a repeat writes again"),
    ("{write: cached}", "{write: cached, version: n}", "version", "a repeat writes again"),
    ("{write: cached}", "{write: cached, older: 1m}", "older", "`expires`"),
    ("{write: cached}", "{write: cached, ttl: 1m}", "ttl", "expires: "),
    ("{read: votes}", "{read: stock}", "stock", "`in: tally`"),
    ("{read: votes}", "{write: seen, row: id}", "row", "`rows: {seen: {by: id, in: tally}}`"),
    ("{read: votes}", "{scan: votes, do: []}", "scan", "not for stream jobs"),
    ("{read: votes}", "{tx: [{read: votes, lock: true}]}", "lock", "never run at once"),
    ("votes, add: 1", "votes, add: 1, if: unchanged", "if", "never run at once"),
    ("votes, add: 1", "votes, add: 1, older: 1m", "older", "not for a row in a stream job"),
    ("{read: items}", "{read: items, lock: true}", "lock", "not for a row in a durable node"),
    ("{write: items, add: 1}", "{tx: [{write: items, add: 1}]}", "items", "is in a `tx`"),
    ("{write: items, add: 1}", "{do: [{write: items, add: 1}], retry: 1}", "items", "a block with `retry`"),
    ("{write: items, add: 1}", "{do: [{write: items, add: 1}], recorded: false}", "items", "is not `recorded`"),
    ("work: durable", "work: durable, resume: checkpoint", "items", "put a `checkpoint`"),
    ("expect: {}", "expect: {ends: {cached: [found]}}", "cached", "is in memory"),
    ("expect: {}", "expect: {implies: [{if: {votes: 1}, then: {cached: found}}]}", "cached", "is in memory"),
    ("expect: {}", "expect: {implies: [{if: cached, then: {votes: 1}}]}", "cached", "is in memory"),
    ("expect: {}", "expect: {once: [cached]}", "cached", "is in memory"),
  ]

  @Test(arguments: mistakes)
  func `a mistake has its cause and its place`(_ old: String, _ new: String, _ place: String, _ cause: String) {
    let decoded = GraphReader.decode(Self.design.replacing(old, with: new), file: "rows.yaml")
    #expect(decoded.graph == nil)
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [place])
    #expect(decoded.diagnostics.allSatisfy { ($0.message + ($0.hint ?? "")).contains(cause) }, "\(decoded.diagnostics)")
  }
}
