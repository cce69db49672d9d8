public import Primitives

/// The name of an object. It is never reused, so a cached object is never stale.
public struct ObjectKey: Hashable, Comparable, Sendable, Fingerprintable {
  let count: UInt32
  let life: UInt32
  let broker: UInt8
  /// True for an object made by compaction. Its entries already have log positions, so it is never committed.
  let isCompacted: Bool

  /// Orders by age first, so that new keys go to the end of a `KeyMap`.
  public static func < (left: Self, right: Self) -> Bool {
    (left.life, left.count, left.broker, left.isCompacted ? 1 : 0)
      < (right.life, right.count, right.broker, right.isCompacted ? 1 : 0)
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: Int(count), Int(life), Int(broker), isCompacted ? 1 : 0)
  }
}

/// A map sorted by object key. Unlike a dictionary it has a fixed order, so it can be hashed deterministically.
public struct KeyMap<Value: Equatable & Sendable & Fingerprintable>: Equatable, Sendable, Fingerprintable {
  public private(set) var keys: [ObjectKey] = []
  /// The map's values: `values[i]` belongs to `keys[i]`.
  public private(set) var values: [Value] = []

  public init() {}

  public subscript(key: ObjectKey) -> Value? {
    get {
      let place = place(of: key)
      return place < keys.count && keys[place] == key ? values[place] : nil
    }
    set {
      let place = place(of: key)
      if place < keys.count, keys[place] == key {
        keys.remove(at: place)
        values.remove(at: place)
      }
      guard let newValue else { return }
      keys.insert(key, at: place)
      values.insert(newValue, at: place)
    }
  }

  private func place(of key: ObjectKey) -> Int {
    var (low, high) = (0, keys.count)
    while low < high {
      let middle = (low + high) / 2
      if keys[middle] < key { low = middle + 1 } else { high = middle }
    }
    return low
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(keys)
    fingerprinter.feed(values)
  }
}

extension [ObjectKey] {
  /// The keys, sorted and without duplicates.
  var distinct: [ObjectKey] { sorted().reduce(into: []) { known, key in if known.last != key { known.append(key) } } }
}
