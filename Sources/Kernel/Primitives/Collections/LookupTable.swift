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
    guard !buckets.isEmpty else { return entry(of: key).map { takeEntry($0) } }
    let found = bucket(of: key, key.lookupHash)
    let (entry, last) = (Int(buckets[found].entry), entries.count - 1)
    guard entry >= 0 else { return nil }
    vacate(found)
    if entry != last { buckets[bucket(of: entries[last].key, entries[last].key.lookupHash)].entry = Int32(entry) }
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
    guard !buckets.isEmpty else { return entries.indices.last { entries[$0].key == key } }
    let entry = Int(buckets[bucket(of: key, key.lookupHash)].entry)
    return entry < 0 ? nil : entry
  }

  /// The bucket that holds the key, or else the empty bucket where it would go.
  @inline(__always)
  private func bucket(of key: Key, _ hash: UInt32) -> Int {
    let mask = buckets.count - 1
    var bucket = Int(hash) & mask
    while buckets[bucket].entry >= 0, buckets[bucket].hash != hash || entries[Int(buckets[bucket].entry)].key != key {
      bucket = (bucket + 1) & mask
    }
    return bucket
  }

  private mutating func entry(of key: Key, default value: Value) -> Int {
    if buckets.isEmpty, count < Self.longestScan {
      if let entry = entry(of: key) { return entry }
      if isEmpty { entries.reserveCapacity(4) }
      entries.append((key, value))
      return count - 1
    }
    if 2 * entries.count >= buckets.count { grow(to: 2 * buckets.count) }
    let hash = key.lookupHash
    let bucket = bucket(of: key, hash)
    if buckets[bucket].entry < 0 {
      buckets[bucket] = Bucket(hash: hash, entry: Int32(entries.count))
      entries.append((key, value))
    }
    return Int(buckets[bucket].entry)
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
  private mutating func vacate(_ bucket: Int) {
    let mask = buckets.count - 1
    var (hole, next) = (bucket, (bucket + 1) & mask)
    while buckets[next].entry >= 0 {
      if (next - Int(buckets[next].hash)) & mask >= (next - hole) & mask {
        buckets[hole] = buckets[next]
        hole = next
      }
      next = (next + 1) & mask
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
