import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results

/// Assigns each observation to its attempt.
extension AttemptRecorder {
  func owner(of observation: WorkObservation, on machine: MachineID) -> TraceEvent.Owner? {
    func owner(_ attempt: Int?, _ work: WorkUnit) -> TraceEvent.Owner? {
      attempt.map { TraceEvent.Owner(attempt: $0, branch: UInt32(truncatingIfNeeded: work.strand.fingerprint)) }
    }
    switch observation {
    case .arrived(let work, _), .accepted(let work), .finished(let work), .aborted(let work), .began(let work, _),
      .performed(let work, _), .ended(let work, _), .replayed(let work, _), .suspended(let work, _),
      .chose(let work, _, _, _), .checkpointed(let work, _), .compensating(let work), .retrying(let work, _, _),
      .failed(let work, _, _), .strandFailed(let work, _, _), .waiting(let work, _), .timedOut(let work, _),
      .signalTaken(let work, _, _), .read(let work, _, _, _), .deduplicated(let work, _), .outdated(let work, _),
      .replied(let work, _), .called(let work, _, _, _), .answered(let work, _, _), .callFailed(let work, _, _, _),
      .control(let work, _, _), .client(.abandoned(let work)):
      return owner(attempt(at: work, step: observation.step, on: machine), work)
    case .row(let access): return owner(attempt(at: access.unit, step: access.step, on: machine), access.unit)
    case .lock(let work, _): return owner(lockHolders[work] ?? nil, work)
    case .effect(let effect):
      guard let channel = graph[effect.step].verb.output, let record = effect.record else {
        return owner(attempt(at: effect.unit, step: effect.step, on: machine), effect.unit)
      }
      return owner(messages.sender(of: record, in: channel).flatMap { entries[$0].parent }, effect.unit)
    case .acknowledged(let trigger): return messages.lastAttempt(at: trigger).map { TraceEvent.Owner(attempt: $0) }
    case .attached, .checkpointStored, .outputAborted, .rewound, .signalled, .replyIgnored, .stored, .storedAgain,
      .delivered, .leaseExpired, .parked, .passedOver, .dropped, .expired, .started, .due, .missed, .rowUpdated,
      .recovery, .secondStart, .client:
      return nil
    }
  }

  mutating func noteStep(of observation: WorkObservation, in attempt: Int) {
    switch observation {
    case .began(_, let step), .retrying(_, let step, _), .called(_, let step, _, _): note(.began(step), in: attempt)
    case .performed(_, let step), .deduplicated(_, let step): note(.performed(step), in: attempt)
    case .effect(let effect): if graph[effect.step].verb.output != nil { note(.stored(effect.step), in: attempt) }
    case .ended(_, let step): note(.ended(step), in: attempt)
    case .callFailed(_, let step, _, _), .strandFailed(_, let step, _), .timedOut(_, let step):
      note(.failed(step), in: attempt)
    case .row(let access):
      if [.refused, .unserializable, .deadlocked].contains(access.outcome) { note(.failed(access.step), in: attempt) }
    case .control(_, let block, .blockFailed(let step, _)): note(.blockFailed(block, at: step), in: attempt)
    case .control(_, let step, .interrupted): note(.interrupted(step), in: attempt)
    case .failed(_, let step, let reason): note(.gaveUp(reason == .replaced ? nil : step), in: attempt)
    case .replayed(let work, let step):
      if graph[work.node].work != .durable {
        let earlier = (attemptsOfRoot[work.root] ?? []).suffix(Self.mostOverlapping).filter { $0 < attempt }
        steps.resume(attempt, at: step, passedByOneOf: earlier)
      }
      note(.performed(step), in: attempt)
      note(.ended(step), in: attempt)
    case .arrived, .accepted, .finished, .aborted, .suspended, .chose, .checkpointed, .compensating, .waiting,
      .signalTaken, .read, .outdated, .replied, .answered, .lock, .acknowledged, .attached, .checkpointStored,
      .outputAborted, .rewound, .signalled, .replyIgnored, .stored, .storedAgain, .delivered, .leaseExpired, .parked,
      .passedOver, .dropped, .expired, .started, .due, .missed, .rowUpdated, .recovery, .control, .secondStart,
      .client:
      break
    }
  }

  mutating func note(_ change: StepHistory.Change, in attempt: Int) {
    steps.add(change, to: entries[attempt].resumes ?? attempt, at: now.step)
  }
}
