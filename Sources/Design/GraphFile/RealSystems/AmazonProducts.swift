import Primitives
import ProgressGraph

/// The defaults of the queues, topics and streams of AWS.
extension RealSystem {
  static let amazon: [RealSystem] = [
    RealSystem(
      name: "sqs", title: "Amazon SQS, standard queue",
      defaults: "kind: queue, \(standardQueue)",
      functionReader: sqsMapping, traits: Traits(renewsLease: false, deliveriesBeforeParking: 10),
      facts: sqsQueue,
      tracing: Tracing(library: .awsSDK, systems: ["aws_sqs", "aws.sqs", "amazonsqs"])),
    RealSystem(
      name: "sqs_fifo", title: "Amazon SQS, FIFO queue",
      defaults: "kind: queue, log: {protocol: ideal}, lease: 30s, fifo: true, dedup: 5m, retention: 4d",
      functionReader: sqsMapping, traits: Traits(renewsLease: false, deliveriesBeforeParking: 10),
      facts: sqsQueue,
      tracing: Tracing(library: .awsSDK, systems: ["aws_sqs", "aws.sqs", "amazonsqs"], destinationMark: ".fifo")),
    RealSystem(
      name: "lambda_async", title: "AWS Lambda, asynchronous invocation",
      defaults: """
        kind: queue, log: {protocol: ideal}, max_deliveries: 3, backoff: [1m, 2m], fifo: false, dedup: none, \
        retention: 6h
        """,
      traits: Traits(renewsLease: false, leaseBeyondRuntime: .seconds(60), parksExpired: true),
      facts: ProductFacts(
        isInvocationQueue: true, fixed: ["backoff", "fifo"], maxima: "max_deliveries: 3, retention: 6h")),
    RealSystem(
      name: "sns_sqs", title: "Amazon SNS with an SQS queue for each subscriber",
      defaults: "kind: topic, \(standardQueue)",
      functionReader: sqsMapping,
      traits: Traits(renewsLease: false, deliveriesBeforeParking: 10, keepsUnread: false, hasOffsets: false),
      facts: ProductFacts(maxima: sqsMaxima),
      tracing: Tracing(library: .awsSDK, namesSubscriptions: true)),
    RealSystem(
      name: "sns_http", title: "Amazon SNS with HTTP subscribers",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 15s, max_deliveries: 4, backoff: [20s], counts: calls, \
        fifo: false, dedup: none, retention: 1h
        """,
      traits: Traits(renewsLease: false, keepsUnread: false, hasOffsets: false),
      facts: ProductFacts(fixed: ["fifo", "lease", "max_hold", "retention"], maxima: "max_deliveries: 101"),
      tracing: Tracing(namesSubscriptions: true)),
    RealSystem(
      name: "eventbridge", title: "Amazon EventBridge rule",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 5s, max_deliveries: 186, backoff: 1s, max_backoff: 8m, \
        counts: calls, fifo: false, dedup: none, retention: 24h
        """,
      traits: Traits(
        renewsLease: false, parksExpired: true, functionQueue: "max_deliveries: 3, backoff: [1m, 2m], dlq: false",
        keepsUnread: false, hasOffsets: false),
      facts: ProductFacts(
        fixed: ["backoff", "fifo", "lease", "max_hold"], maxima: "max_deliveries: 186, retention: 24h")),
    RealSystem(
      name: "kinesis", title: "Amazon Kinesis Data Streams",
      defaults: "kind: topic, log: {protocol: ideal}, max_hold: forever, fifo: true, dedup: none, retention: 24h",
      reader: "commit: batch", functionReader: "batch: 100, partial: all, commit: batch", required: [.start],
      facts: ProductFacts(
        deadLettersArePositions: true, isMappedAsStream: true, offsetKeeper: .readerOrPlatform,
        maxima: "retention: 365d"),
      client: [
        .skippedByKCL,
        ClientDefault(.poll, "10000", "a poll takes up to 10,000 records", see: "`maxRecords`, if the consumer polls"),
      ]),
    RealSystem(
      name: "dynamodb_streams", title: "Amazon DynamoDB Streams",
      defaults: "kind: topic, log: {protocol: ideal}, max_hold: forever, fifo: true, dedup: forever, retention: 24h",
      reader: "commit: batch", functionReader: "batch: 100, partial: all, commit: batch", required: [.start],
      traits: Traits(recordsChanges: true),
      facts: ProductFacts(
        deadLettersArePositions: true, isMappedAsStream: true, offsetKeeper: .readerOrPlatform, fixed: ["retention"]
      ),
      client: [.skippedByKCL, ClientDefault(.poll, "1000", "a poll takes up to 1,000 records", see: "`maxRecords`")]),
  ]

  private static let standardQueue =
    "log: {protocol: ideal}, lease: 30s, fifo: false, dedup: none, retention: 4d, keeps_age: true"

  /// Lambda's defaults for an SQS queue, also for one that is subscribed to SNS.
  private static let sqsMapping: Defaults = "batch: 10, partial: all"

  private static let sqsQueue = ProductFacts(
    isSQSQueue: true, leasePerRuntime: 6, fewestDeliveriesToFunction: 5, mappingBatch: 10,
    deadLetterSetting: "redrive policy", maxima: sqsMaxima)
  static let sqsMaxima: Defaults =
    "lease: 12h, max_hold: 12h, retention: 14d, max_deliveries: 1000, backoff: 12h, delay: 15m"
}
