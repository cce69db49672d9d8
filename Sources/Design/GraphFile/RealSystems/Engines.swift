import Primitives
import ProgressGraph

/// Workflow engines and stream processors.
extension RealSystem {
  static let workflowEngines: [RealSystem] = [
    RealSystem(
      name: "temporal", title: "Temporal",
      defaults: "work: durable, retry: forever, backoff: 1s, max_backoff: 100s, exhausted: fail, dedup_window: running",
      behaviour: "A workflow is replayed from its history after a crash. Activities are retried until they succeed.",
      surprises: [
        "An activity whose worker dies before it reports back runs again, so its effects still need a key.",
        "A workflow id blocks a second start only while the first run is open.",
      ],
      sources: ["temporalio/temporal 6805cae: common/retrypolicy/retry_policy.go, common/enums/defaults.go"],
      example: .crash("during", .dup)),
    RealSystem(
      name: "restate", title: "Restate",
      defaults: "work: durable, retry: 69, backoff: 50ms, max_backoff: 60s, exhausted: pause, dedup_window: 24h",
      behaviour: "A handler is replayed from its journal. It gets 70 attempts, which take about an hour.",
      surprises: [
        "After the last attempt the invocation is paused, and stays so when the outage ends.",
        "Idempotency keys are forgotten after a day.",
      ],
      caveats: ["The documentation gives a first wait of 50ms; the code of version 1.7 has 500ms."],
      sources: ["restatedev/docs-restate 8d549e9: docs/services/configuration.mdx"],
      example: .bankDown(for: "3h", .parked)),
    RealSystem(
      name: "step_functions", title: "AWS Step Functions, Standard",
      defaults: """
        work: durable, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: 90d, managed: true, \
        timeout: none
        """,
      behaviour: "AWS records every state transition, and reserves the name of an execution for 90 days.",
      surprises: [
        "Without a `Retry`, the first error fails the execution and leaves its earlier steps standing.",
        "Without a timeout, a task whose answer is lost waits forever.",
      ],
      sources: [
        "https://docs.aws.amazon.com/step-functions/latest/dg/concepts-error-handling.html",
        "https://docs.aws.amazon.com/step-functions/latest/dg/amazon-states-language-task-state.html",
        "https://docs.aws.amazon.com/step-functions/latest/apireference/API_StartExecution.html",
      ],
      example: .halfDone(bankDownFor: "10s")),
    RealSystem(
      name: "step_functions_express", title: "AWS Step Functions, Express",
      defaults: """
        work: none, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: none, managed: true, \
        timeout: none, max_runtime: 5m
        """,
      behaviour: "An execution has no journal, and lasts five minutes at most.",
      surprises: [
        "Starting the same name twice runs it twice.",
        "An execution that is repeated starts from its first step.",
      ],
      sources: [
        "https://docs.aws.amazon.com/step-functions/latest/dg/concepts-standard-vs-express.html",
        "https://docs.aws.amazon.com/step-functions/latest/dg/express-at-least-once-execution.html",
      ],
      example: Demonstration(shows: .dup, faults: "{duplicate: orders}")),
    RealSystem(
      name: "lambda_durable", title: "AWS Lambda durable functions",
      defaults: "work: durable, retry: 5, backoff: 5s, max_backoff: 60s, exhausted: fail, dedup_window: 14d",
      consumer: "dedup_window: none, ack: end",
      behaviour: "The function is replayed from its checkpoints, and each step gets six attempts.",
      surprises: [
        "Behind a queue or a stream, each redelivery starts a new execution, which repeats the finished steps."
      ],
      caveats: ["Six attempts are the default of the Python and Java SDKs. The general guide promises no retries."],
      sources: [
        "aws/aws-durable-execution-sdk-python f7cc397: retries.py",
        "https://docs.aws.amazon.com/lambda/latest/dg/durable-execution-idempotency.html",
        "https://docs.aws.amazon.com/lambda/latest/dg/durable-invoking-esm.html",
      ],
      example: Demonstration(
        shows: .dup, faults: "{down: bank, at: 0s, for: 5m}", channel: "lease: 15m",
        steps: "{call: warehouse}, {call: bank}")),
    RealSystem(
      name: "durable_functions", title: "Azure Durable Functions",
      defaults: "work: durable, retry: 0, factor: 1, max_backoff: none, exhausted: fail, dedup_window: running",
      behaviour: """
        The results of activities are recorded, and the orchestrator is replayed from its start after every wait.
        """,
      surprises: [
        "What the orchestrator does outside an activity (`recorded: false`) is repeated even when nothing fails.",
        "Activities are not retried unless the call asks for it.",
      ],
      sources: [
        "https://learn.microsoft.com/azure/azure-functions/durable/durable-functions-error-handling",
        "Azure/azure-functions-durable-extension a7c6d69: DurableTaskOptions.cs, HttpRetryOptions.cs",
      ],
      example: Demonstration(shows: .dup, steps: "{effect: charge, recorded: false}, {wait: 10m}, {write: order}")),
    RealSystem(
      name: "inngest", title: "Inngest",
      defaults: "work: durable, retry: 4, backoff: 15s, exhausted: fail, dedup_window: none",
      traits: Traits(keyedStartMemory: .hours(24)),
      behaviour: "The result of each step is stored, and a step gets five attempts.",
      surprises: [
        "The attempts are over in about four minutes, and then the function fails.",
        "Without an idempotency key, a repeated event starts a second run.",
      ],
      sources: ["inngest/inngest 253303c: pkg/consts/consts.go, pkg/backoff/backoff.go", "inngest 0.5.19: client.py"],
      example: .halfDone(bankDownFor: "10m")),
    RealSystem(
      name: "dbos", title: "DBOS",
      defaults: "work: durable, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: forever",
      behaviour: """
        A workflow resumes after its last recorded step. A second start with the same id joins the first run.
        """,
      surprises: ["It recovers from crashes, but retries no failed step unless `retries_allowed` is set."],
      sources: ["dbos-inc/dbos-docs da42d1d: docs/python/reference/decorators.md, tutorials/workflow-tutorial.md"],
      example: .halfDone(bankDownFor: "10s")),
    RealSystem(
      name: "camunda", title: "Camunda 8",
      defaults: """
        work: durable, retry: {failed: 2, refused: forever, timeout: forever}, backoff: 0s, exhausted: pause, \
        dedup_window: none
        """,
      behaviour: "Workers fetch jobs. A job that fails three times raises an incident, which waits for a person.",
      surprises: [
        "There is no pause between the three attempts.",
        "A timeout uses up no attempt, so a slow job is repeated without limit.",
      ],
      sources: [
        "https://docs.camunda.io/docs/components/concepts/job-workers/",
        "https://docs.camunda.io/docs/components/modeler/bpmn/service-tasks/",
        "https://docs.camunda.io/docs/components/concepts/messages/",
      ],
      example: Demonstration(shows: .parked, faults: "{poison: bank/charge}", steps: "{call: bank}")),
    RealSystem(
      name: "airflow", title: "Apache Airflow",
      defaults: "work: durable, retry: 0, backoff: 5m, factor: 1, exhausted: fail, dedup_window: none",
      behaviour: "The state of each task is recorded. Retries, if a task has any, are five minutes apart.",
      surprises: ["Tasks have no retries by default, so one error fails the run."],
      sources: ["apache-airflow-core 3.4.1: config.yml"],
      example: .halfDone(bankDownFor: "10s")),
  ]

