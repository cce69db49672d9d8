import Documents
import GraphFile

/// The resources behind the `constructs` of the serverless-lift plugin, with the plugin's defaults.
struct ServerlessConstructs {
  private static let readTypes = ["queue", "storage", "database/dynamodb-single-table", "webhook"]
  /// Constructs that carry no messages.
  private static let harmlessTypes = ["static-website", "single-page-app", "server-side-website", "vpc"]

  private let constructs: [Pair]
  private let functions: [Item]
  private let scope: String

  init(_ root: Item, scope: String) {
    (constructs, functions, self.scope) = (root.entries("constructs"), root.all("functions"), scope)
  }

  /// The logical id of the resource that a variable such as `${construct:jobs.queueUrl}` refers to.
  static func id(behind variable: String) -> String {
    let path = variable.pieces(".")
    return (path.first ?? "") + (path.last?.hasPrefix("dlq") == true && path.count > 1 ? "ConstructDlq" : "Construct")
  }

  /// The names of the constructs whose type is not known.
  var unknown: [Item] {
    let known = Self.readTypes + Self.harmlessTypes
    return constructs.filter { $0.value.pairs != nil && !known.contains($0.value["type"]?.text ?? "") }.map(\.key)
  }

  /// Adds the worker of each queue to `functions`, or the queue's event to the function that `worker` names.
  func addingWorkers(to functions: [Pair]) -> [Pair] {
    var functions = functions
    for queue in constructs where queue.value["type"]?.text == "queue" {
      guard let worker = queue.value.pair("worker") else { continue }
      let (key, own) = (worker.key, queue.value)
      let settings = key.map([
        "arn": reference(queue.name + "Construct", at: key), "batchSize": own["batchSize"] ?? key.word("1").byDefault,
        "maximumBatchingWindow": own["maxBatchingWindow"], "maximumConcurrency": own["maxConcurrency"],
        "functionResponseType": key.word("ReportBatchItemFailures"),
      ])
      let events = key.map(["events": key.list([key.map(["sqs": settings])])])
      if let name = worker.value.text, let position = functions.firstIndex(where: { $0.name == name }) {
        functions[position].value = events.merged(over: functions[position].value)
      } else {
        functions.append(Pair(key: key.word(queue.name + "Worker"), value: events.merged(over: worker.value)))
      }
    }
    return functions
  }

  var resources: [Pair] {
    constructs.flatMap { construct -> [Pair] in
      let (key, id) = (construct.key, construct.name + "Construct")
      switch construct.value["type"]?.text {
      case "queue": return queues(of: construct)
      case "storage": return [ServerlessFile.resource(id, key, "AWS::S3::Bucket", key.map([:]))]
      case "webhook": return [ServerlessFile.resource(id, key, "AWS::Events::EventBus", key.map([:]))]
      case "database/dynamodb-single-table":
        let values = key.words(["HashKey": "PK", "StreamViewType": "NEW_AND_OLD_IMAGES"])
        return [ServerlessFile.resource(id, key, "AWS::DynamoDB::Table", values)]
      default: return []
      }
    }
  }

  private func queues(of construct: Pair) -> [Pair] {
    let (key, own, id) = (construct.key, construct.value, construct.name + "Construct")
    let worker = own["worker"]?.text.flatMap { name in functions.compactMap { $0[name] }.first } ?? own["worker"]
    let (timeout, window) = (worker?.at("timeout") ?? key.word("6"), own.at("maxBatchingWindow") ?? key.word("0"))
    let lease = timeout.wholeNumber.flatMap { seconds in window.wholeNumber.map { key.word("\(6 * seconds + $0)") } }
    let parked = reference(id + "Dlq", at: key)
    let redrive = key.map([
      "deadLetterTargetArn": parked, "maxReceiveCount": own["maxRetries"] ?? key.word("3").byDefault,
    ])
    let values = key.map([
      "VisibilityTimeout": lease ?? key.unknown, "RedrivePolicy": redrive, "FifoQueue": own["fifo"],
      "DelaySeconds": own["delay"],
    ])
    func queue(_ id: String, _ name: Item, _ values: Item, extension part: String) -> Pair {
      let extended = own.at("extensions", part, "Properties")?.merged(over: values)
      return ServerlessFile.resource(id, name, "AWS::SQS::Queue", extended ?? values)
    }
    let kept = key.map(["MessageRetentionPeriod": key.word("1209600"), "FifoQueue": own["fifo"]])
    let queues = [
      queue(id, key, values, extension: "queue"),
      queue(id + "Dlq", key.word(construct.name + "-dlq"), kept, extension: "dlq"),
    ]
    guard let address = own.at("alarm") else { return queues }
    let alarm = address.map([
      "MetricName": address.word("ApproximateNumberOfMessagesVisible"), "AlarmActions": address.list([address]),
      "Dimensions": address.list([address.map(["Name": address.word("QueueName"), "Value": parked])]),
    ])
    let name = address.word(construct.name + "-dlq-alarm")
    return queues + [ServerlessFile.resource(id + "Alarm", name, "AWS::CloudWatch::Alarm", alarm)]
  }

  private func reference(_ id: String, at item: Item) -> Item { item.word(Resource.reference(to: scope + id)) }
}
