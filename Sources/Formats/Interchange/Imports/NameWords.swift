import ProgressGraph

/// Splits a name into words to infer what it names. `OrderQueue`, `ORDER_QUEUE` and `order queue 2` split alike.
struct NameWords {
  /// The words, in lower case.
  let words: [String]

  init(_ name: String) {
    var spaced = ""
    for character in name.prefix(400) {
      if character.isUppercase, spaced.last?.isLowercase ?? false { spaced.append(" ") }
      spaced.append(character)
    }
    words = spaced.lowercased().split { !$0.isLetter }.map(String.init)
  }

  /// True if a word, or two consecutive words as in `RabbitMQ`, is in `known`.
  func has(_ known: Set<String>) -> Bool {
    words.contains(where: known.contains) || zip(words, words.dropFirst()).contains { known.contains($0 + $1) }
  }

  /// The implied channel kind: `Order Queue` and `Kafka` name channels; `Queue worker` and `Send to Kafka` do not.
  var channel: ChannelKind? {
    if has(["to", "from", "is"]) || has(Self.actors) && !["queue", "topic", "dlq"].contains(words.last) { return nil }
    if words.last == "service", !has(["simple"]) { return nil }
    if has(Self.topics) { return .topic }
    return has(Self.queues) || isDeadLetters ? .queue : nil
  }

  var isDeadLetters: Bool { has(["dlq", "dlt", "deadletter", "deadletters"]) }
  var isDatabase: Bool { has(Self.databases) }

  private static let queues: Set<String> = ["queue", "queues", "sqs", "mq", "rabbitmq", "activemq", "servicebus"]
  private static let topics: Set<String> = [
    "kafka", "redpanda", "pulsar", "nats", "sns", "kinesis", "pubsub", "eventbridge", "eventhub", "eventhubs",
    "eventgrid", "eventbus", "messagebus", "messagebroker", "mqtt", "topic", "topics", "dlt",
  ]
  private static let actors: Set<String> = [
    "worker", "workers", "consumer", "consumers", "producer", "producers", "publisher", "subscriber", "listener",
    "handler", "processor", "reader", "writer", "poller", "manager", "monitor", "exporter", "connect", "connector",
    "client", "proxy", "lambda", "function", "app", "api", "ui",
  ]
  private static let databases: Set<String> = [
    "db", "database", "sql", "postgres", "postgresql", "mysql", "mariadb", "sqlite", "oracle", "mongo", "mongodb",
    "dynamodb", "cassandra", "elasticsearch", "opensearch", "clickhouse", "rds", "aurora", "cache", "memcached",
    "bucket", "storage",
  ]
}
