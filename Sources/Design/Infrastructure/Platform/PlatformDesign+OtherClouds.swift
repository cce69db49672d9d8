import Documents
import GraphFile

/// Imports the Terraform resources that have no CloudFormation type, mainly Google Pub/Sub and Azure Service Bus.
extension PlatformDesign {
  /// Adds the triggers and subscriptions of such a resource; false for any other resource type.
  func connect(ofOtherCloud resource: Resource) -> Bool {
    switch resource.type {
    case "google_pubsub_subscription": connect(pubSub: resource)
    case "azurerm_servicebus_queue", "azurerm_servicebus_subscription": connect(serviceBus: resource)
    case "aws_lb_target_group_attachment", "aws_alb_target_group_attachment":
      // A load balancer waits for as long as the function runs.
      let function = catalog.declared(resource.values["TargetId"], .function).first { $0.kind == .function }
      enter(function, at: resource.key, waits: true)
    case "google_cloudfunctions2_function":
      guard let trigger = resource.values["EventTrigger"] else {
        enter(resource, at: resource.key, waits: true)
        break
      }
      guard let topic = source(trigger.at("PubsubTopic") ?? trigger.unknown, .topic, of: resource) else { break }
      let retries = trigger.at("RetryPolicy")?.text == "RETRY_POLICY_RETRY"
      read(topic, by: resource.name, settings: trigger.words(["max_deliveries": retries ? nil : "1"]))
    default: return false
    }
    return true
  }

  private func connect(pubSub subscription: Resource) {
    let (name, key, values) = (subscription.name, subscription.key, subscription.values)
    let policy = values["DeadLetterPolicy"]
    let parked = parking(policy?.at("DeadLetterTopic"), .topic)
    channels[name] = key.map([
      "kind": key.word("queue"), "log": key.words(["protocol": "ideal"]),
      "lease": number("AckDeadlineSeconds", of: values, "s", usually: 10) ?? key.word("10s").byDefault,
      "fifo": key.word(values["EnableMessageOrdering"]?.isOn == true ? "true" : "false"),
      "retention": key.word(values["MessageRetentionDuration"]?.text ?? "7d"), "dlq": parked,
      "max_deliveries": parked.map { number("MaxDeliveryAttempts", of: policy, usually: 5) ?? $0.word("5").byDefault },
    ])
    if let topic = source(values["Topic"], .topic, of: subscription) { copy(topic, into: name) }
    if let endpoint = catalog.resolve(values.at("PushConfig", "PushEndpoint"), .other) {
      read(name, by: node(endpoint), settings: key.map([:]))
    } else {
      guessReader(of: subscription)
    }
    guard let topic = catalog.declared(policy?.at("DeadLetterTopic"), .topic).first,
      !catalog.all(subscription.type).contains(where: { catalog.resolve($0.values["Topic"], .topic)?.id == topic.id })
    else { return }
    var remark = Diagnostic(
      code: "LOST", severity: .warning, subject: name, names: [topic.name],
      message: "the dead letters of `\(name)` are lost: `\(topic.name)` has no subscription to store them",
      hint: "add a subscription to `\(topic.name)`")
    remark.isMinor = false
    files.remark(remark, at: key)
  }

  private func connect(serviceBus queue: Resource) {
    let (name, key, values) = (queue.name, queue.key, queue.values)
    let parked = parking(values["ForwardDeadLetteredMessagesTo"])
    change(
      name,
      [
        "product": key.word(values["RequiresSession"]?.isOn == true ? "servicebus_sessions" : "servicebus"),
        "lease": values["LockDuration"].flatMap { $0.text?.lowercased().after("t").map($0.word) },
        "max_deliveries": number("MaxDeliveryCount", of: values, usually: 10, within: 1...10_000),
        "dlq": parked ?? key.word("true"), "redrive": parked == nil ? key.word("its reader").guessed : nil,
      ])
    if let topic = source(values["TopicId"] ?? values["TopicName"], .topic, of: queue) { copy(topic, into: name) }
    let forward = values["ForwardTo"]
    guard let next = catalog.declared(forward, .topic).first ?? catalog.resolve(forward, .queue) else {
      return guessReader(of: queue)
    }
    // Model Service Bus auto-forwarding as a relay node, because a graph's queue cannot subscribe to another queue.
    let steps = [step(to: next, at: key)].compactMap { $0 }
    nodes[name] = key.map(["kind": key.word("service"), "managed": key.word("true"), "do": key.steps(steps)])
    read(name, by: name, settings: key.map([:]))
  }

  private func guessReader(of queue: Resource) {
    let triggers = overlay.root.everything(named: "trigger").flatMap { $0.texts + $0.entries().map(\.name) }
    guard !triggers.contains(queue.name) else { return }
    read(queue.name, by: node(Resource(mentioned: queue.name, .other, at: queue.key)), settings: queue.key.map([:]))
    files.note("guess: a consumer outside these files reads `\(queue.name)`", at: queue.key.guessed)
  }
}
