import DesignDiff
import Documents
import LabTesting
import Primitives
import ProgressGraph
import Testing

@testable import GraphFile

/// Method: each key of the tables is set in a design that has every kind of node, channel and step. Its values come
/// from its shape, so a new key is tested without an edit here.
@Suite struct EveryKeyTests {
  private static let design = """
    rows:
      job: {by: id, states: [one, other]}
      seats: {by: id, range: [0, 9]}
    channels:
      jobs: {kind: queue, backoff: 1s, schema: job.v1}
      news: {kind: topic, backoff: 1s}
      other: {kind: topic}
      totals: {kind: table, from: news}
    nodes:
      web: {kind: client, do: [{call: flow}, {send: jobs}, {publish: news}, {compute: page}]}
      worker:
        trigger: {news: {window: 0s}, jobs: {window: 0s}}
        do: [{read: totals}, {read: seen, row: id}, {write: seen, row: id, key: id}, {effect: mail, key: id}]
      shop: {do: [{write: other, key: id}, {write: stock, key: id}, {effect: undone, key: id}, {read: stock}]}
      flow:
        work: durable
        attempts: server
        do:
          - {call: bank}
          - {checkpoint: paid}
          - {call: shop}
          - {wait: approval}
          - {wait: 1m}
          - {tx: [{write: order}]}
          - {choose: {one: [], two: []}, loop: 3}
          - {parallel: [[], []]}
          - {each: 3, do: []}
          - {signal: approval}
          - {wait: consent, from: outside}
          - {do: [{compute: total}], retry: 3}
          - {fail: declined}
      counter: {kind: stream, trigger: news, transaction_timeout: 1m, do: [{write: sum}]}
      clerk: {trigger: every 1m, do: [{write: job, to: one}, {write: seats, add: 1}, {scan: job, do: []}]}
      helper: {do: [{do: [{compute: note}]}]}
      teller: {trigger: every 1m, work: transactional, do: [{read: job}, {write: job, to: other}]}
      bank: {kind: external, do: [{effect: charge}]}
    """

  /// A map of the design, and the table of its keys.
  private struct Place {
    let path: [String]
    let table: GraphFile.Table
  }

  private let text: YamlText
  private let original: Decoded
  private let graph: Graph

  init() throws {
    text = try YamlText(Array(Self.design.utf8))
    original = GraphReader.decode(text.bytes, file: "keys.yaml")
    graph = try #require(original.graph, "\(original.diagnostics)")
  }

  private var places: [Place] {
    let steps = text.root.entries("nodes").flatMap { node in
      node.value.all("do").enumerated().compactMap { position, step in
        StepTables.steps.table(step.pairs?[0].name ?? "").map {
          Place(path: ["nodes", node.name, "do", String(position)], table: $0)
        }
      }
    }
    let channels = graph.channels.compactMap { channel in
      Tables.channels.table(channel.kind.rawValue).map { Place(path: ["channels", channel.name], table: $0) }
    }
    return graph.nodes.map { Place(path: ["nodes", $0.name], table: Tables.node) } + channels + steps
      + ["news", "jobs"].map { Place(path: ["nodes", "worker", "trigger", $0], table: DeliveryTables.reader) }
  }

  /// Empty for a shape that holds steps.
  private func values(of shape: Shape?) -> [String] {
    switch shape {
    case nil, .step, .steps: []
    case .scalar(let forms): forms.flatMap(values)
    case .list(let element, _, _): values(of: element).map { "[\($0)]" }
    case .names(_, let value, _): values(of: value).map { "{one: \($0)}" }
    case .table(let table): values(of: table.keys[0].shape).map { "{\(table.keys[0].name): \($0)}" }
    case .variants: ["{protocol: ideal}"]
    case .mixed(let forms, _, let map): values(of: forms.map(Shape.scalar)) + values(of: map)
    }
  }

  private func values(of form: Shape.Scalar) -> [String] {
    switch form {
    case .name, .text, .reason: ["other"]
    case .flag: ["true", "false"]
    case .count, .number: ["2", "7"]
    case .duration, .latency: ["7s"]
    case .percentage: ["7%"]
    case .rate: ["7/s"]
    case .word(let words): words
    case .date, .load, .anomaly, .rule, .timer, .link: []
    }
  }

