public import Primitives

/// A node's timers.
public enum NodeTimer: Hashable, Sendable {
  /// The current phase of this unit of work ends.
  case unit(UInt32)
  /// The call of this unit of work times out.
  case timeout(UInt32)
  /// This unit of work resends an unconfirmed message.
  case resend(UInt32)
  /// This unit of work has exceeded `max_runtime`.
  case runtime(UInt32)
  /// The end of a durable run's wait. The engine keeps this timer.
  case alarm(run: UInt64, strand: UInt64, StepID)
  /// The end of an attempt's timeout, or of the backoff after it. The engine's server keeps this timer.
  case deadline(run: UInt64, execution: UInt64)
  /// An attempt that the engine's server times finishes its work. It may have timed out meanwhile.
  case attempt(UInt32)
  /// Retries a durable timer whose work failed.
  case tick(root: UInt64)
  /// A key's `dedup_window` is over.
  case memory(DedupKey)
  /// Resends the unconfirmed head of the outbox.
  case relay
  /// A stream job's checkpoint is due.
  case checkpoint
  /// A stream job restarts.
  case restartJob
  /// Retries a stream job's subscription, because not every channel has confirmed its session.
  case subscription
  /// A reader commits its offsets.
  case commit(ChannelID)
  /// A stream job commits the output of its checkpoint.
  case commitOutput
  /// The output commit reaches the broker, unless the transaction has ended there meanwhile.
  case outputCommitted
  /// The uncommitted output has reached its `transaction_timeout`.
  case transactionTimeout
  /// The instance picks up work left over from its own outage, or from another instance's crash.
  case catchUp(afterCrash: Bool)
  /// The queued request with this id has waited for `max_wait`.
  case maxWait(ticket: UInt32)
  /// Refills the token bucket of the node's `rate`.
  case refill
  /// A call's circuit breaker goes from open to half-open.
  case breaker(StepID)
  /// The lease of the stored lock with this holder ends.
  case lockLease(holder: UInt64)
  /// The instance reacts to locks that were taken or released while it was paused.
  case reviewLocks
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
