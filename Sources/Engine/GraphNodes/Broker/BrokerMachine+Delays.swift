import MachineContract
import Primitives
import ProgressGraph

/// Messages that their senders keep invisible for a while.
extension BrokerMachine {
  /// Hides an entry until the `delay` of the step that sent it is over. Not a parked one: it has waited. A broker that
  /// comes up again does not know how much of the delay was over, and begins anew.
  mutating func hide(_ lane: Int, _ entry: Int, into out: inout Outbox<BrokerMachine>) {
    let message = lanes[lane].entries[entry].message
    guard let step = message.effect?.step, case .send(let send) = deployment.graph[step].verb, send.delay > .zero
    else { return }
    lanes[lane].set(entry, to: .delayed)
    out.arm(.visible(message.id), after: .exactly(send.delay))
  }

  mutating func delayEnded(_ message: UInt64, into out: inout Outbox<BrokerMachine>) {
    for lane in lanes.indices {
      for entry in lanes[lane].entries.positions(.message, message)
      where lanes[lane].entries[entry].state == .delayed {
        lanes[lane].set(entry, to: .ready)
      }
    }
    serve(into: &out)
  }
}
