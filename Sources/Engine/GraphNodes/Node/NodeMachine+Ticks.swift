public import MachineContract
public import Primitives
import ProgressGraph

/// Timers as triggers.
///
/// A durable timer is the schedule's: it fires late where the node is down, and again after a crash or a failed
/// attempt, until the work is done or in a journal. A timer in memory fires once in each instance that is up.
extension NodeMachine {
  func take(_ tick: TimerFiring, into out: inout LabOutbox) {
    if tick.isDurable, dueTick(tick.root) == nil { commit(.tickDue(tick), into: &out) }
    out.observe(.due(tick))
    if deployment.hasRows { announce(root: tick.root, at: tick.handler, into: &out) }
    guard !tick.isDurable, deployment.rules >= .release5 else { return admit(tick, attempt: 1, into: &out) }
    fireInMemory(tick, into: &out)
    tellPeers(.timerFired(tick), into: &out)
  }

  /// Fires once for each instance on this machine. The instances of a durable node start one run between them.
  func fireInMemory(_ tick: TimerFiring, into out: inout LabOutbox) {
    let isLast = instance == machineCount - 1 && node.work != .durable
    for _ in 0..<(isLast ? node.instances - instance : 1) { admit(tick, attempt: 1, into: &out) }
  }

  /// Fires everything again that was due and is not done.
  func refireTicks(into out: inout LabOutbox) {
    for tick in database.dueTicks {
      if machineCount == 1 {
        refireTick(root: tick.root, into: &out)
      } else {
        out.send(.instant(.overdue(root: tick.root)), to: deployment.machine(of: id))
      }
    }
  }

  func refireTick(root: UInt64, into out: inout LabOutbox) {
    guard let tick = dueTick(root), !has(trigger: root) else { return }
    admit(tick, attempt: 2, into: &out)
  }

  private func admit(_ tick: TimerFiring, attempt: Int, into out: inout LabOutbox) {
    admit(arrival(root: tick.root, handler: tick.handler, attempt: attempt), into: &out)
  }

  func dueTick(_ root: UInt64) -> TimerFiring? { database.dueTicks.first { $0.root == root } }

  /// The work of a durable timer is done, or a journal has it.
  func closeTick(root: UInt64, into out: inout LabOutbox) {
    guard dueTick(root) != nil else { return }
    commit(.tickDone(root: root), into: &out)
  }

  /// An attempt at a durable timer's work failed: it comes again, as late as an unacknowledged message does.
  func putOffTick(root: UInt64, into out: inout LabOutbox) {
    guard dueTick(root) != nil else { return }
    out.arm(.tick(root: root), after: .exactly(.seconds(30)))
  }

  /// True for a step of this node: run files come from anywhere.
  public func has(_ step: StepID) -> Bool {
    graph.steps.indices.contains(step.index) && graph[graph[step].handler].node == id
  }

  /// True for a tick that this node's file has: run files come from anywhere.
  public func has(_ tick: TimerFiring) -> Bool {
    tick.node == id && node.handlers.contains(tick.handler)
      && graph[tick.handler].triggers.contains { trigger in
        switch trigger {
        case .every: tick.isDurable
        case .cron: !tick.isDurable
        case .rpc, .channel, .start, .boot, .scan: false
        }
      }
  }
}
