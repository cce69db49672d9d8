import MachineContract
import Primitives

/// The armed timers of one machine, each at most once.
///
/// Most machines have a handful, which a scan finds fastest. A broker has one for every record that waits for every
/// group, tens of thousands on an event bus: all but the latest of those lie in an index.
struct TimerTable<M: Machine>: Equatable, Sendable {
  /// In the order in which they were armed, and all later than those of `older`.
  private var recent: [ArmedTimer<M>] = []
  private var older: Index?

  private struct Index: Sendable {
    var byGeneration: [UInt32: ArmedTimer<M>] = [:]
    var generations: [Key: UInt32] = [:]
  }

  private struct Key: Hashable, Sendable {
    let timer: M.Timer
    func hash(into hasher: inout Hasher) { hasher.combine(timer.fingerprint) }
  }

  private static var longestScan: Int { 24 }

  /// In the order in which they were armed.
  var all: [ArmedTimer<M>] {
    guard let older else { return recent }
    return older.byGeneration.values.sorted { $0.generation < $1.generation } + recent
  }

  subscript(generation generation: UInt32) -> ArmedTimer<M>? {
    recent.first { $0.generation == generation } ?? older?.byGeneration[generation]
  }

  func contains(_ timer: M.Timer) -> Bool {
    recent.contains { $0.timer == timer } || older?.generations[Key(timer: timer)] != nil
  }

  /// Precondition: the timer is not armed.
  mutating func insert(_ armed: ArmedTimer<M>) {
    if recent.count == Self.longestScan { indexRecent() }
    recent.append(armed)
  }

  /// - Returns: nil where the timer is not armed.
  mutating func remove(_ timer: M.Timer) -> ArmedTimer<M>? {
    if let position = recent.firstIndex(where: { $0.timer == timer }) { return recent.remove(at: position) }
    guard let generation = older?.generations.removeValue(forKey: Key(timer: timer)) else { return nil }
    defer { if older?.generations.isEmpty == true { older = nil } }
    return older?.byGeneration.removeValue(forKey: generation)
  }

  /// Leaves what outlasts a crash.
  mutating func keepDurable() {
    let durable = all.filter(\.isDurable)
    self = TimerTable()
    for armed in durable { insert(armed) }
  }

  private mutating func indexRecent() {
    var index = older.take() ?? Index()
    for armed in recent {
      index.byGeneration[armed.generation] = armed
      index.generations[Key(timer: armed.timer)] = armed.generation
    }
    older = index
    recent.removeAll(keepingCapacity: true)
  }

  static func == (left: TimerTable, right: TimerTable) -> Bool { left.all == right.all }
}
