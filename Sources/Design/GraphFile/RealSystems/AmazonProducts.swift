import Primitives
import ProgressGraph

/// The defaults of the queues, topics and streams of AWS.
extension RealSystem {
  static let amazon: [RealSystem] = [
    RealSystem(
      name: "sqs", title: "Amazon SQS, standard queue",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 30s, fifo: false, dedup: none, retention: 4d, keeps_age: true
        """,
      functionReader: "batch: 10, partial: all", traits: Traits(renewsLease: false, deliveriesBeforeParking: 10),
      facts: sqsQueue,
      tracing: Tracing(library: .awsSDK, systems: ["aws_sqs", "aws.sqs", "amazonsqs"]),
      behaviour: """
        A received message is hidden for the visibility timeout, and reappears unless the consumer deletes it in \
        time. Every receive counts as a delivery.
        """,
      surprises: [
        "Nothing extends the visibility timeout: a second consumer repeats any work that takes more than 30 seconds.",
        "A repeated send is a second message with a new id, so only a business key prevents the duplicate.",
        "When one message fails in a Lambda function, its whole batch is delivered again.",
        "A message keeps its age in the dead-letter queue, and can expire there soon after it arrives.",
      ],
      sources: [
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/setting-up-dead-letter-queue-retention.html",
        "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html",
      ],
      example: .lostConfirmation()),
    RealSystem(
      name: "sqs_fifo", title: "Amazon SQS, FIFO queue",
      defaults: "kind: queue, log: {protocol: ideal}, lease: 30s, fifo: true, dedup: 5m, retention: 4d",
      functionReader: "batch: 10, partial: all", traits: Traits(renewsLease: false, deliveriesBeforeParking: 10),
      facts: sqsQueue,
      tracing: Tracing(library: .awsSDK, systems: ["aws_sqs", "aws.sqs", "amazonsqs"], destinationMark: ".fifo"),
      behaviour: "Messages of one group are delivered in order, and a repeated send is recognised for five minutes.",
      surprises: [
        "A failing message blocks its whole group.",
        "Deduplication covers sends only. A consumer that crashes before it deletes a message gets it again.",
      ],
      sources: [
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SendMessage.html",
        "https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html",
      ],
      example: .crash("after", .dup)),
    RealSystem(
      name: "lambda_async", title: "AWS Lambda, asynchronous invocation",
      defaults: """
        kind: queue, log: {protocol: ideal}, max_deliveries: 3, backoff: [1m, 2m], fifo: false, dedup: none, \
        retention: 6h
        """,
      traits: Traits(renewsLease: false, leaseBeyondRuntime: .seconds(60), parksExpired: true),
      facts: ProductFacts(
        isInvocationQueue: true, fixed: ["backoff", "fifo"], maxima: "max_deliveries: 3, retention: 6h"),
      behaviour: """
        Lambda queues the event and tries the function three times. The caller learns only that the event was \
        accepted.
        """,
      surprises: ["Without a dead-letter queue or a destination, three minutes of errors lose the event."],
      sources: [
        "https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html",
        "https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-configuring.html",
      ],
      example: .bankDown(for: "5m", .lost, worker: "kind: function")),
    RealSystem(
      name: "sns_sqs", title: "Amazon SNS with an SQS queue for each subscriber",
      defaults: "kind: topic, log: {protocol: ideal}, lease: 30s, fifo: false, dedup: none, retention: 4d",
      traits: Traits(renewsLease: false, deliveriesBeforeParking: 10, keepsUnread: false),
      facts: ProductFacts(maxima: sqsMaxima),
      tracing: Tracing(library: .awsSDK, namesSubscriptions: true),
      behaviour: "The topic copies each message into the queue of every subscriber, which then reads it as from SQS.",
      surprises: [
        "A repeated publish reaches every subscriber twice, under two ids.",
        "The topic itself stores nothing.",
      ],
      sources: [
        "https://docs.aws.amazon.com/sns/latest/api/API_Publish.html",
        "https://docs.aws.amazon.com/sns/latest/api/API_Subscribe.html",
        "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html",
      ],
      example: .lostConfirmation()),
    RealSystem(
      name: "sns_http", title: "Amazon SNS with HTTP subscribers",
      defaults: """
        kind: topic, log: {protocol: ideal}, max_deliveries: 4, backoff: [20s], counts: calls, fifo: false, dedup: \
        none, retention: 1h
        """,
      traits: Traits(keepsUnread: false),
      facts: ProductFacts(fixed: ["fifo", "retention"], maxima: "max_deliveries: 101"),
      tracing: Tracing(namesSubscriptions: true),
      behaviour: "SNS calls each endpoint up to four times, 20 seconds apart, and then drops the message.",
      surprises: [
        "An unanswered call counts as a delivery, so an endpoint that is down for over a minute loses messages."
      ],
      sources: [
        "https://docs.aws.amazon.com/sns/latest/dg/sns-message-delivery-retries.html",
        "https://docs.aws.amazon.com/sns/latest/dg/sns-dead-letter-queues.html",
      ],
      example: .workerDown(for: "5m", .lost)),
    RealSystem(
      name: "eventbridge", title: "Amazon EventBridge rule",
      defaults: """
        kind: topic, log: {protocol: ideal}, max_deliveries: 186, backoff: 1s, max_backoff: 8m, counts: calls, fifo: \
        false, dedup: none, retention: 24h
        """,
      traits: Traits(
        parksExpired: true, functionQueue: "max_deliveries: 3, backoff: [1m, 2m], dlq: false", keepsUnread: false),
      facts: ProductFacts(fixed: ["backoff", "fifo"], maxima: "max_deliveries: 186, retention: 24h"),
      behaviour: "A rule calls its target for each matching event, and retries up to 185 times within a day.",
      surprises: [
        "After that day the event is dropped, unless the target has a dead-letter queue.",
        "A target can be invoked twice for one event.",
        """
        For a Lambda function, the rule is done once Lambda has queued the event. The function gets three attempts, \
        and the rule's dead-letter queue never sees its failures. Put the function's own `dlq` on its reader.
        """,
      ],
      caveats: ["`backoff` and `max_backoff` are unverified. They are chosen so that 186 calls take about a day."],
      sources: [
        "https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-rule-dlq.html",
        "https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-troubleshooting.html",
        "https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html",
      ],
      example: .workerDown(for: "2d", .lost)),
    RealSystem(
      name: "kinesis", title: "Amazon Kinesis Data Streams",
      defaults: "kind: topic, log: {protocol: ideal}, fifo: true, dedup: none, retention: 24h",
      reader: "commit: batch", functionReader: "batch: 100, partial: all, commit: batch", required: [.start],
      facts: ProductFacts(deadLettersArePositions: true, maxima: "retention: 365d"),
      behaviour: "Each shard is read in order. A consumer stores one position per shard, after a whole batch.",
      surprises: [
        "A failing record blocks its shard until it expires, and the records behind it age meanwhile.",
        "A repeated put is a second record.",
      ],
      sources: [
        "https://docs.aws.amazon.com/lambda/latest/dg/with-kinesis.html",
        "https://docs.aws.amazon.com/kinesis/latest/APIReference/API_PutRecord.html",
        "https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html",
      ],
      example: .lostConfirmation(channel: "start: earliest")),
    RealSystem(
      name: "dynamodb_streams", title: "Amazon DynamoDB Streams",
      defaults: "kind: topic, log: {protocol: ideal}, fifo: true, dedup: none, retention: 24h",
      reader: "commit: batch", functionReader: "batch: 100, partial: all, commit: batch", required: [.start],
      facts: ProductFacts(deadLettersArePositions: true, fixed: ["retention"]),
      behaviour: "The changes of a table are read like a Kinesis stream: in order and in batches, shard by shard.",
      surprises: [
        "DynamoDB keeps changes for 24 hours and no longer. A consumer that is down for a weekend misses some."
      ],
      sources: [
        "https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_streams_GetRecords.html",
        "https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html",
      ],
      example: .workerDown(for: "2d", .lost, channel: "start: earliest")),
  ]

  private static let sqsQueue = ProductFacts(
    isSQSQueue: true, leasePerRuntime: 6, fewestDeliveriesToFunction: 5, mappingBatch: 10,
    deadLetterSetting: "redrive policy", maxima: sqsMaxima)
  static let sqsMaxima: Defaults = "lease: 12h, max_hold: 12h, retention: 14d, max_deliveries: 1000"
}
