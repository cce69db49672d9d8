/// The fingerprints of all reached states, sharded so that threads can insert in parallel.
struct VisitedSet: Sendable {
  static var shardCount: Int { 32 }

  let shards = Lanes(count: shardCount) { FingerprintTable() }

  /// The index of a fingerprint's shard. Ignores the lowest bit, because a shard stores the fingerprint 0 as 1.
  static func shard(of fingerprint: UInt64) -> Int { Int(truncatingIfNeeded: fingerprint >> 1) & (shardCount - 1) }

  /// The shard that a fingerprint belongs to.
  subscript(for fingerprint: UInt64) -> FingerprintTable {
    _read { yield shards[Self.shard(of: fingerprint)] }
    nonmutating _modify { yield &shards[Self.shard(of: fingerprint)] }
  }

  /// The raw buckets of each shard; 0 is an empty bucket.
  var places: [[UInt64]] { (0..<shards.count).map { shards[$0].places } }
}
