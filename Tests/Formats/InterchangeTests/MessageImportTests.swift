import Interchange
import LabEngine
import LabTesting
import Testing

/// Method: traces and descriptions of systems that send messages, as small as they can be; what they tell is who
/// reaches whom, and nothing is done twice that they do not do twice.
@Suite struct MessageImportTests {
  // MARK: Traces

  /// A span in the JSON of OpenTelemetry's protocol.
  private func span(
    _ id: String, _ kind: Int, below parent: String = "", links: [String] = [], _ attributes: [String: String] = [:]
  ) -> String {
    let pairs = attributes.sorted { $0.key < $1.key }.map {
      "{\"key\":\"\($0.key)\",\"value\":{\"stringValue\":\"\($0.value)\"}}"
    }
    let linked = links.map { "{\"traceId\":\"1\",\"spanId\":\"\($0)\"}" }
    return "{\"traceId\":\"1\",\"spanId\":\"\(id)\",\"parentSpanId\":\"\(parent)\",\"kind\":\(kind),"
      + "\"links\":[\(linked.joined(separator: ","))],\"attributes\":[\(pairs.joined(separator: ","))]}"
  }

  private func line(_ service: String, _ spans: String...) -> String {
    "{\"resourceSpans\":[{\"resource\":{\"attributes\":[{\"key\":\"service.name\","
      + "\"value\":{\"stringValue\":\"\(service)\"}}]},"
      + "\"scopeSpans\":[{\"spans\":[\(spans.joined(separator: ","))]}]}]}"
  }

  private func trace(_ lines: String...) throws -> Imported {
    try Imported([lines.joined(separator: "\n")], from: .otlp)
  }

  /// Senders and takers name the same message differently: an exchange and a queue, or only one of them at all.
  @Test func messagesAreJoinedByLinkOrParent() throws {
    let jobs = ["messaging.destination.name": "jobs", "messaging.system": "kafka"]
    let linked = try trace(line("a", span("1", 4, jobs)), line("b", span("2", 5, links: ["1"])))
    #expect(linked.drawn == ["a -topic:jobs-> b"])
    let below = try trace(
      line("a", span("1", 4, jobs)), line("b", span("2", 5, below: "1", ["messaging.destination.name": "jobs.b"])))
    #expect(below.drawn == ["a -topic:jobs-> b"])
    let borrowed = try trace(line("a", span("1", 4)), line("b", span("2", 5, below: "1", jobs)))
    #expect(borrowed.drawn == ["a -topic:jobs-> b"])
    let nameless = try trace(line("a", span("1", 4)), line("b", span("2", 5, below: "1")))
    #expect(nameless.drawn == ["a -topic:a-b-> b"])
    #expect((linked.remarks + below.remarks + borrowed.remarks + nameless.remarks).isEmpty)
  }

  @Test(arguments: [
    ["messaging.operation.type": "receive"], ["messaging.operation": "receive"],
    ["messaging.operation.type": "process"],
  ])
  func aClientThatReceivesTakes(_ operation: [String: String]) throws {
    let name = ["messaging.destination.name": "jobs", "messaging.system": "kafka"]
    let result = try trace(
      line("a", span("1", 4, name)), line("b", span("2", 3, links: ["1"], operation.merging(name) { $1 })))
    #expect(result.drawn == ["a -topic:jobs-> b"])
  }

  /// A queue gives each message to one of its readers.
  @Test func whatSeveralServicesTakeIsATopic() throws {
    let queue = ["messaging.destination.name": "placed", "messaging.system": "rabbitmq"]
    let result = try trace(
      line("a", span("1", 4, queue)), line("b", span("2", 5, below: "1")), line("c", span("3", 5, below: "1")))
    #expect(result.drawn == ["a -topic:placed-> b", "a -topic:placed-> c"])
  }

