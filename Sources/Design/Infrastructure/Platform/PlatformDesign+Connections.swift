import Documents
import GraphFile
import Text

/// Connects triggers to their targets: events, subscriptions, rules and APIs.
extension PlatformDesign {
  func connectAll() {
    // Read SNS subscriptions first, because an event source mapping needs to know which topics feed its queue.
    for resource in catalog.all("AWS::SNS::Topic", "AWS::SNS::Subscription") { readSubscriptions(of: resource) }
    noteOmissions(catalog.resources.filter { !connect($0) && $0.kind == .other })
  }

  /// Adds the triggers and subscriptions that a resource declares; false for a resource type that declares none.
  private func connect(_ resource: Resource) -> Bool {
    let (key, values) = (resource.key, resource.values)
    switch resource.type {
    case "AWS::Serverless::Function", "AWS::Serverless::StateMachine":
      for event in values.entries("Events") { connect(event, to: resource) }
      if let url = values["FunctionUrlConfig"] { enter(resource, at: url, waits: true) }
    case "AWS::Lambda::Url":
      enter(catalog.resolve(values["TargetFunctionArn"] ?? values["FunctionName"], .function), at: key, waits: true)
    case "AWS::Lambda::EventSourceMapping":
      if let function = catalog.resolve(values["FunctionName"], .function) { map(values, to: function, at: key) }
    case "AWS::Pipes::Pipe": connect(pipe: resource)
    case "AWS::Events::Rule":
      for target in values.all("Targets") { connect(target: target, of: values) }
    case "aws_cloudwatch_event_target":
      let rules = catalog.all("AWS::Events::Rule")
      let rule =
        rules.first { $0.values["Name"]?.text ?? "" == values["Rule"]?.text } ?? catalog.declared(values["Rule"]).first
      connect(target: values, of: rule?.values ?? values)
    case "AWS::Scheduler::Schedule":
      let cause = Invocation(schedule: values["ScheduleExpression"])
      if isEnabled(values) { enter(catalog.resolve(values.at("Target", "Arn"), .function), at: key, for: cause) }
    case "AWS::IoT::TopicRule", "AWS::Logs::SubscriptionFilter":
      for target in catalog.declared(values.without("LogGroupName", "Name", "FilterName")) where target.kind != .other {
        enter(target, at: key, for: resource.type.contains("Logs") ? .monitoring(topic: nil) : .work)
      }
    case "AWS::SES::ReceiptRule", "aws_ses_receipt_rule": receiveMail(values["Rule"] ?? values)
    case "AWS::Cognito::UserPool":
      for target in catalog.declared(values["LambdaConfig"]) where target.kind.isNode {
        enter(target, at: key, waits: true)
      }
    case "AWS::S3::Bucket": notify(of: resource, values["NotificationConfiguration"])
    case "Custom::S3BucketNotifications":
      notify(of: catalog.resolve(values["BucketName"], .bucket), values["NotificationConfiguration"] ?? values)
    case "AWS::ApiGateway::Method": integrate(values["Integration"] ?? values, seconds: 29)
    case "AWS::ApiGatewayV2::Integration":
      let isSocket = catalog.declared(values["ApiId"]).first?.values["ProtocolType"]?.text == "WEBSOCKET"
      integrate(values, seconds: isSocket ? 29 : 30)
    case "AWS::ApiGateway::RestApi", "AWS::Serverless::Api": integrate(api: values, seconds: 29)
    case "AWS::ApiGatewayV2::Api", "AWS::Serverless::HttpApi": integrate(api: values, seconds: 30)
    default: return connect(ofOtherCloud: resource)
    }
    return true
  }

  func isEnabled(_ values: Item) -> Bool { values["Enabled"]?.isOff != true && values["State"]?.text != "DISABLED" }

