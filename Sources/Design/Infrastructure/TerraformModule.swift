import Documents
import GraphFile

/// The resources that a well-known remote Terraform module creates from its inputs. Its source is never fetched.
///
/// Most inputs are named after the attributes that they are passed to; the rest follows the `main.tf` of
/// terraform-aws-modules. A module named after an Azure Service Bus entity is treated as that entity.
struct TerraformModule {
  private static let types: KeyValuePairs = [
    "sqs": "aws_sqs_queue", "lambda": "aws_lambda_function", "step-functions": "aws_sfn_state_machine",
    "dynamodb-table": "aws_dynamodb_table",
  ]

  private let type: String
  private let id: String
  private let name: String
  private let key: Item
  private let inputs: Item

  /// Fails if the module is not one of the well-known Terraform modules.
  init?(id: String, name: String, key: Item, inputs: Item) {
    guard let type = Self.type(of: inputs) else { return nil }
    (self.type, self.id, self.name, self.key, self.inputs) = (type, id, name, key, inputs)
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
      ["\(module)/aws", "terraform-aws-\(module)"].contains { source.hasSuffix("terraform-aws-modules/" + $0) }
    }
    let azure = ["queue", "topic", "subscription"].first { source.hasSuffix("servicebus-" + $0) }
    return amazon?.value ?? azure.map { "azurerm_servicebus_" + $0 }
  }

  var resources: [Resource] {
    if inputs["create"]?.isOff == true { return [] }
    switch type {
    case "aws_sqs_queue": return queues
    case "aws_lambda_function": return function
    default: return [resource(type, inputs)]
    }
  }

  private var queues: [Resource] {
    guard let wanted = inputs.at("create_dlq"), !wanted.isOff else { return [resource(type, inputs)] }
    let usual = wanted.words(["deadLetterTargetArn": Resource.reference(to: id + ".dlq"), "maxReceiveCount": "5"])
    var queue = inputs
    queue.set("redrive_policy", wanted.map(pairs: inputs.entries("redrive_policy")).merged(over: usual))
    let parked = wanted.map([
      "name": inputs["dlq_name"], "fifo_queue": inputs["fifo_queue"],
      "visibility_timeout_seconds": inputs["dlq_visibility_timeout_seconds"] ?? inputs["visibility_timeout_seconds"],
    ])
    return [resource(type, queue), resource(type, parked, part: ".dlq", at: wanted)]
  }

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
    return [resource(type, own.merged(over: inputs))] + mappings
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