  static let streamEngines: [RealSystem] = [
    RealSystem(
      name: "kafka_streams", title: "Kafka Streams",
      defaults: "kind: stream, guarantee: at_least_once, checkpoint: 30s, transaction_timeout: none",
      reader: "start: earliest",
      behaviour: "The job publishes as it goes, and commits its position every 30 seconds.",
      surprises: ["Exactly-once is off by default: a restart publishes up to 30 seconds of output again."],
      sources: ["apache/kafka 1eb7644: StreamsConfig.java"],
      example: .repeatedOutput()),
    RealSystem(
      name: "flink", title: "Apache Flink with Kafka",
      defaults: "kind: stream, guarantee: none, transaction_timeout: 15m",
      reader: "start: earliest", required: [.checkpoint],
      behaviour: "A checkpoint stores state and positions together, so each record changes the job's own state once.",
      surprises: [
        "Flink takes no checkpoints until it is given an interval.",
        "The Kafka sink has no guarantee by default: output can be doubled or lost.",
        """
        With `guarantee: exactly_once`, an outage that outlasts the open transaction loses the output of a \
        checkpoint.
        """,
      ],
      caveats: [
        "The sink asks for a `transaction_timeout` of 1h. 15m is the most that a default Kafka broker accepts."
      ],
      sources: [
        "apache/flink-connector-kafka eb8ff70: KafkaSinkBuilder.java, connectors/datastream/kafka.md",
        "https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/config/#checkpointing",
      ],
      example: .expiredTransaction(worker: "guarantee: exactly_once, checkpoint: 1m")),
    RealSystem(
      name: "spark", title: "Spark Structured Streaming",
      defaults: "kind: stream, guarantee: at_least_once, checkpoint: 1s, transaction_timeout: none",
      reader: "start: latest",
      behaviour: "The query runs in micro-batches, and takes a checkpoint with each.",
      surprises: [
        "A restart publishes the open micro-batch again. The Kafka sink has no exactly-once mode.",
        "A new query starts at the end of the topic.",
      ],
      caveats: ["`checkpoint: 1s` stands for one micro-batch and is unverified. Set it to your trigger interval."],
      sources: [
        "https://spark.apache.org/docs/latest/structured-streaming-kafka-integration.html",
        "https://spark.apache.org/docs/latest/structured-streaming-programming-guide.html",
      ],
      example: .repeatedOutput()),
  ]
}
