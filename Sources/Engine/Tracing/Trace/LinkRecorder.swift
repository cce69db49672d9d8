import ClusterModel
import CouplingAnalysis
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results

/// Gives each event of a trace its `Links`.
struct LinkRecorder: Sendable {
  /// By machine: the work that has arrived and not ended, once for each attempt. For lookup only.
  private var open: [MachineID: [UInt64]] = [:]

  /// Has to see every event, traced or not.
  mutating func links(of event: Event<LabMachine>, in graph: Graph) -> TraceEvent.Links {
    var links = TraceEvent.Links()
    if case .crashed(let machine, _, _) = event { links.interrupted = open.removeValue(forKey: machine) ?? [] }
    guard case .observed(let machine, .work(let observation)) = event else { return links }
    (links.work, links.message) = observation.ids
    if let step = observation.step, case .call(let call) = graph[step].verb {
      (links.callee, links.isLocal) = (graph[call.target].name, call.isLocal)
      if case .called = observation { links.isEarly = !call.isAwaited && !call.isReliable }
    }
    if case .acknowledged(let record) = observation, let consumer = record.consumer {
      links.isEarly = graph[consumer].acknowledgement.isEarly
    }
    if case .row(let access) = observation, access.outcome == .refused {
      links.isAlreadySet = graph[access.step].row?.change == .set(RowState(raw: access.state))
    }
    guard let work = links.work else { return links }
    if case .arrived = observation { open[machine, default: []].append(work) }
    if observation.endsAttempt, let position = open[machine]?.firstIndex(of: work) {
      open[machine]?.remove(at: position)
    }
    return links
  }
}

extension WorkObservation {
  fileprivate var endsAttempt: Bool {
    if case .finished = self { return true }
    return if case .failed = self { true } else { false }
  }

  fileprivate var ids: (work: UInt64?, message: UInt64?) {
    switch self {
    case .arrived(let unit, _), .accepted(let unit), .attached(let unit), .secondStart(let unit, _):
      (unit.workID, unit.trigger)
    case .called(let unit, _, let request, _), .answered(let unit, _, let request),
      .callFailed(let unit, _, let request, _):
      (unit.workID, request)
    case .began(let unit, _), .performed(let unit, _), .ended(let unit, _), .replayed(let unit, _),
      .chose(let unit, _, _, _), .finished(let unit), .checkpointed(let unit, _), .failed(let unit, _, _),
      .strandFailed(let unit, _, _), .aborted(let unit), .retrying(let unit, _, _), .compensating(let unit),
      .waiting(let unit, _), .timedOut(let unit, _), .signalTaken(let unit, _, _), .deduplicated(let unit, _),
      .outdated(let unit, _), .read(let unit, _, _, _), .replied(let unit, _), .lock(let unit, _),
      .suspended(let unit, _), .control(let unit, _, _), .recovery(.resumed(let unit, _)), .recovery(.rerun(let unit)),
      .client(.abandoned(let unit)):
      (unit.workID, nil)
    case .row(let access): (access.unit.workID, nil)
    case .effect(let effect): (effect.unit.workID, effect.record)
    case .stored(let record), .storedAgain(let record), .delivered(let record, _), .leaseExpired(let record),
      .acknowledged(let record), .parked(let record), .dropped(let record), .expired(let record),
      .passedOver(let record), .recovery(.redriven(let record)), .client(.skipped(let record)),
      .client(.skippedUnprocessed(let record)), .client(.requeued(let record)), .client(.storedUncommitted(let record)):
      (record.consumer.map { TraceEvent.Links.work(root: record.root, path: record.path, at: $0) }, record.message)
    case .rewound, .signalled, .replyIgnored, .started, .due, .missed, .checkpointStored, .outputAborted, .rowUpdated,
      .recovery(.began), .recovery(.fixed):
      (nil, nil)
    }
  }
}
