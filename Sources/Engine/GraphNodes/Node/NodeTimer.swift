public import Primitives

/// The timers that a service, function or stream job sets while it works.
public enum NodeTimer: Hashable, Sendable {
  /// Fires when the unit of work with this serial number finishes its current phase, such as a delay or backoff.
  case unit(UInt32)
  /// Fires when the call made by the unit of work with this serial number times out.
  case timeout(UInt32)
  /// Fires when the unit of work with this serial number should resend an unconfirmed message.
  case resend(UInt32)
  /// Fires when the unit of work with this serial number exceeds `max_runtime`.
  case runtime(UInt32)
  /// Fires when a durable workflow's `wait` step ends. The workflow engine keeps this timer across crashes.
  case alarm(run: UInt64, strand: UInt64, StepID)
  /// Fires when a step attempt times out, or when the backoff after it ends. The workflow engine keeps this timer.
  case deadline(run: UInt64, execution: UInt64)
  /// Fires when the `within` of a block or a call is over. A durable workflow's engine keeps it across crashes.
  case within(run: UInt64, execution: UInt64)
  /// Fires when a step attempt under `attempts: server` finishes its work, even if the attempt has timed out.
  case attempt(UInt32)
  /// Fires to retry the work that a durable periodic timer (`every`) started and that failed.
  case tick(root: UInt64)
  /// Fires when an idempotency key's `dedup_window` is over, so that the node forgets the key.
  case memory(DedupKey)
  /// Fires to resend the oldest message in the node's transactional outbox, which the broker has not confirmed.
  case relay
  /// Fires to send a message of the producer's buffer, for the first time or again.
  case flush(message: UInt64)
  /// Fires when the producer gives up on a message in its buffer.
  case sendTimeout(message: UInt64)
  /// A stream job's checkpoint is due.
  case checkpoint
  /// A stream job restarts.
  case restartJob
  /// Fires to retry a stream job's subscription to its input channels, if not all of them have confirmed it.
  case subscription
  /// Fires when the node should commit its consumer offsets for this channel.
  case commit(ChannelID)
  /// Fires when a stream job should commit the output records that belong to its checkpoint.
  case commitOutput
  /// Fires when a stream job's output commit reaches the broker, which may have aborted the transaction by then.
  case outputCommitted
  /// Fires when a stream job's uncommitted output reaches its `transaction_timeout`.
  case transactionTimeout
  /// Fires when an instance should pick up work left over from its own outage, or from another instance's crash.
  case catchUp(afterCrash: Bool)
  /// The queued request with this id has waited for `max_wait`.
  case maxWait(ticket: UInt32)
  /// Refills the token bucket of the node's `rate`.
  case refill
  /// A call's circuit breaker goes from open to half-open.
  case breaker(StepID)
  /// Fires when the lease expires on the database lock that this holder owns.
  case lockLease(holder: UInt64)
  /// Fires after a pause, so that the instance notices database locks that were taken or released meanwhile.
  case reviewLocks
  /// Fires when a declared row expires, or reaches the next age that the design tests.
  case rowAge(key: UInt64)
  /// The database's own: fires when a stream job's record is as old as the `expires` of this row.
  case recordAge(number: UInt64, row: Int)
  /// Fires when a stream job with windows has waited long enough for an older record.
  case idleInput
  case log
}

extension NodeTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .unit(let serial): fingerprinter.feed(1 << 32 | UInt64(serial))
    case .timeout(let serial): fingerprinter.feed(2 << 32 | UInt64(serial))
    case .resend(let serial): fingerprinter.feed(3 << 32 | UInt64(serial))
    case .runtime(let serial): fingerprinter.feed(4 << 32 | UInt64(serial))
    case .alarm(let run, let strand, let step):
      fingerprinter.feed(9 << 32 | UInt64(step.raw))
      fingerprinter.feed(run)
      fingerprinter.feed(strand)
    case .deadline(_, let execution):
      fingerprinter.feed(40 << 32 as UInt64)
      fingerprinter.feed(execution)
    case .within(_, let execution): fingerprinter.feed(45 << 32 ^ execution)
    case .attempt(let ticket): fingerprinter.feed(41 << 32 | UInt64(ticket))
    case .tick(let root):
      fingerprinter.feed(10 << 32 as UInt64)
      fingerprinter.feed(root)
    case .memory(let key):
      fingerprinter.feed(12 << 32 as UInt64)
      fingerprinter.feed(key)
    case .maxWait(let ticket): fingerprinter.feed(19 << 32 | UInt64(ticket))
    case .refill: fingerprinter.feed(20 << 32 as UInt64)
    case .breaker(let step): fingerprinter.feed(21 << 32 | UInt64(step.raw))
    case .lockLease(let holder): fingerprinter.feed(42 << 32 ^ holder)
    case .reviewLocks: fingerprinter.feed(43 << 32 as UInt64)
    case .rowAge(let key): fingerprinter.feed(44 << 32 ^ key)
    case .recordAge(let number, let row): fingerprinter.feed(numbers: 46, then: number << 8 | UInt64(row))
    case .idleInput: fingerprinter.feed(47 << 32 as UInt64)
    case .flush(let message): fingerprinter.feed(48 << 32 ^ message)
    case .sendTimeout(let message): fingerprinter.feed(49 << 32 ^ message)
    case .relay: fingerprinter.feed(5 << 32 as UInt64)
    case .log: fingerprinter.feed(6 << 32 as UInt64)
    case .checkpoint: fingerprinter.feed(7 << 32 as UInt64)
    case .restartJob: fingerprinter.feed(8 << 32 as UInt64)
    case .commit(let channel): fingerprinter.feed(13 << 32 | UInt64(channel.raw))
    case .commitOutput: fingerprinter.feed(14 << 32 as UInt64)
    case .outputCommitted: fingerprinter.feed(18 << 32 as UInt64)
    case .transactionTimeout: fingerprinter.feed(15 << 32 as UInt64)
    case .catchUp(let afterCrash): fingerprinter.feed((afterCrash ? 17 : 16) << 32 as UInt64)
    case .subscription: fingerprinter.feed(11 << 32 as UInt64)
    }
  }
}
