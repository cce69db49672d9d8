import CouplingAnalysis
import Documents
import GraphFile
import Primitives
import ProgressGraph

/// HW105: a log that confirms what it can still lose.
enum UnreplicatedTrigger: Rule {
  static let guide = RuleGuide(
    code: "HW105", title: "replication can lose acknowledged records", grade: .error,
    what: """
      A core node's input channel or journal uses a log that can lose acknowledged records: `acks` other than `all`, \
      fewer than 2 replicas, `min_isr`, `ack_quorum` or `min_copies` below 2, `unclean_election: true`, `elr: false`, \
      or anything under `weaken`. It is a warning if the log is the default of a replicated `product`. A channel whose \
      lost messages a sweep sends again is exempt.
      """,
    onPlatform: .init(
      what: "Applies without `expect`, to channels with a consumer, such as a queue on a single broker.",
      why: """
        A single-instance broker of Amazon MQ runs in one Availability Zone. An MSK cluster loses acknowledged records \
        if one replica may acknowledge them, or if a replica that is behind may become the leader.
        """,
      fix: """
        Amazon MQ: set \(PlatformSetting.brokerMode.allNames) to `CLUSTER_MULTI_AZ` for RabbitMQ, or to \
        `ACTIVE_STANDBY_MULTI_AZ` for ActiveMQ.
        MSK: set `min.insync.replicas=2` and `unclean.leader.election.enable=false` in the cluster's configuration.
        """),
    why: """
      A producer discards a record once the broker has acknowledged it. If the only broker with a copy then fails, the \
      record is lost and nothing sends it again.
      """,
    failing: """
      name: orders
      channels: {orders: {kind: queue, dlq: true, redrive: shop, log: {protocol: kafka, acks: 1}}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, do: [{write: order, key: order_id}]}
      workflow: {start: web, core: [shop]}
      expect: {once: [order]}
      """,
    passing: """
      name: orders
      channels: {orders: {kind: queue, dlq: true, redrive: shop, log: {protocol: kafka, acks: all}}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, do: [{write: order, key: order_id}]}
      workflow: {start: web, core: [shop]}
      expect: {once: [order]}
      """,
    fix: "use 3 replicas, require 2 acknowledgements, and elect only in-sync leaders, as the defaults do",
    references: [
      "Apache Kafka documentation, min.insync.replicas: "
        + "https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas"
    ],
    cause: .logLoss, blame: .weakLog,
    anomalies: [.lost], remedies: [.log])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    let triggers = graph.channelIDs.flatMap { id -> [Finding] in
      let channel = graph[id]
      guard channel.parksFor == nil, let log = channel.log,
        design.index.recipients(of: id).contains(where: { graph.isOnPlatform || design.index.isCore(graph[$0].node) })
      else { return [] }
      return weaknesses(of: log, under: channel.name, in: ["channels", channel.name, "log"]).map { finding in
        var finding = finding.exempt(if: design.sweeps.resends(id))
        guard let product = channel.product else { return finding }
        // A replicated cluster usually has its quorums set too, so those of the entry are only a guess.
        if !channel.statesLog, channel.log?.layout.fronts.count ?? 1 > 1 { finding.grade = .warning }
        finding.fix =
          "if your `\(product)` is replicated and syncs its writes, describe that under `log`; else use one that is"
        return finding
      }
    }
    let journals = graph.workflow.core.flatMap { id -> [Finding] in
      guard let log = graph[id].journal else { return [] }
      return weaknesses(of: log, under: graph[id].name, in: ["nodes", graph[id].name, "journal"])
    }
    return triggers + journals
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    findings(in: imported.design).map { found in
      // A log that the overlay describes is reported in the overlay's words.
      guard case .path(let path) = found.place, path.count == 4, path[0] == "channels",
        imported.sources.overlay.at("channels", path[1], "log") == nil
      else { return found }
      var finding = found
      let name = "`\(found.subject)`"
      switch path[3] {
      case "replicas":
        finding.message = "the broker of \(name) is a `SINGLE_INSTANCE`: its messages are in one Availability Zone only"
        finding.fix =
          "set \(imported.word(.brokerMode, at: found.place)) to `CLUSTER_MULTI_AZ` (RabbitMQ) or "
          + "`ACTIVE_STANDBY_MULTI_AZ` (ActiveMQ)"
      case "min_isr":
        finding.message =
          "the cluster of \(name) has `min.insync.replicas` below 2: one broker can acknowledge a record, and then fail"
        finding.fix = "set `min.insync.replicas=2`, with 3 replicas"
      case "unclean_election":
        finding.message =
          "the cluster of \(name) has `unclean.leader.election.enable=true`: a broker that lacks "
          + "acknowledged records can become the leader"
        finding.fix = "set `unclean.leader.election.enable=false`"
      case _: break
      }
      return finding
    }
  }

  /// - Parameter path: where the log stands in the file unless it has a name of its own.
  private static func weaknesses(of log: LogSpecification, under owner: String, in path: [String]) -> [Finding] {
    let path = log.name.map { ["logs", $0] } ?? path
    let settings = log.settings.compactMap { setting -> Finding? in
      guard let consequence = consequence(of: setting) else { return nil }
      return Finding(owner, "`\(setting.text)` under `\(owner)`: \(consequence)", at: .path(path + [setting.key]))
    }
    let knobs = log.weakened.map { knob in
      Finding(
        owner, "the log under `\(owner)` is weakened by `\(knob.text)`: it can lose acknowledged records",
        at: .path(path + ["weaken", knob.key]))
    }
    return settings + knobs
  }

  private static func consequence(of setting: LogSpecification.Entry) -> String? {
    switch (setting.key, setting.value) {
    case ("acks", .count), ("acks", .word("0")), ("acks", .word("1")), ("acks", .flag):
      return "the leader acknowledges records that no other replica has, and can fail"
    case ("unclean_election", .flag(true)): return "a replica that lacks acknowledged records can become leader"
    case ("elr", .flag(false)): return "the last in-sync replica is re-elected even if it lost unsynced records"
    case ("min_isr", .count(0...1)), ("ack_quorum", .count(0...1)), ("min_copies", .count(0...1)):
      return "a single replica can acknowledge a record, and then fail"
    case ("replicas", .count(0...1)), ("acceptors", .count(0...1)), ("bookies", .count(0...1)),
      ("log_servers", .count(0...1)), ("storage_servers", .count(0...1)):
      return "there is only one copy, and its disk can fail"
    case _: return nil
    }
  }
}
