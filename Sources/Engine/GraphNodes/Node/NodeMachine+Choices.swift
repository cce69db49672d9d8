import MachineContract
public import Primitives
import ProgressGraph

/// What the design leaves open, announced for the driver to decide: branches, and whether an attempt fails at once.
extension NodeMachine {
  // MARK: Transient failures

  /// Leaves open whether the attempt fails before its first step. Option 1 is failure.
  func tryToBegin(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .trying
    let share = UInt32((node.failureShare * 1_000_000).rounded())
    out.choose(.unit(units[unit].serial), weights: [1_000_000 - share, share])
  }

  func take(_ option: Int, of token: NodeTimer, into out: inout LabOutbox) {
    guard case .unit(let serial) = token, let unit = units.handle(of: serial) else {
      preconditionFailure("only a unit leaves something open, and takes it back when it ends")
    }
    switch units[unit].phase {
    case .trying where option == 0:
      begin(unit, into: &out)
    case .trying:
      out.observe(.failed(units[unit].work, nil, .failed))
      settle(unit, .failed, into: &out)
    case .choosing:
      decide(option, unit, into: &out)
    case .acknowledging, .arrived, .journaling, .latency, .ready, .computing, .calling, .joining, .backingOff, .storing,
      .reading, .waiting, .replying, .performed, .finished, .lost, .suspended, .unclaimed, .attempt, .blocked,
      .scanning:
      preconditionFailure("a unit in this phase has left nothing open")
    }
  }

  // MARK: Branches

  /// The `choose` or the wait for a person that has left this choice open; nil for a random failure.
  public func decision(leftOpenAs token: NodeTimer) -> StepID? {
    guard case .unit(let serial) = token, let unit = units.handle(of: serial), units[unit].phase == .choosing
    else { return nil }
    return currentStep(of: unit)
  }

  func choose(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let decision = self[programOf: unit].decision(of: step)
    if let option = keptDecision(of: step, unit) ?? decisionBehindReply(of: step, unit),
      decision.targets.indices.contains(option)
    {
      out.observe(.replayed(units[unit].work, step))
      units[unit].next = decision.targets[option]
      return endStep(unit, into: &out)
    }
    units[unit].phase = .choosing
    out.choose(
      .unit(units[unit].serial), weights: units[unit].turn(of: step) > 1 ? decision.weightsAgain : decision.weights)
  }

  private func decide(_ option: Int, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let step = currentStep(of: unit) else { preconditionFailure("a decision belongs to a step") }
    if deployment[step].isWait { return decideResponse(option, at: step, unit, into: &out) }
    units[unit].next = self[programOf: unit].decision(of: step).targets[option]
    renewTurn(of: step, option: option, unit, into: &out)
    out.observe(.chose(units[unit].work, step, option: option, turn: units[unit].turn(of: step)))
    if keepsDecision(of: step, unit) { keep(option, of: step, unit, into: &out) }
    noteDecisionForReply(option, of: step, unit, into: &out)
    completeStep(unit, into: &out)
  }

  /// Whether the end of this step goes to the journal: every step of a durable node, except in a transaction or an
  /// activity, which is recorded as a whole, and a step that the file says is not recorded.
  @inline(__always)
  func isRecorded(_ step: StepID?, _ unit: UnitHandle) -> Bool { node.work == .durable && isJournaled(step, unit) }

  func isJournaled(_ step: StepID?, _ unit: UnitHandle) -> Bool {
    guard transaction(of: unit) == nil else { return false }
    if let step, deployment[step].isInActivity { return false }
    if let step, case .choose(let choose) = graph[step].verb { return choose.isRecorded ?? true }
    return step.map { graph[$0].isRecorded } ?? true
  }
}

extension Unit {
  /// Counts from 1; 0 outside of the loop.
  func turn(of loop: StepID) -> Int { turns.first { $0.loop == loop }?.number ?? 0 }

  mutating func enter(_ loop: StepID) {
    leave(loop)
    turns.append(Turn(loop: loop, number: 0, items: work.items))
  }

  mutating func beginTurn(of loop: StepID) {
    if let position = turns.firstIndex(where: { $0.loop == loop }) { turns[position].number += 1 }
  }

  mutating func leave(_ loop: StepID) { turns.removeAll { $0.loop == loop } }
}
