import Primitives
import Synchronization

/// Assigns one number to each distinct value. The numbers depend on thread timing, so no result may depend on them.
struct Interner<Value: Sendable>: ~Copyable, Sendable {
  let values = Arena<Value>()
  private let chains = Mutex(HashChains())

  /// - Parameters:
  ///   - hash: equal for values that are the same.
  ///   - make: returns the number for a new value, given its position in `values`.
  func number(of value: Value, hash: UInt64, isSame: (Value, Value) -> Bool, make: (UInt32) -> UInt32) -> UInt32 {
    chains.withLock { chains in
      let last = chains.last(with: hash)
      var position = last
      while position != 0 {
        if isSame(values[position], value) { return chains.entries[Int(position)].number }
        position = chains.entries[Int(position)].previous
      }
      let number = make(values.append(value))
      chains.append(number, hash: hash, after: last)
      return number
    }
  }
}

/// Links the values of an `Interner` that have the same hash, by their positions. As in an `Arena`, 0 means none.
///
/// If it is private, Swift 6.3.1 crashes in a debug build of the files that use an `Interner`.
struct HashChains {
  private(set) var entries: [(number: UInt32, previous: UInt32)] = [(0, 0)]
  private var lasts = LookupTable<UInt64, UInt32>()

  func last(with hash: UInt64) -> UInt32 { lasts[hash] ?? 0 }

  mutating func append(_ number: UInt32, hash: UInt64, after previous: UInt32) {
    lasts[hash] = UInt32(entries.count)
    entries.append((number, previous))
  }
}

extension Interner where Value: Equatable {
  func number(of value: Value, hash: UInt64, make: (UInt32) -> UInt32 = { $0 }) -> UInt32 {
    number(of: value, hash: hash, isSame: ==, make: make)
  }
}