  private func connect(_ event: Pair, to target: Resource) {
    let (key, values) = (event.key, event.value["Properties"] ?? .nothing)
    guard isEnabled(values) else { return }
    switch event.value["Type"]?.text ?? "" {
    case let type where type == "Api" || type == "HttpApi":
      let timeout = number("TimeoutInMillis", of: values, "ms") ?? key.word(type == "Api" ? "29s" : "30s")
      let waits = target.kind == .function || target.isExpress && awaitsMachines(api: values["RestApiId"])
      enter(target, at: key, waits: waits, timeout: timeout)
    case "SQS", "MQ", "MSK", "SelfManagedKafka": map(values, to: target, at: key)
    case "Kinesis", "DocumentDB": map(values, from: .stream, to: target, at: key)
    case "DynamoDB": map(values, from: .table, to: target, at: key)
    case "SNS":
      guard let topic = source(values["Topic"], .topic, of: target) else { return }
      keepUndelivered(in: files.object(values["RedrivePolicy"]))
      guard let option = values["SqsSubscription"], !option.isOff else {
        return subscribe(target, to: topic, at: key, for: .monitoring(topic: topic))
      }
      let name = target.name + event.name + "Queue"
      let queue =
        catalog.resolve(option["QueueArn"], .queue)
        ?? Resource(id: name, name: name, type: "AWS::SQS::Queue", key: option, values: .nothing)
      subscribe(queue, to: topic, at: key)
      read(channel(queue), by: target, option, at: key)
    case "S3":
      guard let bucket = source(values["Bucket"], .bucket, of: target) else { return }
      subscribe(target, to: bucket, at: key, for: .object)
      if values["Filter"] == nil { unfiltered.insert(bucket) }
    case "EventBridgeRule", "CloudWatchEvent":
      route(values, to: target, at: key)
      keepUndelivered(in: values.at("DeadLetterConfig", "Arn"))
    case "Schedule", "ScheduleV2":
      enter(target, at: key, for: Invocation(schedule: values["Schedule"] ?? values["ScheduleExpression"]))
    case "CloudWatchLogs": enter(target, at: key, for: .monitoring(topic: nil))
    case "IoTRule": enter(target, at: key)
    case "Cognito", "AlexaSkill": enter(target, at: key, waits: true)
    case let type: noteOmission(ofEvent: type, at: key)
    }
  }

  /// The name of the channel that `item` refers to. A channel unknown before deployment is named after `reader`.
  func source(_ item: Item?, _ kind: Resource.Kind, of reader: Resource) -> String? {
    item.map { channel(catalog.resolve($0, kind) ?? Resource(mentioned: "\(reader.name)-\(kind)", kind, at: $0)) }
  }

  private func readSubscriptions(of resource: Resource) {
    let isTopic = resource.kind == .topic
    guard let topic = isTopic ? resource.name : source(resource.values["TopicArn"], .topic, of: resource) else {
      return
    }
    let kinds: [String: Resource.Kind] = ["sqs": .queue, "lambda": .function, "http": .other, "https": .other]
    for entry in isTopic ? resource.values.all("Subscription") : [resource.values] {
      guard let kind = kinds[entry["Protocol"]?.text?.lowercased() ?? ""] else {
        // If people subscribe to a topic, for example by email, assume that they resubmit the dead letters sent to it.
        change(topic, ["redrive": entry.word("its subscribers")])
        continue
      }
      guard let target = catalog.resolve(entry["Endpoint"], kind) else { continue }
      subscribe(target, to: topic, at: entry, for: .monitoring(topic: topic))
      deliveries.append((target, "the topic `\(topic)`", isTopic ? entry : resource.key))
      let parked = files.object(entry["RedrivePolicy"])?["deadLetterTargetArn"]
      keepUndelivered(in: parked)
      if target.kind == .other {
        change(target.name.asyncQueue, ["max_deliveries": entry.word("4"), "dlq": parking(parked)])
      }
      if entry["RawMessageDelivery"]?.isOff ?? true { enveloped.insert(target.name) }
    }
  }

  private func connect(target entry: Item, of rule: Item) {
    guard isEnabled(rule), let target = catalog.resolve(entry["Arn"], .function),
      !target.type.hasPrefix("AWS::Logs::"), target.type != "aws_cloudwatch_log_group"
    else { return }
    route(rule, to: target, at: entry)
    keepUndelivered(in: entry.at("DeadLetterConfig", "Arn"))
    // With a role, EventBridge needs no queue policy.
    if entry["RoleArn"] ?? rule["RoleArn"] == nil { deliveries.append((target, "EventBridge", entry)) }
    guard target.kind == .other else { return }
    let limit = number("MaximumRetryAttempts", of: entry["RetryPolicy"], adding: 1, within: 1...10_000)
    change(
      target.name.asyncQueue,
      ["max_deliveries": limit ?? entry.word("186").byDefault, "dlq": parking(entry.at("DeadLetterConfig", "Arn"))])
  }

