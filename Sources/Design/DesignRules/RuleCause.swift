/// What has to happen in a run for a rule's mistake to produce its anomalies.
public enum RuleCause: Sendable {
  /// Work fails or is interrupted, and nothing finishes it.
  case failure
  /// A handler is interrupted between two of its own effects.
  case splitWork
  /// The work of one trigger runs again.
  case repetition
  /// It runs again after its receiver has forgotten the key.
  case forgottenKey
  /// Two attempts overlap on one row.
  case race
  /// Work outlasts a lease.
  case slowWork
  /// A log loses an entry that it has acknowledged.
  case logLoss
  /// A record returns because another one of its batch failed.
  case batchFailure
  /// Two triggers have the same idempotency key.
  case sharedKey
  /// One trigger overtakes another.
  case reordering
  /// A table is behind its source.
  case lag
}
