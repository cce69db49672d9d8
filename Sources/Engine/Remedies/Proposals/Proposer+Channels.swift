import Checking
import CouplingAnalysis
import DesignRules
import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph

/// Remedies for channels and their consumers.
extension Proposer {
  func deadLetters(for reading: Consumption) -> Proposal {
    let (id, node) = (reading.reader.channel, graph[reading.handler].node)
    let policy = [.block, .drop].contains(reading.node.poisonPolicy) ? ["park"] : []
    let counts = reading.channel.counts == .crashes ? [set("counts", "all", on: id, .deadLetters)] : []
    let parking = reading.reader.deadLetters == nil ? [set("dlq", "true", on: id, .deadLetters)] : []
    return parking + counts + policy.map { set("skip_poison", .string($0), on: node, .deadLetters) }
      + (reading.channel.redrive == nil ? [owner(of: id)] : [])
  }

  func owner(of id: ChannelID) -> Change {
    set("redrive", index.consumingNodes(of: id).first.map(team) ?? "on-call", on: id, .owner)
  }

  var acknowledgements: [Proposal] {
    nodes.filter { graph[$0].handlers.contains { !graph[$0].channels.isEmpty } }.compactMap { id in
      let word: YamlValue? = graph[id].acknowledgement.isEarly ? "after" : graph[id].work == .durable ? "end" : nil
      return word.map { [set("ack", $0, on: id, .acknowledgement)] }
    }
  }

  /// The longest time that a consumer can take for one full batch of records; nil if there is no upper bound.
  private func attempt(of reading: Consumption) -> SimDuration? {
    coupling.slowest.work[reading.handler.index].map { $0 * Int64(reading.reader.batch) + reading.reader.window }
  }

  var leases: [Proposal] {
    readers.flatMap { reading -> [Proposal] in
      let (id, channel, node) = (reading.reader.channel, reading.channel, reading.node)
      let stated = node.statesRuntime || graph.isOnPlatform ? node.maxRuntime : nil
      guard let work = stated ?? attempt(of: reading) ?? node.maxRuntime else { return [] }
      let recommended = graph.isOnPlatform ? channel.productFacts.leasePerRuntime : nil
      let length = recommended.map { work * $0 + reading.reader.window } ?? work.withMargin
      if channel.lease == .forever { return [[set("lease", .duration(max(length, .seconds(60))), on: id, .lease)]] }
      let lease = length > channel.lease ? [set("lease", .duration(length), on: id, .lease)] : []
      let hold = length > channel.hold ? [set("max_hold", .duration(length), on: id, .lease)] : []
      return [lease, hold, lease + hold]
    }
  }

  var runtimes: [Proposal] {
    readers.map { reading in
      let length = attempt(of: reading) ?? reading.node.latency.typical * Int64(reading.reader.batch)
      return [set("max_runtime", .duration(length.withMargin), on: graph[reading.handler].node, .runtime)]
    }
  }

  var retentions: [Proposal] {
    channels.flatMap { id in
      ([id] + index.deadLetters(of: id)).compactMap { kept in
        let longest = [graph[kept].retention, graph[id].retention].compactMap(\.self).max()
        return longest.map { [set("retention", .duration(max($0 * 2, .hours(14 * 24))), on: kept, .retention)] }
      }
    }
  }

  var orders: [Proposal] {
    graph.expectations.ordered.flatMap { order -> [Proposal] in
      let field = YamlValue.string(graph[order.field])
      switch order.place {
      case .node(let id): return [[serial(by: graph[order.field], on: id, .order)]]
      case .channel(let id):
        let keyed = index.publishers(to: id).filter { graph[$0].verb.key != order.field }
        let delivery = keyed.map { set("key", field, on: $0, .order) } + [set("fifo", "true", on: id, .order)]
        let consumers = index.consumingNodes(of: id).map { serial(by: graph[order.field], on: $0, .order) }
        return [delivery, delivery + consumers]
      }
    }
  }

  /// Edits that remove a log's custom settings, because every protocol's defaults keep acknowledged records.
  var logs: [Proposal] {
    let ofChannels = channels.map { (graph[$0].name, ["channels", graph[$0].name, "log"], graph[$0].log) }
    let ofNodes = nodes.map { (graph[$0].name, ["nodes", graph[$0].name, "journal"], graph[$0].journal) }
    return (ofChannels + ofNodes).flatMap { owner, path, log -> [Proposal] in
      guard let log else { return [] }
      let keys = log.settings.map(\.key) + (log.weakened.isEmpty ? [] : ["weaken"])
      let part = Change.Part.path(log.name.map { ["logs", $0] } ?? path)
      // Log settings that come from a product preset are not in the file and cannot be removed, so override them.
      let own = Change.Operation.set(.path(path.dropLast()), path[2], ["protocol": .word(log.protocol.rawValue)])
      return [keys.map { Change(.log, owner, [.remove(part, $0)]) }, keys.isEmpty ? [] : [Change(.log, owner, [own])]]
    }
  }

  var freshness: [Proposal] {
    steps.flatMap { step -> [Proposal] in
      guard case .read(_, let table?, let age?) = graph[step].verb else { return [] }
      let share = YamlValue.duration(.milliseconds(max(1, age.microseconds / 4_000)))
      let jobs = graph.nodeIDs.filter { graph[$0].kind == .stream && graph[$0].checkpointInterval * 4 > age }
      let commits = set("every", share, on: table, .freshness)
      return [[commits], [commits] + jobs.map { set("checkpoint", share, on: $0, .freshness) }]
    }
  }

  func contract(of id: ChannelID) -> Proposal {
    let (key, value) = graph[id].schema == nil ? ("schema", graph[id].name + ".v1") : ("compat", "backward")
    return [set(key, .string(value), on: id, .contract)]
  }
}
