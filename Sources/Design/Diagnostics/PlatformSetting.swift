/// A setting of an AWS resource, with its name in each format of infrastructure files. Advice uses these names.
///
/// The raw value is the name in CloudFormation.
public enum PlatformSetting: String, Sendable, CaseIterable {
  case visibilityTimeout = "VisibilityTimeout"
  case retention = "MessageRetentionPeriod"
  case redrivePolicy = "RedrivePolicy"
  case maxReceiveCount
  case queuePolicy = "AWS::SQS::QueuePolicy"
  case rawDelivery = "RawMessageDelivery"
  case alarm = "AWS::CloudWatch::Alarm"
  case timeout = "Timeout"
  case concurrency = "ReservedConcurrentExecutions"
  case invokeConfig = "AWS::Lambda::EventInvokeConfig"
  case onFailure = "DestinationConfig.OnFailure"
  case retries = "MaximumRetryAttempts"
  case batchSize = "BatchSize"
  case batchingWindow = "MaximumBatchingWindowInSeconds"
  case partialFailures = "FunctionResponseTypes: [ReportBatchItemFailures]"
  case brokerMode = "DeploymentMode"
  case eventAge = "MaximumEventAgeInSeconds"
  case streamRetention = "RetentionPeriodHours"
  case bisection = "BisectBatchOnFunctionError"
  case mappingConcurrency = "ScalingConfig.MaximumConcurrency"
  case startingPosition = "StartingPosition"
  case routeTimeout = "TimeoutInMillis"

  /// The names in the other formats. `serverless` is nil for a resource that serverless.yml declares as CloudFormation.
  private var names: (terraform: String, cdk: String, serverless: String?) {
    switch self {
    case .visibilityTimeout: ("visibility_timeout_seconds", "visibilityTimeout", nil)
    case .retention: ("message_retention_seconds", "retentionPeriod", nil)
    case .redrivePolicy: ("redrive_policy", "deadLetterQueue", nil)
    case .maxReceiveCount: (rawValue, rawValue, nil)
    case .queuePolicy: ("aws_sqs_queue_policy", "QueuePolicy", nil)
    case .rawDelivery: ("raw_message_delivery", "rawMessageDelivery", nil)
    case .alarm: ("aws_cloudwatch_metric_alarm", "Alarm", nil)
    case .timeout: ("timeout", "timeout", "timeout")
    case .concurrency: ("reserved_concurrent_executions", "reservedConcurrentExecutions", "reservedConcurrency")
    case .invokeConfig: ("aws_lambda_function_event_invoke_config", "Function", "functions")
    case .onFailure: ("destination_config.on_failure", "onFailure", "destinations.onFailure")
    case .retries: ("maximum_retry_attempts", "retryAttempts", "maximumRetryAttempts")
    case .batchSize: ("batch_size", "batchSize", "batchSize")
    case .batchingWindow: ("maximum_batching_window_in_seconds", "maxBatchingWindow", "maximumBatchingWindow")
    case .partialFailures:
      (
        "function_response_types = [\"ReportBatchItemFailures\"]", "reportBatchItemFailures: true",
        "functionResponseType: ReportBatchItemFailures"
      )
    case .brokerMode: ("deployment_mode", "deploymentMode", nil)
    case .eventAge: ("maximum_event_age_in_seconds", "maxEventAge", "maximumEventAge")
    case .streamRetention: ("retention_period", "retentionPeriod", nil)
    case .bisection: ("bisect_batch_on_function_error", "bisectBatchOnError", "bisectBatchOnFunctionError")
    case .mappingConcurrency: ("scaling_config.maximum_concurrency", "maxConcurrency", "maximumConcurrency")
    case .startingPosition: ("starting_position", "startingPosition", "startingPosition")
    case .routeTimeout: ("timeout_milliseconds", "timeout", nil)
    }
  }

  /// The name as a file of this format writes it, in backticks.
  public func name(in format: ImportSummary.Format) -> String {
    switch format {
    case .sam where self == .invokeConfig: "`EventInvokeConfig`"
    case .cloudFormation, .sam, .statesLanguage: "`\(rawValue)`"
    case .terraform, .terraformPlan: "`\(names.terraform)`"
    case .cdk: "`\(names.cdk)`"
    case .serverless: "`\(names.serverless ?? rawValue)`"
    }
  }

  /// The name in CloudFormation, followed by those of the formats that differ. For texts that know no file.
  public var allNames: String {
    let formats: KeyValuePairs<String, ImportSummary.Format> = [
      "SAM": .sam, "Terraform": .terraform, "CDK": .cdk, "serverless.yml": .serverless,
    ]
    let usual = name(in: .cloudFormation)
    let others = formats.filter { name(in: $0.value) != usual }.map { "\($0.key): \(name(in: $0.value))" }
    return others.isEmpty ? usual : "\(usual) (\(others.joined(separator: "; ")))"
  }

  /// The setting that takes the failed events of a function that is invoked asynchronously.
  public static func failureDestination(in format: ImportSummary.Format) -> String {
    let isOnFunction = format == .cdk || format == .serverless
    return onFailure.name(in: format) + (isOnFunction ? "" : " in an \(invokeConfig.name(in: format))")
  }

  /// The advice for a dead-letter queue that nobody watches.
  public static func alarmAdvice(on queue: String, in format: ImportSummary.Format) -> String {
    "add an alarm (\(alarm.name(in: format))) on its `ApproximateNumberOfMessagesVisible`; if it has one elsewhere, "
      + "add to headway.yaml `channels: {\(queue): {redrive: TEAM}}`"
  }

  /// Any CloudFormation property as a file of this format writes it, in backticks.
  public static func name(of property: String, in format: ImportSummary.Format) -> String {
    if let setting = PlatformSetting(rawValue: property) { return setting.name(in: format) }
    guard format.isTerraform else { return "`\(property)`" }
    let words = property.map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
    return "`\(words.drop { $0 == "_" })`"
  }
}

extension ImportSummary.Format {
  public var isTerraform: Bool { self == .terraform || self == .terraformPlan }

  /// The format whose words fit `file`, one of the files of a design with these formats.
  public init(of file: String, among formats: [Self]) {
    if file.hasSuffix(".tf") || file.hasSuffix(".tfvars") {
      self = .terraform
    } else if formats.contains(.serverless), file.split(separator: "/").last?.hasPrefix("serverless") == true {
      self = .serverless
    } else {
      let templates = formats.filter { $0 != .statesLanguage }
      self = templates.first { !$0.isTerraform } ?? templates.first ?? .cloudFormation
    }
  }
}
