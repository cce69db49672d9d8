import Documents
import Primitives

/// A broker or engine that a file can name, modelled by its documented defaults.
struct RealSystem: Sendable {
  /// The value of `product` or `engine`.
  var name: String
  var title: String
  /// Default keys of the channel (for a product) or the node (for an engine).
  var defaults: Defaults
  /// Default keys of each reader of the product's channel, or in the engine's node.
  var reader: Defaults = ""
  /// Replaces `reader` when the reader is a function.
  var functionReader: Defaults?
  /// Default keys of a node that reads the product's channel, or of the engine's node if it reads any channel.
  var consumer: Defaults = ""
  /// Keys for which the system has no default, so that the file has to set them.
  var required: [RequiredKey] = []
  var traits = Traits()
  var facts = ProductFacts()
  var behaviour: String
  var surprises: [String]
  /// Unconfirmed values, and known differences between the model and the system.
  var caveats: [String] = []
  var sources: [String]
  var example: Demonstration

  /// Defaults that depend on other settings, or that no key can express.
  struct Traits: Sendable {
    /// If false, a consumer cannot renew its lease: the total processing limit (`max_hold`) equals the `lease`.
    var renewsLease = true
    /// The `lease` is this much longer than the reader's `max_runtime`.
    var leaseBeyondRuntime: SimDuration?
    /// The `max_deliveries` that a `dlq` implies.
    var deliveriesBeforeParking: Int?
    /// If true, `max_deliveries` implies `dlq: true`.
    var parksAtLimit = false
    /// If true, a `dlq` implies `dlq_expired: true`.
    var parksExpired = false
    /// The replica count of the log in 0.2.0. Faults on any of those replicas apply to the single current one.
    var formerReplicas: Int?
    /// The keys of the internal queue through which a function receives records. They override the channel's keys.
    var functionQueue: Defaults = ""
    /// If false, records are kept only for subscribers.
    var keepsUnread = true
    /// How long the engine deduplicates workflow starts that have a key (`dedup_window`).
    var keyedStartMemory: SimDuration?
    /// True if the engine has no default `timeout`, so that the value here is an assumption that grows with the work.
    var assumesTimeout = false
    /// The defaults that `guarantee: exactly_once` changes.
    var exactlyOnce: Defaults = ""
  }

  enum RequiredKey: String, Sendable {
    case start, commit, checkpoint
  }

  static let products = amazon + brokers + cloudBrokers + jobQueues + applicationProducts
  static let engines = workflowEngines + streamEngines + platforms

  static func product(of channel: Item) -> RealSystem? {
    channel["product"]?.text.flatMap { name in products.first { $0.name == name } }
  }

  static func engine(of node: Item) -> RealSystem? {
    node["engine"]?.text.flatMap { name in engines.first { $0.name == name } }
  }

  /// The `kind` of channel that a product implies, however its name is spelled.
  static func kind(ofProduct text: String) -> String? {
    let name = Spelling.word(text, among: products.map(\.name))
    return products.first { $0.name == name }?.defaults.item["kind"]?.text
  }

  /// A hint for a system name under the wrong key, such as `kind: sqs` or `work: temporal`.
  static func hint(for text: String, insteadOf words: [String]) -> String? {
    if words.contains("queue"), let name = Spelling.word(text, among: products.map(\.name)) {
      return "write the channel as `{product: \(name)}`"
    }
    guard words.contains("durable") || words.contains("stream") else { return nil }
    return Spelling.word(text, among: engines.map(\.name)).map { "write `engine: \($0)`" }
  }
}

/// Default keys in canonical graph file syntax, without the braces: `lease: 30s, fifo: true`.
///
/// They go through the same reader as a file's own keys, so the documentation prints the values in effect.
struct Defaults: ExpressibleByStringInterpolation, Sendable {
  let text: String

  init(stringLiteral text: String) { self.text = text }

  /// The keys, parsed on demand since most files name no system. Never report at their locations: they are in no file.
  var item: Item {
    if text.isEmpty { return .noKeys }
    var findings = Findings(source: TextGuard.clean(Array("{\(text)}".utf8), file: "defaults").0)
    guard let item = YamlDocument.read(&findings) else { preconditionFailure("the defaults `\(text)` are not YAML") }
    return item
  }
}

extension Item {
  static let noKeys = Item(content: .map([]), place: .start)

  /// True for a node whose engine runs the steps of a definition, not of the user's code.
  package var isStateMachine: Bool { RealSystem.engine(of: self)?.defaults.item["managed"]?.text == "true" }

  /// This map, with missing keys taken from `defaults`.
  func over(_ defaults: Item?) -> Item {
    guard let further = defaults?.pairs else { return self }
    return Item(content: .map((pairs ?? []) + further.filter { self[$0.name] == nil }), place: place)
  }
}

extension Findings {
  mutating func mustSet(_ key: RealSystem.RequiredKey, of system: RealSystem, at item: Item, hint: String) {
    error(.missingKey, at: item, "`\(key.rawValue)` must be set: `\(system.name)` has no default for it", hint: hint)
  }
}
