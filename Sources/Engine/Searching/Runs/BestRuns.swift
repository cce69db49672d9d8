/// For each key, the value from the run with the best standing.
package struct BestRuns<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  /// In the order in which the keys were first seen.
  package private(set) var entries: [(key: Key, value: Value, standing: SearchTally.Standing)] = []
  private var positions: [Key: Int] = [:]

  mutating func keep(_ value: @autoclosure () -> Value, for key: Key, _ standing: SearchTally.Standing) {
    guard let position = positions[key] else {
      positions[key] = entries.count
      return entries.append((key, value(), standing))
    }
    if standing.isBetter(than: entries[position].standing) { entries[position] = (key, value(), standing) }
  }

  /// Keeps what `join` makes of the known value and this one, whichever run is better.
  mutating func keep(
    _ value: Value, for key: Key, _ standing: SearchTally.Standing, joining join: (Value, Value) -> Value
  ) {
    let joined = positions[key].map { (position: $0, value: join(entries[$0].value, value)) }
    keep(value, for: key, standing)
    if let joined { entries[joined.position].value = joined.value }
  }

  mutating func merge(_ other: BestRuns, adjusting adjust: (inout Value) -> Void) {
    for var entry in other.entries {
      adjust(&entry.value)
      keep(entry.value, for: entry.key, entry.standing)
    }
  }
}
