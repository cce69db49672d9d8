import Documents
import GraphFile
import Text

/// Converts a serverless.yml to the equivalent SAM template.
struct ServerlessFile {
  /// The metadata key under which a resource's display name is stored, if that name differs from its logical id.
  static let nameKey = "headway:name"
  private static let eventTypes = [
    "sqs": "SQS", "stream": "Kinesis", "msk": "MSK", "kafka": "SelfManagedKafka", "activemq": "MQ", "rabbitmq": "MQ",
    "http": "Api", "httpApi": "HttpApi", "websocket": "Api", "alb": "Api", "sns": "SNS", "s3": "S3",
    "eventBridge": "EventBridgeRule", "cloudwatchEvent": "EventBridgeRule", "schedule": "Schedule", "iot": "IoTRule",
    "cloudwatchLog": "CloudWatchLogs", "cognitoUserPool": "Cognito", "alexaSkill": "AlexaSkill",
  ]

  private let root: Item
  private let functions: [Pair]

  init(_ document: Item, _ parameters: Item?, _ files: TemplateFiles) {
    root = ServerlessVariables(root: document, parameters: parameters, files: files).value(document)
    functions = root.all("functions").flatMap { $0.entries() }
    if let constructs = root.pair("constructs") { files.note("`constructs` are not read", at: constructs.key) }
    for plugin in root.all("plugins") where plugin.text != "serverless-step-functions" {
      files.note("resources that the plugin \(plugin.kindText) adds are not read", at: plugin)
    }
  }

  var template: Item {
    var template = root.all("resources").filter { $0.pairs != nil }.reduce(root.map([:])) { $1.merged(over: $0) }
    var resources = template.entries("Resources")
    for function in functions {
      resources.append(resource(id(of: function.name), function.key, "AWS::Serverless::Function", values(of: function)))
      // Add an alias, because the Step Functions plugin lets a definition name a function by its serverless.yml key.
      let alias = function.key.map(["FunctionName": destination(function.key)])
      resources.append(resource(function.name, function.key, "AWS::Lambda::Alias", alias))
    }
    for machine in root.entries("stepFunctions", "stateMachines") {
      let own = machine.value
      let values = own.map(["Definition": own["definition"], "Type": own["type"], "Events": events(of: own)])
      let id = (own["id"] ?? own["name"])?.text ?? machine.name + "StepFunctionsStateMachine"
      resources.append(resource(id.capitalizedFirst, machine.key, "AWS::Serverless::StateMachine", values))
    }
    template.set("Resources", root.map(pairs: resources))
    return template
  }

  private func id(of function: String) -> String {
    function.capitalizedFirst.replacing("-", with: "Dash").replacing("_", with: "Underscore") + "LambdaFunction"
  }

  private func resource(_ id: String, _ key: Item, _ type: String, _ values: Item) -> Pair {
    let metadata = key.map([Self.nameKey: key])
    return Pair(
      key: key.word(id), value: key.map(["Type": key.word(type), "Properties": values, "Metadata": metadata]))
  }

  private func values(of function: Pair) -> Item {
    let (key, own) = (function.key, function.value)
    let statements = own["iamRoleStatements"] ?? own.at("iam", "role", "statements")
    return key.map([
      "FunctionName": own["name"],
      "Timeout": own.at("timeout") ?? root.at("provider", "timeout"), "DefaultTimeout": key.word("6"),
      "ReservedConcurrentExecutions": own["reservedConcurrency"],
      "DeadLetterQueue": own["onError"].map { $0.map(["Type": $0.word("SNS"), "TargetArn": $0]) },
      "FunctionUrlConfig": own["url"].flatMap { $0.isOff ? nil : $0 }, "Role": own["role"],
      "Environment": key.map(["Variables": own["environment"]]), "Events": events(of: own),
      "Policies": statements.map { $0.map(["Statement": $0]) },
      "EventInvokeConfig": key.map([
        "MaximumRetryAttempts": own["maximumRetryAttempts"], "MaximumEventAgeInSeconds": own["maximumEventAge"],
        "DestinationConfig": destinations(of: own),
      ]),
    ])
  }

  private func destinations(of item: Item) -> Item {
    func entry(_ name: String) -> Item? {
      item.at("destinations", name).map { $0.map(["Destination": destination($0["arn"] ?? $0), "Type": $0["type"]]) }
    }
    return item.map(["OnSuccess": entry("onSuccess"), "OnFailure": entry("onFailure")])
  }

  private func destination(_ item: Item) -> Item {
    functions.first { $0.name == item.text }.map { item.words(["Ref": id(of: $0.name)]) } ?? item
  }

  private func events(of owner: Item) -> Item {
    owner.map(
      pairs: owner.all("events").compactMap(\.pairs?.first).map { event in
        let own = event.value
        let source = own["arn"] ?? own["topicName"] ?? own["bucket"] ?? own
        let values = own.map([
          "EventSourceArn": source, "Topic": source, "Bucket": source, "Topics": own["topic"], "Queues": own["queue"],
          "BatchSize": own["batchSize"], "Enabled": own["enabled"], "StartingPosition": own["startingPosition"],
          "MaximumBatchingWindowInSeconds": own["maximumBatchingWindow"] ?? own["batchWindow"],
          "FunctionResponseTypes": own["functionResponseType"], "MaximumRetryAttempts": own["maximumRetryAttempts"],
          "MaximumRecordAgeInSeconds": own["maximumRecordAgeInSeconds"],
          "BisectBatchOnFunctionError": own["bisectBatchOnFunctionError"], "DestinationConfig": destinations(of: own),
          "ScalingConfig": own.map(["MaximumConcurrency": own["maximumConcurrency"]]),
          "FilterCriteria": own["filterPatterns"]?.mapChildren { $0.map(["Pattern": $0]) },
          "EventBusName": own["eventBus"], "Pattern": own["pattern"] ?? own["event"],
        ])
        let type = event.key.word(Self.eventTypes[event.name] ?? event.name)
        return Pair(key: event.key, value: own.map(["Type": type, "Properties": values]))
      })
  }
}
