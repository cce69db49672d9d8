import Documents
import Primitives
import ProgressGraph

/// A real message broker or workflow engine that a graph file can name, modelled by its documented defaults.
struct RealSystem: Sendable {
  /// The name that selects this system in a graph file, as the value of `product` or `engine`.
  var name: String
  var title: String
  /// The default settings of a channel that uses this broker, or of a node that uses this engine.
  var defaults: Defaults
  /// The default settings for consuming a channel: one that uses this broker, or one read by this engine's node.
  var reader: Defaults = ""
  /// The default consumer settings that apply instead of `reader` if the consumer is a serverless function.
  var functionReader: Defaults?
  /// The default node settings for a node that consumes from this broker, or uses this engine and consumes a channel.
  var consumer: Defaults = ""
  /// The settings for which the real system has no default, so that a graph file has to state them.
  var required: [RequiredKey] = []
  var traits = Traits()
  var facts = ProductFacts()
  var tracing = Tracing()
  /// Where its usual client library is by default less careful than the model.
  var client: [ClientDefault] = []

  /// Behaviour of a real system that depends on other settings, or that no graph file setting can express.
  struct Traits: Sendable {
    /// If false, a consumer cannot renew its lease: the total processing limit (`max_hold`) equals the `lease`.
    var renewsLease = true
    /// True if files of earlier releases state the time limit of a job as `max_hold`.
    var holdIsRuntime = false
    /// If set, a channel's default `lease` is its consumer's `max_runtime` plus this margin.
    var leaseBeyondRuntime: SimDuration?
    /// The default `max_deliveries` of a channel that has a dead-letter queue (`dlq`).
    var deliveriesBeforeParking: Int?
    /// If true, `max_deliveries` implies `dlq: true`.
    var parksAtLimit = false
    /// If false, `max_deliveries` stands for retries in the job's code, which never learns that its worker was killed.
    var retriesAfterCrash = true
    /// If true, a `dlq` implies `dlq_expired: true`.
    var parksExpired = false
    /// The replica count that release 0.2.0 gave this broker. Faults that name those replicas now hit its only replica.
    var formerReplicas: Int?
    /// The settings of the internal queue through which a function receives records. They override the channel's.
    var functionQueue: Defaults = ""
    /// If false, a topic discards its records while it has no subscriber.
    var keepsUnread = true
    /// False for a topic whose broker tracks each message, so that a reader has no position to lose.
    var hasOffsets = true
    /// How long the client repeats a send that nobody awaits; nil if it has no buffer.
    var producerTimeout: SimDuration?
    /// True for the change stream of a table, which has a record for each commit that changes an item.
    var recordsChanges = false
    /// How long the engine deduplicates workflow starts that have a key (`dedup_window`).
    var keyedStartMemory: SimDuration?
    /// True if a run that another run of the same engine starts gets its id from that parent.
    var namesChildRuns = false
    /// The products that the engine reads with a consumer of its own, which names each run after its record's offset.
    var readsByOffset: [String] = []
    /// True if the real engine has no default `timeout`, so the model assumes one and raises it for long steps.
    var assumesTimeout = false
    /// The default settings that apply instead when a node has `guarantee: exactly_once`.
    var exactlyOnce: Defaults = ""
    /// True if `guarantee: exactly_once` also makes the engine read only committed records.
    var exactlyOnceReadsCommitted = false

    func namesRuns(of channel: Channel) -> Bool { channel.product.map(readsByOffset.contains) == true }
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

  /// The channel `kind` of the broker named by `text`, in any accepted spelling; nil for an unknown broker.
  static func kind(ofProduct text: String) -> String? {
    let name = Spelling.word(text, among: products.map(\.name))
    return products.first { $0.name == name }?.defaults.item["kind"]?.text
  }

  /// A hint for a product or engine name written under the wrong key, such as `kind: sqs` or `work: temporal`, and for
  /// the name of a family of products, such as `celery`.
  static func hint(for text: String, insteadOf words: [String]) -> String? {
    if words.contains("queue"), let name = Spelling.word(text, among: products.map(\.name)) {
      return "write the channel as `{product: \(name)}`"
    }
    let family = text.lowercased()
    let members = words.filter { $0.hasPrefix(family + "_") || family == "sns" && $0 == "lambda_async" }
    if words == products.map(\.name), !members.isEmpty {
      return "say which: \(members.map { "`\($0)`" }.joined(separator: ", "))"
    }
    guard words.contains("durable") || words.contains("stream") else { return nil }
    return Spelling.word(text, among: engines.map(\.name)).map { "write `engine: \($0)`" }
  }
}

/// A product or an engine, for a menu.
package struct SystemName: Sendable {
  package let name: String
  package let title: String
  /// The `kind` that it implies, if any.
  package let kind: String?
  /// The keys that a file must then set.
  package let required: [String]

  package static let products = RealSystem.products.map(Self.init)
  package static let engines = RealSystem.engines.map(Self.init)

  private init(_ system: RealSystem) {
    (name, title) = (system.name, system.title)
    (kind, required) = (system.defaults.item["kind"]?.text, system.required.map(\.rawValue))
  }
}

/// A real system's default settings as a YAML flow map without the braces: `lease: 30s, fifo: true`.
///
/// The text is parsed like a graph file's own settings, so the documentation prints the values in effect.
struct Defaults: ExpressibleByStringInterpolation, Sendable {
  let text: String

  init(stringLiteral text: String) { self.text = text }

  /// The defaults, parsed on demand since few files need them. Their locations are in no file: never report them.
  var item: Item {
    text.isEmpty ? .noKeys : Self.items.value(for: text, make: parse)
  }

  private static let items = TextCache<Item>()

  private func parse() -> Item {
    var findings = Findings(source: TextGuard.clean(Array("{\(text)}".utf8), file: "defaults").0)
    guard let item = YamlDocument.read(&findings) else { preconditionFailure("the defaults `\(text)` are not YAML") }
    return item
  }
}

extension Item {
  static let noKeys = Item(content: .map([]), place: .start)

  /// True if the node's engine runs a declarative state machine, as Step Functions does, instead of user code.
  package var isStateMachine: Bool { RealSystem.engine(of: self)?.defaults.item["managed"]?.text == "true" }
}

extension Findings {
  mutating func mustSet(_ key: RealSystem.RequiredKey, of system: RealSystem, at item: Item, hint: String) {
    error(.missingKey, at: item, "`\(key.rawValue)` must be set: `\(system.name)` has no default for it", hint: hint)
  }
}
