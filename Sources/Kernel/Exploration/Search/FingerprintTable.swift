/// A set of fingerprints: open addressing in one array, nothing else kept.
struct FingerprintTable: Sendable {
  /// 0 is a free place, so the fingerprint 0 is kept as 1.
  private(set) var places = [UInt64](repeating: 0, count: 16)
  private(set) var count = 0
  /// Never read: it only keeps the loads that fill the cache alive.
  private var prefetched: UInt64 = 0

  func contains(_ fingerprint: UInt64) -> Bool { places[place(of: max(1, fingerprint))] != 0 }

  /// - Returns: false where it was there already.
  @discardableResult
  mutating func insert(_ fingerprint: UInt64) -> Bool {
    let place = place(of: max(1, fingerprint))
    guard places[place] == 0 else { return false }
    places[place] = max(1, fingerprint)
    count += 1
    // Between a half and three quarters full: probes stay short, and a fingerprint takes at most 16 bytes.
    if count * 4 > places.count * 3 { reserve(count) }
    return true
  }

  /// Precondition: it is there.
  mutating func remove(_ fingerprint: UInt64) {
    var position = place(of: max(1, fingerprint))
    places[position] = 0
    count -= 1
    // Those behind it may have probed past the place that is free now.
    while places[after(position)] != 0 {
      position = after(position)
      let entry = places[position]
      places[position] = 0
      places[place(of: entry)] = entry
    }
  }

  /// Appends to the answers, for each, whether it was new.
  mutating func insert(all fingerprints: UnsafeBufferPointer<UInt64>, telling answers: inout [Bool]) {
    // With no branch between them, the cache misses of these loads overlap instead of following each other.
    prefetched = fingerprints.reduce(0) { $0 ^ places[home(of: $1)] }
    for fingerprint in fingerprints { answers.append(insert(fingerprint)) }
  }

  mutating func reserve(_ capacity: Int) {
    guard capacity * 2 > places.count else { return }
    let former = places
    places = Array(repeating: 0, count: capacity * 2)
    for entry in former where entry != 0 { places[place(of: entry)] = entry }
  }

  /// Mixed once more, because the least of several fingerprints is a small number more often than not.
  private func home(of entry: UInt64) -> Int {
    Int(truncatingIfNeeded: (entry &* 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(by: UInt64(places.count)).high)
  }

  private func after(_ position: Int) -> Int { position + 1 == places.count ? 0 : position + 1 }

  /// Where it is, or where it belongs.
  private func place(of entry: UInt64) -> Int {
    var position = home(of: entry)
    while places[position] != 0, places[position] != entry { position = after(position) }
    return position
  }
}
