import MachineContract
import Primitives
import ProgressGraph

/// Replies with names: the caller branches on them, and a callee that recognises a repeat gives its first one again.
///
/// Nil stands for the reply of a handler without a `reply`. Names are kept only for handlers whose callers test them.
extension NodeMachine {
  // MARK: The caller

  /// Lets a call or a wait go on in the arm for this answer, if it has one.
  func branch(on answer: NameID?, at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let text = answer.map { graph[$0] } ?? NamedAnswer.implicitReply
    let arm = graph[step].verb.arms.firstIndex { graph[$0.name] == text }
    if let arm { units[unit].next = self[programOf: unit].targets(ofArmsOf: step)[arm] }
    out.observe(.control(units[unit].work, step, .branched(arm)))
  }

  // MARK: The callee

  @inline(__always)
  func hasNamedAnswer(_ unit: UnitHandle) -> Bool {
    deployment.rows.handlers[units[unit].trigger.work.handler.index].hasNamedAnswer
  }

  /// The first `reply` counts; in a transaction, only if that commits.
  func note(answer: NameID?, _ unit: UnitHandle) {
    guard hasNamedAnswer(unit) else { return }
    if let transaction = transaction(of: unit) {
      if units[transaction].buffer?.answer == nil { units[transaction].buffer?.answer = answer }
    } else if let top = top(of: unit), units[top].answer == nil {
      units[top].answer = answer
    }
  }

  /// Returns what the unit replies, and keeps that for the repeats which the node recognises.
  func commitAnswer(of unit: UnitHandle, into out: inout LabOutbox) -> NameID? {
    let identity = units[unit].identity
    if hasAnsweredBefore(unit) {
      units[unit].answer = storedAnswer(of: identity)
    } else if node.work == .durable || isIdempotent {
      store(answer: units[unit].answer, of: identity, into: &out)
      // As a key, so that `dedup_window` applies.
      if node.work != .durable { _ = remember(DedupKey(identity), into: &out) }
    }
    if units[unit].trigger.isInvocation, node.work != .durable {
      store(answer: units[unit].answer, of: units[unit].work.trigger, into: &out)
    }
    return units[unit].answer
  }

  /// - Parameter subject: the identity of a request, the id of an invocation, or the inbox row of a transaction.
  func store(answer: NameID?, of subject: UInt64, into out: inout LabOutbox) {
    store(answer?.index, as: .answer, of: subject, into: &out)
  }

  func storedAnswer(of subject: UInt64) -> NameID? { stored(.answer, of: subject).map { NameID($0) } }

  private func hasAnsweredBefore(_ unit: UnitHandle) -> Bool {
    if node.work == .durable { return storedAnswer(of: units[unit].identity) != nil }
    return isIdempotent && database.remembers(DedupKey(units[unit].identity))
  }

  // MARK: The decisions behind a reply

  /// An idempotent node runs a repeat again. Its steps have to fit the reply that it repeats.
  func noteDecisionForReply(_ option: Int, of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard hasNamedAnswer(unit), node.work != .durable, isIdempotent, !hasAnsweredBefore(unit) else { return }
    store(option, as: .decision, of: units[unit].identity ^ decisionKey(of: step, unit), into: &out)
  }

  func decisionBehindReply(of step: StepID, _ unit: UnitHandle) -> Int? {
    guard hasNamedAnswer(unit), hasAnsweredBefore(unit) else { return nil }
    return stored(.decision, of: units[unit].identity ^ decisionKey(of: step, unit))
  }
}
