import Primitives

/// A broker or an engine that a file can name, as the defaults that its documentation gives.
struct RealSystem: Sendable {
  /// The value of `product` or `engine`.
  var name: String
  var title: String
  /// Keys of the channel, or of the node.
  var defaults: Defaults
  /// Keys of each reader: of the product's channel, or in the engine's node.
  var reader: Defaults = ""
  /// Instead of `reader`, where the reader is a function.
  var functionReader: Defaults?
  /// Keys of a node that reads the product's channel, or of the engine's node where it reads any channel.
  var consumer: Defaults = ""
  /// Keys for which the system has no default, so that the file has to set them.
  var required: [RequiredKey] = []
  var traits = Traits()
  var behaviour: String
  var surprises: [String]
  /// Values that no source confirms, and where the model knowingly differs.
  var caveats: [String] = []
  var sources: [String]
  var example: Demonstration

  /// Defaults that depend on other settings, or that no key can express.
  struct Traits: Sendable {
    /// False: `max_hold` is the `lease`, whatever that is.
    var renewsLease = true
    /// The `lease` is this much longer than the reader's `max_runtime`.
    var leaseBeyondRuntime: SimDuration?
    /// The `max_deliveries` that a `dlq` brings with it.
    var deliveriesBeforeParking: Int?
    /// A `max_deliveries` brings `dlq: true` with it.
    var parksAtLimit = false
    /// A `dlq` brings `dlq_expired: true` with it.
    var parksExpired = false
    /// How many replicas its log had in 0.2.0. Faults that name them strike the only one.
    var formerReplicas: Int?
    /// A function gets the record through a queue of its own, whose keys these are. Those of the channel end there.
    var functionQueue: Defaults = ""
    /// False: records are kept for subscribers only.
    var keepsUnread = true
    /// The `dedup_window` of a start that has a key.
    var keyedStartMemory: SimDuration?
    /// The engine has no default `timeout`. The entry's is an assumption, which grows with the work.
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

  /// For the name of a system under the wrong key: `kind: sqs`, `work: temporal`.
  static func hint(for text: String, insteadOf words: [String]) -> String? {
    if words.contains("queue"), let name = Spelling.word(text, among: products.map(\.name)) {
      return "write the channel as `{product: \(name)}`"
    }
    guard words.contains("durable") || words.contains("stream") else { return nil }
    return Spelling.word(text, among: engines.map(\.name)).map { "write `engine: \($0)`" }
  }
}

/// Keys in the words of a graph file, canonically spelled and without the braces: `lease: 30s, fifo: true`.
///
/// They take the same way through the reader as a file's own keys, so the documentation prints what is in effect.
struct Defaults: ExpressibleByStringInterpolation, Sendable {
  let text: String

  init(stringLiteral text: String) { self.text = text }

  /// Parsed on demand, since most files name no system. Its places are not in the user's file: never report at them.
  var item: Item {
    if text.isEmpty { return .noKeys }
    var findings = Findings(source: TextGuard.clean(Array("{\(text)}".utf8), file: "defaults").0)
    guard let item = YamlDocument.read(&findings) else { preconditionFailure("the defaults `\(text)` are not YAML") }
    return item
  }
}

extension Item {
  static let noKeys = Item(content: .map([]), place: .start)

  /// This map, with the keys that it lacks taken from another.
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
