import GraphFile
import Infrastructure
import Primitives
import ProgressGraph

/// One key that an edit sets or removes, with the products and engines that may have a setting for it.
struct EditedSetting {
  let key: String
  /// Nil if the key is removed.
  private let value: String?
  /// Nil for a key of a channel or a trigger.
  private let node: Node?
  private let channel: Channel?
  private let consumers: [Node]

  private static let ofBroker = ["lease", "retention", "max_deliveries", "fifo", "dlq"]
  private static let ofEventSource = ["batch", "partial", "start", "window"]
  /// The keys of a node that the client of its trigger's product implements.
  private static let ofConsumer = ["ack", "max_runtime", "concurrency"]

  /// For lookup only.
  private static let usualNames = [
    "dlq": "a dead-letter queue", "lease": "the time within which work must be acknowledged",
    "max_hold": "how long a consumer may extend its lease", "max_deliveries": "the limit of deliveries",
    "backoff": "the delay before a retry", "retention": "how long records are kept",
    "dedup": "the broker's detection of duplicates", "dedup_window": "how long the ids of requests are kept",
    "max_runtime": "the time limit of the work", "batch": "the size of a batch", "fifo": "ordered delivery",
    "expires": "the time to live of the row", "retry": "the limit of retries",
    "transaction_timeout": "the producer's transaction timeout, and the broker's maximum for it",
  ]

  init(_ key: String, to value: String?, of part: Change.Part, in graph: Graph) {
    self.key = key
    self.value = value
    let owners = part.owners(in: graph)
    func inputs(of node: Node) -> [Channel] { node.handlers.flatMap { graph[$0].channels }.map { graph[$0] } }
    let output = key == "await" ? graph.step(part).flatMap { graph[$0].verb.output }.map { graph[$0] } : nil
    let input = Self.ofConsumer.contains(key) ? owners.node.flatMap { inputs(of: $0).first } : nil
    node = owners.channel == nil ? owners.node : nil
    channel = owners.channel ?? output ?? input
    consumers =
      owners.node.map { [$0] } ?? graph.nodes.filter { inputs(of: $0).contains { $0.name == owners.channel?.name } }
  }

  /// Such as "on `sqs`: `VisibilityTimeout: 90`". Nil if the design names no product, or its setting is not known.
  var realName: String? {
    if key == "dlq", let code = consumers.compactMap({ channel?.deadLetterCode(for: $0) }).first { return code }
    if let engine = node?.engine, let name = RealSetting.name(of: key, in: engine) ?? property(ofEngine: engine) {
      return "on `\(engine)`: \(name)"
    }
    guard let product = channel?.product else { return nil }
    return (RealSetting.name(of: key, in: product) ?? property(ofProduct: product)).map { "on `\(product)`: \($0)" }
  }

  /// What such a setting is usually called; nil if the diff says as much.
  var generalWords: String? {
    Self.usualNames[key].map { "a setting, or else code to write: \($0)" }
  }

  private func property(ofEngine engine: String) -> String? {
    if engine == "lambda", key == "max_runtime" { return property(of: .function) }
    return node?.isManaged == true && ["retry", "timeout", "max_runtime"].contains(key) ? property(of: .machine) : nil
  }

  private func property(ofProduct product: String) -> String? {
    let hasEventSource = consumers.contains { $0.kind == .function }
    let holder = SettingChange.Holder(
      channel: "", product: product == "sns_sqs" ? "sqs" : product, isQueue: product.hasPrefix("pubsub"))
    // A stream has no deliveries of its own: Lambda's event source mapping counts them.
    let isOfBroker = Self.ofBroker.contains(key) && (holder != .stream || key == "retention" || hasEventSource)
    let isOfEventSource = Self.ofEventSource.contains(key) && hasEventSource && [.sqs, .stream].contains(holder)
    return isOfBroker || isOfEventSource ? property(of: holder) : nil
  }

  private func property(of holder: SettingChange.Holder) -> String? {
    guard let value, value != "forever" else { return nil }
    return SettingChange(key, to: value, of: holder, in: .cloudFormation).assignment
  }
}
