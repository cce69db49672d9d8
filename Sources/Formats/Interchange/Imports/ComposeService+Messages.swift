import ProgressGraph

/// Infers the messages that a Docker Compose service sends and consumes from its name, command and environment.
extension ComposeService {
  struct ChannelUse {
    var name: String
    var kind: ChannelKind
    var isTaking: Bool
    /// True if the variable's name says that the service sends.
    var isOutput: Bool
    var isDeadLetters: Bool
    var variable: Entry
  }

  /// True for a queue consumer such as `celery worker`.
  var isWorker: Bool {
    let programs: Set<String> = [
      "worker", "consumer", "sidekiq", "rqworker", "resque", "dramatiq", "queuework", "horizon",
    ]
    // Ignore options, or a web server with `--worker-class uvicorn.workers.UvicornWorker` would count as a worker.
    let words = (command ?? "").split(separator: " ").filter { !$0.hasPrefix("-") }.joined(separator: " ")
    let called = NameWords(words)
    return NameWords(head.name).has(programs.union(["workers", "celeryworker", "subscriber"]))
      || called.has(programs) && !called.has(["gunicorn", "uvicorn"])
  }

  /// The kind of channel that the service can host; nil if it carries no messages.
  var carries: ChannelKind? {
    let product = NameWords(configuredBroker ?? image ?? "")
    switch role {
    case .broker: return product.has(["zookeeper"]) ? nil : product.channel ?? .topic
    case .database: return product.has(["redis", "valkey", "keydb", "dragonfly"]) ? .queue : nil
    case .service, .finished: return nil
    }
  }

  /// The channels that the service's environment names, as in `KAFKA_TOPIC`, `OUTPUT_TOPICS` or `ORDERS_QUEUE_URL`.
  ///
  /// If a variable gives no direction, a worker or a member of a consumer group is assumed to consume the channel,
  /// unless another variable names its input.
  var channelUses: [ChannelUse] {
    let all = variables.map { (variable: $0, name: NameWords($0.name)) }
    let naming = all.filter { $0.name.has(["topic", "topics", "queue", "queues"]) && !$0.name.has(Self.settingWords) }
    let isInGroup = all.contains { $0.name.has(["groupid", "consumergroup", "kafkagroup", "subscription"]) }
    let takesByDefault = (isWorker || isInGroup) && !naming.contains { $0.name.has(Self.inputWords) }
    return naming.flatMap { variable, name in
      let isTaking = name.has(Self.inputWords) || takesByDefault && !name.has(Self.outputWords)
      return Self.channelNames(in: variable.text).map {
        ChannelUse(
          name: $0, kind: name.has(["topic", "topics"]) ? .topic : .queue, isTaking: isTaking,
          isOutput: name.has(Self.outputWords), isDeadLetters: name.isDeadLetters && !name.has(Self.inputWords),
          variable: variable)
      }
    }
  }

  /// The channel names in an environment variable's value: plain names, or the last segments of ARNs and SQS URLs.
  private static func channelNames(in text: String) -> [String] {
    text.split { $0 == "," || $0.isWhitespace }.compactMap { piece in
      let isPath = piece.hasPrefix("arn:") || piece.hasPrefix("http") && piece.split(separator: "/").count > 3
      let name = isPath ? piece.split { $0 == "/" || $0 == ":" }.last ?? "" : piece
      let isName =
        name.first?.isLetter ?? false && name.allSatisfy { $0.isLetter || $0.isNumber || "._-/".contains($0) }
      return isName && !["true", "false", "yes", "no", "on", "off"].contains(name.lowercased()) ? String(name) : nil
    }
  }

  private static let inputWords: Set<String> = [
    "in", "input", "inbound", "incoming", "source", "from", "consume", "consumer", "subscribe", "sub", "read", "listen",
  ]
  private static let outputWords: Set<String> = [
    "out", "output", "outbound", "outgoing", "sink", "to", "target", "destination", "produce", "producer", "publish",
    "pub", "write", "send",
  ]
  /// Words that show that an environment variable, such as `QUEUE_HOST`, holds a setting and not a channel name.
  private static let settingWords: Set<String> = [
    "host", "hostname", "server", "broker", "connection", "driver", "adapter", "backend", "provider", "type", "mode",
    "prefix", "suffix", "pattern", "policy", "strategy", "format", "region", "group", "storage", "queueuser",
    "username", "password", "pass", "secret", "token", "key",
  ]
}
