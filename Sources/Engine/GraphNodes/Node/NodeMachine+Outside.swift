import MachineContract
import Primitives
import ProgressGraph

/// The person at a wait `from: outside`. What they do is decided when the wait begins, and takes effect at its timer.
extension NodeMachine {
  /// The weight of each answer. Silence and late answers have 1, so that a search tries them and a plain run does not.
  private static var answerWeight: UInt32 { 1_000_000 }

  /// Returns false after it has left the response open for the driver.
  func knowsResponse(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    if node.work == .durable { units[unit].response = stored(.response, of: execution(of: step, unit)) }
    if units[unit].response != nil { return true }
    units[unit].phase = .choosing
    let weights = graph.responses(at: step).map { if case .answer = $0 { Self.answerWeight } else { UInt32(1) } }
    out.choose(.unit(units[unit].serial), weights: weights)
    return false
  }

  func decideResponse(_ option: Int, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    out.observe(.chose(units[unit].work, step, option: option, turn: 0))
    keep(response: option, at: step, unit, into: &out)
    continueWait(unit, into: &out)
  }

  /// A crash of a durable node does not change the person's mind.
  func keep(response: Int?, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].response = response
    if node.work == .durable { store(response, as: .response, of: execution(of: step, unit), into: &out) }
  }

  func timelyAnswer(to unit: UnitHandle) -> Signal? {
    if case (let step, .answer(let name))? = response(to: unit) { signal(name, at: step, unit) } else { nil }
  }

  func lateAnswer(to unit: UnitHandle) -> Signal? {
    if case (let step, .late(let name))? = response(to: unit) { signal(name, at: step, unit) } else { nil }
  }

  private func response(to unit: UnitHandle) -> (StepID, OutsideResponse)? {
    guard let option = units[unit].response, let step = currentStep(of: unit) else { return nil }
    return (step, graph.responses(at: step)[option])
  }

  private func signal(_ name: NameID, at step: StepID, _ unit: UnitHandle) -> Signal {
    // Only a wait in the journal asks once. Any other asks in each attempt.
    let question = execution(of: step, unit) ^ (isRecorded(step, unit) ? 0 : attemptID(of: unit))
    var signal = Signal(fromOutside: name, root: units[unit].work.root, id: question ^ name.fingerprint)
    signal.items = units[unit].work.items
    return signal
  }
}
