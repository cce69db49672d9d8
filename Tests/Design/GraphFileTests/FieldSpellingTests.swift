import Primitives
import ProgressGraph
import Testing

@testable import GraphFile

/// Fields and owners are read as people type them, and the files of earlier releases still load.
@Suite struct FieldSpellingTests {
  @Test(arguments: [
    "uuid()", "uuid.uuid4()", "str(uuid.uuid4())", "uuid4().hex", "randomUUID()", "UUID.randomUUID().toString()",
    "now()", "Date.now()", "new Date()", "time.time()", "time.Now().Unix()", "uuid4", "${uuid}", "order_id+attempt",
    "order_id-attempt", "${id}-${attempt}", "id:attempt", "Guid.NewGuid()", "uuid.New()", "Uuid::new_v4()",
    "SecureRandom.uuid", "nanoid(10)", "Math.random()", "random.randint(0, 9)", "activity.info().attempt",
    "DateTime.Now.Ticks", "LocalDateTime.now()", "ctx.attempt", "new uuid", "DateTime.UtcNow.Ticks", "Str::uuid()",
    "shortuuid.uuid()", "Random.nextLong()", "time.monotonic()",
  ])
  func `a generator is recognised`(text: String) { #expect(FieldSpelling(text) == .generated) }

  @Test(arguments: ["order_uuid", "order-uuid", "order.uuid", "attempt_id", "timestamp", "nonce", "order_no", "größe"])
  func `a name stays a field`(text: String) { #expect(FieldSpelling(text) == .field) }

  @Test(arguments: [
    "hash(body)", "a+b", "uuid.uuid5(ns, id)", "UUID(order_id)", "event['uuid']", "workflow.uuid4()",
    "$.uuid", "params[:uuid]", "items[0].uuid", "order?.uuid", "getOrder().uuid", "order.uuid()", "event.timestamp()",
    "order uuid", "payment.attempt", "uuid.UUID(id)", "ctx.rand.uuidv4()", "context.NewGuid()", "guid", "timestamp",
    "context.aws_request_id", "receipt_handle", "order_id_attempt", "order_id-timestamp", "random_key", "TBD",
  ])
  func `another expression is one field, with a warning`(text: String) throws {
    let decoded = OneReader(steps: "{effect: charge, key: \"\(text)\"}").decoded
    let graph = try #require(decoded.graph)
    #expect(graph.keyFields.map { graph[$0] } == [text])
    #expect(decoded.diagnostics.contains { $0.code == "HW055" && $0.severity == .warning })
  }

  @Test(arguments: ["none", "None", "false", "no", "OFF", "nobody", "no_key", "no-one", "never", "(none)"])
  func `a word for none equals leaving the key out`(word: String) throws {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, key: X, redrive: X, schema: X}}
      nodes:
        web: {kind: client, do: [{send: jobs, key: X}, {publish: news, key: X}, {call: bank, key: X}]}
        worker: {trigger: jobs, serial: X, team: X, do: [
          {write: order, key: X, version: X, row: X}, {each: 2, by: X, do: [{effect: mail, key: X}]}]}
      """
    let plain = try #require(GraphReader.decode(text.replacing(/, \w+: X/, with: ""), file: "a.yaml").graph)
    #expect(GraphReader.decode(text.replacing("X", with: word), file: "a.yaml").graph == plain)
  }

  @Test func `a message without a key does not take that of its channel`() throws {
    let graph = try OneReader(channel: "kind: queue, key: id", steps: "{send: orders, key: none}").read().graph
    #expect(graph.steps[0].verb.key == nil)
  }

  @Test func `a generated lock or version protects nothing`() throws {
    let read = try OneReader(node: "serial: uuid()", steps: "{write: price, key: id, version: now()}").read()
    #expect(read.node.serial == nil)
    #expect(Protections(GraphIndex(read.graph))[StepID(0)].isEmpty)
  }

  @Test(arguments: ["none", "uuid()"])
  func `a file that needs a stable field there loads with warnings`(field: String) throws {
    let text = """
      rows: {job: {by: X, states: [done]}}
      nodes:
        web: {kind: client, do: [{call: hotel.book}, {call: hotel.cancel}]}
        hotel:
          serial: {by: X, lease: 1m}
          handlers:
            book: [{read: seen, row: X, found: [{stop: seen}]}, {write: seen, row: X}, {effect: room, key: X}]
            cancel: [{effect: freed, key: X, cancels: room}, {write: job, to: done}]
      expect: {once: [{room: X}]}
      scenarios: {two: {load: {count: 2, same: [X]}}}
      """
    let decoded = GraphReader.decode(text.replacing("X", with: field), file: "a.yaml")
    let graph = try #require(decoded.graph, "\(messages(decoded))")
    #expect(messages(decoded).contains("`cancels` needs") && graph.steps.allSatisfy { $0.cancels == nil })
    #expect(decoded.graphWithLiteralFields?.steps.contains { $0.cancels != nil } == true)
  }
}
