import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph
import Testing

/// The coupling of a design written in place.
func coupling(_ yaml: String) throws -> CouplingReport {
  let decoded = GraphReader.decode(yaml, file: "design.yaml")
  return CouplingReport(try #require(decoded.graph, "\(decoded.diagnostics.map(\.message))"))
}

extension CouplingReport {
  func node(_ name: String) throws -> NodeID { try #require(graph.node(named: name)) }

  func names(_ nodes: [NodeID]) -> [String] { nodes.map { graph[$0].name } }
}

/// Four nodes in a chain of calls, and a mailer behind a topic: the design that most tests measure.
let chain = """
  nodes:
    web: {kind: client, do: [{call: shop, retry: 2}]}
    shop: {team: orders, do: [{call: pay, retry: 1}, {write: order}, {publish: orders}]}
    pay: {team: money, do: [{call: bank, retry: 2}, {effect: charge}]}
    bank: {team: money, do: [{write: booking, key: order_id}]}
    mailer: {trigger: orders, do: [{effect: email}]}
  workflow: {start: web, core: [shop, pay, bank]}
  expect: {once: [charge]}
  """

/// The same goal behind a queue, with a durable node in the middle.
let queued = """
  channels: {orders: {kind: queue, dlq: true}}
  nodes:
    web: {kind: client, do: [{send: orders}]}
    shop: {trigger: orders, do: [{call: pay}, {write: order}]}
    pay: {do: [{call: bank}, {effect: charge, key: order_id}]}
    bank: {work: durable, do: [{write: booking}, {call: ledger}]}
    ledger: {work: idempotent, do: [{write: entry}]}
  workflow: {start: web, core: [shop, pay, bank, ledger]}
  expect: {once: [charge]}
  """
