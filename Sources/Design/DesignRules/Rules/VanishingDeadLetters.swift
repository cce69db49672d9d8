import CouplingAnalysis
import Documents
import GraphFile
import Primitives
import ProgressGraph

/// HW111: dead letters that expire or are discarded before they can be inspected.
enum VanishingDeadLetters: Rule {
  static let guide = RuleGuide(
    code: "HW111", title: "dead letters that are not kept", grade: .warning,
    what: """
      A `dlq` is a topic that keeps records only for subscribers, and has none. Or dead letters keep their age \
      (`keeps_age`), and the `retention` of a named `dlq` is not longer than that of its source. With `keeps_age`, any \
      `dlq` is reported if the deliveries alone, or `dlq_expired`, can use up its retention.
      """,
    onPlatform: .init(
      what: """
        Without `expect`, a warning with the code `LOST` if the dead-letter queue of a standard SQS queue has a \
        shorter retention than that queue. With `expect`, as in a graph file, so equal retentions count too.
        """,
      why: """
        A message of a standard queue keeps its age when SQS moves it. After a backlog, it can be older than the \
        dead-letter queue allows, and is deleted on arrival.
        """,
      fix: "Set the dead-letter queue's \(PlatformSetting.retention.allNames) to the maximum, 14 days (1209600 s)."),
    why: """
      A dead-letter queue should keep failed records until they are inspected. A record that spent days in a backlog \
      arrives there with minutes left, and the owner finds an empty queue.
      """,
    failing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: failed, redrive: messaging}
        failed: {product: sqs, retention: 4d}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels:
        mails: {product: sqs, dlq: failed, redrive: messaging}
        failed: {product: sqs, retention: 14d}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "make `dlq` name a queue with a longer `retention` than that of its source",
    references: [
      "Amazon SQS, Dead-letter queues: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html"
    ],
    cause: .failure,
    anomalies: [.lost], remedies: [.retention])

  static func findings(in design: Design) -> [Finding] {
    design.graph.channelIDs.flatMap { id in
      design.index.deadLetters(of: id).compactMap { finding(from: id, to: $0, design) }
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    guard !imported.hasGoals else { return findings(in: imported.design) }
    let graph = imported.graph
    func retention(of id: ChannelID) -> SimDuration? {
      let isKnown = imported.isConfigured(id) && !imported.isGuess(.channel(id, key: "retention"))
      return isKnown && graph[id].productFacts.isSQSQueue ? graph[id].retention : nil
    }
    return graph.channelIDs.compactMap { parked in
      guard let kept = retention(of: parked),
        let id = imported.index.channels(parkingIn: parked).first(where: {
          graph[$0].keepsAge && retention(of: $0) ?? .zero > kept
        }), let needed = retention(of: id)
      else { return nil }
      let (source, dead) = (graph[id].name, graph[parked].name)
      let isDefault = imported.sources.origin(at: ["channels", dead, "retention"]) != .fact
      return Finding(
        dead,
        "`\(dead)` keeps a message for \(kept.words)\(isDefault ? " (the default)" : ""), and `\(source)` for "
          + "\(needed.words): a dead letter keeps its age, so after a backlog it is deleted on arrival",
        at: .channel(parked, key: "retention"), names: [source],
        related: [.init(.channel(id, key: "retention"), "the retention of its source")],
        code: AnomalyCode.lost.rawValue,
        fix: "set \(imported.word(.retention, at: .channel(parked))) of `\(dead)` to 14 days (1209600 s)")
    }
  }

  private static func finding(from id: ChannelID, to parked: ChannelID, _ design: Design) -> Finding? {
    let (source, dead) = (design.graph[id], design.graph[parked])
    if design.index.discardsEverything(parked) {
      return Finding(
        source.name, "`\(dead.name)` has no subscriber, so it discards the dead letters of `\(source.name)`",
        at: .channel(id, key: "dlq"), names: [dead.name],
        fix: "add a queue with `from: \(dead.name)`, or a node with `trigger: \(dead.name)`")
    }
    guard source.keepsAge, let retention = dead.retention else { return nil }
    let readers = design.index.consumptions(of: id).filter { $0.reader.deadLetters == parked }
    let oldest =
      dead.isDeclared || source.parksExpired
      ? source.retention ?? .forever : readers.compactMap(\.deliverySpan).max() ?? .zero
    guard oldest >= retention else { return nil }
    return Finding(
      source.name,
      "`\(dead.name)` deletes a record \(retention.words) after its first send, which can be as soon as it arrives",
      at: .channel(id, key: "dlq"), names: [dead.name])
  }
}
