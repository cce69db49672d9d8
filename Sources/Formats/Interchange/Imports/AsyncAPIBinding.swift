import Documents
import ProgressGraph

/// The graph file settings derived from the bindings of an AsyncAPI channel and its operations.
struct AsyncAPIBinding {
  private(set) var address: String
  /// The channel kind; nil if there is no binding.
  private(set) var kind: ChannelKind?
  private(set) var settings: [(key: String, value: String)] = []
  /// The AsyncAPI address of the channel's dead-letter queue.
  private(set) var deadLetters: String?
  private(set) var leftOut: [(place: Item, message: String)] = []

  /// The longest duration that a graph file allows.
  private static let mostSeconds = 36_500 * 86_400

  init(address: String) { self.address = address }

  static func usualKind(_ name: String) -> ChannelKind {
    ["sqs", "amqp", "amqps", "amqp1", "jms", "ibmmq", "stomp", "anypointmq"].contains(name.lowercased())
      ? .queue : .topic
  }

  mutating func read(ofChannel binding: Item, protocol name: String) {
    guard !name.hasPrefix("x-") else { return }
    guard kind == nil else {
      return leftOut.append((binding, "`\(address)` has a binding already; `\(name)` is left out"))
    }
    kind = Self.usualKind(name)
    switch name {
    // An AMQP binding without `is: queue` describes a routing key, which is imported as a topic.
    case "amqp": kind = binding["is"]?.text == "queue" ? .queue : .topic
    case "ibmmq": kind = binding["destinationType"]?.text == "queue" ? .queue : .topic
    case "jms", "anypointmq":
      let type = binding["destinationType"]?.text
      if type == "exchange" || type == "topic" { kind = .topic }
      if type == "fifo-queue" { settings.append(("fifo", "true")) }
    case "sqs": read(queue: binding["queue"] ?? binding, parkedIn: binding["deadLetterQueue"])
    case "sns": settings.append(("fifo", binding["ordering"]?["type"]?.text == "FIFO" ? "key" : "false"))
    case "kafka": read(kafka: binding)
    case "googlepubsub": set("retention", binding["messageRetentionDuration"], unit: "s", upTo: Self.mostSeconds)
    case "pulsar": leaveOut(["retention", "ttl", "deduplication", "compaction"], of: binding)
    default: break
    }
  }

  mutating func read(ofOperation binding: Item, protocol name: String) {
    switch name {
    case "sqs":
      let queues = binding["queues"]?.elements ?? []
      guard kind != .topic else { return leaveOut(["queues"], of: binding) }
      kind = .queue
      if let queue = queues.first(where: { $0["name"]?.text == address }) ?? queues.first { read(queue: queue) }
    case "sns": leaveOut(["consumers", "deliveryPolicy"], of: binding)
    case "amqp": leaveOut(["expiration", "ack", "cc", "bcc"], of: binding)
    case "mqtt": leaveOut(["qos", "messageExpiryInterval"], of: binding)
    case "nats": leaveOut(["queue"], of: binding)
    case "solace": leaveOut(["destinations"], of: binding)
    default: break
    }
  }

  private mutating func read(queue: Item, parkedIn parked: Item? = nil) {
    if queue["fifoQueue"]?.text?.lowercased() == "true" { settings.append(("fifo", "true")) }
    set("lease", queue["visibilityTimeout"], unit: "s", upTo: Self.mostSeconds)
    set("retention", queue["messageRetentionPeriod"], unit: "s", upTo: Self.mostSeconds)
    if queue["deliveryDelay"]?.text != "0" { leaveOut(["deliveryDelay"], of: queue) }
    leaveOut(["$ref"], of: queue)
    let policy = queue["redrivePolicy"]
    guard policy != nil || parked != nil else { return }
    let target = policy?["deadLetterQueue"]
    let name = target?["name"]?.text ?? target?["arn"]?.text?.split(separator: ":").last.map(String.init)
    deadLetters = name ?? parked?["name"]?.text ?? "\(address)-dlq"
    // Without `maxReceiveCount`, state the SQS binding's default of 10, because a graph file's default differs.
    guard let count = policy?["maxReceiveCount"] else { return settings.append(("max_deliveries", "10")) }
    set("max_deliveries", count, upTo: 10_000)
  }

  private mutating func read(kafka binding: Item) {
    address = binding["topic"]?.text ?? address
    set("partitions", binding["partitions"], upTo: 1_000)
    leaveOut(["replicas"], of: binding)
    guard let topic = binding["topicConfiguration"] else { return }
    leaveOut(["cleanup.policy", "retention.bytes"], of: topic)
    guard topic["retention.ms"]?.text != "-1" else { return settings.append(("retention", "forever")) }
    set("retention", topic["retention.ms"], unit: "ms", upTo: Self.mostSeconds * 1_000)
  }

  private mutating func set(_ key: String, _ value: Item?, unit: String = "", upTo most: Int) {
    guard let value else { return }
    let text = value.text ?? ""
    guard let number = Int(text.dropLast(text.hasSuffix(unit) ? unit.count : 0)), (1...most).contains(number) else {
      return leftOut.append((value, "the `\(key)` of `\(address)` is left out: it is not a number from 1 to \(most)"))
    }
    settings.append((key, "\(number)\(unit)"))
  }

  /// Records a "not imported" note for each of these binding entries, which affect delivery but have no equivalent.
  private mutating func leaveOut(_ names: [String], of binding: Item) {
    for entry in binding.entries() where names.contains(entry.name) {
      leftOut.append((entry.key, "`\(entry.name)` in the binding of `\(address)` is not imported"))
    }
  }
}
