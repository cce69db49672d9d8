import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW210: one failing record causes the successful records of its batch to be redelivered.
enum ReturningBatch: Rule {
  static let guide = RuleGuide(
    code: "HW210", title: "one failure repeats a whole batch", grade: .warning,
    what: """
      A reader has a `batch` with `partial: all` or `partial: rest`, and a `write` or `effect` that nothing \
      deduplicates. It is exempt if no failed record returns to it, as with `ack: before`.
      """,
    why: """
      One malformed record is enough, without any crash. The successful records of its batch are redelivered with it, \
      and are processed again on every delivery until the limit is reached.
      """,
    failing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {kind: function, trigger: mails, do: [{effect: email}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {kind: function, trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "give each effect a `key`; `partial: record` returns only the record that failed",
    references: [
      "AWS Lambda, Handling errors for an SQS event source: "
        + "https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html"
    ],
    cause: .batchFailure,
    anomalies: [.dup], remedies: [.key, .reader])

  static func findings(in design: Design) -> [Finding] {
    design.index.consumptions().compactMap { consumption in
      let reader = consumption.reader
      guard reader.batch > 1, reader.partial != .record, !reader.polls, consumption.returnsAfterFailure else {
        return nil
      }
      let effects = design.index.steps(of: consumption.handler).filter { step in
        !design.isRecognised(step) && design.guards[step] == nil
      }
      guard let first = effects.first else { return nil }
      let names = effects.compactMap(design.effectName)
      let others = reader.partial == .all ? "its whole batch" : "the rest of its batch"
      return Finding(
        consumption.node.name,
        "one failing record of `\(consumption.channel.name)` redelivers \(others), and repeats \(listed(names))",
        at: .step(first), names: names + [consumption.channel.name],
        related: [.init(design.trigger(of: consumption.handler), "up to \(reader.batch) records at a time")])
    }
  }
}
