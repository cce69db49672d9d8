import Documents
package import GraphFile
import Primitives

/// A new value for a setting of a design, in the words of the infrastructure file that has to change.
package struct SettingChange {
  /// What has the setting, as far as that decides the property. A queue or stream includes its mappings.
  package enum Holder {
    case sqs, invocationQueue, stream, serviceBus, pubSub, otherChannel, function, machine, route

    package init(channel name: String, product: String?, isQueue: Bool) {
      switch product {
      case "sqs", "sqs_fifo": self = .sqs
      case "lambda_async": self = .invocationQueue
      case "kinesis", "dynamodb_streams": self = .stream
      case "servicebus", "servicebus_sessions": self = .serviceBus
      default: self = isQueue && !name.isAsyncQueue ? .pubSub : .otherChannel
      }
    }
  }

  static let absent = "not set"

  private let key: String
  private let value: String
  private let holder: Holder
  private let format: ImportSummary.Format
  /// True if the change turns the bisection of a stream's batches on or off.
  private let isBisection: Bool

  package init(
    _ key: String, from old: String? = nil, to value: String, of holder: Holder, in format: ImportSummary.Format
  ) {
    (self.key, self.value, self.holder) = (key, value, holder)
    // A state machine's definition has the same words in every format.
    self.format = holder == .machine ? .statesLanguage : format
    isBisection = key == "partial" && holder == .stream && [old, value].contains("record")
  }

  private var isTerraform: Bool { format.isTerraform }

  /// The property's name in the file, with a dot between its levels; nil if the files have none for this setting.
  var property: String? { name(in: format == .cdk ? .cloudFormation : format) }

  private func name(in format: ImportSummary.Format) -> String? {
    if format == .serverless, holder == .stream, key == "window" { return "batchWindow" }
    return source.map { String(PlatformSetting.name(of: $0, in: format).dropFirst().prefix { !"`: ".contains($0) }) }
  }

  /// The property's name in a `Resource`, which is that of CloudFormation.
  var source: String? {
    switch (holder, key) {
    case (.sqs, "lease"): "VisibilityTimeout"
    case (.sqs, "retention"): "MessageRetentionPeriod"
    case (.sqs, "dlq"): "RedrivePolicy"
    case (.sqs, "max_deliveries"): "maxReceiveCount"
    case (.sqs, "fifo"): "FifoQueue"
    case (.invocationQueue, "dlq"), (.stream, "dlq"): "DestinationConfig.OnFailure"
    case (.invocationQueue, "max_deliveries"), (.stream, "max_deliveries"): "MaximumRetryAttempts"
    case (.invocationQueue, "retention"): "MaximumEventAgeInSeconds"
    case (.stream, "retention"): "RetentionPeriodHours"
    case (.stream, "partitions"): "ShardCount"
    case (.serviceBus, "lease"): "LockDuration"
    case (.serviceBus, "max_deliveries"): "MaxDeliveryCount"
    case (.pubSub, "lease"): "AckDeadlineSeconds"
    case (.pubSub, "dlq"): "DeadLetterPolicy"
    case (.pubSub, "max_deliveries"): "MaxDeliveryAttempts"
    case (.function, "max_runtime"): "Timeout"
    case (.function, "concurrency"): "ReservedConcurrentExecutions"
    case (.function, "instances"): "DesiredCount"
    case (.machine, "max_runtime"), (.machine, "timeout"): "TimeoutSeconds"
    case (.machine, "retry"): "MaxAttempts"
    case (.route, "timeout"): "TimeoutInMillis"
    case (_, "replicas"): "DeploymentMode"
    case (_, "batch"): "BatchSize"
    case (_, "window"): "MaximumBatchingWindowInSeconds"
    case (_, "partial"): isBisection ? "BisectBatchOnFunctionError" : PlatformSetting.partialFailures.rawValue
    case (_, "concurrency"): "ScalingConfig.MaximumConcurrency"
    case (_, "start"): "StartingPosition"
    case (_, _): nil
    }
  }

  /// A value of this setting for a message, in the unit of the property.
  func words(_ value: String) -> String {
    if isAbsent(value) { return Self.absent }
    if key == "dlq" { return value == "true" ? "a dead-letter queue" : "`\(value)`" }
    guard (try? TypedDuration(value)) != nil, property != nil, holder != .serviceBus else {
      return "`\(written(value))`"
    }
    return "\(written(value)) \(unit.name)"
  }

  /// The property with its new value as the file spells it, and what else that takes; nil if there is no property.
  package var assignment: String? {
    guard let property, !isAbsent(value) else { return nil }
    if format == .cdk, let name = name(in: .cdk) {
      return "`\(name)` in the CDK app" + (key == "partial" ? "" : " to \(words(value))")
    }
    if key == "dlq" { return deadLetterAssignment }
    let path = property.pieces(".")
    let inner = "\(path.last ?? property)\(isTerraform ? " =" : ":") \(written(value))"
    return path.count == 1 ? "`\(inner)`" : isTerraform ? "`\(path[0]) { \(inner) }`" : "`\(path[0]): {\(inner)}`"
  }

  /// What to do in the file, as a clause.
  var instruction: String {
    assignment.map { "set " + $0 } ?? property.map { "\(isAbsent(value) ? "remove" : "set") `\($0)`" }
      ?? "change the resource"
  }

  private var deadLetterAssignment: String? {
    let queue = value == "true" ? "a new queue" : "the ARN of `\(value)`"
    if holder == .sqs {
      return isTerraform
        ? "`redrive_policy = jsonencode({deadLetterTargetArn = ARN, maxReceiveCount = 5})`, with \(queue)"
        : "`RedrivePolicy: {deadLetterTargetArn: ARN, maxReceiveCount: 5}`, with \(queue)"
    }
    guard holder == .stream || holder == .invocationQueue else { return nil }
    let limit = " and \(PlatformSetting.retries.name(in: format)) at the mapping"
    let text =
      holder == .stream
      ? PlatformSetting.onFailure.name(in: format) + limit : PlatformSetting.failureDestination(in: format)
    return "\(text), with \(queue)"
  }

  // MARK: Values

  private func isAbsent(_ value: String) -> Bool {
    switch key {
    case "partial": isBisection ? value != "record" : value == "all"
    case "dlq": value == "false"
    default: value == "none"
    }
  }

  private var unit: (name: String, microseconds: Int64) {
    holder == .route ? ("ms", 1000) : holder == .stream && key == "retention" ? ("h", 3_600_000_000) : ("s", 1_000_000)
  }

  private func written(_ value: String) -> String {
    guard property != nil else { return value }
    if let length = try? TypedDuration(value).length {
      // Round up, because the properties take whole numbers.
      let amount = (length.microseconds + unit.microseconds - 1) / unit.microseconds
      return holder == .serviceBus ? "\"PT\(amount)S\"" : String(amount)
    }
    // Lambda counts the attempts after the first.
    if key == "max_deliveries", [.invocationQueue, .stream].contains(holder), let count = Int(value) {
      return String(count - 1)
    }
    switch key {
    case "partial" where isBisection: return "true"
    case "partial":
      if format == .serverless { return "ReportBatchItemFailures" }
      return isTerraform ? "[\"ReportBatchItemFailures\"]" : "[ReportBatchItemFailures]"
    case "replicas": return value == "1" ? "SINGLE_INSTANCE" : "CLUSTER_MULTI_AZ"
    case "start":
      let position = value == "latest" ? "LATEST" : "TRIM_HORIZON"
      return isTerraform ? "\"\(position)\"" : position
    default: return value
    }
  }
}
