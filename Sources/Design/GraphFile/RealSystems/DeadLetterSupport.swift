public import ProgressGraph

/// Where a `dlq` stands for the consumer's own code, because neither the broker nor its client has such a setting.
extension Channel {
  private static let withoutDeadLetters = [
    "celery_rabbitmq", "celery_redis", "celery_sqs", "eventhubs", "jetstream", "pulsar", "rabbitmq_stream",
    "redis_stream",
  ]

  /// A sentence that says so; nil if a setting gives this consumer a dead-letter queue.
  public func deadLetterCode(for consumer: Node) -> String? {
    guard let product else { return nil }
    let lacksMapping = productFacts.isMappedAsStream && consumer.kind != .function
    guard lacksMapping || Self.withoutDeadLetters.contains(product) else { return nil }
    return "`\(product)` has no such setting, so the `dlq` is code to write"
  }
}
