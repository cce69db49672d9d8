import Primitives

/// The delivered records of one channel that wait in the queues of its consumers.
///
/// The broker cannot count them: it does not know what else occupies a consumer's slots.
struct QueuedRecords: Sendable {
  private struct Instance {
    let machine: MachineID
    let node: NodeID
    /// When each record arrived, oldest first. If records overtake each other, the true waits are longer.
    var arrivals = Deque<SimInstant>()
  }

  private let isTopic: Bool
  private var instances: [Instance] = []
  /// Indexed by `NodeID`, up to the last node that had a record.
  private var countsByNode: [Int] = []
  /// For a topic, the count of the consumer that is furthest behind.
  private(set) var count = 0

  init(isTopic: Bool) { self.isTopic = isTopic }

  var earliest: SimInstant? { count > 0 ? instances.lazy.compactMap(\.arrivals.first).min() : nil }

  func hasRecords(at machine: MachineID) -> Bool {
    instances.contains { $0.machine == machine && !$0.arrivals.isEmpty }
  }

  /// - Parameter change: negative for records that leave the queue.
  mutating func add(_ change: Int, at machine: MachineID, of node: NodeID, now: SimInstant) {
    let position = instances.firstIndex { $0.machine == machine } ?? instances.count
    if position == instances.count { instances.append(Instance(machine: machine, node: node)) }
    let before = instances[position].arrivals.count
    let after = max(0, before + change)
    while instances[position].arrivals.count < after { instances[position].arrivals.append(now) }
    while instances[position].arrivals.count > after { instances[position].arrivals.remove(at: 0) }
    while countsByNode.count <= node.index { countsByNode.append(0) }
    countsByNode[node.index] += after - before
    count = isTopic ? countsByNode.max() ?? 0 : count + after - before
  }

  mutating func crash(_ machine: MachineID, now: SimInstant) {
    guard let instance = instances.first(where: { $0.machine == machine }) else { return }
    add(-instance.arrivals.count, at: machine, of: instance.node, now: now)
  }
}
