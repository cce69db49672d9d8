public import KafkaLog
public import LogViews
import Quorums

/// A partition to be drawn: replicas by offsets, with the controller's view of them.
public typealias KafkaPicture = PictureBuilder<KafkaGroup, KafkaMachine>

extension KafkaPicture {
  /// - Parameter committed: how many records were ever committed.
  public func picture(committed: UInt64) -> LogPicture {
    let view = KafkaView(group, cluster)
    let partition = view.image.partition
    let controller = row(
      for: group.controller, role: "controller",
      facts: ["metadata offset \(view.image.offset)", "partition epoch \(partition.partitionEpoch)"],
      terse: ["controller", "metadata \(view.image.offset)", "p\(partition.partitionEpoch)"])
    let rows = group.positions.map { row(of: $0, view) } + [controller]
    let leader = partition.leader.map { group.name(of: $0) } ?? "nobody"
    var facts = [
      "\(leader) leads epoch \(partition.leaderEpoch)", "ISR \(words(for: partition.isr))",
      "eligible \(words(for: partition.elr))", "committed \(committed)",
    ]
    if !partition.lastKnownELR.isEmpty { facts.append("last eligible \(partition.lastKnownELR.numbers)") }
    if let last = partition.lastResort { facts.append("last known leader \(group.name(of: last))") }
    if !partition.newDisks.isEmpty { facts.append("new disk on \(partition.newDisks.numbers)") }
    if !partition.adding.isEmpty { facts.append("adding \(partition.adding.numbers)") }
    if !partition.removing.isEmpty { facts.append("removing \(partition.removing.numbers)") }
    return LogPicture(rows: rows, facts: facts, terse: facts.map(terse))
  }

  private func row(of position: Int, _ view: KafkaView) -> LogPicture.Row {
    let slot = cluster[group.broker(at: position)]
    var row = row(for: group.broker(at: position), role: role(of: view.up(position)))
    let log = view.log(position)
    let highWatermark = view.up(position)?.highWatermark ?? 0
    let stored = storedRecords(slot)
    row.cells = (0..<log.endOffset).map { offset in
      let record = log[offset]
      let isDurable = offset < stored.endOffset && stored[offset] == record
      return LogPicture.Cell(
        word(record.payload), epoch: record.leaderEpoch, isDurable: isDurable,
        state: offset < highWatermark ? .committed : .stored)
    }
    row.facts = ["log end \(log.endOffset)", "high watermark \(highWatermark)"]
    if view.image.brokers[position].isFenced { row.facts.append("fenced") }
    if let leadership = view.up(position)?.leadership, leadership.pendingChange != nil {
      row.facts.append("maximal ISR \(leadership.maximalISR.numbers)")
    }
    if let broker = view.up(position), broker.brokerEpoch > 0 { row.facts.append("broker epoch \(broker.brokerEpoch)") }
    let (fenced, others) = (row.facts.filter { $0 == "fenced" }, row.facts.dropFirst(2).filter { $0 != "fenced" })
    row.terse = ([row.role] + row.facts.prefix(2) + others.reversed() + fenced).map(terse)
    return row
  }

  private func terse(_ fact: String) -> String {
    [
      ("log end", "LEO"), ("high watermark", "hw"), ("broker epoch ", "b"), (", epoch ", " e"), ("epoch ", "e"),
      ("ISR", "isr"), ("last eligible", "last known elr"), ("eligible", "elr"), ("disk on", "disk"),
      ("none", ServerSet().numbers),
    ].reduce(fact) { $0.replacing($1.0, with: $1.1) }
  }

  private func words(for brokers: ServerSet) -> String { brokers.isEmpty ? "none" : brokers.numbers }

  private func storedRecords(_ slot: SlotView<M>) -> KafkaRecords {
    guard case .broker(let store) = slot.store else { return KafkaRecords() }
    return store.log
  }

  private func role(of broker: KafkaBroker?) -> String {
    guard let broker else { return "down" }
    let partition = broker.image.partition
    switch broker.status {
    case .starting: return "starting"
    case .stopping: return "stopping"
    case .stopped: return "stopped"
    case .running: break
    }
    if broker.leadership != nil { return "leader, epoch \(partition.leaderEpoch)" }
    if !partition.replicas.contains(broker.id) { return "no replica" }
    return "\(partition.leader == nil ? "waiting" : "follower"), epoch \(partition.leaderEpoch)"
  }
}
