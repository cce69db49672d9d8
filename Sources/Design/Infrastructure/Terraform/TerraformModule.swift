import Documents
import GraphFile

/// The resources that a well-known remote Terraform module creates from its inputs. Its source is never fetched.
///
/// Most inputs are named after the attributes that they are passed to; the rest follows the `main.tf` of
/// terraform-aws-modules. A module named after an Azure Service Bus entity is treated as that entity.
struct TerraformModule {
  private static let types: KeyValuePairs = [
    "sqs": "aws_sqs_queue", "lambda": "aws_lambda_function", "step-functions": "aws_sfn_state_machine",
    "dynamodb-table": "aws_dynamodb_table", "sns": "aws_sns_topic", "eventbridge": "aws_cloudwatch_event_bus",
    "cloudwatch//modules/metric-alarm": "aws_cloudwatch_metric_alarm",
    "s3-bucket//modules/notification": "aws_s3_bucket_notification",
  ]
  /// The inputs that list triggers or subscriptions.
  private static let wiring = """
    event_source_mapping subscriptions rules targets schedules pipes lambda_notifications sqs_notifications \
    sns_notifications
    """.pieces(" ")

  private let type: String
  private let id: String
  private let name: String
  private let key: Item
  private let inputs: Item

  /// Fails if the module is not one of the well-known Terraform modules.
  init?(id: String, name: String, key: Item, inputs: Item) {
    guard let type = Self.type(of: inputs) else { return nil }
    (self.type, self.id, self.name, self.key, self.inputs) = (type, id, name, key, inputs.without("source", "version"))
  }

  /// The id suffix, such as `.dlq`, of the resource that a module's output refers to; nil for an unknown module.
  static func part(behind output: String, of call: Item) -> String? {
    type(of: call).map { _ in output.hasPrefix("dead_letter_") ? ".dlq" : output.contains("role_") ? ".role" : "" }
  }

  private static func type(of call: Item) -> String? {
    guard let source = call["source"]?.text?.pieces("?").first?.removing(suffix: ".git"), !source.hasPrefix(".") else {
      return nil
    }
    let amazon = types.first { module, _ in
      let (name, folder) = (module.pieces("/")[0], module.after("//").map { "//" + $0 } ?? "")
      return ["\(name)/aws", "terraform-aws-\(name)", "terraform-aws-\(name).git"].contains {
        source.hasSuffix("terraform-aws-modules/" + $0 + folder)
      }
    }
    let azure = ["queue", "topic", "subscription"].first { source.hasSuffix("servicebus-" + $0) }
    return amazon?.value ?? azure.map { "azurerm_servicebus_" + $0 }
  }

  /// The inputs that list triggers or subscriptions, and whose entries are known only at deploy time.
  var unknownWiring: [Pair] {
    guard isOn("create") else { return [] }
    return inputs.entries().filter { input in
      guard Self.wiring.contains(input.name) else { return false }
      let ends = ["event_source_arn", "arn", "function_arn", "queue_arn", "topic_arn"].flatMap(input.value.everything)
      return ([input.value] + input.value.children).contains(where: \.isFaulty)
        || ends.contains(where: \.isNamelessUnknown)
    }
  }

  var resources: [Resource] {
    guard isOn("create"), isOn("create_metric_alarm") else { return [] }
    switch type {
    case "aws_sqs_queue": return queues
    case "aws_lambda_function": return function
    case "aws_sns_topic": return topic
    case "aws_cloudwatch_event_bus": return bus + targets + schedules + pipes
    case "aws_s3_bucket_notification": return notifications
    default: return [resource(type, inputs)]
    }
  }

  private var queues: [Resource] {
    var queue = inputs
    queue.set("policy", policy(ifAskedBy: "create_queue_policy"))
    guard let wanted = inputs.at("create_dlq"), !wanted.isOff else { return [resource(type, queue)] }
    let usual = wanted.words(["deadLetterTargetArn": Resource.reference(to: id + ".dlq"), "maxReceiveCount": "5"])
    let given = inputs.at("redrive_policy").map { $0.pairs == nil ? $0.map(["maxReceiveCount": $0.unknown]) : $0 }
    queue.set("redrive_policy", given?.merged(over: usual) ?? usual)
    func inherited(_ input: String) -> Item? { inputs.at("dlq_" + input) ?? inputs.at(input) }
    let name = inputs["name"]?.text.map {
      $0.removing(suffix: ".fifo") + (inputs["fifo_queue"]?.isOn == true ? "-dlq.fifo" : "-dlq")
    }
    let parked = wanted.map([
      "name": inputs.at("dlq_name") ?? name.map(wanted.word), "fifo_queue": inputs["fifo_queue"],
      "visibility_timeout_seconds": inherited("visibility_timeout_seconds"),
      "message_retention_seconds": inherited("message_retention_seconds"),
      "policy": policy(ifAskedBy: "create_dlq_queue_policy"),
    ])
    return [resource(type, queue), resource(type, parked, part: ".dlq", at: wanted)]
  }

  /// A queue policy whose statements are not read.
  private func policy(ifAskedBy input: String) -> Item? { inputs.at(input).flatMap { $0.isOff ? nil : $0.unknown } }

