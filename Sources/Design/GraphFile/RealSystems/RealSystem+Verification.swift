/// Which real systems the model was verified against. A test checks this table against `Tests/Conformance`.
extension RealSystem {
  /// The server and client versions on which this system's conformance tests were recorded; nil if it has none.
  var verifiedAgainst: String? { Self.versions[name] }

  /// How the entry is known, for the table of all systems.
  var verificationSummary: String {
    guard let verifiedAgainst else { return "documentation" }
    guard isVerifiedOnMock else { return "verified: \(verifiedAgainst)" }
    return "client verified, on a mock broker: \(verifiedAgainst); the Java client was not run"
  }

  /// How the entry is known, for its article.
  var provenance: String {
    guard let verifiedAgainst else { return "Taken from documentation and source code. It was not run." }
    let command = "In a clone of Headway, `Scripts/conformance \(name)` repeats the experiments."
    guard isVerifiedOnMock else { return "Verified against \(verifiedAgainst), on one machine. \(command)" }
    return """
      Python client verified, on a mock broker: \(verifiedAgainst). Kafka's own broker and the Java client were not \
      run, and are taken from documentation and source code. \(command)
      """
  }

  private var isVerifiedOnMock: Bool { verifiedAgainst?.hasPrefix(Self.mockCluster) == true }

  private static let mockCluster = "the mock cluster of librdkafka 2.16.0"

  /// The tested server and client versions, by system name. Used only for lookup, never iterated.
  private static let versions = [
    "celery_rabbitmq": "RabbitMQ 4.2.5 and Celery 5.7.0",
    "celery_redis": "Redis 8.8.0 and Celery 5.7.0",
    "dbos": "PostgreSQL 18.6 and DBOS 3.9.0",
    "jetstream": "nats-server 2.9.10 and nats-py 2.17.0",
    "kafka": "\(mockCluster) and kafka-python 3.0.13",
    "kafka_librdkafka": "\(mockCluster) and confluent-kafka 2.16.0",
    "langgraph": "SqliteSaver 3.2.0 and LangGraph 1.3.6",
    "rabbitmq": "RabbitMQ 4.2.5 and pika 1.5.2",
    "rabbitmq_classic": "RabbitMQ 4.2.5 and pika 1.5.2",
    "rabbitmq_stream": "RabbitMQ 4.2.5 and pika 1.5.2",
    "redis_stream": "Redis 8.8.0 and redis-py 8.2.1",
    "sidekiq": "Redis 8.8.0 and Sidekiq 6.4.1",
    "temporal": "Temporal 1.31.0 and Python SDK 1.38.0",
  ]
}
