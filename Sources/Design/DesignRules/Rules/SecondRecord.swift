import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW211: a consumer deduplicates by record id, but a repeated send gets a new id.
enum SecondRecord: Rule {
  static let guide = RuleGuide(
    code: "HW211", title: "repeated send gets a new id", grade: .warning,
    what: """
      A consumer relies on `work` or a `tx` inbox instead of a `key`, and the same message can be stored twice: the \
      `product` or `dedup` of its channel deduplicates no sends, or none after a restart, or a stream job \
      without `exactly_once` publishes it. A reader with `isolation: read_uncommitted` also gets what an \
      `exactly_once` job has published in a transaction that was aborted.
      """,
    why: """
      A sender that gets no confirmation sends again, and so does an outbox relay after a crash. The broker stores a \
      second record with a new id. To a consumer that remembers ids, that is new work.
      """,
    failing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, work: idempotent, do: [{effect: email}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, work: idempotent, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "give each effect a business `key`, such as `key: order_id`: both records carry the same one",
    references: [
      "Amazon SQS, Standard queues: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/standard-queues.html"
    ],
    cause: .repetition,
    anomalies: [.dup], remedies: [.readCommitted, .key])

  static func findings(in design: Design) -> [Finding] {
    design.graph.channelIDs.flatMap { id -> [Finding] in
      let doubling = design.index.publishers(to: id).first { doubles($0, design) }
      let channel = design.graph[id].name
      return design.index.consumers(of: id).compactMap { handler in
        let aborted = design.index.abortedOutput(seenBy: design.graph.reader(handler, of: id))
        guard let sender = doubling ?? aborted.first else { return nil }
        let effects = design.effectsKnownByID(in: handler)
        guard let first = effects.first else { return nil }
        let (node, names) = (design.node(of: handler).name, effects.compactMap(design.effectName))
        return Finding(
          node, "`\(channel)` can hold one message under two ids, and `\(node)` performs \(listed(names)) for each",
          at: .step(first), names: names + [channel], related: [.init(.step(sender), "this can be sent again")],
          fix: doubling == nil ? "read with `isolation: read_committed`, or give each effect a `key`" : nil)
      }
    }
  }

  /// True if the step can clearly store a record twice. Unspecified brokers and dedup windows are left to simulation.
  private static func doubles(_ step: StepID, _ design: Design) -> Bool {
    guard design.graph.canStoreTwice(step), let id = design.graph[step].verb.output else { return false }
    if design.node(of: step).kind == .stream { return true }
    let channel = design.graph[id]
    return (channel.product != nil || channel.dedup != nil) && [.none, .session].contains(channel.sendMemory)
  }
}