  @Test func metricsAndLogsBetweenTracesArePassedOver() throws {
    let result = try trace(
      "{\"resourceMetrics\":[]}", "", line("a", span("1", 3)), "{\"resourceLogs\":[]}", line("", span("2", 2)))
    #expect(
      result.remarks == [
        "3: a call from `a` has no server span and names no peer, so it is left out",
        "5: spans without a `service.name` belong to `unknown`",
      ])
  }

  @Test(arguments: ["result", "trace", "batches"])
  func wrappedTracesAreRead(_ key: String) throws {
    let lines = [line("a", span("AOGbfsPBsXQ=", 3)), line("b", span("2", 2, below: "E19B7EC3C1B174"))].map {
      key == "batches" ? $0.replacing("resourceSpans", with: key) : "{\"\(key)\":\($0)}"
    }
    #expect(try Imported(lines).drawn == ["a -rpc-> b"])
  }

  @Test func bothEndsOfACallMayShareAnIdInZipkin() throws {
    let result = try Imported([
      """
      [[{"traceId": "1", "id": "A", "kind": "SERVER", "shared": true, "duration": 7000, "localEndpoint": {"serviceName": "b"}},
        {"traceId": "1", "id": "a", "kind": "CLIENT", "localEndpoint": {"serviceName": "a"}},
        {"traceId": "1", "id": "b", "parentId": "a", "kind": "CLIENT", "localEndpoint": {"serviceName": "b"},
         "remoteEndpoint": {"serviceName": "bank"}}]]
      """
    ])
    #expect(result.drawn == ["a -rpc-> b", "b -rpc-> bank"])
    #expect(result.text.contains("latency: 7ms") && result.remarks.isEmpty)
  }

  @Test(arguments: [
    ("select * from t", "read: db\n"), ("HGETALL k", "read: db\n"), ("BatchGetItem", "read: db\n"),
    ("findAndModify", "write: db\n"), ("INSERT INTO t SELECT 1", "write: db\n"), ("CALL p()", "# Simplified: "),
  ])
  func aStatementTellsReadingFromWriting(_ statement: String, _ step: String) throws {
    #expect(try trace(line("a", span("1", 3, ["db.system": "db", "db.statement": statement]))).text.contains(step))
  }

  // MARK: Descriptions

  @Test(arguments: [
    ("amqp: {is: queue}", "c: queue\n", 0), ("$ref: '#/components/shared'", "c: {kind: queue, fifo: true}", 0),
    (
      "kafka: {topic: t, partitions: 6, topicConfiguration: {retention.ms: -1}}",
      "t: {kind: topic, partitions: 6, retention: forever}", 0
    ),
    ("googlepubsub: {messageRetentionDuration: 600s}", "c: {kind: topic, retention: 600s}", 0),
    ("sns: {ordering: {type: FIFO}}", "c: {kind: topic, fifo: key}", 0),
    ("sqs: {queue: {redrivePolicy: {deadLetterQueue: {arn: 'arn:aws:sqs:r:1:d'}}}}", "max_deliveries: 10, dlq: d}", 0),
    ("sqs: {queue: {visibilityTimeout: soon, deliveryDelay: 5}}", "c: queue\n", 2),
  ])
  func bindingsBecomeSettingsOrNotes(_ binding: String, _ channel: String, _ notes: Int) throws {
    let result = try Imported([
      """
      asyncapi: 2.6.0
      info: {title: App}
      channels: {c: {bindings: {\(binding)}, publish: {}}, out: {subscribe: {}}}
      components: {shared: {jms: {destinationType: fifo-queue}}}
      """
    ])
    #expect(result.lacking([channel, "- publish: out  # guessed: which trigger causes it"]).isEmpty, "\(result.text)")
    #expect(result.remarks.count == notes)
  }

  private static let shop = """
    asyncapi: 3.0.0
    info: {title: Shop, version: 1.0.0}
    channels: {placed: {address: orders.placed}, ask: {address: pay.commands}, answer: {address: pay.replies}}
    operations:
      tell: {action: send, channel: {$ref: '#/channels/placed'}}
      ask: {action: send, channel: {$ref: '#/channels/ask'}, reply: {channel: {$ref: '#/channels/answer'}}}
    """
  private static let pay = """
    asyncapi: 3.0.0
    info: {title: Pay, version: 1.0.0}
    channels: {placed: {address: orders.placed}, ask: {address: pay.commands}, answer: {address: pay.replies}}
    operations:
      watch: {action: receive, channel: {$ref: '#/channels/placed'}}
      work: {action: receive, channel: {$ref: '#/channels/ask'}, reply: {channel: {$ref: '#/channels/answer'}}}
    """

  /// An answer that started its asker again would send everything a second time.
  @Test func anAnswerSendsNothing() throws {
    let result = try Imported([Self.shop, Self.pay], from: .asyncapi)
    #expect(
      result.drawn == [
        "Pay -topic:pay.replies-> Shop", "Shop -topic:orders.placed-> Pay", "Shop -topic:pay.commands-> Pay",
      ])
    #expect(result.calm.isEmpty, "\(result.text)")
    #expect(result.remarks.isEmpty)
  }

  @Test func whatLeadsToAStepIsMarkedWhereItIsGuessed() throws {
    let result = try Imported(
      [
        """
        asyncapi: 3.0.0
        info: {title: Hub}
        channels: {a: {address: a}, b: {address: b}, c: {address: c}}
        operations:
          one: {action: receive, channel: {$ref: '#/channels/a'}}
          two: {action: receive, channel: {$ref: '#/channels/b'}}
          three: {action: send, channel: {$ref: '#/channels/c'}}
        """
      ], from: .asyncapi)
    #expect(result.text.contains("- publish: c  # guessed: which trigger causes it"))
    #expect(result.calm.isEmpty, "\(result.text)")
  }

  /// Method: as many operations as a document may have, all of which could lead back to each other.
  @Test(.enabled(if: Sweep.isComplete)) func thousandsOfOperationsAreRead() throws {
    let numbers = 0..<1_900
    let text =
      "asyncapi: 3.0.0\ninfo: {title: Big}\nchannels:\n"
      + numbers.map { "  c\($0): {address: a\($0)}\n" }.joined() + "operations:\n"
      + numbers.map {
        "  s\($0): {action: send, channel: {$ref: '#/channels/c\($0)'}}\n"
          + "  r\($0): {action: receive, channel: {$ref: '#/channels/c\(($0 + 1) % 1_900)'}}\n"
      }.joined()
    let result = DesignImport([DesignImport.File(name: "big.yaml", bytes: Array(text.utf8))], from: .asyncapi)
    #expect(result.text != nil, "\(result.remarks.prefix(3))")
  }
}
