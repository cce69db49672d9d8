import Documents
import Primitives
public import ProgressGraph

/// The limits and terminology of a broker or workflow engine, so that other code need not test the product's name.
public struct ProductFacts: Sendable {
  /// Who has to store the offset of a topic's reader.
  public enum OffsetKeeper: Sendable {
    case broker, reader
    /// The cloud platform does it for a function, and any other reader for itself.
    case readerOrPlatform
  }

  /// True if the channel is an `AWS::SQS::Queue`, and so has that resource's properties.
  public var isSQSQueue = false
  /// True for the queue in which a cloud platform holds asynchronous invocations of a function.
  public var isInvocationQueue = false
  /// The recommended lease, as a multiple of the timeout of the function that reads the channel.
  public var leasePerRuntime: Int64?
  /// The lowest delivery limit that the provider recommends for a queue that triggers a function.
  public var fewestDeliveriesToFunction: Int?
  /// The default batch size of a Lambda event source mapping that reads from this product.
  public var mappingBatch = 100
  /// True if a failure destination other than a bucket gets only a failed batch's stream position, not its records.
  public var deadLettersArePositions = false
  /// True for a log that Lambda's event source mapping reads. Only that mapping limits retries and parks records.
  package var isMappedAsStream = false
  public var offsetKeeper = OffsetKeeper.broker
  /// True if the records of an aborted transaction stay in the log, where a reader can ask for them.
  var keepsAbortedRecords = false
  /// The provider's term for the setting that adds a dead-letter queue.
  public var deadLetterSetting = "dead-letter policy"
  /// The graph file settings that the real product does not let its users change.
  var fixed: [String] = []
  /// The largest value that the real product accepts, for each setting that has a maximum.
  var maxima: Defaults = ""

  /// The facts about the named product; default values if the name is nil or unknown.
  public static func of(_ product: String?) -> ProductFacts {
    RealSystem.products.first { $0.name == product }?.facts ?? ProductFacts()
  }

  public static func of(engine: String?) -> ProductFacts? { RealSystem.engines.first { $0.name == engine }?.facts }

  /// False if the real product or engine does not offer this setting. Files may still use it, but no fix proposes it.
  package static func allows(_ key: String, _ value: String, product: String?, engine: String?) -> Bool {
    let facts = of(engine: engine) ?? of(product)
    if let maximum = facts.maxima.item[key]?.text {
      func amount(_ text: String) -> Int64 { Int64(text) ?? (try? TypedDuration(text).length.microseconds) ?? .max }
      return amount(value) <= amount(maximum)
    }
    // A broker fixes `dedup`, and an engine fixes `work`. Lambda does not: its code can be idempotent or transactional.
    let implied = product != nil ? ["dedup"] : engine == nil || engine == "lambda" ? [] : ["work"]
    return !(facts.fixed + implied).contains(key)
  }
}

extension Channel {
  public var productFacts: ProductFacts { .of(product) }

  /// True if the usual client of its product does not wait for the broker.
  package var isUnconfirmedByDefault: Bool {
    guard let product else { return false }
    return RealSystem.products.first { $0.name == product }?.client.contains { $0.key == .confirmation } == true
  }
}
