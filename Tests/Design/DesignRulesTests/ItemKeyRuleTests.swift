import DesignRules
import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: one step repeats a charge, with keys that do or do not tell its items and turns apart.
@Suite struct ItemKeyRuleTests {
  private func graph(_ step: String, node: String = "work: durable", rest: String = "") throws -> Graph {
    let text = """
      nodes:
        order: {\(node), do: [\(step)]}
        web: {kind: client, do: [{call: order, key: id, retry: 2}]}
      \(rest)
      """
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return try #require(decoded.graph, "\(decoded.diagnostics)")
  }

  private func count(_ code: String, in graph: Graph) -> Int { RuleBook.judge(graph).count { $0.code == code } }

  @Test(arguments: [
    ("{each: 2, do: [{effect: charge, key: id}]}", 1), ("{each: 1, do: [{effect: charge, key: id}]}", 0),
    ("{each: 2, do: [{effect: charge}]}", 0), ("{each: 2, do: [{send: jobs, key: id}]}", 0),
    ("{each: 2, by: part, do: [{effect: charge, key: id}]}", 1),
    ("{each: 2, by: part, do: [{effect: charge, key: part}]}", 0),
    ("{each: 2, by: box, do: [{each: 2, by: part, do: [{effect: charge, key: part}]}]}", 0),
    ("{each: 2, by: box, do: [{each: 2, by: part, do: [{effect: charge, key: box}]}]}", 1),
    ("{each: 2, do: [{each: 2, do: [{write: charge, key: id}]}]}", 1),
    ("{loop: 3, choose: {pay: [{effect: charge, key: id}], done: []}}", 1),
    ("{loop: 3, choose: {pay: [{effect: charge, key: id}, {stop: paid}], think: [{compute: plan}]}}", 0),
  ])
  func `a key that skips a sibling or a later turn is reported once`(step: String, findings: Int) throws {
    #expect(count("HW214", in: try graph(step)) == findings)
  }

  @Test(arguments: [
    ("kind: external, idempotency: true", 1), ("kind: external", 0), ("work: idempotent, do: [{effect: charge}]", 1),
    ("work: durable, do: [{effect: charge}]", 1), ("do: [{effect: charge}]", 0), ("do: [{effect: charge, key: id}]", 1),
    ("work: idempotent, do: [{compute: price}]", 0),
  ])
  func `a call is reported if its receiver deduplicates`(receiver: String, findings: Int) throws {
    let design = try graph("{each: 2, do: [{call: pay, key: id}]}", rest: "  pay: {\(receiver)}")
    #expect(count("HW214", in: design) == findings)
  }

  @Test func `one effect for all items can be stated`() throws {
    let design = try graph("{each: 2, do: [{effect: charge, key: id}]}", rest: "expect: {once: [{charge: id}]}")
    #expect(count("HW214", in: design) == 0)
  }

  @Test(arguments: [
    ("work: none", "", false), ("work: none", ", recorded: true", true), ("work: durable", "", true),
    ("work: durable", ", recorded: false", false),
  ])
  func `the key of a turn is stable only if its decision is recorded`(work: String, keys: String, isStable: Bool) throws
  {
    let step = "{loop: 2, by: turn, choose: {pay: [{effect: charge, key: turn}], done: []}\(keys)}"
    let design = try graph(step, node: work)
    #expect(Protections(GraphIndex(design))[StepID(1)].contains(.key) == isStable)
    #expect(count("HW203", in: design) == (isStable ? 0 : 1))
  }

  @Test func `a lock does not make a unique field or that of an item coarse`() throws {
    let step = "{effect: charge, key: id}"
    #expect(count("HW209", in: try graph(step, node: "serial: id")) == 1)
    #expect(count("HW209", in: try graph(step, node: "serial: id", rest: "workflow: {unique: [id]}")) == 0)
    let pay = "  pay: {serial: part, do: [{effect: charge, key: part}]}"
    #expect(count("HW209", in: try graph("{each: 2, by: part, do: [{call: pay}]}", rest: pay)) == 0)
  }
}
