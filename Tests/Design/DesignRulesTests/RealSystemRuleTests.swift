import DesignRules
import GraphFile
import LabTesting
import ProgressGraph
import Testing

/// Method: one design with two values of one setting, on either side of a rule's line.
@Suite struct RealSystemRuleTests {
  private static let lines: [(String, WorkerDesign, String, String)] = [
    ("HW102", WorkerDesign(worker: "ack: %"), "fetch", "after"),
    ("HW102", WorkerDesign(topic: "product: %"), "kafka_librdkafka", "kafka"),
    ("HW103", WorkerDesign(jobs: "kind: queue", reader: "%"), "batch: 2", "dlq: true"),
    ("HW103", WorkerDesign(jobs: "kind: queue, dlq: true, counts: %"), "crashes", "all"),
    ("HW103", WorkerDesign(jobs: "kind: queue", worker: "work: durable, ack: %"), "end", "after"),
    (
      "HW104", WorkerDesign(jobs: "kind: queue", reader: "dlq: bad", channel: "bad: queue", rest: "%"), "",
      "ops: {trigger: bad, do: [{write: x}]}"
    ),
    ("HW106", WorkerDesign(reader: "batch: %", worker: "latency: 4s"), "8", "7"),
    ("HW106", WorkerDesign(reader: "batch: 2, window: %", worker: "latency: 4s"), "23s", "21s"),
    ("HW106", WorkerDesign(reader: "batch: 9", worker: "kind: function, latency: 4s, max_runtime: %"), "1m", "20s"),
    ("HW106", WorkerDesign(jobs: "kind: queue, max_hold: %", steps: "{call: bank, retry: forever}"), "1h", "forever"),
    ("HW106", WorkerDesign(topic: "product: kafka", worker: "latency: %"), "6m", "4m"),
    ("HW106", WorkerDesign(worker: "work: durable, latency: 1m, ack: %"), "end", "after"),
    ("HW106", WorkerDesign(jobs: "kind: queue", worker: "latency: 1m, ack: %"), "after", "before"),
    (
      "HW106",
      WorkerDesign(
        steps: "{send: later, delay: %}", channel: "later: {product: celery_rabbitmq}",
        rest: "mailer: {trigger: later, do: [{effect: mail}]}"), "31m", "29m"
    ),
    ("HW110", WorkerDesign(jobs: "%, max_deliveries: 3"), "product: sqs", "kind: queue"),
    ("HW111", WorkerDesign(jobs: "kind: queue, dlq: bad", channel: "bad: {product: %}"), "sns_sqs", "kafka"),
    ("HW111", WorkerDesign(jobs: "product: sqs, dlq: true, lease: %, retention: 14d, max_deliveries: 30"), "12h", "1h"),
    ("HW112", WorkerDesign(topic: "product: redis_stream, start: earliest%"), "", ", lease: 1m"),
    ("HW113", WorkerDesign(jobs: "product: sqs", worker: "kind: function, latency: 2s, max_runtime: %"), "20s", "21s"),
    ("HW113", WorkerDesign(reader: "batch: %", worker: "max_runtime: 9s", steps: "{compute: x, takes: 2s}"), "5", "4"),
    ("HW113", WorkerDesign(reader: "batch: 9", worker: "latency: 2s, max_runtime: 9s, work: %"), "none", "durable"),
    (
      "HW202", WorkerDesign(jobs: "kind: queue, late_ack: %", worker: "ack: before", steps: "{effect: mail}"),
      "accepted", "ignored"
    ),
    (
      "HW203", WorkerDesign(worker: "work: durable", steps: "{compute: id, recorded: %}, {effect: x, key: id}"),
      "false", "true"
    ),
    ("HW204", WorkerDesign(worker: "ack: before", steps: "{call: bank, retry: {%: 2}}"), "timeout", "refused"),
    ("HW208", WorkerDesign(worker: "engine: %", steps: "{effect: mail}"), "temporal", "dbos"),
    ("HW210", WorkerDesign(reader: "batch: 5, partial: %", steps: "{effect: mail}"), "rest", "record"),
    (
      "HW211", WorkerDesign(jobs: "%", worker: "work: idempotent", steps: "{effect: mail}"), "product: sqs",
      "kind: queue"
    ),
    ("HW211", WorkerDesign(jobs: "kind: queue, dedup: %", steps: "{tx: [{write: x}]}"), "none", "forever"),
    (
      "HW202",
      WorkerDesign(
        worker: "engine: %, retry: 0, ack: before", steps: "{call: bank}", rest: "bank: {do: [{effect: charge}]}"),
      "dbos", "temporal"
    ),
    ("HW202", WorkerDesign(rest: "clock: {trigger: cron 1h, instances: %, do: [{effect: reminder}]}"), "2", "1"),
    (
      "HW303",
      WorkerDesign(
        worker: "engine: %, timeout: 10s", steps: "{call: bank}", rest: "bank: {latency: 30s, do: [{read: rates}]}"),
      "temporal", "restate"
    ),
    ("HW303", WorkerDesign(worker: "engine: %, timeout: 2s", steps: "{compute: plan, takes: 3s}"), "temporal", "dbos"),
    ("HW503", WorkerDesign(topic: "dlq: true", worker: "engine: %", steps: "{write: count}"), "kafka_streams", "spark"),
    ("HW510", WorkerDesign(worker: "engine: %", steps: "{effect: mail}, {wait: 1h}"), "langgraph", "dbos"),
    ("HW303", WorkerDesign(steps: "{call: slow, timeout: %}", rest: "slow: {do: [{wait: go}]}"), "1h", "none"),
    (
      "HW307",
      WorkerDesign(
        steps: "{call: crm, on_error: {%: [], timeout: []}}", rest: "\nworkflow: {start: web, core: [worker]}"),
      "failed", "refused"
    ),
    (
      "HW403",
      WorkerDesign(
        worker: "work: durable, retry: 2, exhausted: %", steps: "{effect: a}, {call: car}",
        rest: "car: {do: [{effect: b}]}\nexpect: {all_or_none: [[a, b]]}"), "fail", "pause"
    ),
    (
      "HW406", WorkerDesign(jobs: "kind: queue, from: events", steps: "{publish: %}", channel: "events: topic"),
      "events", "others"
    ),
    ("HW501", WorkerDesign(topic: "key: user, fifo: %", rest: "\nexpect: {ordered: [{jobs: user}]}"), "false", "key"),
    ("HW510", WorkerDesign(worker: "work: durable", steps: "{call: bank, recorded: false%}"), "", ", key: id"),
    (
      "HW511",
      WorkerDesign(topic: "dlq: true", worker: "kind: stream, transaction_timeout: %", steps: "{publish: out}"), "15m",
      "none"
    ),
  ]

