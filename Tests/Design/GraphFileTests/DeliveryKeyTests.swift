import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: one small design with a few keys changed; either its model is looked at, or its one error and where it is.
@Suite struct DeliveryKeyTests {
  @Test func `the file wins over a product, in any spelling`() throws {
    let keys = "product: SQS-Fifo, kind: Topic, max_hold: Forever, fifo: KEY, dedup: 1 hour, log: {protocol: raft}"
    let channel = try OneReader(channel: keys).read().channel
    #expect(channel.kind == .topic && channel.hold == .forever && channel.order == .key)
    #expect(channel.dedup == .window(.hours(1)) && channel.log?.protocol == .raft)
    let read = try OneReader(channel: "product: Sidekiq, lease: 2 sec", node: "ack: after", reader: "batch: '3'").read()
    #expect(read.channel.lease == .seconds(2) && read.node.acknowledgement == .after && read.reader.batch == 3)
  }

  @Test func `the file wins over an engine`() throws {
    let node = try OneReader(node: "engine: lambda_durable, dedup_window: 1h, ack: after, backoff: 2h").read().node
    #expect(node.startMemory == .window(.hours(1)) && node.dedupWindow == .hours(1))
    #expect(node.acknowledgement == .after && node.policy.maxBackoff == .hours(2))
    #expect(try OneReader(node: "engine: restate, work: none").call().policy.exhausted == .fail)
  }

  @Test func `a call takes from its node what it does not say`() throws {
    let node = "retry: {failed: 2, refused: 1}, timeout: none, factor: 1,5, max_backoff: 9s"
    let call = try OneReader(node: node, steps: "{call: bank, retry: 7}").call()
    #expect(call.retry == .times(7) && call.policy.byKind == nil && call.timeout == .forever)
    #expect(call.policy.factor == 1.5 && call.policy.maxBackoff == .seconds(9))
    #expect(try OneReader(node: node).call().policy.byKind == RetryByKind(refused: .times(1), failed: .times(2)))
  }

  @Test func `errors are caught by kind and by text`() throws {
    let design = OneReader(steps: "{call: bank, on_error: {Timeout: ignore, Gone: [{write: a}, {fail: Gone}]}}")
    let gone = try #require(GraphIndex(design.read().graph).name(spelled: "Gone"))
    #expect(try design.call().catches == [Catch(.kind(.timeout), steps: 0..<0), Catch(.named(gone), steps: 0..<2)])
    #expect(messages(OneReader(steps: "{call: bank, on_error: {timout: []}}").decoded).contains("mean `timeout`?"))
  }

