import MachineContract
import Primitives
import ProgressGraph

/// Repeats a `reliable` call that has no timeout, once its request, its reply or the memory of its callee is lost.
///
/// That is the engine's transport at work, so it uses up no attempt.
extension NodeMachine {
  var noticesLosses: Bool { deployment[id].hasUntimedReliableCalls && deployment.rules > .release5 }

  func notice(_ loss: Loss<LabMachine>, into out: inout LabOutbox) {
    var callers: [UnitHandle] = []
    if let request = loss.request {
      units.visit(awaiting: request) { callers.append($0) }
    } else if case .memory(let machine) = loss {
      callers = units.handles().filter { untimedCall(of: $0).map { isForgotten($0, inCrashOf: machine) } ?? false }
    }
    for caller in callers where untimedCall(of: caller) != nil { repeatLater(caller, into: &out) }
  }

  func isUntimedReliableCall(_ step: StepID) -> Bool {
    noticesLosses && deployment[step].call?.isUntimedReliable == true
  }

  /// The call whose reply the unit waits for, if only a loss repeats it.
  private func untimedCall(of unit: UnitHandle) -> CallRow? {
    guard units[unit].phase == .calling, let step = currentStep(of: unit), isUntimedReliableCall(step) else {
      return nil
    }
    return deployment[step].call
  }

  private func isForgotten(_ call: CallRow, inCrashOf machine: MachineID) -> Bool {
    if goesThroughEngine(call) { return machine == deployment.engine.map(deployment.broker) }
    return deployment.losesCallers(of: call.target, inCrashOf: machine)
  }
}

extension Deployment {
  /// An engine's server keeps the callers of its worker.
  func losesCallers(of callee: NodeID, inCrashOf machine: MachineID) -> Bool {
    graph[callee].attemptKeeper != .server && machines(of: callee).contains(machine)
  }
}

extension Loss<LabMachine> {
  /// The id of the request that is lost, or whose reply is.
  var request: UInt64? {
    if case .message(.node(.request(let request))) = self { return request.id }
    return if case .message(.node(.reply(let reply))) = self { reply.request } else { nil }
  }
}
