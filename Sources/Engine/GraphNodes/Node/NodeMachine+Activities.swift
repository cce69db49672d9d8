import MachineContract
import Primitives
import ProgressGraph

/// What the attempts at a durable node's activity keep of earlier ones: tasks, and the ends of waits for signals.
extension NodeMachine {
  // MARK: Tasks

  func keepTask(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    store(units[unit].next, as: .taskDone, of: execution(of: step, unit), into: &out)
  }

  /// Returns false if no earlier attempt has finished the task.
  func skipsTask(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let next = stored(.taskDone, of: execution(of: step, unit)) else { return false }
    out.observe(.replayed(units[unit].work, step))
    units[unit].next = next
    endStep(unit, into: &out)
    return true
  }

  // MARK: Waits

  /// The journal has no step of an activity, and yet a durable run asks for no signal twice.
  func keepsOutcome(ofWait step: StepID) -> Bool {
    node.work == .durable && deployment[step].isInActivity && !graph[step].verb.awaitedSignals.isEmpty
  }

  /// Returns false if no earlier attempt has come to the end of this wait.
  func skipsWait(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard keepsOutcome(ofWait: step), let outcome = stored(.waitOutcome, of: question(at: step, unit)) else {
      return false
    }
    let (work, signals) = (units[unit].work, graph[step].verb.awaitedSignals.sorted())
    out.observe(.replayed(work, step))
    if outcome < signals.count {
      if deployment[step].hasArms { branch(on: signals[outcome], at: step, unit, into: &out) }
    } else if let target = self[programOf: unit].timeoutTarget(of: step) {
      out.observe(.timedOut(work, step))
      units[unit].next = target
    }
    units[attemptOwner(of: unit)].replay.recordedSteps += 1
    endStep(unit, into: &out)
    return true
  }

  /// What an outcome is kept under. LangGraph hands its answers out by position, so a wait can get that of another.
  private func question(at step: StepID, _ unit: UnitHandle) -> UInt64 {
    guard restartingActivity(around: step) != nil, case .wait(let wait) = graph[step].verb else {
      return execution(of: step, unit)
    }
    let attempt = attemptOwner(of: unit)
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[attempt].identity)
    fingerprinter.feed(units[attempt].path)
    fingerprinter.feed(units[attempt].replay.recordedSteps)
    for name in wait.signals.sorted() { fingerprinter.feed(name) }
    fingerprinter.feed(wait.timeout != nil)
    return fingerprinter.value
  }

  private func restartingActivity(around step: StepID) -> StepID? {
    guard let activity = graph.activity(around: step), case .block(let block) = graph[activity].verb else { return nil }
    return block.restartsAfterWait ? activity : nil
  }

  /// Keeps the outcome of a wait, and completes it. With `resume: checkpoint`, its activity runs again.
  ///
  /// - Parameter signal: nil after the timeout.
  func keepOutcome(_ signal: NameID?, ofWait step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let signals = graph[step].verb.awaitedSignals.sorted()
    let outcome = signal.flatMap(signals.firstIndex(of:)) ?? signals.count
    store(outcome, as: .waitOutcome, of: question(at: step, unit), into: &out)
    guard let activity = restartingActivity(around: step), let owner = unitRunning(activity, around: unit)
    else { return completeStep(unit, into: &out) }
    out.observe(.performed(units[unit].work, step))
    out.observe(.ended(units[unit].work, step))
    closeWait(unit, step, into: &out)
    let others = strands(of: owner, below: bodyPath(of: activity, owner)).filter { $0 != unit }
    cancel([unit], isAnnounced: false, into: &out)
    cancel(others, isAnnounced: true, into: &out)
    out.observe(.control(units[owner].work, activity, .restarted))
    runBody(of: activity, owner, into: &out)
  }

  /// An answer that fails the attempt would fail every later one too, so the next attempt waits again. LangGraph
  /// keeps even that.
  func forgetWaits(around failure: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard restartingActivity(around: failure) == nil else { return }
    var runner = unit
    for block in graph.blocks(around: failure) {
      if block.kind == .body, graph[block.owner].verb.isActivity { return }
      if let owner = parent(of: runner), currentStep(of: owner) == block.owner { runner = owner }
      guard keepsOutcome(ofWait: block.owner) else { continue }
      store(nil, as: .waitOutcome, of: execution(of: block.owner, runner), into: &out)
    }
  }

  private func unitRunning(_ block: StepID, around unit: UnitHandle) -> UnitHandle? {
    sequence(first: unit, next: parent(of:)).first { currentStep(of: $0) == block }
  }
}
