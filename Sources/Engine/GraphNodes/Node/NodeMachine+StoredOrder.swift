import MachineContract
import Primitives
import ProgressGraph

/// Decides between a signal and a timer by the order in which an engine's server has stored them.
///
/// A worker that returns from an outage finds both at once.
extension NodeMachine {
  /// Gives a signal its place among the timers that have fired.
  func noteOrder(of signal: Signal, from sender: SignalBox.Sender) {
    guard !server.order.isEmpty else { return }
    if case .unit(let serial) = sender, let unit = units.handle(of: serial),
      server.delayedInputs.contains(units[unit].identity)
    {
      server.order.insert(signal.id, atPositionOf: units[unit].identity)
    } else {
      server.order.append(signal.id)
    }
  }

  /// Stores the firing of a wait's timer. Returns true if the worker is away, or has to finish an earlier input first.
  func holds(_ alarm: NodeTimer) -> Bool {
    let firing = alarm.fingerprint
    server.order.append(firing)
    let isBehindInput = server.delayedInputs.contains { server.order.has($0, before: firing) }
    guard server.worker == .stopped || isBehindInput else { return false }
    server.heldAlarms.append(alarm)
    return true
  }

  /// Stores the end of a `within`. Returns true if the worker is away.
  func holds(deadline: NodeTimer) -> Bool {
    guard server.worker == .stopped else { return false }
    server.order.append(deadline.fingerprint)
    server.heldAlarms.append(deadline)
    return true
  }

  /// True if a replay is at a wait whose end the server had stored before the deadline of this block around it.
  func hasEndedInTime(_ wait: StepID, _ unit: UnitHandle, before deadline: NodeTimer) -> Bool {
    guard server.order.contains(deadline.fingerprint) else { return false }
    let timer = alarm(units[unit].identity, units[unit].path, wait)
    return server.order.has(timer.fingerprint, before: deadline.fingerprint)
      || signals.unread.contains {
        $0.completes(graph[wait].verb.awaitedSignals, for: units[unit].work.lineage, in: deployment)
          && isInTime($0, for: unit)
      }
  }

  /// True if a block only records such a wait, after a pause. A step after that finds that the deadline has passed.
  func isRecordingTimelyWait(_ block: StepID, _ owner: UnitHandle) -> Bool {
    guard graph[block].verb.isBlock, server.order.contains(withinTimer(of: block, owner).fingerprint) else {
      return false
    }
    let working = strands(of: owner, below: bodyPath(of: block, owner)).filter { units[$0].phase != .joining }
    return !working.isEmpty
      && working.allSatisfy {
        currentWait(of: $0) != nil && [.performed, .journaling(.step)].contains(units[$0].phase)
      }
  }

  /// False if the server got the signal after the wait's timer had fired, or that of a block around it.
  func isInTime(_ signal: Signal, for unit: UnitHandle) -> Bool {
    guard !server.order.isEmpty else { return true }
    return sequence(first: unit, next: parent(of:)).allSatisfy { runner in
      guard let step = currentStep(of: runner) else { return true }
      let timer = runner == unit ? alarm(units[unit].identity, units[unit].path, step) : withinTimer(of: step, runner)
      return !server.order.has(timer.fingerprint, before: signal.id)
    }
  }

  func releaseAlarms(into out: inout LabOutbox) {
    for alarm in exchange(&server.heldAlarms, with: []) where server.order.contains(alarm.fingerprint) {
      out.armDurably(alarm, after: .immediately)
    }
  }

  /// A handler that completes a wait needs the worker, but its signal counts from when the server had its start.
  func noteDelay(of start: Arrival) {
    let handler = start.work.handler
    guard deployment.waits.completesOwnWait(handler), !server.delayedInputs.contains(start.identity) else { return }
    // One that waits itself is late for a reason of its own, and could wait for the timer that it holds back.
    guard !graph.stepIDs.contains(where: { deployment[$0].isWait && graph[$0].handler == handler }) else { return }
    server.delayedInputs.append(start.identity)
    server.order.append(start.identity)
  }

  func endDelay(of run: UInt64, into out: inout LabOutbox) {
    guard let position = server.delayedInputs.firstIndex(of: run) else { return }
    server.delayedInputs.remove(at: position)
    releaseAlarms(into: &out)
  }
}