  private func edited(_ place: Place, _ key: String, to value: String) -> Graph? {
    var text = text
    try? text.set(place.path + [key], to: .verbatim(value))
    return GraphReader.decode(text, editOf: original).graph
  }

  /// All that the export has of the keys.
  private func settings(in graph: Graph) -> [[Setting]] {
    let readers = graph.handlerIDs.flatMap { handler in graph[handler].channels.map { graph.reader(handler, of: $0) } }
    return graph.nodes.map(graph.settings) + graph.channels.map(graph.settings) + readers.map(graph.settings)
      + graph.stepIDs.map(graph.settings)
  }

  @Test func `each key changes the settings and the diff`() {
    let usual = settings(in: graph)
    // Verbs, triggers and handlers are structure, which `diff` and the export list apart. Kinds need other edits too.
    // A citation must change neither.
    let others = ["trigger", "handlers", "kind", "source"]
    for same in places.grouped(by: \.table.noun) {
      for key in Sweep.table(same[0].table.keys) where !key.isRequired && !others.contains(key.name) {
        let values = values(of: key.shape)
        var hasEffect = false
        for value in values {
          // Each edit reads the design again, and the first place that shows a change is enough.
          var (isSet, isInDiff) = (false, false)
          for place in same where !isInDiff {
            guard let other = edited(place, key.name, to: value), settings(in: other) != usual else { continue }
            isSet = true
            isInDiff = !DesignDiff(from: graph, to: other).changes.isEmpty
          }
          hasEffect = hasEffect || isSet
          // A default that is spelled out is no change, nor is a policy for calls in a node that makes none.
          guard isSet, key.defaultValue?.hasPrefix("`\(value)`") != true else { continue }
          #expect(isInDiff, "\(key.name): \(value) at \(same[0].path)")
        }
        #expect(
          hasEffect || values.isEmpty || needsOtherKeys(key, in: same[0].table), "\(key.name) of \(same[0].path)")
      }
    }
  }

  @Test func `a citation changes nothing in the design`() {
    for place in places where place.table.key("source") != nil {
      #expect(edited(place, "source", to: "app.py#run") == graph, "\(place.path)")
    }
  }

  /// Only a durable node has `recorded`, and the design's has few kinds of step.
  private func needsOtherKeys(_ key: GraphFile.Table.Key, in table: GraphFile.Table) -> Bool {
    key.name == "recorded"
      && ["`send`", "`publish`", "`compute`", "`read`", "`scan`", "`write`", "`effect`"].contains(table.noun)
  }

  @Test func `a key that is set to its stated default changes nothing`() {
    let usual = settings(in: graph)
    var tested = 0
    for same in places.grouped(by: \.table.noun) {
      for key in same[0].table.keys {
        guard let value = key.defaultValue?.wholeMatch(of: /`([^`]+)`/)?.1 else { continue }
        let results = same.lazy.filter { text[$0.path + [key.name]] == nil }
          .compactMap { edited($0, key.name, to: String(value)) }
        guard let other = results.first else { continue }
        #expect(settings(in: other) == usual, "\(key.name) of \(same[0].path)")
        tested += 1
      }
    }
    #expect(tested > 50)
  }

  @Test func `a key without a remark of its own is reported as risky`() throws {
    let place = Place(path: ["nodes", "flow", "do", "8"], table: Tables.node)
    let changes = DesignDiff(from: graph, to: try #require(edited(place, "each", to: "4"))).changes
    #expect(changes.map(\.change) == ["has `each: 4` at `each` instead of `3`"] && changes.map(\.weight) == [.risky])
  }

  /// An engine sets many keys at once. All of them have remarks, or are covered by that on `work`.
  @Test(arguments: Sweep.table(RealSystem.engines.map(\.name), small: 3))
  func `an engine's defaults are all rated`(engine: String) {
    for node in ["web", "shop", "worker", "counter"] {
      guard let other = edited(Place(path: ["nodes", node], table: Tables.node), "engine", to: engine) else { continue }
      let unrated = DesignDiff(from: graph, to: other).changes.filter { $0.reason.contains("check both versions") }
      #expect(unrated.map(\.change) == [])
    }
  }
}