  private var function: [Resource] {
    guard inputs["create_function"]?.isOff != true, inputs["create_layer"]?.isOn != true else { return [] }
    let hasConfig = inputs.at("create_async_event_config")?.isOff == false
    var config = inputs
    config.set("destination_config", destinations(inputs["destination_on_failure"], inputs["destination_on_success"]))
    let own = key.map([
      "dead_letter_config": inputs.at("dead_letter_target_arn").map { $0.map(["target_arn": $0]) },
      "environment": key.map(["variables": inputs["environment_variables"]]), "role": inputs["lambda_role"],
      "policies": key.map(["statement": key.list(inputs["policy_statements"]?.children ?? [])]),
      "event_invoke_config": hasConfig ? config : nil,
    ])
    let mappings = inputs.entries("event_source_mapping").map { entry in
      var values = entry.value
      values.set("function_name", key.word(Resource.reference(to: id)))
      values.set("destination_config", destinations(values["destination_arn_on_failure"]))
      return resource("aws_lambda_event_source_mapping", values, part: "." + entry.name, at: entry.key)
    }
    let url = inputs.at("create_lambda_function_url").flatMap { $0.isOff ? nil : $0 }.map {
      resource("aws_lambda_function_url", $0.words(["function_name": Resource.reference(to: id)]), part: ".url", at: $0)
    }
    return [resource(type, own.merged(over: inputs))] + mappings + [url].compactMap { $0 }
  }

  private var topic: [Resource] {
    let subscriptions = entries("subscriptions", if: "create_subscription").map { entry in
      let values = entry.key.words(["topic_arn": Resource.reference(to: id)]).merged(over: entry.value)
      return resource("aws_sns_topic_subscription", values, part: "." + entry.name, at: entry.key)
    }
    return [resource(type, inputs.without("subscriptions"))] + subscriptions
  }

  private var notifications: [Resource] {
    let functions = inputs.entries("lambda_notifications").map { entry in
      entry.value.map(["lambda_function_arn": entry.value["function_arn"]]).merged(over: entry.value)
    }
    let values = key.map([
      "bucket": inputs["bucket"], "eventbridge": inputs["eventbridge"], "lambda_function": key.list(functions),
      "queue": key.list(inputs["sqs_notifications"]?.children ?? []),
      "topic": key.list(inputs["sns_notifications"]?.children ?? []),
    ])
    let policies = entries("sqs_notifications", if: "create_sqs_policy").map { entry in
      let values = entry.key.map(["queue_url": entry.value["queue_arn"], "policy": entry.key.unknown])
      return resource("aws_sqs_queue_policy", values, part: "." + entry.name, at: entry.key)
    }
    return [resource(type, values)] + policies
  }

  // MARK: EventBridge

  private var bus: [Resource] { isOn("create_bus") ? [resource(type, key.map(["name": inputs["bus_name"]]))] : [] }

  private var targets: [Resource] {
    let bus = isOn("create_bus") ? key.word(Resource.reference(to: id)) : inputs["bus_name"]
    return entries("rules", if: "create_rules").map { rule in
      let (own, listed) = (rule.value, isOn("create_targets") ? inputs.all("targets", rule.name) : [])
      let targets = listed.filter { $0.pairs != nil }.map { target in
        target.map([
          "arn": target.at("destination") ?? target["arn"], "retry_policy": target["retry_policy"],
          "dead_letter_config": target.at("dead_letter_arn").map { $0.map(["arn": $0]) },
          "role_arn": target.at("attach_role_arn").flatMap { $0.isOff ? nil : $0 },
        ])
      }
      let values = own.map([
        "event_bus_name": bus, "event_pattern": own["event_pattern"], "schedule_expression": own["schedule_expression"],
        "is_enabled": own.at("enabled") ?? own["state"], "state": own["state"], "targets": own.list(targets),
      ])
      return resource("aws_cloudwatch_event_rule", values, part: ".rule." + rule.name, at: rule.key)
    }
  }

  private var schedules: [Resource] {
    entries("schedules", if: "create_schedules").map { entry in
      let own = entry.value
      let values = own.map([
        "schedule_expression": own["schedule_expression"], "is_enabled": own["state"], "target": own,
      ])
      return resource("aws_scheduler_schedule", values, part: ".schedule." + entry.name, at: entry.key)
    }
  }

  private var pipes: [Resource] {
    entries("pipes", if: "create_pipes").map {
      resource("aws_pipes_pipe", $0.value, part: ".pipe." + $0.name, at: $0.key)
    }
  }

  // MARK: Values

  /// The value of a switch that is on by default.
  private func isOn(_ input: String) -> Bool { inputs[input]?.isOff != true }

  private func entries(_ input: String, if wanted: String) -> [Pair] {
    isOn(wanted) ? inputs.entries(input).filter { $0.value.pairs != nil } : []
  }

  private func destinations(_ failure: Item?, _ success: Item? = nil) -> Item {
    key.map(["on_failure": failure, "on_success": success]).mapChildren { $0.map(["destination": $0]) }
  }

  private func resource(_ type: String, _ values: Item, part: String = "", at place: Item? = nil) -> Resource {
    Resource(
      id: id + part, name: name + part, type: TerraformWords.types[type] ?? type, key: place ?? key,
      values: TerraformWords.translated(values))
  }
}
