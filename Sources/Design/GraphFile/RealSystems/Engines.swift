import Primitives
import ProgressGraph

/// The defaults of workflow engines and stream processors.
extension RealSystem {
  static let workflowEngines: [RealSystem] = [
    RealSystem(
      name: "temporal", title: "Temporal",
      defaults: """
        work: durable, retry: forever, backoff: 1s, max_backoff: 100s, exhausted: fail, dedup_window: running, \
        attempts: server, late: ignored, timeout: 1m
        """,
      traits: Traits(assumesTimeout: true),
      tracing: Tracing(library: .temporal),
      client: [
        ClientDefault(
          .startID, "none", "the Go and Java SDKs give each start a random id", see: "the workflow id of each start")
      ]),
    RealSystem(
      name: "restate", title: "Restate",
      defaults: """
        work: durable, retry: 69, backoff: 500ms, max_backoff: 60s, exhausted: pause, dedup_window: 24h, late: joins, \
        timeout: 11m
        """,
      traits: Traits(namesChildRuns: true, readsByOffset: plainKafka),
      client: [.randomStartID(see: "the idempotency key or workflow id of each start")]),
    RealSystem(
      name: "step_functions", title: "AWS Step Functions, Standard",
      defaults: """
        work: durable, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: 90d, managed: true, \
        timeout: none
        """,
      facts: ProductFacts(fixed: ["dedup_window"]),
      client: [.randomStartID(see: "the `name` in `StartExecution`")]),
    RealSystem(
      name: "step_functions_express", title: "AWS Step Functions, Express",
      defaults: """
        work: none, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: none, managed: true, \
        timeout: none, max_runtime: 5m
        """,
      facts: ProductFacts(fixed: ["dedup_window"], maxima: "max_runtime: 5m"),
      client: [ClientDefault(.concurrency, "100", "executions run in parallel", see: "what limits their starts")]),
    RealSystem(
      name: "lambda_durable", title: "AWS Lambda durable functions",
      defaults: """
        kind: function, work: durable, retry: 5, backoff: 5s, max_backoff: 60s, jitter: full, exhausted: fail, \
        dedup_window: 14d, timeout: 15m, max_runtime: none
        """,
      consumer: "dedup_window: none, ack: end",
      facts: ProductFacts(maxima: "dedup_window: 90d"),
      client: [.randomStartID(see: "the execution name of each invocation")]),
    RealSystem(
      name: "durable_functions", title: "Azure Durable Functions",
      defaults: """
        work: durable, retry: 0, factor: 1, max_backoff: none, exhausted: fail, dedup_window: running, timeout: 30m
        """,
      traits: Traits(namesChildRuns: true),
      client: [.randomStartID(see: "the instance id of each start")]),
    RealSystem(
      name: "inngest", title: "Inngest",
      defaults: """
        work: durable, retry: 4, backoff: [15s, 30s, 1m, 2m, 5m, 10m, 20m, 40m, 1h, 2h], max_backoff: 2h, jitter: 30s, \
        exhausted: fail, dedup_window: none, timeout: 2h, early: dropped
        """,
      traits: Traits(keyedStartMemory: .hours(24)),
      facts: ProductFacts(fixed: ["dedup_window"], maxima: "retry: 20")),
    RealSystem(
      name: "dbos", title: "DBOS",
      defaults: """
        work: durable, retry: 0, backoff: 1s, max_backoff: 1h, exhausted: fail, dedup_window: forever, timeout: none, \
        attempts: worker, takeover: never
        """,
      traits: Traits(namesChildRuns: true, readsByOffset: plainKafka),
      client: [.randomStartID(see: "the workflow id of each start (`SetWorkflowID`)")]),
    RealSystem(
      name: "camunda", title: "Camunda 8",
      defaults: """
        work: durable, retry: {failed: 2, refused: forever, timeout: forever}, backoff: 0s, exhausted: pause, \
        dedup_window: none, attempts: server, late: accepted, timeout: 5m
        """),
    RealSystem(
      name: "airflow", title: "Apache Airflow",
      defaults: """
        work: durable, retry: 0, backoff: 5m, factor: 1, exhausted: fail, dedup_window: none, attempts: server, \
        timeout: none
        """),
    RealSystem(
      name: "langgraph", title: "LangGraph with a checkpointer",
      defaults: """
        work: durable, retry: 0, backoff: 500ms, max_backoff: 128s, jitter: 1s, exhausted: fail, dedup_window: none, \
        timeout: none, takeover: never, resume: checkpoint
        """,
      client: [
        ClientDefault(
          .onRestart, "abandon", "nothing resumes a thread",
          see: "whether the program calls `invoke(None, config)` for open threads when it starts")
      ]),
  ]

  private static let plainKafka = ["kafka", "kafka_librdkafka"]

  static let streamEngines: [RealSystem] = [
    RealSystem(
      name: "kafka_streams", title: "Kafka Streams",
      defaults: "kind: stream, guarantee: at_least_once, checkpoint: 30s, transaction_timeout: none, state: kept",
      reader: "start: earliest",
      traits: Traits(
        exactlyOnce: "checkpoint: 100ms, transaction_timeout: 10s, offsets: transaction, state: rewound",
        exactlyOnceReadsCommitted: true),
      client: [.uncommittedReads(see: "isolation.level")]),
    RealSystem(
      name: "flink", title: "Apache Flink with Kafka",
      defaults: "kind: stream, guarantee: none, transaction_timeout: 15m",
      reader: "start: earliest", required: [.checkpoint],
      client: [.uncommittedReads(see: "isolation.level")]),
    RealSystem(
      name: "spark", title: "Spark Structured Streaming",
      defaults: "kind: stream, guarantee: at_least_once, checkpoint: 1s, transaction_timeout: none",
      reader: "start: latest", facts: ProductFacts(fixed: ["guarantee"]),
      client: [.uncommittedReads(see: "kafka.isolation.level")]),
  ]
}
