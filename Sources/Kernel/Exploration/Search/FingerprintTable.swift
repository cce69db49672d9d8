/// A hash set of fingerprints: one array with open addressing, and no other data.
struct FingerprintTable: Sendable {
  /// The hash table's buckets. 0 marks an empty bucket, so the fingerprint 0 is stored as 1.
  private(set) var places = [UInt64](repeating: 0, count: 16)
  private(set) var count = 0
  /// Never read: storing a result here keeps the compiler from removing the loads that prefetch buckets.
  private var prefetched: UInt64 = 0

  func contains(_ fingerprint: UInt64) -> Bool { places[place(of: max(1, fingerprint))] != 0 }

  /// Adds a fingerprint to the set. Returns false if it was already there.
  @discardableResult
  mutating func insert(_ fingerprint: UInt64) -> Bool {
    let place = place(of: max(1, fingerprint))
    guard places[place] == 0 else { return false }
    places[place] = max(1, fingerprint)
    count += 1
    // Keep the table 50% to 75% full, so that probes stay short and a fingerprint takes at most 16 bytes.
    if count * 4 > places.count * 3 { reserve(count) }
    return true
  }

  /// Removes a fingerprint. Precondition: the fingerprint is in the set.
  mutating func remove(_ fingerprint: UInt64) {
    var position = place(of: max(1, fingerprint))
    places[position] = 0
    count -= 1
    // Reinsert the entries that follow: a lookup of one of them could otherwise stop at the emptied bucket.
    while places[after(position)] != 0 {
      position = after(position)
      let entry = places[position]
      places[position] = 0
      places[place(of: entry)] = entry
    }
  }

  /// Inserts fingerprints, and appends to `answers` whether each was new.
  mutating func insert(all fingerprints: UnsafeBufferPointer<UInt64>, telling answers: inout [Bool]) {
    // Prefetch every bucket first. In a loop without branches, the cache misses overlap instead of adding up.
    prefetched = fingerprints.reduce(0) { $0 ^ places[home(of: $1)] }
    for fingerprint in fingerprints { answers.append(insert(fingerprint)) }
  }

  mutating func reserve(_ capacity: Int) {
    guard capacity * 2 > places.count else { return }
    let former = places
    places = Array(repeating: 0, count: capacity * 2)
    for entry in former where entry != 0 { places[place(of: entry)] = entry }
  }

  /// The first bucket to probe. A fingerprint is rehashed because, as the minimum over symmetric states, it skews low.
  private func home(of entry: UInt64) -> Int {
    Int(truncatingIfNeeded: (entry &* 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(by: UInt64(places.count)).high)
  }

  private func after(_ position: Int) -> Int { position + 1 == places.count ? 0 : position + 1 }

  /// The bucket that holds the entry, or else the empty bucket where it would go.
  private func place(of entry: UInt64) -> Int {
    var position = home(of: entry)
    while places[position] != 0, places[position] != entry { position = after(position) }
    return position
  }
}