  @Test func `a reader's keys leave its channel alone`() throws {
    let keys = "backoff: 1s, dlq: true, window: 2s, concurrency: 4"
    let (graph, channel, _, reader) = try OneReader(channel: "product: sqs, factor: 3, max_backoff: 1h", reader: keys)
      .read()
    #expect(reader.backoff == Backoff([.seconds(1)], factor: 3, limit: .hours(1)))
    #expect(reader.window == .seconds(2) && reader.concurrency == 4)
    #expect(channel.backoff == nil && channel.deadLetters == nil && channel.maxDeliveries == nil)
    let parked = graph[try #require(reader.deadLetters)]
    #expect(parked.name == "orders.dlq" && parked.log?.protocol == .ideal)
    #expect(parked.retention == .hours(96) && parked.maxDeliveries == nil)
  }

  @Test(arguments: [
    (OneReader(channel: "kind: queue, dlq: yes", steps: "{choose: {yes: [], no: []}}"), "orders.dlq"),
    (OneReader(channel: "kind: queue, dlq: orders.dlq"), "orders.dlq"),
    (OneReader(channel: "kind: queue, dlq_expired: true"), "orders.dlq"),
    (OneReader(node: "skip_poison: park", reader: "dlq: false"), "orders.dlq"),
    (OneReader(channel: "kind: queue, dlq: failed", node: "skip_poison: park"), "failed"),
    (OneReader(channel: "kind: queue, dlq: failed", reader: "dlq: news"), "news"),
  ])
  func `records are parked`(design: OneReader, name: String) throws {
    let (graph, _, _, reader) = try design.read()
    #expect(reader.deadLetters.map { graph[$0].name } == name)
  }

  @Test func `copies and dead letters trigger their readers`() throws {
    let text = """
      channels: {copies: {kind: queue, from: [news], dlq: failed}, failed: queue}
      nodes:
        web: {kind: client, do: [{publish: news, event: Placed}]}
        mailer: {trigger: {copies: {batch: 2}}, handlers: {copies: [{effect: mail, when: Placed}]}}
        support: {trigger: [rpc, {failed: {batch: 3}}], do: [{write: ticket}]}
      scenarios: {busy: {load: 20/s for 10s}}
      """
    let decoded = GraphReader.decode(text, file: "copies.yaml")
    let graph = try #require(decoded.graph)
    #expect(messages(decoded) == "")
    #expect(graph.handlers.flatMap(\.readers).map(\.batch) == [2, 3])
    #expect(graph.expectations.once.map { graph[$0] } == ["mail"])
  }

  @Test func `a group hands its recording down, and a step not to its undo`() throws {
    let steps = "{each: 2, recorded: false, do: [{effect: a, undo: {effect: b}}]}, {write: c}"
    let graph = try OneReader(node: "work: durable", steps: steps).read().graph
    #expect(graph.steps.prefix(4).map(\.isRecorded) == [false, false, true, true])
  }

  @Test func `a group hands its recording through branches, except in the saved runs of earlier releases`() throws {
    let steps = "{do: [{choose: {x: [{do: [{effect: a}]}], y: [{effect: b}]}}], recorded: false}"
    var graph = try OneReader(node: "work: durable", steps: steps).read().graph
    #expect(!graph.recordsDecision(at: StepID(1)) && !graph.steps[2...4].contains(where: \.isRecorded))
    graph.adopt(.release5)
    #expect(graph.recordsDecision(at: StepID(1)) && graph.steps[2...4].allSatisfy(\.isRecorded))
  }

  @Test(arguments: ["{do: [{effect: bill}], retry: 2, timeout: 5s}", "{write: status, to: open}"])
  func `a step that needs the journal keeps it in a branch`(step: String) throws {
    let text = """
      rows: {status: {by: id, in: flow, states: [open]}}
      nodes:
        flow: {engine: temporal, do: [{do: [{read: status, missing: [\(step)]}], recorded: false}]}
      """
    let graph = try #require(GraphReader.decode(Array(text.utf8), file: "flow.yaml").graph)
    #expect(graph.steps.prefix(3).map(\.isRecorded) == [false, false, true])
  }

  @Test func `a step before an interrupt was never journaled`() throws {
    let steps = "{do: [{choose: {x: [{effect: bill}, {wait: 1m}]}}], recorded: false}"
    var graph = try OneReader(node: "work: durable, resume: checkpoint", steps: steps).read().graph
    graph.adopt(.release5)
    #expect(!graph.steps[2].isRecorded)
  }

  @Test(arguments: ["crash", "pause", "down", "slow"])
  func `a fault takes one instance`(kind: String) throws {
    let text = "{\(kind): worker/2, after: work}"
    let fault = try OneReader(node: "instances: 2", fault: text).read().graph.scenarios[0].faults[0]
    #expect(fault.instance == 2 && fault.text == text && fault.point == .after(.work(NodeID(0))))
  }

  @Test func `a step goes before the checkpoint of a job`() throws {
    var design = OneReader(channel: "kind: topic", node: "kind: stream", fault: "{crash: worker, during: checkpoint}")
    #expect(try design.read().graph.scenarios[0].faults[0].point == .during(.checkpoint(NodeID(0))))
    design.steps = "{write: checkpoint}"
    #expect(try design.read().graph.scenarios[0].faults[0].point == .during(.step(StepID(0))))
  }

  static let mistakes: [(OneReader, String)] = [
    (OneReader(channel: "product: sqz, lease: 1 min", steps: "{send: orders}"), "HW017 sqz"),
    (OneReader(channel: "kind: sqs"), "HW017 sqs"),
    (OneReader(channel: "product: [sqs]"), "HW016 [sqs]"),
    (OneReader(channel: "product: sqs, partitions: 2"), "HW031 partitions"),
    (OneReader(channel: "kind: queue, dlq: orders"), "HW032 orders"),
    (OneReader(channel: "kind: queue, dlq: totals"), "HW033 totals"),
    (OneReader(channel: "kind: queue, dlq: true, max_deliveries: none"), "HW032 none"),
    (OneReader(channel: "kind: queue, dlq: false, dlq_expired: true"), "HW032 true"),
    (OneReader(channel: "kind: queue, from: failed"), "HW033 failed"),
    (OneReader(channel: "kind: queue, factor: 0.5"), "HW020 0.5"),
    (OneReader(channel: "kind: queue, backoff: []"), "HW020 backoff"),
    (OneReader(channel: "kind: queue, max_hold: 0s"), "HW020 0s"),
    (OneReader(reader: "dlq: faild"), "HW023 faild"),
    (OneReader(reader: "start: latest"), "HW031 start"),
    (OneReader(reader: "batch: 0"), "HW020 0"),
    (OneReader(channel: "kind: topic", node: "engine: spark", reader: "batch: 2"), "HW031 batch"),
    (OneReader(channel: "kind: topic", node: "engine: dbos, kind: stream"), "HW041 dbos"),
    (OneReader(node: "engine: temporl, ack: end"), "HW017 temporl"),
    (OneReader(node: "ack: end"), "HW031 end"),
    (OneReader(node: "exhausted: pause"), "HW031 pause"),
    (OneReader(node: "dedup_window: running"), "HW031 running"),
    (OneReader(node: "guarantee: none"), "HW031 guarantee"),
    (OneReader(steps: "{call: bank, exhausted: pause}"), "HW031 pause"),
    (OneReader(steps: "{write: a, recorded: false}"), "HW031 recorded"),
    (OneReader(node: "instances: 2", fault: "{down: worker/9}"), "HW038 worker/9"),
    (OneReader(node: "instances: 2", fault: "{slow: worker/0}"), "HW038 worker/0"),
    (OneReader(node: "instances: 17", fault: "{down: worker/16}"), "HW020 worker/16"),
    (OneReader(node: "instances: 2", fault: "{drop: worker/1 -> bank}"), "HW019 worker/1 -> bank"),
    (OneReader(node: "instances: 2", fault: "{crash: worker/1, at: 0s, disk: wipe}"), "HW032 wipe"),
    (OneReader(node: "instances: 2, work: durable", fault: "{down: worker/1}"), "HW032 worker/1"),
    (OneReader(fault: "{crash: worker, during: checkpoint}"), "HW034 checkpoint"),
  ]

  @Test(arguments: mistakes)
  func `a mistake is reported once, at its place`(design: OneReader, expected: String) {
    let decoded = design.decoded
    #expect(decoded.diagnostics.map { "\($0.code) \(decoded.source.text(in: $0.span))" } == [expected])
  }

  @Test(arguments: [("", ["HW031"]), (", serial: order_id", [])])
  func `a durable node uses max_wait only for starts behind its lock`(lock: String, codes: [String]) {
    #expect(OneReader(node: "work: durable, max_wait: 1s\(lock)").decoded.diagnostics.map(\.code) == codes)
  }

  @Test(arguments: ["from", "parameters"])
  func `a key of an overlay needs its files`(key: String) {
    let decoded = GraphReader.decode("\(key): template.yaml", file: "reserved.yaml")
    #expect(decoded.diagnostics.map { $0.message.hasPrefix("`\(key)` belongs to an overlay") } == [true])
  }
}
