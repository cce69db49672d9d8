import Documents
import GraphFile

/// Declares resources as nodes and channels, with their provider's defaults.
extension PlatformDesign {
  func declareAll() {
    let helpers = Set(catalog.resources.flatMap { catalog.declared($0.values["ServiceToken"]) }.map(\.id))
    for resource in catalog.resources {
      let stream = resource.values["StreamSpecification"] ?? resource.values["StreamViewType"]
      if resource.neverRuns {
        files.note("`\(resource.name)` never runs: its \(word(.concurrency, at: resource.key)) is 0", at: resource.key)
      } else if resource.kind.isNode {
        if !helpers.contains(resource.id) { _ = node(resource) }
      } else if [.queue, .topic, .bus, .stream].contains(resource.kind) || resource.kind == .table && stream != nil {
        _ = channel(resource)
      }
    }
    for policy in catalog.all("AWS::SQS::Queue", "aws_sqs_queue_redrive_policy") {
      guard let queue = policy.kind == .queue ? policy : catalog.resolve(policy.values["QueueUrl"], .queue),
        let text = policy.values["RedrivePolicy"], let redrive = files.object(text), redrive.pairs?.isEmpty != true
      else { continue }
      let known =
        redrive.pairs == nil ? text.map(["deadLetterTargetArn": text, "maxReceiveCount": text.unknown]) : redrive
      let limit = number("maxReceiveCount", of: known, usually: 5, within: 1...10_000) ?? text.word("10").byDefault
      change(channel(queue), ["dlq": parking(known["deadLetterTargetArn"]), "max_deliveries": limit])
    }
  }

  func change(_ channel: String, _ settings: KeyValuePairs<String, Item?>) {
    for (key, value) in settings { channels[channel]?.set(key, value) }
  }

  /// The name of the resource's node, which is created on first use.
  func node(_ resource: Resource) -> String {
    guard nodes[resource.name] == nil else { return resource.name }
    let (key, values) = (resource.key, resource.values)
    var node = key.words(["kind": "external"])
    if resource.kind == .function {
      let isGoogle = resource.type.hasPrefix("google")
      let usual = isGoogle ? 60 : values["DefaultTimeout"]?.wholeNumber ?? 3
      let timeout =
        number("Timeout", of: values, "s", usually: usual) ?? number("TimeoutSeconds", of: values["ServiceConfig"], "s")
      node = key.map([
        "kind": key.word("function"), "engine": values["DurableConfig"]?.word("lambda_durable"),
        "max_runtime": resource.isMentioned ? nil : timeout ?? key.word("\(usual)s").byDefault,
        "concurrency": number("ReservedConcurrentExecutions", of: values, within: 1...1_000_000),
      ])
    } else if resource.kind == .machine {
      node = key.words(["kind": "service", "engine": resource.isExpress ? "step_functions_express" : "step_functions"])
    } else if resource.kind == .service {
      node = key.map(["kind": key.word("service"), "instances": number("DesiredCount", of: values, within: 1...1000)])
    }
    if values["DurableConfig"] != nil || resource.kind == .machine && !resource.isExpress {
      node.set("journal", key.words(["protocol": "ideal"]))
    }
    nodes[resource.name] = node
    workers.append(resource)
    return resource.name
  }

  /// The name of the resource's channel, which is created on first use.
  func channel(_ resource: Resource) -> String {
    let (name, key, values) = (resource.name, resource.key, resource.values)
    guard channels[name] == nil else { return name }
    let kind = key.word(resource.kind == .queue ? "queue" : "topic")
    channels[name] = key.map(["kind": kind, "log": key.words(["protocol": "ideal"])])
    properties[[name]] = resource.isMentioned ? key.unknown : values
    if resource.kind == .queue {
      let isFifo = resource.isMentioned ? name.hasSuffix("-fifo") : values["FifoQueue"]?.isOn == true
      let lease = visibilityTimeout(of: resource)
      change(
        name,
        [
          "product": key.word(isFifo ? "sqs_fifo" : "sqs"), "lease": lease?.text == "0s" ? lease?.word("1ms") : lease,
          "retention": number("MessageRetentionPeriod", of: values, "s", usually: 345_600),
        ])
      // The queue is declared outside the imported files, so mark its settings as guessed.
      if resource.isMentioned { channels[name]?.origin = .guess }
    } else if resource.kind == .stream || resource.kind == .table {
      change(
        name,
        [
          "product": key.word(resource.kind == .table ? "dynamodb_streams" : "kinesis"), "start": key.word("earliest"),
          "key": key.word(resource.kind == .table ? resource.hashKey : "partition_key"),
          "partitions": number("ShardCount", of: values, within: 1...1000),
          "retention": number("RetentionPeriodHours", of: values, "h", within: 1...8760),
        ])
    } else {
      change(name, ["fifo": key.word(values["FifoTopic"]?.isOn == true ? "true" : "false")])
    }
    return name
  }

