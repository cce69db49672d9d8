import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// An event of a run, such as the start of a step, that every Headway version can identify from the graph file.
///
/// Saved sessions and runs store the event names that `words` returns, so that wording must never change.
struct Landmark: Hashable, Sendable {
  private enum Kind: String {
    case begins, before, during, after, finishes, fails, stores, delivers, releases, crashes, restarts
  }

  private let machine: MachineID
  private let kind: Kind
  private var step: StepID?
  private var consumer: NodeID?
  /// Which trigger of the load, or which firing of a timer, the event belongs to.
  private var trigger: Int?

  init?(_ event: Event<LabMachine>) {
    if case .crashed(let machine, _, _) = event {
      self.init(machine, .crashes)
    } else if case .restarted(let machine) = event {
      self.init(machine, .restarts)
    } else if case .observed(let machine, .work(let observation)) = event {
      self.init(observation, at: machine)
    } else {
      return nil
    }
  }

  private init?(_ observation: WorkObservation, at machine: MachineID) {
    switch observation {
    case .arrived(let unit, _): self.init(machine, .begins, unit.root)
    case .began(let unit, let step): self.init(machine, .before, unit.root, step: step)
    case .performed(let unit, let step): self.init(machine, .during, unit.root, step: step)
    case .ended(let unit, let step): self.init(machine, .after, unit.root, step: step)
    case .finished(let unit): self.init(machine, .finishes, unit.root)
    case .failed(let unit, _, _): self.init(machine, .fails, unit.root)
    case .stored(let record): self.init(machine, .stores, record.root)
    case .delivered(let record, _): self.init(machine, .delivers, record.root, consumer: record.consumer)
    case .acknowledged(let record): self.init(machine, .releases, record.root, consumer: record.consumer)
    case .accepted, .attached, .replayed, .chose, .checkpointed, .rewound, .strandFailed, .aborted, .retrying,
      .compensating, .waiting, .timedOut, .signalled, .signalTaken, .effect, .deduplicated, .outdated, .read, .called,
      .answered, .callFailed, .replied, .replyIgnored, .leaseExpired, .parked, .dropped, .expired, .started, .due,
      .missed, .suspended, .checkpointStored, .outputAborted, .storedAgain, .passedOver, .row, .rowUpdated, .lock,
      .recovery, .control, .secondStart, .client:
      return nil
    }
  }

  private init(_ machine: MachineID, _ kind: Kind, _ root: UInt64? = nil, step: StepID? = nil, consumer: NodeID? = nil)
  {
    (self.machine, self.kind, self.step, self.consumer) = (machine, kind, step, consumer)
    trigger = root.map { RootNumber($0).ordinal }
  }

  /// The event's name in saved files, such as `pay after pay/charge for 1` or `orders/broker delivers mailer for 2`.
  func words(in deployment: Deployment) -> String {
    let graph = deployment.graph
    var words = [deployment.name(of: machine), kind.rawValue]
    if let step { words.append(FaultText(graph: graph).path(of: step)) }
    if let consumer { words.append(graph[consumer].name) }
    if let trigger { words.append("for \(trigger)") }
    return words.joined(separator: " ")
  }
}
