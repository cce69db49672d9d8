package import MachineContract
package import Primitives

extension WorkObservation {
  /// The step that it is about; nil where it is about a unit or a trigger as a whole.
  package var step: StepID? {
    switch self {
    case .began(_, let step), .performed(_, let step), .ended(_, let step), .replayed(_, let step),
      .chose(_, let step, _, _), .strandFailed(_, let step, _), .retrying(_, let step, _), .waiting(_, let step),
      .timedOut(_, let step), .signalTaken(_, let step, _), .deduplicated(_, let step), .outdated(_, let step),
      .read(_, let step, _, _), .called(_, let step, _, _), .answered(_, let step, _), .callFailed(_, let step, _, _),
      .control(_, let step, _):
      step
    case .failed(_, let step, _): step
    case .effect(let effect): effect.step
    case .row(let event): event.step
    case .arrived, .accepted, .finished, .checkpointed, .rewound, .aborted, .attached, .compensating, .signalled,
      .replied, .replyIgnored, .stored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started,
      .due, .missed, .suspended, .checkpointStored, .outputAborted, .storedAgain, .passedOver, .client, .lock,
      .rowUpdated,
      .recovery, .secondStart:
      nil
    }
  }
}