  private func visibilityTimeout(of queue: Resource) -> Item? {
    let values = queue.values
    if queue.isMentioned { openLeases.insert(queue.name) }
    guard let item = values.at("VisibilityTimeout"), item.wholeNumber == nil else {
      return number("VisibilityTimeout", of: values, "s", within: 0...43_200)
    }
    openLeases.insert(queue.name)
    noteUnknown("VisibilityTimeout", item, "it is assumed to be long enough")
    return item.word("30s").guessed
  }

  /// The name of the cloud platform's implicit queue for asynchronous invocations of `target`, created on first use.
  func eventQueue(of target: Resource, at event: Item? = nil) -> String {
    let (name, key) = (node(target).asyncQueue, target.key)
    guard channels[name] == nil else { return name }
    channels[name] = key.map(["kind": key.word("queue"), "log": key.words(["protocol": "ideal"])])
    read(name, by: target.name, settings: (event ?? key).map([:]))
    guard target.kind == .function, !target.type.hasPrefix("google") else {
      change(name, ["max_deliveries": target.isExpress ? key.word("1") : nil, "lease": key.word("15m")])
      return name
    }
    if target.isMentioned { channels[name]?.origin = .guess }
    let config = invokeConfig(of: target)
    properties[[name]] = config
    let letters = target.values["DeadLetterQueue"] ?? target.values["DeadLetterConfig"]
    let failure = config?.at("DestinationConfig", "OnFailure")
    // A setting that is not known may well name a destination.
    let destination =
      failure?.at("Destination") ?? letters?.at("TargetArn")
      ?? [failure, config?.at("DestinationConfig"), config, letters].compactMap { $0 }.first(where: \.isFaulty)
    let made = madeBySAM(failure, "\(target.name)EventInvokeConfigOnFailure").map { $0.key.word(channel($0)) }
    change(
      name,
      [
        "product": key.word("lambda_async"), "retention": number("MaximumEventAgeInSeconds", of: config, "s"),
        "max_deliveries": number("MaximumRetryAttempts", of: config, usually: 2, adding: 1, within: 1...10_000),
        "dlq": made ?? parking(destination, kind(of: failure ?? letters)),
      ])
    if let success = config?.at("DestinationConfig", "OnSuccess"),
      let next = madeBySAM(success, "\(target.name)EventInvokeConfigOnSuccess")
        ?? catalog.resolve(success.at("Destination"), kind(of: success))
    {
      let last =
        next.kind == .function ? success.words(["call": node(next), "await": "false"]) : step(to: next, at: success)
      lastSteps[target.name] = last
    }
    return name
  }

  func invokeConfig(of function: Resource) -> Item? {
    invokeConfigs[function.id] ?? function.values["EventInvokeConfig"]
  }

  private func kind(of destination: Item?) -> Resource.Kind {
    ["sns": .topic, "lambda": .function, "eventbridge": .bus][destination?["Type"]?.text?.lowercased() ?? ""] ?? .queue
  }

  private func madeBySAM(_ destination: Item?, _ stem: String) -> Resource? {
    guard let destination, destination["Type"] != nil, destination["Destination"] == nil else { return nil }
    let (noun, type) = kind(of: destination) == .topic ? ("Topic", "AWS::SNS::Topic") : ("Queue", "AWS::SQS::Queue")
    return Resource(id: stem + noun, name: stem + noun, type: type, key: destination, values: .nothing)
  }
}
