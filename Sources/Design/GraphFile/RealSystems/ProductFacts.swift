import Documents
import Primitives
public import ProgressGraph

/// The limits and terms of a product or an engine. Rules, the importer and remedies ask these, not its name.
public struct ProductFacts: Sendable {
  /// True if the channel is an `AWS::SQS::Queue`, and so has that resource's properties.
  public var isSQSQueue = false
  /// True for the platform's own queue for asynchronous invocations of a function.
  public var isInvocationQueue = false
  /// The recommended lease, as a multiple of the timeout of the function that reads the channel.
  public var leasePerRuntime: Int64?
  /// The recommended minimum of deliveries to a function before a record is dead-lettered.
  public var fewestDeliveriesToFunction: Int?
  /// The default batch size of an event source mapping.
  public var mappingBatch = 100
  /// True if a failure destination other than a bucket receives the position of a batch instead of its records.
  public var deadLettersArePositions = false
  /// The provider's term for the setting that adds a dead-letter queue.
  public var deadLetterSetting = "dead-letter policy"
  /// Keys that the system does not let its users set.
  var fixed: [String] = []
  /// The largest value of a key.
  var maxima: Defaults = ""

  /// The defaults above for nil or an unknown name.
  public static func of(_ product: String?) -> ProductFacts {
    RealSystem.products.first { $0.name == product }?.facts ?? ProductFacts()
  }

  /// False for a setting that the product or engine does not offer. A file may use it, but no remedy proposes it.
  package static func allows(_ key: String, _ value: String, product: String?, engine: String?) -> Bool {
    let facts = RealSystem.engines.first { $0.name == engine }?.facts ?? of(product)
    if let maximum = facts.maxima.item[key]?.text {
      func amount(_ text: String) -> Int64 { Int64(text) ?? (try? TypedDuration(text).length.microseconds) ?? .max }
      return amount(value) <= amount(maximum)
    }
    // An engine defines `work`. Lambda is only a runtime: its code can still be idempotent or transactional.
    let implied = product != nil ? ["dedup"] : engine == nil || engine == "lambda" ? [] : ["work"]
    return !(facts.fixed + implied).contains(key)
  }
}

extension Channel {
  public var productFacts: ProductFacts { .of(product) }
}
