/// Which real systems the model was verified against. A test checks this table against `Tests/Conformance`.
extension RealSystem {
  /// The server and client versions on which this system's conformance tests were recorded; nil if it has none.
  var verifiedAgainst: String? { Self.versions[name] }

  /// The tested server and client versions, by system name. Used only for lookup, never iterated.
  private static let versions = [
    "celery_rabbitmq": "RabbitMQ 4.2.5 and Celery 5.7.0",
    "celery_redis": "Redis 8.8.0 and Celery 5.7.0",
    "dbos": "PostgreSQL 18.6 and DBOS 3.9.0",
    "jetstream": "nats-server 2.9.10 and nats-py 2.17.0",
    "langgraph": "SqliteSaver 3.2.0 and LangGraph 1.3.6",
    "rabbitmq": "RabbitMQ 4.2.5 and pika 1.5.2",
    "rabbitmq_classic": "RabbitMQ 4.2.5 and pika 1.5.2",
    "rabbitmq_stream": "RabbitMQ 4.2.5 and pika 1.5.2",
    "redis_stream": "Redis 8.8.0 and redis-py 8.2.1",
    "temporal": "Temporal 1.31.0 and Python SDK 1.38.0",
  ]
}
