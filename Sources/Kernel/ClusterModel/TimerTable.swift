import MachineContract
import Primitives

/// The armed timers of one machine. No timer appears twice.
///
/// Most machines have a handful of timers, for which a linear scan is fastest. A broker has one per waiting record and
/// consumer group, tens of thousands on an event bus, so all but the latest timers are indexed.
struct TimerTable<M: Machine>: Equatable, Sendable {
  /// The latest timers, in arming order. All were armed after those in `older`.
  private var recent = Deque<ArmedTimer<M>>()
  /// A few fingerprint bits of each timer in `recent`, the latest in the lowest bits. Comparing these bits avoids most
  /// full comparisons: a timer is looked up before it is armed, and is usually not found.
  private var tags: UInt64 = 0
  private var older: Index?

  private struct Index: Sendable {
    var generationOf = LookupTable<M.Timer, UInt32>()
    /// The serial number (generation) of each entry of `timers`, ascending. A removed timer leaves nil in `timers`.
    var generations = Deque<UInt32>()
    var timers = Deque<ArmedTimer<M>?>()

    subscript(generation: UInt32) -> ArmedTimer<M>? {
      let position = generations.rank(of: generation)
      return position < generations.count && generations[position] == generation ? timers[position] : nil
    }

    mutating func append(_ armed: ArmedTimer<M>) {
      generationOf[armed.timer] = armed.generation
      generations.append(armed.generation)
      timers.append(armed)
    }

    mutating func remove(_ timer: M.Timer) -> ArmedTimer<M>? {
      guard let generation = generationOf.removeValue(forKey: timer) else { return nil }
      let armed = timers[generations.rank(of: generation)].take()
      while case .some(.none) = timers.first {
        generations.remove(at: 0)
        timers.remove(at: 0)
      }
      if timers.count > 2 * generationOf.count { closeGaps() }
      return armed
    }

    private mutating func closeGaps() {
      let former = timers
      (generations, timers) = (Deque(), Deque())
      for case let armed? in former {
        generations.append(armed.generation)
        timers.append(armed)
      }
    }
  }

  private static var longestScan: Int { 12 }
  private static var tagWidth: Int { UInt64.bitWidth / longestScan }
  private static var tagMask: UInt64 { 1 << tagWidth - 1 }

  /// All timers, in arming order.
  var all: [ArmedTimer<M>] {
    guard let older else { return Array(recent) }
    return older.timers.compactMap { $0 } + recent
  }

  subscript(generation generation: UInt32) -> ArmedTimer<M>? {
    recent.last { $0.generation == generation } ?? older?[generation]
  }

  func contains(_ timer: M.Timer) -> Bool {
    position(ofRecent: timer) != nil || older?.generationOf[timer] != nil
  }

  /// Adds a newly armed timer. Precondition: the timer is not in the table.
  mutating func insert(_ armed: ArmedTimer<M>) {
    if recent.count == Self.longestScan { indexRecent() }
    tags = tags &<< Self.tagWidth | armed.timer.fingerprint & Self.tagMask
    recent.append(armed)
  }

  /// Removes a timer from the table and returns it; nil if the timer is not armed.
  mutating func remove(_ timer: M.Timer) -> ArmedTimer<M>? {
    if let position = position(ofRecent: timer) {
      let later: UInt64 = 1 &<< ((recent.count - 1 - position) * Self.tagWidth) - 1
      tags = tags &>> Self.tagWidth & ~later | tags & later
      return recent.remove(at: position)
    }
    defer { if older?.timers.isEmpty == true { older = nil } }
    return older?.remove(timer)
  }

  /// Keeps only the timers that survive a crash.
  mutating func keepDurable() {
    let durable = all.filter { $0.isDurable }
    self = TimerTable()
    for armed in durable { insert(armed) }
  }

  private func position(ofRecent timer: M.Timer) -> Int? {
    var (position, rest) = (recent.count, tags)
    guard position > 0 else { return nil }
    let fingerprint = timer.fingerprint
    while position > 0 {
      position -= 1
      if (rest ^ fingerprint) & Self.tagMask == 0, recent[position].timer == timer { return position }
      rest &>>= Self.tagWidth
    }
    return nil
  }

  private mutating func indexRecent() {
    var index = older.take() ?? Index()
    while !recent.isEmpty { index.append(recent.remove(at: 0)) }
    older = index
  }

  static func == (left: TimerTable, right: TimerTable) -> Bool { left.all == right.all }
}
