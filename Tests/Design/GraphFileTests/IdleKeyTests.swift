import Primitives
import ProgressGraph
import Testing

@testable import GraphFile

/// Method: each key of the tables is set in a design that gives it nothing to act on. Its values are drawn from its
/// shape, so a new key needs a warning, or a reason here.
@Suite struct IdleKeyTests {
  /// One node that only computes, one call, and one plain queue with a reader of single records.
  private static let design = """
    channels:
      jobs: {kind: queue, QUEUE}
    nodes:
      web: {kind: client, do: [{send: jobs}, {call: shop, CALL}]}
      shop: {do: [{effect: charge}], NODE}
      worker: {trigger: {jobs: {READER}}, do: [{effect: mail}]}
    expect: {}
    """

  /// Why a key needs no warning there.
  private static let reasons: [String: [(reason: String, keys: String)]] = [
    "NODE": [
      ("it ties it to its code", "source"),
      ("it says what the node is", "kind engine work trigger"),
      ("it changes how requests are admitted, timed or failed", "serial latency fails concurrency instances"),
      ("it limits the work, or the line before it", "max_runtime max_waiting max_wait rate"),
      ("it applies to the effect", "retry exhausted dedup_window"),
      ("it is for the search, the reports or the coupling metrics", "managed team availability"),
    ],
    "CALL": [
      ("it ties it to its code", "source"),
      ("it changes what follows a slow or failed call", "timeout retry exhausted within on_error breaker"),
      ("it changes how the call is made", "key await reliable cache"),
    ],
    "QUEUE": [
      ("it ties it to its code", "source"),
      ("it changes how records are stored", "product log fifo dedup retention max_waiting"),
      ("it changes when a record comes again", "lease max_hold late_ack on_crash on_shutdown on_timeout remembers"),
      ("it changes what becomes of a failing record", "backoff max_deliveries counts dlq dlq_expired delays"),
      ("messages are counted by it", "key"),
      ("the rules and `diff` read it", "redrive schema compat"),
    ],
    "READER": [
      ("it changes how records are fetched", "batch concurrency pull prefetch commit"),
      ("it changes what becomes of a failing record", "on_error max_deliveries dlq backoff"),
    ],
  ]

  private func table(_ place: String) -> GraphFile.Table {
    ["NODE": Tables.node, "CALL": StepTables.call.table, "QUEUE": Tables.queue][place] ?? DeliveryTables.reader
  }

  private func diagnostics(setting entry: String, at place: String) -> [String] {
    let text = Self.design.replacing(place, with: entry).replacing(/(, )?(QUEUE|CALL|NODE|READER)/, with: "")
    return GraphReader.decode(text, file: "a.yaml").diagnostics.map(\.message)
  }

  @Test(arguments: ["NODE", "CALL", "QUEUE", "READER"]) func `no key is ignored in silence`(place: String) {
    #expect(diagnostics(setting: "", at: "none") == [])
    var generator = SeededGenerator(seed: 1).fork(label: place)
    let silent = table(place).keys.filter { key in
      (0..<8).contains { _ in
        value(key.shape, &generator).map { diagnostics(setting: "\(key.name): \($0)", at: place).isEmpty } ?? false
      }
    }
    let explained = (Self.reasons[place] ?? []).flatMap { $0.keys.split(separator: " ").map(String.init) }
    #expect(silent.map(\.name).filter { !explained.contains($0) } == [])
  }

  /// Nil for steps and maps.
  private func value(_ shape: Shape, _ generator: inout SeededGenerator) -> String? {
    func pick<Element>(_ all: [Element]) -> Element { all[Int(generator.next(below: UInt64(all.count)))] }
    let forms: [Shape.Scalar]? =
      switch shape {
      case .scalar(let forms): forms
      case .mixed(let forms, _, _): forms
      case .list, .names, .table, .variants, .step, .steps: nil
      }
    return switch forms.map(pick) {
    case .word(let words): pick(words)
    case .count(let range): String(pick(Array(range.prefix(4))))
    case .duration, .latency: pick(["200ms", "2m"])
    case .flag: pick(["true", "false"])
    case .number: "3"
    case .percentage: "20%"
    case .rate: "5/s"
    case .name, .text: "order_id"
    case .reason, .date, .load, .anomaly, .rule, .timer, .link, nil: nil
    }
  }

  @Test(arguments: [
    ("kind: function, timeout: 30s", "{compute: 2m}", "`max_runtime`"),
    ("engine: lambda, timeout: 5m", "{compute: 2m}", "`max_runtime`"),
    ("work: durable, timeout: 30s", "{compute: 2m}", "`attempts: server`"),
    ("team: a", "{call: bank, timeout: 5s, await: false}", "`await: false`"),
    ("team: a", "{compute: 120}", "`120s`"), ("team: a", "{compute: PT2M}", "`120s`"),
    ("team: a", "{compute: 2 minuts}", "`120s`"),
  ])
  func `the warning says what was probably meant`(node: String, step: String, meant: String) {
    let warnings = OneReader(node: node, steps: step).decoded.diagnostics.filter { $0.code == "HW056" }
    #expect(warnings.count == 1 && warnings.first?.hint?.contains(meant) == true, "\(warnings)")
  }

  @Test(arguments: [("", 1), (", event: approved", 0), ("}, {send: other, event: approved", 1)])
  func `a step for an event that nothing sends is reported`(event: String, count: Int) {
    let text =
      "nodes: {web: {do: [{send: jobs\(event)}]}, worker: {trigger: jobs, do: [{effect: mail, when: approved}]}}"
    #expect(GraphReader.decode(text, file: "a.yaml").diagnostics.count { $0.code == "HW056" } == count)
  }

  @Test(arguments: ["2m", "2 min", "2min", "2 minutes", "120 s", "120 sec", "1m 60s"])
  func `the name of a computation is read like any duration`(time: String) throws {
    let graph = try #require(OneReader(steps: "{compute: \(time)}").decoded.graph)
    #expect(graph.steps[0].verb == .compute(takes: .exactly(.seconds(120))))
  }

  @Test func `a help names what a newcomer has meant`() {
    func hints(_ reader: OneReader) -> String { reader.decoded.diagnostics.compactMap(\.hint).joined() }
    #expect(hints(OneReader(channel: "product: SNS")).contains(/`lambda_async`.*`sns_sqs`, `sns_http`/))
    #expect(hints(OneReader(node: "subscribe: orders")).contains("`trigger`"))
    #expect(OneReader(channel: "kind: queue, dlq: none").decoded.graph == OneReader().decoded.graph)
  }

  @Test(arguments: [
    "{effect: '::error::x'}", "{effect: 'a ::stop-commands::x'}", "{fail: 'no ::error::x'}", "{effect: '##[error]x'}",
  ])
  func `no text can become a command of a CI runner`(step: String) {
    let decoded = OneReader(steps: step).decoded
    #expect(decoded.graph == nil && decoded.diagnostics.contains { $0.message.contains("CI runner") })
    #expect(OneReader(steps: "{effect: 'Mail::Job'}").decoded.graph != nil)
  }
}
