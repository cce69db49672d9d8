/// A dictionary that hashes by fingerprint, at a fraction of the cost of the standard library's SipHash.
///
/// The table uses open addressing with linear probing, and is at most half full. Small buckets index a dense array of
/// entries, so a failed lookup seldom reads an entry, and growing the table reads none. Up to eight entries are scanned
/// instead, so that a copy of a small table is one allocation.
public struct LookupTable<Key: Fingerprintable & Equatable, Value> {
  private struct Bucket {
    var hash: UInt32 = 0
    /// An index into `entries`; negative in an empty bucket.
    var entry: Int32 = -1
  }

  /// The hash table's buckets. Their count is zero or a power of two.
  private var buckets: [Bucket] = []
  private var entries: [(key: Key, value: Value)] = []

  private static var longestScan: Int { 8 }

  public init() {}

  public var count: Int { entries.count }
  public var isEmpty: Bool { entries.isEmpty }
  /// In the order of insertion, as long as no key was removed.
  public var keys: [Key] { entries.map { $0.key } }

  public subscript(key: Key) -> Value? {
    get {
      entry(of: key).map { entries[$0].value }
    }
    set {
      if let newValue { updateValue(newValue, forKey: key) } else { removeValue(forKey: key) }
    }
  }

  /// Sets a key's value, and returns its previous value if it had one.
  @discardableResult
  public mutating func updateValue(_ value: Value, forKey key: Key) -> Value? {
    let count = entries.count
    let entry = entry(of: key, default: value)
    guard entry < count else { return nil }
    defer { entries[entry].value = value }
    return entries[entry].value
  }

  /// The key's value, after inserting this one if it had none.
  public mutating func value(for key: Key, default value: Value) -> Value {
    let entry = entry(of: key, default: value)
    return entries[entry].value
  }

  /// Mutates a value in place.
  public mutating func update<Result>(_ key: Key, default value: Value, _ change: (inout Value) -> Result) -> Result {
    change(&entries[entry(of: key, default: value)].value)
  }

  /// Mutates a value in place, if the key has one.
  public mutating func updateExisting(_ key: Key, _ change: (inout Value) -> Void) {
    if let entry = entry(of: key) { change(&entries[entry].value) }
  }

  @discardableResult
  public mutating func removeValue(forKey key: Key) -> Value? {
    guard !buckets.isEmpty else { return scan(for: key).map { takeEntry($0) } }
    let (bucket, entry) = probe(for: key, key.lookupHash)
    guard entry >= 0 else { return nil }
    if entry < count - 1, case let last = entries[count - 1].key {
      buckets[probe(for: last, last.lookupHash).bucket].entry = Int32(entry)
    }
    vacate(bucket)
    return takeEntry(entry)
  }

  /// Removes an entry, and moves the last one into its place.
  @inline(__always)
  private mutating func takeEntry(_ entry: Int) -> Value {
    let last = entries.removeLast()
    return entry == count ? last.value : exchange(&entries[entry], with: last).value
  }

  @inline(__always)
  private func entry(of key: Key) -> Int? {
    guard !buckets.isEmpty else { return scan(for: key) }
    let entry = probe(for: key, key.lookupHash).entry
    return entry < 0 ? nil : entry
  }

  @inline(__always)
  private func scan(for key: Key) -> Int? { entries.indices.last { entries[$0].key == key } }

  /// The bucket that holds the key, or else the empty bucket where it would go, whose entry is negative.
  @inline(__always)
  private func probe(for key: Key, _ hash: UInt32) -> (bucket: Int, entry: Int) {
    let mask = buckets.count &- 1
    var bucket = Int(hash) & mask
    while case let entry = Int(buckets[bucket].entry), entry >= 0 {
      if buckets[bucket].hash == hash, entries[entry].key == key { return (bucket, entry) }
      bucket = (bucket &+ 1) & mask
    }
    return (bucket, -1)
  }

  private mutating func entry(of key: Key, default value: Value) -> Int {
    if buckets.isEmpty, count < Self.longestScan {
      if let entry = scan(for: key) { return entry }
      if isEmpty { entries.reserveCapacity(Self.longestScan) }
    } else {
      if 2 &* count >= buckets.count { grow(to: 2 * buckets.count) }
      let hash = key.lookupHash
      let (bucket, entry) = probe(for: key, hash)
      if entry >= 0 { return entry }
      buckets[bucket] = Bucket(hash: hash, entry: Int32(count))
    }
    entries.append((key, value))
    return count &- 1
  }

  public mutating func reserveCapacity(_ capacity: Int) {
    if 2 * capacity > buckets.count { grow(to: 2 << (Int.bitWidth - capacity.leadingZeroBitCount)) }
    entries.reserveCapacity(capacity)
  }

  @inline(never)
  private mutating func grow(to count: Int) {
    var larger = Array(repeating: Bucket(), count: max(4 * Self.longestScan, count))
    let mask = larger.count - 1
    if buckets.isEmpty { buckets = entries.indices.map { Bucket(hash: entries[$0].key.lookupHash, entry: Int32($0)) } }
    for bucket in buckets where bucket.entry >= 0 {
      var place = Int(bucket.hash) & mask
      while larger[place].entry >= 0 { place = (place + 1) & mask }
      larger[place] = bucket
    }
    buckets = larger
  }

  /// Empties a bucket by shifting back the entries that probed past it, so that no probe ends early.
  @inline(__always)
  private mutating func vacate(_ bucket: Int) {
    let mask = buckets.count &- 1
    var (hole, next) = (bucket, (bucket &+ 1) & mask)
    while buckets[next].entry >= 0 {
      if (next &- Int(buckets[next].hash)) & mask >= (next &- hole) & mask {
        buckets[hole] = buckets[next]
        hole = next
      }
      next = (next &+ 1) & mask
    }
    buckets[hole] = Bucket()
  }
}

extension LookupTable: Equatable where Value: Equatable {
  public static func == (left: LookupTable, right: LookupTable) -> Bool {
    left.count == right.count && left.entries.allSatisfy { right[$0.key] == .some($0.value) }
  }
}

extension LookupTable: Sendable where Key: Sendable, Value: Sendable {}

extension LookupTable<UInt64, Int> {
  /// Returns the new count.
  @discardableResult @inlinable
  public mutating func increment(_ key: UInt64) -> Int {
    update(key, default: 0) {
      $0 += 1
      return $0
    }
  }
}
