import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// HW104: a dead-letter queue that nobody looks into.
enum ParkedWithoutOwner: Rule {
  static let guide = RuleGuide(
    code: "HW104", title: "dead letters without an owner", grade: .warning,
    what: "A channel has a dead-letter queue with no consumer and no `redrive` owner.",
    onPlatform: .init(
      what: """
        A warning if the dead-letter queue of a queue, function, stream, rule or subscription has neither a consumer \
        nor an alarm that can fire. An alarm without an action, or one whose queue or metric is not known, gives a \
        note instead. Without `expect`, so does a source queue that nothing in these files reads, because the alarm is \
        usually declared with its consumer, and an alarm on the errors of every consumer.
        """,
      why: """
        Nothing in AWS reports that a dead-letter queue has messages, and it deletes them after 14 days at the latest. \
        `NumberOfMessagesSent` does not count the messages that a redrive policy moves.
        """,
      fix: """
        Add an \(PlatformSetting.alarm.allNames) on the queue's `ApproximateNumberOfMessagesVisible`.
        If it is watched from elsewhere, add to headway.yaml `channels: {QUEUE: {redrive: TEAM}}`.
        """),
    why: """
      A dead-letter queue unblocks the channel, but also hides the failure. The customer waits until the record is \
      repaired and redriven. Unmonitored dead-letter queues fill up for years, and their records expire.
      """,
    failing: """
      name: mails
      channels: {mails: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels: {mails: {kind: queue, dlq: true, redrive: team-messaging}}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "name the owner with `redrive: TEAM`, or add a node with `trigger: QUEUE.dlq`",
    references: [
      "Enterprise Integration Patterns, Dead Letter Channel: "
        + "https://www.enterpriseintegrationpatterns.com/patterns/messaging/DeadLetterChannel.html"
    ],
    anomalies: [.parked], remedies: [.owner])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      // Where nothing is kept an owner would not help: HW111.
      let parked = design.index.deadLetters(of: id).first { dead in
        design.coupling.wiring.owners(of: dead, from: id).isEmpty && !design.index.discardsEverything(dead)
      }
      guard let parked else { return nil }
      let fix = "name the owner with `redrive: TEAM`, or add a node with `trigger: \(graph[parked].name)`"
      return Finding(
        graph[id].name, "the dead letters of `\(graph[id].name)` have no consumer and no owner",
        at: .channel(id, key: "dlq"),
        names: [graph[parked].name], fix: graph[parked].parksFor == nil ? fix : nil)
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] { unwatched(imported, isReadElsewhere: false) }

  /// - Parameter isReadElsewhere: selects the queues whose consumers, and so perhaps alarms, are in other files.
  static func unwatched(_ imported: ImportedDesign, isReadElsewhere: Bool) -> [Finding] {
    let (graph, index) = (imported.graph, imported.index)
    return graph.channelIDs.filter(imported.isConfigured).compactMap { id in
      // An alarm does not help a queue that no message reaches.
      let sources = index.channels(parkingIn: id).filter { PoisonWithoutParking.expiresFirst($0, in: imported) == nil }
      let name = graph[id].name
      guard sources.contains(where: { graph[$0].redrive == nil }),
        ([id] + index.subscribers(of: id)).allSatisfy({ graph[$0].redrive == nil && index.consumers(of: $0).isEmpty })
      else { return nil }
      let isUnread = !imported.hasGoals && sources.allSatisfy { index.consumers(of: $0).isEmpty }
      guard isUnread == isReadElsewhere, !isReportedByImporter(name, imported) else { return nil }
      let scope = isUnread ? " here, but their queue is read outside of these files" : ""
      return Finding(
        name, "the dead letters in `\(name)` have no consumer and no alarm\(scope)", at: .channel(id),
        names: sources.map { graph[$0].name },
        fix: graph[id].kind == .queue
          ? PlatformSetting.alarmAdvice(on: name, in: imported.format(at: .channel(id)))
          : "subscribe a queue to it, or add to headway.yaml `channels: {\(name): {redrive: TEAM}}`")
    }
  }

  /// The importer knows more than the graph: that a function polls the source, or that a topic keeps nothing.
  private static func isReportedByImporter(_ deadLetters: String, _ imported: ImportedDesign) -> Bool {
    imported.importerFindings.contains { finding in
      let isUnwatched = finding.code == guide.code && finding.subject == deadLetters
      let isLost = finding.code == AnomalyCode.lost.rawValue && finding.names.contains(deadLetters)
      return isUnwatched || isLost
    }
  }
}
