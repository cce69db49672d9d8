import DesignRules
import ProgressGraph
import Results

/// What the anomalies mean in a design from infrastructure files, in the words of those files.
extension AnomalyGuide {
  static func acceptance(of anomaly: AnomalyCode) -> String {
    "To accept it, add to headway.yaml `expect: {tolerate: [{anomaly: \(anomaly.rawValue), of: NAME, "
      + "because: REASON}]}`. "
      + "`allow` takes only the codes of rules."
  }

  /// The paragraphs for each anomaly that has any.
  static let onAWS: [AnomalyCode: [String]] = [
    .lost: [
      "Lambda discards an asynchronous event after 3 attempts, and a batch of a stream at its retry limit. "
        + (RuleBook.guide(to: "HW110")?.onPlatform?.fix ?? ""),
      "A dead letter keeps its age. Give the dead-letter queue a longer "
        + "\(PlatformSetting.retention.allNames) than its source.",
      "SNS and EventBridge drop what a queue does not allow them to send. Add an "
        + "\(PlatformSetting.queuePolicy.allNames).",
      "Lambda deletes the messages that its filter does not match. Behind SNS, a filter on the body needs "
        + "\(PlatformSetting.rawDelivery.allNames).",
    ],
    .dup: [
      "SQS, streams and asynchronous invocations deliver at least once, and a state's `Retry` calls again. No setting "
        + "prevents that: the code has to pass an idempotency key, or write with a "
        + "`ConditionExpression`. Name that key "
        + "as the step's `key` in headway.yaml.",
      "Two settings make repeats rarer: a \(PlatformSetting.visibilityTimeout.allNames) of six times the function's "
        + "timeout, and \(PlatformSetting.partialFailures.allNames).",
    ],
    .stuck: [
      "A message that always fails returns until it expires. Give its queue a "
        + "\(PlatformSetting.redrivePolicy.allNames).",
      "A record that always fails stops its shard. Give the event source mapping \(PlatformSetting.retries.allNames), "
        + "and \(PlatformSetting.onFailure.allNames).",
      "A state that waits for a task token or an activity can wait for a year. Give it `TimeoutSeconds` "
        + "or `HeartbeatSeconds`.",
    ],
    .saga: [
      "Step Functions does not undo anything: an error that no `Catch` matches ends the execution, and the effects of "
        + "earlier states stay. `States.TaskFailed` does not match `States.Timeout`.",
      "Give each later state a `Catch` of `States.ALL` that leads to the compensation, and give the compensation a "
        + "`Retry`. Name it under `expect.compensated_by` in headway.yaml.",
    ],
  ]
}
