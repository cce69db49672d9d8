import Documents
import GraphFile
import Text

/// Converts the `events` of a serverless.yml to SAM events, with the framework's defaults.
extension ServerlessFile {
  /// The events that become an event source mapping.
  static let mappingEvents = ["sqs", "stream", "msk", "kafka", "activemq", "rabbitmq"]
  private static let eventTypes = [
    "sqs": "SQS", "stream": "Kinesis", "msk": "MSK", "kafka": "SelfManagedKafka", "activemq": "MQ", "rabbitmq": "MQ",
    "http": "Api", "httpApi": "HttpApi", "websocket": "Api", "sns": "SNS", "s3": "S3", "eventBridge": "EventBridgeRule",
    "cloudwatchEvent": "EventBridgeRule", "schedule": "Schedule", "iot": "IoTRule", "cloudwatchLog": "CloudWatchLogs",
    "cognitoUserPool": "Cognito", "alexaSkill": "AlexaSkill", "alexaSmartHome": "AlexaSkill",
  ]
  /// Callers that SAM has no event for. Like those of a function URL, they wait for as long as the function runs.
  private static let patientEvents = ["alb", "cloudFront", "iotFleetProvisioning"]

  /// The events of a function or state machine. One that takes no settings may be written as a bare word.
  func writtenEvents(of owner: Item) -> [Pair] {
    owner.all("events").compactMap { entry in
      entry.pairs?.first ?? (entry.text == "alexaSkill" ? Pair(key: entry, value: entry) : nil)
    }
  }

  func patientCaller(of function: Item) -> Item? {
    writtenEvents(of: function).first { Self.patientEvents.contains($0.name) }?.key
  }

  func events(of owner: Pair) -> Item {
    let events = writtenEvents(of: owner.value).filter { event in
      // The framework skips an event without a value, which is how a stage leaves one out.
      !Self.patientEvents.contains(event.name) && !isAsynchronous(event) && !event.value.isEmpty
    }
    return owner.value.map(
      pairs: events.map { event in
        let values = Self.mappingEvents.contains(event.name) ? mapping(event) : trigger(event)
        return Pair(
          key: event.key, value: event.value.map(["Type": event.key.word(type(of: event)), "Properties": values]))
      })
  }

  private func isAsynchronous(_ event: Pair) -> Bool { event.name == "http" && event.value["async"]?.isOn == true }

  private func type(of event: Pair) -> String {
    if event.name == "stream", event.value["type"]?.text == "dynamodb" { return "DynamoDB" }
    if event.name == "eventBridge", event.value["schedule"] != nil, event.value["pattern"] == nil { return "Schedule" }
    return Self.eventTypes[event.name] ?? event.name
  }

  private func mapping(_ event: Pair) -> Item {
    let own = event.value
    // The framework sets 10 for a stream, where Lambda's own default is 100.
    let usualBatch = event.name == "stream" ? event.key.word("10").byDefault : nil
    return own.map([
      "EventSourceArn": own["arn"] ?? (event.name == "kafka" ? nil : own), "Topics": own["topic"],
      "Queues": own["queue"],
      "BatchSize": own.at("batchSize") ?? usualBatch, "Enabled": own["enabled"],
      "StartingPosition": own["startingPosition"],
      "MaximumBatchingWindowInSeconds": own["maximumBatchingWindow"] ?? own["batchWindow"],
      "FunctionResponseTypes": own["functionResponseType"], "MaximumRetryAttempts": own["maximumRetryAttempts"],
      "MaximumRecordAgeInSeconds": own["maximumRecordAgeInSeconds"],
      "ParallelizationFactor": own["parallelizationFactor"],
      "BisectBatchOnFunctionError": own["bisectBatchOnFunctionError"], "DestinationConfig": destinations(of: own),
      "ScalingConfig": own.map(["MaximumConcurrency": own["maximumConcurrency"]]),
      "FilterCriteria": own["filterPatterns"]?.mapChildren { $0.map(["Pattern": $0]) },
    ])
  }