  private func route(_ rule: Item, to target: Resource, at item: Item) {
    guard let pattern = files.object(rule["EventPattern"] ?? rule["Pattern"]) else {
      let schedule = rule["ScheduleExpression"] ?? rule["Schedule"]
      return enter(target, at: item, for: schedule.map(Invocation.init(schedule:)) ?? .work)
    }
    guard let bus = source(rule["EventBusName"] ?? item.word("default"), .bus, of: target) else { return }
    subscribe(target, to: bus, at: item, for: Invocation(pattern: pattern))
    if pattern["source"]?.texts.contains(where: { $0.hasPrefix("aws.") }) == true {
      waysIn.append(item.words(["publish": bus]))
    }
  }

  private func receiveMail(_ rule: Item) {
    for action in rule.everything(named: "LambdaAction").flatMap({ $0.all() }) where isEnabled(rule) {
      let waits = action["InvocationType"]?.text == "RequestResponse"
      enter(catalog.resolve(action["FunctionArn"], .function), at: action, waits: waits)
    }
  }

  private func notify(of bucket: Resource?, _ configuration: Item?) {
    guard let bucket, let configuration else { return }
    let topic = channel(bucket)
    let properties: KeyValuePairs<String, Resource.Kind> = [
      "Function": .function, "LambdaFunctionArn": .function, "Queue": .queue, "QueueArn": .queue, "Topic": .topic,
      "TopicArn": .topic,
    ]
    for entry in configuration.children.flatMap(\.children) {
      for (property, kind) in properties {
        guard let target = catalog.resolve(entry[property], kind) else { continue }
        subscribe(target, to: topic, at: entry, for: .object)
        if !entry.entries().contains(where: { $0.name.hasPrefix("Filter") }) { unfiltered.insert(topic) }
      }
    }
    if let bridge = configuration["EventBridgeConfiguration"] ?? configuration["Eventbridge"], bridge.texts != ["false"]
    {
      subscribe(Resource(mentioned: "default", .bus, at: bridge), to: topic, at: bridge)
    }
  }

  // MARK: APIs

  /// True if an API's own definition starts machines synchronously. SAM then adds no integration of its own.
  private func awaitsMachines(api: Item?) -> Bool {
    guard let api else { return false }
    // A condition may have switched the API off; the others then tell how this one starts the machine.
    let own = catalog.declared(api)
    return (own.isEmpty ? catalog.all("AWS::Serverless::Api") : own).contains {
      $0.values["DefinitionBody"]?.texts.contains { $0.contains("StartSyncExecution") } == true
    }
  }

  private func integrate(api: Item, seconds: Int) {
    if let target = api["Target"] { integrate(target.map(["Uri": target]), seconds: seconds) }
    let document = files.object(api["DefinitionBody"] ?? api["Body"] ?? api["Definition"])
    let shared = document?.at("components", "x-amazon-apigateway-integrations")?.children ?? []
    for entry in (document?.everything(named: "x-amazon-apigateway-integration") ?? []) + shared {
      let pairs = entry.entries().map { Pair(key: $0.key.word($0.name.capitalizedFirst), value: $0.value) }
      integrate(entry.map(pairs: pairs), seconds: seconds)
    }
  }

  private func integrate(_ values: Item, seconds: Int) {
    guard let uri = values["IntegrationSubtype"] ?? values["Uri"] ?? values["IntegrationUri"] else { return }
    let action = uri.text ?? ""
    let signs: KeyValuePairs<String, Resource.Kind> = [
      "SQS-Send": .queue, ":sqs:": .queue, ":sns:": .topic, "EventBridge-": .bus, ":events:action/": .bus,
      "Kinesis-": .stream, ":kinesis:action/Put": .stream, "StepFunctions-Start": .machine,
      ":states:action/Start": .machine,
    ]
    let kind = signs.first { action.contains($0.key) }?.value ?? .function
    let given = ["QueueUrl", "EventBusName", "StreamName", "StateMachineArn"].compactMap {
      values.at("RequestParameters", $0)
    }
    let named = action.after(":sqs:path/").map(uri.word) ?? (action.contains(":lambda:") ? uri : nil)
    let target =
      catalog.declared(values, kind).first { $0.kind == kind }
      ?? catalog.resolve(given.first ?? named ?? (kind == .bus ? uri.word("default") : nil), kind)
    let isEvent = values.at("RequestParameters", "integration.request.header.X-Amz-Invocation-Type")?.text == "'Event'"
    enter(
      target, at: uri, waits: kind == .function && !isEvent || action.contains("StartSyncExecution"),
      timeout: number("TimeoutInMillis", of: values, "ms") ?? uri.word("\(seconds)s"))
  }
}
