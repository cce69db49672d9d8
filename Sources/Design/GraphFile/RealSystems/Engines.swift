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
      behaviour: """
        A workflow is replayed from its history after a crash. The server times and counts the attempts of each \
        activity, and retries until one succeeds within its timeout.
        """,
      surprises: [
        "An activity whose worker dies before it reports back runs again, so its effects still need a key.",
        "An attempt that times out keeps running beside its retry. Its result is refused, and its effects remain.",
        "A worker that dies is noticed only by the timeout, and that uses up an attempt.",
        "A workflow id blocks a second start only while the first run is open.",
      ],
      caveats: [
        "Temporal has no default timeout. Set `timeout` to your start-to-close timeout; 1m is an assumption.",
        "Heartbeats are not modelled. For a child workflow, write `reliable: true` on the call.",
      ],
      sources: [
        """
        temporalio/temporal 6805cae: common/retrypolicy/retry_policy.go, common/enums/defaults.go, \
        service/history/api/activity_util.go
        """,
        "temporalio/api: command/v1/message.proto",
      ],
      example: .crash("during", .dup)),
    RealSystem(
      name: "restate", title: "Restate",
      defaults: """
        work: durable, retry: 69, backoff: 500ms, max_backoff: 60s, exhausted: pause, dedup_window: 24h, late: joins, \
        timeout: 11m
        """,
      behaviour: "A handler is replayed from its journal. It gets 70 attempts, which take about an hour.",
      surprises: [
        "After the last attempt the invocation is paused, and stays so when the outage ends.",
        "Idempotency keys are forgotten after a day.",
      ],
      caveats: [
        "A callee counts as a Restate service. For any other, write `late: ignored` on the call.",
        "`timeout` stands for 1m of inactivity and 10m more until the abort. A crash uses up no attempt here.",
      ],
      sources: [
        "restatedev/docs-restate 8d549e9: docs/services/configuration.mdx",
        "restatedev/restate: crates/types/src/config/invocation.rs, worker.rs",
      ],
      example: .bankDown(for: "3h", .parked)),
    RealSystem(
      name: "step_functions", title: "AWS Step Functions, Standard",
      defaults: """
        work: durable, retry: 0, backoff: 1s, max_backoff: none, exhausted: fail, dedup_window: 90d, managed: true, \
        timeout: none
        """,
      facts: ProductFacts(fixed: ["dedup_window"]),
      behaviour: "AWS records every state transition, and reserves the name of an execution for 90 days.",
      surprises: [
        "Without a `Retry`, the first error fails the execution without undoing its earlier steps.",
        "Without a timeout, a task whose response is lost waits forever.",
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
      facts: ProductFacts(fixed: ["dedup_window"], maxima: "max_runtime: 5m"),
      behaviour: "An execution has no journal, and lasts five minutes at most.",
      surprises: [
        "Starting the same name twice runs it twice.",
        "An execution that is repeated starts from its first step.",
        "An asynchronous execution can lose its state, and then begins again by itself.",
      ],
      caveats: [
        """
        Here a crash restarts nothing, and `check` tries none. A duplicate of the start repeats the same steps, and \
        `check` tries that.
        """
      ],
      sources: [
        "https://docs.aws.amazon.com/step-functions/latest/dg/concepts-standard-vs-express.html",
        "https://docs.aws.amazon.com/step-functions/latest/dg/express-at-least-once-execution.html",
      ],
      example: Demonstration(shows: .dup, faults: "{duplicate: orders}")),
    RealSystem(
      name: "lambda_durable", title: "AWS Lambda durable functions",
      defaults: """
        work: durable, retry: 5, backoff: 5s, max_backoff: 60s, jitter: full, exhausted: fail, dedup_window: 14d, \
        timeout: 15m
        """,
      consumer: "dedup_window: none, ack: end",
      facts: ProductFacts(maxima: "dedup_window: 90d"),
      behaviour: "The function is replayed from its checkpoints, and each step gets six attempts.",
      surprises: [
        "Behind a queue or a stream, each redelivery starts a new execution, which repeats the finished steps."
      ],
      caveats: [
        "Six attempts are the default of the Python and Java SDKs. The general guide promises no retries.",
        "A step has no timeout of its own. 15m is the longest that its function can run; set `timeout` to yours.",
      ],
      sources: [
        "aws/aws-durable-execution-sdk-python f7cc397: retries.py", "aws/aws-durable-execution-sdk-js issue 370",
        "https://docs.aws.amazon.com/lambda/latest/dg/durable-execution-idempotency.html",
        "https://docs.aws.amazon.com/lambda/latest/dg/durable-invoking-esm.html",
      ],
      example: Demonstration(
        shows: .dup, faults: "{down: bank, at: 0s, for: 5m}", channel: "lease: 15m",
        steps: "{call: warehouse}, {call: bank}")),
    RealSystem(
      name: "durable_functions", title: "Azure Durable Functions",
      defaults: """
        work: durable, retry: 0, factor: 1, max_backoff: none, exhausted: fail, dedup_window: running, timeout: 30m
        """,
      behaviour: """
        The results of activities are recorded, and the orchestrator is replayed from its start after every wait.
        """,
      surprises: [
        "What the orchestrator does outside an activity (`recorded: false`) is repeated even when nothing fails.",
        "Activities are not retried unless the call asks for it.",
      ],
      caveats: ["`timeout` is the `functionTimeout` of the Premium and Dedicated plans. The Consumption plan has 5m."],
      sources: [
        "https://build5nines.com/azure-functions-extend-execution-timeout-past-5-minutes/",
        "https://learn.microsoft.com/azure/azure-functions/durable/durable-functions-error-handling",
        "Azure/azure-functions-durable-extension a7c6d69: DurableTaskOptions.cs, HttpRetryOptions.cs",
      ],
      example: Demonstration(shows: .dup, steps: "{effect: charge, recorded: false}, {wait: 10m}, {write: order}")),
    RealSystem(
      name: "inngest", title: "Inngest",
      defaults: """
        work: durable, retry: 4, backoff: [15s, 30s, 1m, 2m, 5m, 10m, 20m, 40m, 1h, 2h], max_backoff: 2h, jitter: 30s, \
        exhausted: fail, dedup_window: none, timeout: 2h, early: dropped
        """,
      traits: Traits(keyedStartMemory: .hours(24)),
      facts: ProductFacts(fixed: ["dedup_window"]),
      behaviour: "The result of each step is stored, and a step gets five attempts.",
      surprises: [
        "The attempts are over in about five minutes, and then the function fails.",
        "Without an idempotency key, a repeated event starts a second run.",
        "An event that arrives before its wait has begun does not end that wait.",
      ],
      caveats: ["`timeout` is the longest that a step may take. A crash uses up no attempt here."],
      sources: [
        "inngest/inngest 253303c: pkg/consts/consts.go, pkg/backoff/backoff.go", "inngest 0.5.19: client.py",
        "inngest/inngest issue 1433",
      ],
      example: .halfDone(bankDownFor: "10m")),
    RealSystem(
      name: "dbos", title: "DBOS",
      defaults: """
        work: durable, retry: 0, backoff: 1s, max_backoff: 1h, exhausted: fail, dedup_window: forever, timeout: none, \
        attempts: worker, takeover: never
        """,
      behaviour: """
        A workflow resumes after its last recorded step. A second start with the same id joins the first run.
        """,
      surprises: [
        "It recovers from crashes, but retries no failed step unless `retries_allowed` is set.",
        "Recovery runs the interrupted step again, with all its attempts.",
        "Only the executor that began a workflow recovers it. With Conductor, set `takeover`.",
      ],
      caveats: [
        "DBOS gives up on a workflow after 100 recoveries, and the model does not.",
        "`timeout` limits calls only. A step timeout that you set in DBOS also repeats a slow local step.",
        "The model treats a crashed executor as the owner of all open runs.",
      ],
      sources: [
        "dbos-inc/dbos-docs da42d1d: docs/python/reference/decorators.md, tutorials/workflow-tutorial.md",
        "dbos-inc/dbos-transact-py: _dbos.py, _core.py, _registrations.py",
      ],
      example: .halfDone(bankDownFor: "10s")),
    RealSystem(
      name: "camunda", title: "Camunda 8",
      defaults: """
        work: durable, retry: {failed: 2, refused: forever, timeout: forever}, backoff: 0s, exhausted: pause, \
        dedup_window: none, attempts: server, late: accepted, timeout: 5m
        """,
      behaviour: "Workers fetch jobs. A job that fails three times raises an incident, which waits for a person.",
      surprises: [
        "There is no pause between the three attempts.",
        "A timeout uses up no attempt, so a slow job is handed out again until one worker completes it.",
      ],
      caveats: ["`timeout` is the default job timeout of the Java client. Other clients have their own."],
      sources: [
        "https://docs.camunda.io/docs/components/concepts/job-workers/",
        "https://docs.camunda.io/docs/components/modeler/bpmn/service-tasks/",
        "https://docs.camunda.io/docs/components/concepts/messages/", "Zeebe's Java client: `DEFAULT_JOB_TIMEOUT`",
      ],
      example: Demonstration(shows: .parked, faults: "{poison: bank/charge}", steps: "{call: bank}")),
    RealSystem(
      name: "airflow", title: "Apache Airflow",
      defaults: """
        work: durable, retry: 0, backoff: 5m, factor: 1, exhausted: fail, dedup_window: none, attempts: server, \
        timeout: none
        """,
      behaviour: "The state of each task is recorded. Retries, if a task has any, are five minutes apart.",
      surprises: ["Tasks have no retries by default, so one error, or a worker that dies, fails the run."],
      caveats: ["Airflow notices a dead worker by its heartbeat. The model notices when the node restarts."],
      sources: ["apache-airflow-core 3.4.1: config.yml, `DEFAULT_TASK_EXECUTION_TIMEOUT`"],
      example: .halfDone(bankDownFor: "10s")),
    RealSystem(
      name: "langgraph", title: "LangGraph with a checkpointer",
      defaults: """
        work: durable, retry: 0, backoff: 500ms, max_backoff: 128s, exhausted: fail, dedup_window: none, \
        timeout: none, takeover: never, resume: checkpoint
        """,
      behaviour: """
        The state is saved between the nodes of a graph. A `wait` is an `interrupt`, and a `checkpoint` is the start \
        of the graph node that has it.
        """,
      surprises: [
        """
        After an interrupt, its graph node runs again from the top, and repeats what it did before the interrupt. Put \
        that into a node of its own, or into a task (`recorded: true`).
        """,
        "A node is retried only if it has a `RetryPolicy`, which is `retry: 2` by default.",
        "New input for a thread starts the graph again.",
      ],
      caveats: [
        "Nothing resumes a thread after a crash by itself. The model assumes that your program does when it restarts.",
        "Every step that no wait follows counts as a graph node of its own, saved with `durability: sync`.",
        "LangGraph's default is `durability: async`, with which a crash can also repeat the step before.",
        "The default `RetryPolicy` retries `ConnectionError`, but not `TimeoutError`, `RuntimeError` or `ValueError`.",
      ],
      sources: [
        "langchain-ai/langgraph 0018810: libs/langgraph/langgraph/types.py",
        "https://docs.langchain.com/oss/python/langgraph/durable-execution",
      ],
      example: Demonstration(shows: .dup, steps: "{effect: charge}, {wait: 10m}, {write: order}")),
  ]

  static let streamEngines: [RealSystem] = [
    RealSystem(
      name: "kafka_streams", title: "Kafka Streams",
      defaults: "kind: stream, guarantee: at_least_once, checkpoint: 30s, transaction_timeout: none, state: kept",
      reader: "start: earliest",
      traits: Traits(exactlyOnce: "checkpoint: 100ms, transaction_timeout: 10s, offsets: transaction, state: rewound"),
      behaviour: "The job publishes as it goes, and commits its position every 30 seconds.",
      surprises: [
        "Exactly-once is off by default: a restart publishes up to 30 seconds of output again.",
        "Without it the state stores are not rolled back either, so a restart counts those records twice.",
        "With it, a record that works for 10 seconds after its first output restarts the job, every time.",
      ],
      caveats: ["A store's cache can hold writes back until the commit. The model writes them at once."],
      sources: [
        "apache/kafka 1eb7644: StreamsConfig.java",
        "https://forum.confluent.io/t/kafka-state-stores-and-at-least-once-processing-guarantee/4502",
      ],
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