  private func findings(_ code: String, _ text: String) throws -> [Finding] {
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics.map(\.message))")).filter {
      $0.code == code
    }
  }

  @Test(arguments: lines) func oneValueDecides(code: String, design: WorkerDesign, bad: String, good: String) throws {
    let (failing, passing) = design.versions(bad, good)
    #expect(try findings(code, failing).count == 1)
    #expect(try findings(code, passing).isEmpty)
  }

  @Test func aLimitWithoutDeadLettersIsSaidToDrop() throws {
    let found = try findings("HW103", WorkerDesign(jobs: "kind: queue, max_deliveries: 3").text)
    #expect(found.map(\.message) == ["`jobs` has no `dlq`: a record that keeps failing is dropped"])
  }

  @Test func aRenewedLeaseIsNotWhatHasToGrow() throws {
    let found = try findings("HW106", WorkerDesign(topic: "product: kafka", worker: "latency: 7m").text)
    #expect(found.map(\.fix) == ["make `max_hold` longer than the slowest run, or split the work"])
  }

  @Test func rulesOfRealSystemsLeaveOtherDesignsAlone() throws {
    for seed in UInt64(1)...60 {
      var design = RandomGraph(seed: seed)
      let codes = RuleBook.judge(try #require(GraphReader.decode(design.text(), file: "a.yaml").graph)).map(\.code)
      #expect(Set(codes).isDisjoint(with: ["HW110", "HW111", "HW112", "HW113", "HW210", "HW211", "HW510", "HW511"]))
    }
  }
}
