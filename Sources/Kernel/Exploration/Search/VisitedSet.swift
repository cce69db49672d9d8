/// The fingerprints of all states that were reached, in shards that threads can fill side by side.
struct VisitedSet: Sendable {
  static var shardCount: Int { 32 }

  let shards = Lanes(count: shardCount) { FingerprintTable() }

  /// Without the lowest bit, in which a table may change a fingerprint.
  static func shard(of fingerprint: UInt64) -> Int { Int(truncatingIfNeeded: fingerprint >> 1) & (shardCount - 1) }

  /// The shard that a fingerprint belongs to.
  subscript(for fingerprint: UInt64) -> FingerprintTable {
    _read { yield shards[Self.shard(of: fingerprint)] }
    nonmutating _modify { yield &shards[Self.shard(of: fingerprint)] }
  }

  /// Zeros among them are free places.
  var places: [[UInt64]] { (0..<shards.count).map { shards[$0].places } }
}
