import MachineContract
public import Primitives
import ProgressGraph

/// What an operator does to a node in a recovery.
extension NodeMachine {
  /// True while poison, or the node's share of failures, can make an attempt fail.
  public var needsFix: Bool { failsAtRandom || database.poisons.contains { !$0.isOver } }

  public var hasSuspendedRuns: Bool { units.contains { $0.phase == .suspended } }

  /// The serial numbers of the runs that wait for a person.
  public var suspendedRuns: [UInt32] { units.all.filter { $0.phase == .suspended }.map(\.serial) }

  /// This node, if the handler is one of its own and has steps: run files come from anywhere.
  public func owner(of handler: HandlerID) -> NodeID? {
    node.handlers.contains(handler) && !graph[handler].steps.isEmpty && !isStream ? id : nil
  }

  var failsAtRandom: Bool { @inline(__always) get { node.failureShare > 0 && !database.isFixed } }

  func perform(_ operation: RecoveryOperation, into out: inout LabOutbox) {
    switch operation {
    case .begin: out.observe(.recovery(.began))
    case .fix:
      guard needsFix else { return }
      commit(.fixed, into: &out)
      out.observe(.recovery(.fixed(id)))
    case .resume:
      for serial in suspendedRuns {
        if let unit = units.handle(of: serial) { resumeSuspended(unit, into: &out) }
      }
    case .resumeRun(let serial):
      if let unit = units.handle(of: serial), units[unit].phase == .suspended { resumeSuspended(unit, into: &out) }
    case .rerun(var work, let event):
      work.trigger = freshID()
      out.observe(.recovery(.rerun(work)))
      admit(Arrival(work: work, identity: work.trigger, event: event), into: &out)
    case .redrive, .redriveSingly, .redriveSome: preconditionFailure("\(node.name) is no broker")
    }
  }

  /// Begins the step again, with all its attempts.
  private func resumeSuspended(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let step = currentStep(of: unit), let top = top(of: unit) else { return }
    out.observe(.recovery(.resumed(units[unit].work, step)))
    let (path, isOutcomeUnknown) = (units[unit].path, units[unit].attempts.isOutcomeUnknown)
    units[top].replay.openWaits.removeAll { $0 == path }
    if units[unit].attempts.execution != 0 { closeAttempts(of: unit, into: &out) }
    beginStep(step, unit, into: &out)
    if isOutcomeUnknown { units[unit].attempts.isOutcomeUnknown = true }
  }
}
