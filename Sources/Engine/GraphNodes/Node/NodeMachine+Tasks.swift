import MachineContract
import Primitives
import ProgressGraph

/// Background tasks: work that a handler starts in its own process, and does not wait for.
extension NodeMachine {
  /// Until the first step of a task. Its handler can answer first, so that a crash then finds accepted work undone.
  private static let schedulingDelay = SimDuration.milliseconds(1)

  /// The task takes no slot and no lock, so it passes no admission.
  func startTask(_ request: Request, into out: inout LabOutbox) {
    let work = WorkUnit(of: request, at: id)
    var task = Unit(
      serial: takeSerial(), trigger: Arrival(work: work, identity: request.id, isCompensation: request.isCompensation))
    task.takesNoSlot = true
    out.observe(.arrived(work, attempt: 1))
    out.arm(.unit(task.serial), after: .exactly(Self.schedulingDelay))
    if let limit = node.maxRuntime { out.arm(.runtime(task.serial), after: .exactly(limit)) }
    _ = units.insert(task)
  }
}

extension WorkUnit {
  init(of request: Request, at node: NodeID) {
    self.init(
      node: node, handler: request.handler, root: request.root, path: request.path, trigger: request.id,
      strand: request.strand, items: request.items)
  }
}