  private func trigger(_ event: Pair) -> Item {
    let own = event.value
    let source = createdSource(of: event).map { reference(to: $0.name, at: own) } ?? sourceName(of: event)
    let limit =
      event.name == "http" ? own["timeoutInMillis"] ?? root.at("provider", "apiGateway", "timeoutInMillis") : nil
    let retries = own["retryPolicy"].map {
      $0.map(["MaximumRetryAttempts": $0["maximumRetryAttempts"], "MaximumEventAgeInSeconds": $0["maximumEventAge"]])
    }
    let parked = own["deadLetterQueueArn"] ?? own["deadLetterConfig"]
    return own.map([
      "Topic": event.name == "sns" ? source : nil, "Bucket": event.name == "s3" ? source : nil,
      "Enabled": own["enabled"], "TimeoutInMillis": limit, "EventBusName": own["eventBus"] ?? own["eventBusName"],
      "Pattern": event.name == "s3" ? nil : own["pattern"] ?? own["event"],
      "Schedule": event.name == "schedule" ? own["rate"] ?? own : own["schedule"], "RetryPolicy": retries,
      "DeadLetterConfig": parked.map { $0.map(["Arn": $0]) }, "FilterPolicy": own["filterPolicy"],
      "RedrivePolicy": deadLetterQueue(of: event).map { $0.map(["deadLetterTargetArn": $0]) },
      "Events": event.name == "s3" ? own["event"] : nil, "Filter": event.name == "s3" ? filter(of: own) : nil,
    ])
  }

  private func filter(of bucketEvent: Item) -> Item? {
    let rules = bucketEvent.all("rules").flatMap { $0.entries() }.map {
      $0.key.map(["Name": $0.key, "Value": $0.value])
    }
    return rules.isEmpty ? nil : bucketEvent.map(["S3Key": bucketEvent.map(["Rules": bucketEvent.list(rules)])])
  }

  private func deadLetterQueue(of event: Pair) -> Item? {
    guard let policy = event.value.at("redrivePolicy") else { return nil }
    return policy["deadLetterTargetArn"] ?? policy["deadLetterTargetRef"].map { $0.map(["Ref": $0]) }
      ?? policy.at("deadLetterTargetImport", "arn").map { $0.map(["Fn::ImportValue": $0]) } ?? policy.unknown
  }

  // MARK: Resources that events create

  private func sourceName(of event: Pair) -> Item {
    event.value["arn"] ?? event.value["topicName"] ?? event.value["bucket"] ?? event.value
  }

  /// The topics and buckets that the framework creates because an event names them.
  var eventSources: [Pair] { functions.flatMap { writtenEvents(of: $0.value) }.compactMap(createdSource) }

  private func createdSource(of event: Pair) -> Pair? {
    let (source, isTopic) = (sourceName(of: event), event.name == "sns")
    guard isTopic || event.name == "s3", let name = source.text, event.value["arn"] == nil, !name.contains(":"),
      event.value["existing"]?.isOn != true, Resource.references(in: name).isEmpty
    else { return nil }
    let property = isTopic ? "TopicName" : "BucketName"
    guard stack.files.spend(written.entries("Resources").count / 16, at: source),
      !written.entries("Resources").contains(where: { $0.value.at("Properties", property)?.text == name })
    else { return nil }
    let id = (isTopic ? "SNSTopic" : "S3Bucket") + name.filter { $0.isLetter || $0.isNumber }.capitalizedFirst
    let deployed = isTopic ? source : root.at("provider", "s3", name, "name") ?? source
    return Self.resource(id, source, isTopic ? "AWS::SNS::Topic" : "AWS::S3::Bucket", source.map([property: deployed]))
  }

  /// The properties of the resources that a function's events need and SAM events cannot express, by resource type.
  func companions(of owner: Pair) -> [Pair] {
    writtenEvents(of: owner.value).compactMap { event in
      let key = event.key
      if isAsynchronous(event) {
        let header = key.words(["integration.request.header.X-Amz-Invocation-Type": "'Event'"])
        let integration = key.map(["Uri": function(owner.key).placed(at: key), "RequestParameters": header])
        return Pair(key: key.word("AWS::ApiGateway::Method"), value: key.map(["Integration": integration]))
      }
      guard let queue = deadLetterQueue(of: event) else { return nil }
      let statement = key.map([
        "Effect": key.word("Allow"), "Principal": key.words(["Service": "sns.amazonaws.com"]),
        "Action": key.word("sqs:SendMessage"), "Resource": queue,
      ])
      let policy = key.map([
        "Queues": key.list([queue]), "PolicyDocument": key.map(["Statement": key.list([statement])]),
      ])
      return Pair(key: key.word("AWS::SQS::QueuePolicy"), value: policy)
    }
  }
}
