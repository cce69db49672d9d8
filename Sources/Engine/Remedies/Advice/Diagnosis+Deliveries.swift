import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Results

/// Remedies for delivery problems: records that were redelivered, late, out of order or lost.
extension Diagnosis {
  /// Proposals for a longer lease, on channels that redelivered a record while its consumer was still working on it.
  var longerLeases: [Proposal] {
    let broken = nodes(.crashed, .failed)
    return channels(.leaseExpired).flatMap { id -> [Proposal] in
      let attempts = index.consumingNodes(of: id).filter { !broken.contains($0) }.map { node in
        let reader = graph.reader(node, of: id)
        let batch = min(reader.batch, max(1, count(of: .sent, .published)))
        return (workTime(of: node) + outage) * Int64(batch) + reader.window
      }
      let channel = graph[id]
      guard let longest = attempts.max(), longest * 2 > min(channel.lease, channel.hold) else { return [] }
      let length = max(longest, min(channel.lease, channel.hold)).withMargin
      let lease = length > channel.lease ? [set("lease", .duration(length), on: id, .lease)] : []
      let hold = length > channel.hold ? [set("max_hold", .duration(length), on: id, .lease)] : []
      return [channel.hold == channel.lease ? lease : hold, lease + hold]
    }
  }

  var channelSettings: [Proposal] {
    var changes = channels(.expired).map {
      set("retention", .duration(max(span(upTo: .expired), outage.withMargin)), on: $0, .retention)
    }
    if shows(.dup) { changes += deduplication(at: channels(.storedAgain)) }
    var logs: [Proposal] = []
    for id in graph.channelIDs {
      let channel = graph[id]
      if shows(.stuck), channel.lease == .forever, let work = index.consumingNodes(of: id).map(workTime).max() {
        changes.append(set("lease", .duration(max(work.withMargin, .seconds(60))), on: id, .lease))
      }
      if shows(.lost), channel.product == nil { logs += proposer(for: [], about: [channel.name]).logs.prefix(1) }
      if channel.kind == .table, channel.key == nil, symptoms.contains(.init(.dup, channel.name)) {
        changes.append(set("key", .word(proposer(for: []).identity), on: id, .key))
      }
    }
    return changes.map { [$0] } + logs + (shows(.stale) ? proposer(for: nodes(.readTable)).freshness : [])
  }

  func deduplication(at channels: [ChannelID]) -> Proposal {
    let window = max(span(upTo: .storedAgain, .sent, .published), .seconds(300))
    return channels.map { set("dedup", .duration(window), on: $0, .dedupWindow) }
  }

  var readerSettings: [Proposal] {
    let (failed, crashed) = (nodes(.failed), nodes(.crashed))
    let (passedOver, givenUp) = (channels(.passedOver), channels(.parked, .discarded))
    return readers.flatMap { reading -> [Proposal] in
      let (node, reader) = (graph[reading.handler].node, reading.reader)
      var changes: [Change] = []
      if passedOver.contains(reader.channel), reader.start == .latest {
        changes.append(setShared("start", "earliest", for: reading, .reader))
      }
      if failed.contains(node), reader.batch > 1, reader.partial != .record {
        changes.append(set("partial", "record", on: reading, .reader))
      }
      if crashed.contains(node), reader.commit != .record {
        changes.append(set("commit", "record", on: reading, .reader))
      }
      if givenUp.contains(reader.channel), !isPoisoned, let limit = reader.limit(at: graph[node]) {
        changes += outlasting(reading, deliveries: limit.deliveries)
      }
      return changes.map { [$0] }
    }
  }

  /// Settings that move a record's last delivery past the end of the outage: more deliveries, or a longer backoff.
  private func outlasting(_ reading: Consumption, deliveries: Int) -> [Change] {
    func more(_ count: Int) -> Change { setShared("max_deliveries", .count(count), for: reading, .deliveries) }
    let waits = reading.reader.backoff ?? Backoff([reading.channel.lease], factor: 1)
    let enough = [5, 10, 20, 30, 50, 100].first { $0 > deliveries && waits.total(ofRetries: $0 - 2) >= outage }
    let wait = SimDuration(microseconds: outage.microseconds / Int64(max(1, deliveries - 1))).withMargin
    return (enough.map { [more($0)] } ?? []) + [
      setShared("backoff", .list([.duration(wait)]), for: reading, .deliveries)
    ]
      + (isLongOutage ? [] : [more(1_000)])
  }

  /// Sets a consumer setting: on the channel if it has one consumer that does not override it, else on the consumer.
  private func setShared(_ key: String, _ value: YamlValue, for reading: Consumption, _ kind: RemedyKind) -> Change {
    let id = reading.reader.channel
    let isOwn =
      index.consumers(of: id).count > 1
      || draft.writes(key, of: .reader(node: reading.node.name, channel: reading.channel.name))
    return isOwn ? set(key, value, on: reading, kind) : set(key, value, on: id, kind)
  }

  /// Proposals to dead-letter poison work, which fails on every attempt. Not offered for work that could succeed.
  var parking: [Proposal] {
    guard isPoisoned, shows(.stuck, .lost) else { return [] }
    let failing = nodes(.failed, .rewound, .retrying)
    let runs = failing.filter { graph[$0].work == .durable }.map {
      [set("retry", "10", on: $0, .fewerRetries), set("exhausted", "pause", on: $0, .deadLetters)]
    }
    return runs + readers.filter { failing.contains(graph[$0.handler].node) }.map(proposer(for: []).deadLetters)
  }

  var ordering: [Proposal] {
    guard shows(.ooo) else { return [] }
    let proposer = proposer(for: suspects)
    // If the network reordered messages, drop single-edit proposals: `serial` alone only preserves arrival order.
    let isReordered = count(of: .heldBack, .delayed) > 0
    return proposer.orders.filter { !isReordered || $0.count > 1 } + proposer.proposals(of: .version)
  }

  private var isPoisoned: Bool { count(of: .poisoned) > 0 }

  private var readers: [Consumption] { graph.channelIDs.flatMap(index.consumptions(of:)) }
}
