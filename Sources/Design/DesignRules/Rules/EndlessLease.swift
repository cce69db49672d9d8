import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW112: the records of a crashed consumer are never redelivered.
enum EndlessLease: Rule {
  static let guide = RuleGuide(
    code: "HW112", title: "lease that never ends", grade: .warning,
    what: """
      A channel has `lease: forever`, written or as a default of its `product`, and a consumer that acknowledges after \
      its work.
      """,
    why: """
      The record is not lost: it is still assigned to a process that no longer exists. Newer records flow past it, \
      so the lag is zero and no alarm fires.
      """,
    failing: """
      name: mails
      channels:
        mails: {kind: queue, lease: forever, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels:
        mails: {kind: queue, lease: 5m, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "let consumers claim deliveries that have been idle for too long, and set `lease` to that time",
    references: [
      "Redis documentation, Streams: "
        + "https://redis.io/docs/latest/develop/data-types/streams/"
    ],
    cause: .failure,
    anomalies: [.stuck], remedies: [.lease])

  static func findings(in design: Design) -> [Finding] {
    design.graph.channelIDs.compactMap { id in
      let channel = design.graph[id]
      guard channel.lease == .forever,
        let holder = design.index.consumptions(of: id).first(where: { !$0.node.acknowledgement.isEarly })
      else { return nil }
      return Finding(
        channel.name, "if `\(holder.node.name)` crashes, `\(channel.name)` never redelivers the records that it held",
        at: .channel(id, key: "lease"), names: [holder.node.name])
    }
  }
}
