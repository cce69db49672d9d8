import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties

/// Groups the points at which a fault can be injected in a run into equivalence classes: the same fault, at
/// interchangeable (symmetric) parts of the design, in work that the same kinds of step led to.
///
/// An event bus with 150 publishers and 150 readers has some 400,000 injection points and actions per run, but only
/// about a hundred classes. Members of a class still differ in timing, so each class has three representatives.
struct FaultClasses {
  private let symmetry: Symmetry
  /// A hash of the kinds of step that led to each piece of work, keyed by that work's id (`WorkUnit.path`).
  private var lineages: [UInt64: UInt64] = [:]

  /// - Parameter judge: a checker that has observed the whole run.
  init(_ symmetry: Symmetry, judge: WorkJudge) {
    self.symmetry = symmetry
    for cause in judge.causes where lineages[cause.path] == nil {
      var lineage = Fingerprinter()
      lineage.feed(lineages[cause.parent])
      lineage.feed(symmetry.first(like: cause.step))
      lineages[cause.path] = lineage.value
    }
  }

  /// The first, middle and last of each class of equivalent fault injection points, in their original order.
  func representatives(of sites: [FaultSite]) -> [FaultSite] {
    let classes = Dictionary(grouping: sites.indices) { key(of: sites[$0]) }
    return Set(classes.values.flatMap { [$0[0], $0[$0.count / 2], $0[$0.count - 1]] }).sorted().map { sites[$0] }
  }

  private struct Key: Hashable {
    let kind: FaultKind
    let point: FaultPoint
    let instance: Int?
    let message: MessageKind?
    let step: StepID?
    let lineage: UInt64?
    /// Which trigger of the load, or which firing of a timer, started the work that the fault hits.
    let trigger: Int?
  }

  private func key(of site: FaultSite) -> Key {
    let work = site.occasion?.work
    // Ignore the start time of an outage that begins at a message: the message identifies such an outage.
    let point = site.message == nil ? first(like: site.offer.fault.point) : .at(.start)
    return Key(
      kind: first(like: site.offer.fault.kind), point: point,
      instance: site.offer.fault.instance, message: site.message,
      step: site.occasion?.step.map(symmetry.first), lineage: work.flatMap { lineages[$0.path] },
      trigger: work.map { RootNumber($0.root).ordinal })
  }

  // MARK: Mapping a fault to the first of its symmetric parts

  private func first(like kind: FaultKind) -> FaultKind {
    kind.mapped(node: symmetry.first, channel: symmetry.first, step: symmetry.first)
  }

  private func first(like point: FaultPoint) -> FaultPoint {
    switch point {
    case .at: point
    case .before(let site): .before(first(like: site))
    case .during(let site): .during(first(like: site))
    case .after(let site): .after(first(like: site))
    }
  }

  private func first(like site: FaultPoint.Site) -> FaultPoint.Site {
    switch site {
    case .checkpoint(let node): .checkpoint(symmetry.first(like: node))
    case .work(let node): .work(symmetry.first(like: node))
    case .step(let step): .step(symmetry.first(like: step))
    }
  }
}

extension WorkObservation {
  /// The ids of the work that this observation concerns. For a channel record, the work that the record triggers.
  var work: (root: UInt64, path: UInt64)? {
    switch self {
    case .arrived(let unit, _), .accepted(let unit), .began(let unit, _), .performed(let unit, _), .ended(let unit, _),
      .replayed(let unit, _), .chose(let unit, _, _, _), .finished(let unit), .checkpointed(let unit, _),
      .failed(let unit, _, _), .strandFailed(let unit, _, _), .aborted(let unit), .retrying(let unit, _, _),
      .attached(let unit), .compensating(let unit), .waiting(let unit, _), .timedOut(let unit, _),
      .signalTaken(let unit, _, _), .deduplicated(let unit, _), .outdated(let unit, _), .read(let unit, _, _, _),
      .called(let unit, _, _, _), .answered(let unit, _, _), .callFailed(let unit, _, _, _), .replied(let unit, _):
      (unit.root, unit.path)
    case .row(let event): (event.unit.root, event.unit.path)
    case .lock(let unit, _), .control(let unit, _, _), .secondStart(let unit, _): (unit.root, unit.path)
    case .effect(let effect): (effect.unit.root, effect.unit.path)
    case .stored(let record), .delivered(let record, _), .leaseExpired(let record), .acknowledged(let record),
      .parked(let record), .dropped(let record), .expired(let record):
      (record.root, record.path)
    case .rewound, .signalled, .replyIgnored, .started, .due, .missed, .suspended, .checkpointStored, .outputAborted,
      .storedAgain, .passedOver, .client, .rowUpdated, .recovery:
      nil
    }
  }
}
