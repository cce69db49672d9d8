import Primitives
package import ProgressGraph

/// The specific cause of an anomaly. It selects a report's wording, and never affects a verdict.
public enum AnomalyReason: String, CaseIterable, Codable, Sendable {
  // An effect was applied more than once. This case and the next four are reasons for a DUP anomaly.
  case repeated
  /// The same effect was applied by steps with different idempotency keys, or by one with a key and one without.
  case differentKeys
  /// An effect expected `once` per value of a field was applied by several triggers or branches for the same value.
  case repeatedForValue
  /// The duplicated effect is a record that was sent to a channel more than once.
  case sentTwice
  /// The duplicated effect is a call to an external service whose steps the design does not describe.
  case calledTwice

  // The reasons for LOST (lost work).
  /// The record was acknowledged, dropped, deleted or lost from its log before the work was done.
  case recordGone
  /// The reader's `on_error` acknowledged the record after it, or an earlier one of its poll, had failed.
  case recordSkipped
  case outputLost
  /// A message with `await: false` never reached its channel.
  case unconfirmed
  case journalLost
  case timerLost
  case repliedEarly
  case notAwaited
  /// The work was lost because its receiver deduplicated it against the idempotency key of another trigger.
  case keyShared
  /// The work was lost because the callee treated the request as a repeat of another trigger's durable workflow.
  case runShared
  case requestFailed
  case requestTimedOut
  /// The work was lost because a durable workflow ended with an error, or for no more specific reason.
  case unfinished
  /// A node gave up before applying an effect that `eventually` requires, and no caller was told.
  case abandoned
  /// The work took a path without an effect that `eventually` requires.
  case skipped
  /// The work is over without an effect that was on its path, as after a retry that found its own claim.
  case omitted
  /// The work would have had the effect if a row had not expired.
  case rowExpired
  /// The same for a row in memory, which a crash has reset or another instance holds.
  case rowNotInMemory
  /// A call or a branch failed before an effect that `eventually` requires, and the work finished without an error.
  case swallowed
  /// Accepted work is not done after an outage that `rides_out` covers. Its result decides the code.
  case notRiddenOut

  // A channel still holds an unprocessed record. This case and the next nine are reasons for a STUCK anomaly.
  case recordKept
  /// The work is done, but its record keeps being redelivered.
  case notAcknowledged
  /// The work never finished, and a journal, the workflow engine or a durable timer still holds its trigger.
  case triggerKept
  /// The run was open when its node crashed, and `on_restart` abandons it.
  case notResumed
  case waiting
  case endless
  /// A `serial` lock whose lease never expires was not released.
  case lockHeld
  /// A declared row remains in a state that `ends` does not list.
  case rowStuck
  /// Its sweeps take it through such a state forever.
  case rowCycles
  /// The recovery redrove or resumed the work, and it is parked again.
  case parkedAgain

  // A counter left its range. This case and the next four are reasons for STATE.
  case outOfRange
  /// The `then` of an implication does not hold.
  case consequenceMissing
  /// The `not` of an implication holds.
  case contradiction
  /// The `then` of an implication with `always` did not hold at some moment.
  case preconditionMissing
  /// An effect under `never` was applied.
  case forbiddenEffect

  // A record was moved to a dead-letter queue. This case and the next are reasons for a PARKED anomaly.
  case deadLetter
  case suspended

  // A handler applied only some of its effects. This case and the next three are reasons for PARTIAL or SAGA.
  case partlyDone
  /// One attempt did part of a handler's work, and the retry skipped the rest.
  case restSkipped
  case groupSplit
  case runAborted

  // An older effect overwrote a newer one. This case and the next two are reasons for OOO (out of order).
  case overwritten
  case storedOutOfOrder
  /// The record is dead-lettered, and a redrive would overwrite a newer effect.
  case parkedBehind

  // A caller saw a failure although the callee's effects exist. This case and the next two are reasons for ORPHAN.
  case callFailed
  case replyIgnored
  case signalUnused

  // One decision was made twice, with different results. From here on: reasons for DIVERGE, STALE and OVERLOAD.
  case decidedTwice
  case bothExclusive
  case staleRead
  /// An attempt read a row and then wrote it, but another attempt had written the row in between.
  case staleWrite
  case overloaded

  /// The default reason for an anomaly with this code and subject. The check that finds it may set a more exact one.
  init(_ code: AnomalyCode, about subject: AnomalySubject) {
    let isChannel = if case .channel = subject { true } else { false }
    let isNode = if case .node = subject { true } else { false }
    self.init(code, isChannel: isChannel, isNode: isNode)
  }

  package init(_ code: AnomalyCode, isChannel: Bool, isNode: Bool) {
    self =
      switch code {
      case .dup: .repeated
      case .lost: isChannel ? .recordGone : .unfinished
      case .stuck: isChannel ? .recordKept : .triggerKept
      case .parked: isChannel ? .deadLetter : .suspended
      case .partial: .partlyDone
      case .saga: isNode ? .runAborted : .groupSplit
      case .ooo: .overwritten
      case .orphan: .callFailed
      case .diverge: isNode ? .decidedTwice : .bothExclusive
      case .stale: .staleRead
      case .state: .contradiction
      case .overload: .overloaded
      }
  }
}

extension Anomaly {
  func because(_ reason: AnomalyReason) -> Anomaly {
    var anomaly = self
    anomaly.reason = reason
    return anomaly
  }
}

extension Evidence {
  /// The distinct names of these effects.
  func names(ofEffects effects: [Int]) -> [NameID] { effects.map { ledger.effects[$0].identity.name }.withoutRepeats }
}
