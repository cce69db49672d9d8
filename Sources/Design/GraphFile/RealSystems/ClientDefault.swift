/// A default of a real client library that is less careful than the model. Whether it applies depends on the user's
/// code, so `check` tries it where a file leaves the key open (docs/pass.md#the-defaults-of-real-clients).
package struct ClientDefault: Equatable, Sendable {
  /// The graph file key that states the setting.
  package enum Key: String, CaseIterable, Sendable {
    case confirmation = "await"
    case poll = "batch"
    case onError = "on_error"
    case isolation, concurrency
    case startID = "dedup_window"
    case onRestart = "on_restart"

    package var isOfReader: Bool { [.poll, .onError, .isolation].contains(self) }
  }

  package let key: Key
  /// The value that describes the real default.
  package let value: String
  /// What the real client does, as a clause that follows "by default,".
  package let behaviour: String
  /// Where to look in the real code or configuration.
  package let realSetting: String

  init(_ key: Key, _ value: String, _ behaviour: String, see realSetting: String) {
    self.key = key
    self.value = value
    self.behaviour = behaviour
    self.realSetting = realSetting
  }

  /// `await: false`.
  package var written: String { "\(key.rawValue): \(value)" }
}

/// The defaults that several products or engines share.
extension ClientDefault {
  static let unconfirmedAMQP = ClientDefault(
    .confirmation, "false", "RabbitMQ's clients ask for no confirmation",
    see: "publisher confirms (`confirm_delivery()` in pika)")

  static let bufferedKafkaSend = ClientDefault(
    .confirmation, "false", "`send()` only buffers, until the process dies or two minutes have passed",
    see: "what reads the result of `send()`, and `delivery.timeout.ms`")

  static let kafkaPoll = ClientDefault(
    .poll, "500", "a poll takes up to 500 records", see: "`max.poll.records` and `max.poll.interval.ms`")

  static let skippedInKafka = ClientDefault(
    .onError, "skip", "the next poll skips a record that failed", see: "whether the code calls `seek()` after an error")

  static let overtakenInPulsar = ClientDefault(
    .onError, "later", "later messages overtake one that was rejected", see: "calls of `negativeAcknowledge`")

  static let skippedByKCL = ClientDefault(
    .onError, "skip_rest", "the Kinesis Client Library skips a batch that throws",
    see: "the error handling in `processRecords`")

  /// The real number is that of the processors. Two show every race of two tasks.
  static let celeryPool = ClientDefault(
    .concurrency, "2", "a Celery worker has a process for each CPU", see: "`worker_concurrency`")

  /// For a node that names no engine with a default of its own.
  package static let severalAtOnce = ClientDefault(
    .concurrency, "2", "most servers and workers take several requests at once", see: "the number of threads or workers"
  )

  static func uncommittedReads(see setting: String) -> ClientDefault {
    ClientDefault(.isolation, "read_uncommitted", "the consumer also gets aborted records", see: "`\(setting)`")
  }

  static func threads(_ count: Int, see setting: String) -> ClientDefault {
    ClientDefault(.concurrency, "\(count)", "a worker has \(count) threads", see: setting)
  }

  static func randomStartID(see setting: String) -> ClientDefault {
    ClientDefault(.startID, "none", "each start gets a random id", see: setting)
  }
}
