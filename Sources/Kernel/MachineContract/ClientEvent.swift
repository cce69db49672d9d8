/// What the settings of a client library do to work (docs/runtime.md#clients).
public enum ClientEvent: Equatable, Sendable {
  /// The record's handler has failed, and its reader acknowledges it (`on_error: skip` or `skip_rest`).
  case skipped(StoredTrigger)
  /// The reader acknowledges the record unprocessed, since an earlier one of its poll has failed (`skip_rest`).
  case skippedUnprocessed(StoredTrigger)
  /// A consumer that shuts down has put the record back (`on_shutdown: requeue`).
  case requeued(StoredTrigger)
  /// Output of an open transaction is in its topic, for readers with `isolation: read_uncommitted`. If it commits,
  /// `stored` follows with the same id. Announced again when a broker reads its log again.
  case storedUncommitted(StoredTrigger)
  /// A restarted node leaves this open run in its journal (`on_restart: abandon`). Announced at every restart.
  case abandoned(WorkUnit)

  /// Nil for an event that is about a run.
  public var record: StoredTrigger? {
    switch self {
    case .skipped(let record), .skippedUnprocessed(let record), .requeued(let record), .storedUncommitted(let record):
      record
    case .abandoned: nil
    }
  }

  public var root: UInt64 {
    switch self {
    case .skipped(let record), .skippedUnprocessed(let record), .requeued(let record), .storedUncommitted(let record):
      record.root
    case .abandoned(let unit): unit.root
    }
  }
}
