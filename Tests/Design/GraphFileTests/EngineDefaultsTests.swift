import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: a file that names only the engine is read, and the values in effect are compared with a row that was written
/// from the engine's documented defaults, apart from the program's own table.
@Suite struct EngineDefaultsTests {
  /// Work, retries after a refusal, a failure and a timeout, first wait, factor, longest wait, what follows the last
  /// attempt, memory of starts, managed, timeout, runtime.
  static let engines = """
    temporal durable forever,forever,forever 1s 2.0 100s fail running false 1s forever
    restate durable 69,69,69 50ms 2.0 1m pause 1d false 1s forever
    step_functions durable 0,0,0 1s 2.0 forever fail 90d true forever forever
    step_functions_express none 0,0,0 1s 2.0 forever fail none true forever 5m
    lambda_durable durable 5,5,5 5s 2.0 1m fail 14d false 1s forever
    durable_functions durable 0,0,0 100ms 1.0 forever fail running false 1s forever
    inngest durable 4,4,4 15s 2.0 25m fail keyed,1d false 1s forever
    dbos durable 0,0,0 1s 2.0 forever fail forever false 1s forever
    camunda durable forever,2,forever 0 2.0 0 pause none false 1s forever
    airflow durable 0,0,0 5m 1.0 500m fail none false 1s forever
    """.split(separator: "\n").map(String.init)

  /// Guarantee, checkpoint, transaction timeout, start.
  static let streamEngines = [
    "kafka_streams at_least_once 30s forever earliest", "flink none 7s 15m earliest",
    "spark at_least_once 1s forever latest",
  ]

  @Test func `every engine has a row`() {
    let rows = (Self.engines + Self.streamEngines).map(name)
    #expect(rows.sorted() == GraphReader.wordGuides.filter { $0.kind == .engine }.map(\.word).sorted())
  }

  @Test(arguments: engines)
  func `an engine has its documented defaults`(row: String) throws {
    let file = "nodes: {run: {engine: \(name(row)), do: [{call: bank}]}}"
    let graph = try #require(GraphReader.decode(file, file: "engine.yaml").graph)
    let (node, backoff) = (graph.nodes[0], graph.backoff(of: StepID(0)))
    let retries: [String] = ErrorKind.allCases.map { kind in
      if case .times(let count) = graph.retry(of: StepID(0), after: kind) { "\(count)" } else { "forever" }
    }
    let memory =
      switch node.startMemory {
      case .window(let length): text(length)
      case .keyed(let length): "keyed,\(text(length))"
      case .none, .running, .forever: "\(node.startMemory)"
      }
    let call = try OneReader(node: "engine: \(name(row))").call()
    let found: [String] = [
      node.engine ?? "", node.work.rawValue, retries.joined(separator: ","), text(backoff.waits[0]),
      "\(backoff.factor)", text(backoff.limit), node.policy.exhausted.rawValue, memory, "\(node.isManaged)",
      text(call.timeout), text(node.maxRuntime),
    ]
    #expect(found.joined(separator: " ") == row)
    #expect(call.policy == node.policy && node.dedupWindow == nil && node.acknowledgement == .after)
  }

  @Test func `a durable function behind a queue starts anew for each delivery`() throws {
    let node = try OneReader(node: "engine: lambda_durable").read().node
    #expect(node.startMemory == .none && node.acknowledgement == .end)
  }

  @Test(arguments: streamEngines)
  func `a stream engine has its documented defaults`(row: String) throws {
    let keys = "engine: \(name(row))" + (name(row) == "flink" ? ", checkpoint: 7s" : "")
    let (_, _, node, reader) = try OneReader(channel: "product: kafka", node: keys).read()
    let times = "\(text(node.checkpointInterval)) \(text(node.transactionTimeout))"
    #expect("\(name(row)) \(node.guarantee.rawValue) \(times) \(reader.start)" == row)
    #expect(node.kind == .stream && reader.commit == .record)
  }

  private func name(_ row: String) -> String { String(row.prefix { $0 != " " }) }

  private func text(_ duration: SimDuration?) -> String {
    guard let milliseconds = duration?.finite.map({ $0.microseconds / 1000 }) else { return "forever" }
    let units: [(Int64, String)] = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "m"), (1000, "s"), (1, "ms")]
    let unit = units.first { milliseconds > 0 && milliseconds.isMultiple(of: $0.0) }
    return unit.map { "\(milliseconds / $0.0)\($0.1)" } ?? "0"
  }
}
