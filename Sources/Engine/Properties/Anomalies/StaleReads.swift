import ProgressGraph

/// STALE: an effect came after a read of the same attempt, and by then the snapshot was older than the read allows.
///
/// A snapshot is as old as the oldest record of its source that it lacks: what lacks nothing is never old, however long
/// ago it was committed.
func staleReads(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.works { !$0.rare.stale.isEmpty }.flatMap { work in
    work.rare.stale.map { Anomaly(.stale, about: .channel($0.table), in: work.unit, step: $0.at) }
  }
}
