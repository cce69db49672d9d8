import Foundation
import Interchange
import LabTesting
import Testing

/// Method: recordings of real systems, and a few spans in Zipkin's JSON for each thing that an import infers.
@Suite struct TraceImportTests {
  private func recording(_ name: String) throws -> String {
    let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    return try String(contentsOfFile: "\(folder.path)/../../Fixtures/traces/\(name)/traces.jsonl", encoding: .utf8)
  }

  /// - Parameter time: in milliseconds.
  private func span(
    _ id: Int, _ kind: String, below parent: Int = 0, _ time: Range<Int> = 0..<50, name: String = "", tags: String = ""
  ) -> String {
    """
    {"traceId":"1","id":"\(id)","parentId":"\(parent)","kind":"\(kind)","name":"\(name)","tags":{\(tags)},
    "timestamp":\(time.lowerBound * 1_000),"duration":\(time.count * 1_000),"localEndpoint":{"serviceName":"shop"}}
    """
  }

  private func call(_ id: Int, _ peer: String, below parent: Int = 1, _ time: Range<Int> = 1..<5) -> String {
    span(id, "CLIENT", below: parent, time, tags: #""service.peer.name":"\#(peer)""#)
  }

  private func imported(_ spans: [String]) throws -> String {
    let result = try Imported([spans.joined()])
    #expect(result.calm.isEmpty && result.remarks.isEmpty, "\(result.text)")
    return result.text
  }

  @Test(
    arguments: Sweep.table(
      [
        ("http-healthy", "- call: stock\n      - call: pay\n"),
        ("http-shop-retries", "{call: pay, timeout: 1000ms, retry: 1}"),
        ("http-client-retries", "{call: shop, timeout: 1000ms}"),
        ("celery-healthy", "orders: {kind: queue, product: celery_redis}"),
        ("rabbit-healthy", "orders: {kind: queue, product: rabbitmq}"),
        ("rabbit-killed-after-effect", "trigger: orders\n"), ("rabbit-killed-spans-unsent", "trigger: orders\n"),
        ("temporal-healthy", "{call: checkout, await: false, reliable: true}"),
        ("temporal-activity-times-out", "checkout:\n    engine: temporal"),
      ], small: 3))
  func `a recording gives its system, also when it was exported twice`(name: String, passage: String) throws {
    let result = try Imported([recording(name)])
    #expect(result.lacking([passage, "write: pay_state"]).isEmpty && !result.text.contains("choose"), "\(result.text)")
    #expect(result.calm.isEmpty && result.remarks.isEmpty)
    #expect(try Imported([recording(name) + recording(name)]).text == result.text)
  }

  @Test func `steps come in the order of their starts`() throws {
    let text = try imported([call(3, "pay", 6..<9), call(2, "stock"), span(1, "SERVER")])
    #expect(text.contains("- call: stock\n      - call: pay\n"))
  }

  @Test func `ten calls are a fan-out or a loop`() throws {
    let top = [span(1, "SERVER")]
    #expect(try imported(top + (2...11).map { call($0, "pay") }).contains("{each: 10, do: [{call: pay}]}"))
    #expect(try imported(top + (2...11).map { call($0, "pay", $0..<$0 + 1) }).contains("loop: 10"))
  }

  @Test func `calls that overlap are parallel`() throws {
    let text = try imported([span(1, "SERVER"), call(2, "a", 1..<9), call(3, "b", 2..<9), call(4, "c", 9..<12)])
    #expect(text.contains("- [{call: a}]\n          - [{call: b}]\n      - call: c\n"), "\(text)")
  }

  @Test func `a statement that is not understood is left out, and the file says so`() throws {
    let statement = span(2, "CLIENT", below: 1, tags: #""db.system":"mysql","db.statement":"CALL pay()""#)
    let text = try Imported([span(1, "SERVER") + statement]).text
    #expect(text.contains("# Simplified: a database statement of `shop`") && !text.contains("mysql"))
  }

  @Test func `a call of some attempts is a branch, and health checks do not count`() throws {
    let servers = (1...40).map { span($0, "SERVER", name: $0 > 30 ? "health" : "order") }
    let text = try imported(servers + (1...6).map { call(100 + $0, "fraud", below: $0) })
    #expect(text.contains("weights: {path1: 6, skip1: 24}"))
  }

  @Test func `own time is what no call covers, at any depth`() throws {
    let spans = [
      span(1, "SERVER"), span(2, "", below: 1, 1..<49), call(3, "a", below: 2), call(4, "b", below: 2, 3..<9),
    ]
    #expect(try imported(spans).contains("latency: 42ms"))
  }

  @Test(arguments: ["kafka", "rabbitmq", "aws_sqs", "gcp_pubsub", "servicebus", "pulsar"])
  func `the messaging system sets the product`(system: String) throws {
    for name in ["jobs", "jobs.fifo"] {
      let tags = #""messaging.system":"\#(system)","messaging.destination.name":"\#(name)""#
      let text = try imported([span(1, "PRODUCER", tags: tags), span(2, "CONSUMER", below: 1)])
      #expect(text.contains("product: \(system.split(separator: "_").last ?? "")"))
    }
  }

  @Test func `a service that starts its own workflow becomes two nodes`() throws {
    let text = try imported([
      span(1, "SERVER"), span(2, "CLIENT", below: 1, name: "StartWorkflow:A"),
      span(3, "SERVER", below: 2, name: "RunWorkflow:A", tags: #""temporalRunID":"r""#),
    ])
    #expect(text.contains("shop-workflow:\n    engine: temporal") && text.contains("call: shop-workflow"))
  }

  @Test func `workflows are recognised in lowercase`() throws {
    let original = try recording("temporal-healthy")
    let lowered = ["StartWorkflow:", "RunWorkflow:", "StartActivity:", "RunActivity:"].reduce(original) {
      $0.replacingOccurrences(of: $1, with: $1.lowercased())
    }
    #expect(try Imported([lowered]).text == Imported([original]).text)
  }

  @Test func `a slow call gets a timeout above its wait`() throws {
    let text = try imported([span(1, "SERVER", 0..<2_510), call(2, "pay", 1..<2_501)])
    #expect(text.contains("{call: pay, timeout: 5000ms}  # guessed"))
  }

  @Test func `a call that comes again after another is a second step`() throws {
    let text = try imported([span(1, "SERVER"), call(2, "a"), call(3, "b", 6..<9), call(4, "a", 10..<14)])
    #expect(text.contains("- call: a\n      - call: b\n      - call: a\n"))
  }

  @Test(arguments: [(6, 1), (2, 0)])
  func `two orders give a warning, unless the calls overlap`(start: Int, warnings: Int) throws {
    let spans = [
      span(1, "SERVER"), call(2, "a"), call(3, "b", start..<9),
      span(4, "SERVER"), call(5, "b", below: 4), call(6, "a", below: 4, start..<9),
    ]
    #expect(try Imported([spans.joined()]).remarks.count { $0.contains("several orders") } == warnings)
  }

  @Test(arguments: [25, 101])
  func `a count is kept, or cut with a warning`(count: Int) throws {
    let result = try Imported([span(1, "SERVER") + (0..<count).map { call($0 + 2, "pay") }.joined()])
    #expect(result.text.contains("each: \(min(count, 100)),") && result.remarks.count == (count > 100 ? 1 : 0))
  }

  @Test(arguments: [
    "postgres://u:SECRET@h/db", "host=a password=SECRET", "https://h/q?sig=SECRET", "https://h/q?to=a@SECRET",
    "u:SECRET/?@SECRET=@h", "amqp://u:SECRET;a=SECRET@h", "sqlserver://h;Password=SECRET", "https://h/q#SECRET",
  ])
  func `names lose credentials and queries`(name: String) throws {
    let spans = [
      span(1, "SERVER"), call(2, name), span(3, "CLIENT", below: 1, tags: #""db.system":"x","db.name":"\#(name)""#),
      span(4, "PRODUCER", below: 1, tags: #""messaging.destination.name":"\#(name)""#),
    ]
    let result = try Imported([spans.joined()])
    #expect(!(result.text + result.remarks.joined()).contains("SECRET"))
  }

  @Test func `parents in a circle are still imported`() throws {
    #expect(try imported([call(1, "pay"), span(2, "", below: 3), span(3, "", below: 2)]).contains("call: pay"))
  }

  @Test func `a stream has no limit on its size, and may be cut`() {
    var parts = [call(2, "pay")] + Array(repeating: String(repeating: " ", count: 1 << 20), count: 17) + ["{"]
    var rest: ArraySlice<UInt8> = []
    let result = DesignImport(traces: ["stdin"]) { _, consume in
      consume { space in
        if rest.isEmpty, !parts.isEmpty { rest = Array(parts.removeFirst().utf8)[...] }
        let part = rest.prefix(space.count)
        part.withUnsafeBytes { space.copyMemory(from: $0) }
        rest = rest.dropFirst(part.count)
        return part.count
      }
    }
    #expect(result.text?.contains("call: pay") == true && result.remarks.count == 1)
  }
}
