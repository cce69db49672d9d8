import Foundation
import LabEngine
import ProgressGraph
import Results
import Testing

/// Graphs that the tests of this target export.
enum Designs {
  /// Twelve lines that fail in many ways.
  static let naive = """
    name: naive
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: stock}, {call: pay}, {write: order}, {publish: orders}]}
      stock: {do: [{write: reserved}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    """

  /// Every kind of node, channel and edge, and two teams.
  static let everything = """
    name: everything
    channels:
      orders: {kind: topic, key: order_id}
      jobs: {kind: queue, dlq: true}
      board: {kind: table, from: scores, every: 1m}
    nodes:
      web: {kind: client, team: front, do: [{call: shop}, {call: audit, await: false}]}
      shop: {team: core, do: [{publish: orders}, {send: jobs}, {call: bank}]}
      audit: {kind: function, team: core, do: [{write: line}]}
      worker: {trigger: jobs, team: core, do: [{effect: parcel}]}
      scorer: {kind: stream, trigger: orders, team: core, do: [{publish: scores}]}
      guard: {kind: agent, trigger: orders, team: core, do: [{read: board}, {effect: alarm}]}
      sweeper: {trigger: every 1h, team: core, do: [{write: swept}]}
      bank: {kind: external, team: core}
    """

  /// Names that mean something in one of the languages, and would end or change a document if they were not escaped.
  static let hostile = #"""
    name: "a\"b --> c; digraph { <script>alert(1)</script> ]]> %%{init: {}}%%"
    nodes:
      "end": {kind: client, do: [{call: "x\"] == y[\""}, {call: "a\\"}]}
      "x\"] == y[\"": {do: [{publish: "<b>&amp;#quot;"}]}
      "a\\": {do: [{write: "`w`"}]}
      "subgraph": {trigger: "<b>&amp;#quot;", do: [{effect: "$(rm)"}]}
      "größe 🚚": {trigger: "<b>&amp;#quot;", team: "t\"eam", do: [{effect: "|pipe|"}]}
      "_1": {trigger: "<b>&amp;#quot;", do: [{effect: e}]}
    """#

  static func graph(_ text: String) throws -> Graph {
    let loaded = Lab.load(Array(text.utf8), file: "test.yaml")
    return try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))")
  }
}
