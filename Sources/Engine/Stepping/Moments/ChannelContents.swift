import GraphNodes
package import Primitives
import ProgressGraph
import Tracing

/// The records of a channel that some consumer has yet to finish.
package struct ChannelContents: Equatable, Sendable {
  /// By partition, or one count where partitions order nothing. A record that several consumers wait for counts once.
  package private(set) var partitions: [Int]
  /// The most deliveries that the oldest record of a partition has had to one consumer.
  package private(set) var deliveries = 0

  package var count: Int { partitions.reduce(0, +) }

  /// In a longer backlog, the consumer that is furthest behind stands for all, so that a frame reads no records.
  private static let longestComparedBacklog = 200

  init(_ lanes: some Collection<Lane>, isOrdered: Bool) {
    partitions = Array(repeating: 0, count: (lanes.map(\.partition).max() ?? 0) + 1)
    var offsets = Array(repeating: Set<UInt64>(), count: partitions.count)
    for lane in lanes {
      if lane.entries.count <= Self.longestComparedBacklog {
        offsets[lane.partition].formUnion(lane.entries.map(\.offset))
      }
      partitions[lane.partition] = max(partitions[lane.partition], lane.entries.count, offsets[lane.partition].count)
      deliveries = max(deliveries, lane.entries.first?.deliveries ?? 0)
    }
    if !isOrdered { partitions = [count] }
  }
}

extension LabMoment {
  /// Nil for a table, and where the run does not show what the channel holds.
  package func contents(of channel: ChannelID) -> ChannelContents? {
    isInDoubt(channel) ? nil : channels[channel.index].contents?.value
  }

  /// True if the channel has lost work and its broker is away. What the broker knew may then be gone from its log.
  package func isInDoubt(_ channel: ChannelID) -> Bool {
    anomalies.contains { $0.code == .lost && $0.place == .channel(channel) }
      && (channels[channel.index].health == .crashed || channels[channel.index].contents == nil)
  }
}
