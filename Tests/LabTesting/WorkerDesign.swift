/// The smallest design with a channel and a consumer, for tests that vary one setting of it.
public struct WorkerDesign: Sendable {
  public let text: String

  /// Each parameter is the inside of a map or list in flow style. The channel is `jobs`, the consumer `worker`.
  public init(
    jobs: String = "kind: queue, dlq: true", reader: String = "batch: 1", worker: String = "team: shop",
    steps: String = "{effect: mail, key: id}", sender: String = "send: jobs", channel: String = "", rest: String = ""
  ) {
    text = """
      channels:
        jobs: {\(jobs)}
        \(channel)
      nodes:
        web: {kind: client, do: [{\(sender)}]}
        worker: {trigger: \(reader == "batch: 1" ? "jobs" : "{jobs: {\(reader)}}"), \(worker), do: [\(steps)]}
        \(rest)
      """
  }

  /// The same behind a topic.
  public init(
    topic: String, worker: String = "team: shop", steps: String = "{effect: mail, key: id}", rest: String = ""
  ) {
    self.init(jobs: "kind: topic, \(topic)", worker: worker, steps: steps, sender: "publish: jobs", rest: rest)
  }

  /// The text with each of two values in the place of `%`.
  public func versions(_ first: String, _ second: String) -> (String, String) {
    (text.replacing("%", with: first), text.replacing("%", with: second))
  }
}
