/// How a broker or workflow engine appears in traces, so that other code need not test its name.
package struct Tracing: Sendable {
  /// The instrumentation libraries whose spans `export --span-style library` imitates.
  package enum Library: Sendable {
    case celery, awsSDK, brave, amqplib, pubSub, serviceBus, temporal
  }

  package var library: Library?
  /// The values of `messaging.system`, in lowercase, for which `import` chooses this product.
  package var systems: [String] = []
  /// Attributes that identify the product where a library sets no `messaging.system`.
  package var attributes: [String] = []
  /// If set, `import` chooses this product only for a destination whose name contains it.
  package var destinationMark: String?
  /// What `import` assumes when it chooses this product.
  package var guess: String?
  /// True for a topic whose consumers record only the name of their own queue or subscription.
  package var namesSubscriptions = false
  /// True if a consumer rejects a message by a call without a span, and then returns as after an acknowledgement.
  package var hidesRejections = false

  /// Default values if the name is nil or unknown.
  package static func of(_ productOrEngine: String?) -> Tracing { productOrEngine.flatMap { byName[$0] } ?? Tracing() }

  private static let byName = Dictionary(
    (RealSystem.products + RealSystem.engines).map { ($0.name, $0.tracing) }, uniquingKeysWith: { first, _ in first })
}
