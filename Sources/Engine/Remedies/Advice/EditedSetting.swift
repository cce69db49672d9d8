import GraphFile
import Infrastructure
import Primitives
import ProgressGraph

/// One key that an edit sets, with the products, platforms and engines that may have a setting for it.
struct EditedSetting {
  let key: String
  private let value: String
  /// The node, if the key is its own or that of one of its steps.
  private let node: Node?
  /// The channels that the key applies to, each with a node that reads it or sends to it.
  private let uses: [Use]

  private struct Use {
    let product: String?
    let channel: Channel
    let user: Node?
  }

  private static let ofBroker = ["lease", "retention", "max_deliveries", "fifo", "dlq"]
  /// The keys of a node that the client of its trigger's product implements.
  private static let ofConsumer = ["ack", "max_runtime", "concurrency"]

  /// For lookup only.
  private static let usualNames = [
    "dlq": "a dead-letter queue", "lease": "the time within which work must be acknowledged",
    "max_hold": "how long a consumer may extend its lease", "max_deliveries": "the limit of deliveries",
    "backoff": "the delay before a retry", "max_backoff": "the longest delay before a retry",
    "counts": "that each failed delivery counts towards the limit", "retention": "how long records are kept",
    "skip_poison": "that a record which always fails goes to the dead letters",
    "dedup": "the broker's detection of duplicates", "dedup_window": "how long the ids of requests are kept",
    "max_runtime": "the time limit of the work", "batch": "the size of a batch", "fifo": "ordered delivery",
    "partial": "that only the failed records of a batch come back", "commit": "a commit after each record",
    "start": "where a new reader begins", "resume": "a stored position, from which the reader goes on",
    "retry": "the limit of retries", "sync": "a sync to disk before each confirmation",
    "log": "how many replicas must have a record before it is confirmed",
    "on_shutdown": "that unfinished work is put back at a shutdown", "guarantee": "the job's delivery guarantee",
    "transaction_timeout": "the producer's transaction timeout, and the broker's maximum for it",
    "state": "that the job's state is part of its checkpoint", "offsets": "offsets that commit in the transaction",
    "checkpoint": "the interval of checkpoints", "every": "the interval of commits",
    "schema": "a versioned schema", "compat": "the compatibility that a new schema must keep",
    "instances": "the number of instances", "concurrency": "the number of threads or workers",
    "max_waiting": "the limit of waiting requests", "max_wait": "how long a request may wait for its turn",
    "retry_budget": "the share of calls that may be retries", "jitter": "a random part in each delay",
    "breaker": "a circuit breaker",
  ]

  /// Nil for a key inside another value, such as the `lease` of a lock, and for the name of a new part.
  init?(_ key: String, to value: String, of part: Change.Part, in graph: Graph) {
    if case .path = part { return nil }
    (self.key, self.value) = (key, value)
    let (owner, channel) = part.owners(in: graph)
    func inputs(of node: Node) -> [Channel] { node.handlers.flatMap { graph[$0].channels }.map { graph[$0] } }
    func use(_ channel: Channel, by user: Node?) -> Use {
      Use(product: channel.product ?? channel.parksFor.flatMap { graph[$0].product }, channel: channel, user: user)
    }
    node = channel == nil ? owner : nil
    if let channel {
      let readers = owner.map { [$0] } ?? graph.nodes.filter { inputs(of: $0).contains { $0.name == channel.name } }
      uses = readers.isEmpty ? [use(channel, by: nil)] : readers.map { use(channel, by: $0) }
    } else if key == "await", let output = graph.step(part).flatMap({ graph[$0].verb.output }) {
      uses = [use(graph[output], by: owner)]
    } else {
      uses = Self.ofConsumer.contains(key) ? (owner.map(inputs) ?? []).map { use($0, by: owner) } : []
    }
  }

  /// Such as "on `sqs`: `VisibilityTimeout: 90`": the engine's name, or else one for each reader. Nil stands for a
  /// reader whose setting is not known, so the list is never empty.
  var realNames: [String?] {
    if let engine = node?.engine, let name = RealSetting.name(of: key, inEngine: engine) ?? property(ofEngine: engine) {
      return ["on `\(engine)`: \(name)"]
    }
    return uses.isEmpty ? [nil] : uses.map(realName)
  }

  /// What such a setting is usually called; nil for a key that stands for code.
  var generalWords: String? {
    if key == "isolation", node == nil { return "a setting, or else code to write: reading only committed records" }
    return Self.usualNames[key].map { "a setting, or else code to write: \($0)" }
  }

  private func realName(for use: Use) -> String? {
    if key == "dlq", let code = use.user.flatMap(use.channel.deadLetterCode) { return code }
    if use.user?.kind == .function, let name = mappingProperty(of: use.product) {
      return "on Lambda's event source mapping: \(name)"
    }
    if let found = RealSetting.name(of: key, in: use.product, usedBy: use.user) {
      return "on `\(found.system)`: \(found.name)"
    }
    guard let product = use.product else { return nil }
    let holder = Self.holder(of: product)
    // A stream has no deliveries of its own.
    guard Self.ofBroker.contains(key), holder != .stream || key == "retention" else { return nil }
    return property(of: holder).map { "on `\(product)`: \($0)" }
  }

  private func property(ofEngine engine: String) -> String? {
    if engine == "lambda", ["max_runtime", "concurrency"].contains(key) { return property(of: .function) }
    return node?.isManaged == true && ["retry", "timeout", "max_runtime"].contains(key) ? property(of: .machine) : nil
  }

  /// Nil if Lambda does not read that product, or the key is the broker's.
  private func mappingProperty(of product: String?) -> String? {
    guard let product else { return nil }
    let holder = Self.holder(of: product)
    let isStream = ProductFacts.of(product).isMappedAsStream
    guard isStream || holder == .sqs else { return nil }
    if ["batch", "window", "start"].contains(key) { return property(of: .stream) }
    guard isStream else {
      return key == "partial" ? property(of: .sqs).map { "\($0), and a handler that reports its failed records" } : nil
    }
    if key == "backoff" { return "no delay before a retry, so the function has to wait before it fails" }
    guard ["partial", "max_deliveries", "dlq"].contains(key) else { return nil }
    // On Kafka, only that mode has settings for errors.
    return property(of: .stream).map { $0 + (holder == .stream ? "" : ", in provisioned mode") }
  }

  private static func holder(of product: String) -> SettingChange.Holder {
    .init(channel: "", product: product == "sns_sqs" ? "sqs" : product, isQueue: product.hasPrefix("pubsub"))
  }

  private func property(of holder: SettingChange.Holder) -> String? {
    value == "forever" ? nil : SettingChange(key, to: value, of: holder, in: .cloudFormation).assignment
  }
}
