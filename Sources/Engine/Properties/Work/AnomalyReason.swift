import Primitives
import ProgressGraph

/// The specific cause of an anomaly. It selects a report's wording, and never affects a verdict.
public enum AnomalyReason: String, CaseIterable, Codable, Sendable {
  // The reasons for DUP (a duplicated effect).
  case repeated
  /// Steps with different keys, or with a key and without, applied one effect.
  case differentKeys
  /// Several triggers or branches applied the effect for one value of the field that `once` counts by.
  case repeatedForValue
  /// The effect is a record in a channel.
  case sentTwice
  /// The effect is a call to an external without steps.
  case calledTwice

  // The reasons for LOST (lost work).
  /// The record was acknowledged, dropped, deleted or lost from its log before the work was done.
  case recordGone
  case outputLost
  case journalLost
  case timerLost
  case repliedEarly
  case notAwaited
  /// The receiver mistook the key for that of another root trigger.
  case keyShared
  /// The callee mistook the request for the run of another root trigger.
  case runShared
  case requestFailed
  case requestTimedOut
  /// A durable run ended with an error, or no other reason applies.
  case unfinished
  /// A node gave up before an effect that `eventually` names, and no caller was told.
  case abandoned
  /// The work stopped, or took the other branch of a row, before an effect that `eventually` names.
  case skipped

  // The reasons for STUCK (work that never finishes).
  case recordKept
  /// The work is done, but its record keeps being redelivered.
  case notAcknowledged
  /// A journal, the engine or a durable timer still holds the trigger.
  case triggerKept
  case waiting
  case endless
  /// A lock whose lease never ends was not released.
  case lockHeld

  // The reason for PARKED (a dead-lettered record).
  case deadLetter
  case suspended

  // The reasons for PARTIAL and SAGA (work left half done).
  case partlyDone
  /// An attempt did part of the work, and the next one skipped the rest.
  case restSkipped
  case groupSplit
  case runAborted

  // The reasons for OOO (effects out of order).
  case overwritten
  case storedOutOfOrder
  /// The record is dead-lettered, and a redrive would overwrite a newer effect.
  case parkedBehind

  // The reasons for ORPHAN (a caller saw a failure although effects exist, or a signal arrived unused).
  case callFailed
  case replyIgnored
  case signalUnused

  // The reasons for DIVERGE, STALE and OVERLOAD.
  case decidedTwice
  case bothExclusive
  case staleRead
  /// The row was written by another attempt between this one's read and its write.
  case staleWrite
  case overloaded

  /// The default reason for a code and subject. A predicate may supply a more specific one.
  init(_ code: AnomalyCode, about subject: AnomalySubject) {
    let isChannel = if case .channel = subject { true } else { false }
    let isNode = if case .node = subject { true } else { false }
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
  /// Assigns each loss its reason, from the checker's record of that work.
  func explainingLosses(_ losses: [Anomaly], failures: [CleanFailure]) -> [Anomaly] {
    guard !losses.isEmpty else { return [] }
    let failed = Dictionary(failures.map { ($0.root, $0.reason) }) { first, _ in first }
    return losses.map { $0.because(reason(ofLoss: $0, failure: failed[$0.root])) }
  }

  private func reason(ofLoss loss: Anomaly, failure: AnomalyReason?) -> AnomalyReason {
    if case .channel(let channel) = loss.subject {
      guard let handler = loss.handler, catalogue.isStream[graph[handler].node.index] else { return .recordGone }
      return graph[handler].channels.contains(channel) ? .recordGone : .outputLost
    }
    guard loss.reason == .unfinished else { return loss.reason }
    let (root, position) = (ledger.root(loss.root), loss.unit.flatMap(ledger.position))
    if position == root?.work {
      if let failure, graph.workflow.mustComplete { return failure }
      if root?.timer != nil, position.map({ ledger.works[$0].acceptedAt < 0 }) ?? true { return .timerLost }
    }
    guard let work = position.map({ ledger.works[$0] }) else { return .notAwaited }
    if work.acceptedAt >= 0 { return isUnfinishedRun(work) ? .journalLost : .unfinished }
    if work.hasAnswered { return .repliedEarly }
    guard let step = work.parentCall.map({ ledger.calls[$0].step }), case .call(let call) = graph[step].verb,
      !call.isAwaited
    else { return .unfinished }
    return .notAwaited
  }

  /// The distinct names of these effects.
  func names(ofEffects effects: [Int]) -> [NameID] { effects.map { ledger.effects[$0].identity.name }.withoutRepeats }
}
