public import MachineContract
import Primitives

/// The outbox of a design's cluster.
public typealias LabOutbox = Outbox<LabMachine>

/// Lets nodes and brokers write their own messages, timers and writes to the cluster's outbox.
extension LabOutbox {
  @inline(__always)
  mutating func send(_ message: __owned NodeMessage, to peer: MachineID) { send(.node(message), to: peer) }

  mutating func commit(_ write: __owned NodeWrite) { commit(.node(write)) }
  mutating func choose(_ token: NodeTimer, weights: [UInt32]) { choose(.node(token), weights: weights) }

  @inline(__always)
  mutating func arm(_ timer: NodeTimer, after range: DurationRange, purpose: TimerPurpose = .work) {
    arm(.node(timer), after: range, purpose: purpose)
  }

  mutating func armDurably(_ timer: NodeTimer, after range: DurationRange, purpose: TimerPurpose = .work) {
    armDurably(.node(timer), after: range, purpose: purpose)
  }

  @inline(__always)
  mutating func disarm(_ timer: NodeTimer) { disarm(.node(timer)) }

  @inline(__always)
  mutating func arm(_ timer: BrokerTimer, after range: DurationRange, purpose: TimerPurpose = .work) {
    arm(.broker(timer), after: range, purpose: purpose)
  }

  mutating func armDurably(_ timer: BrokerTimer, after range: DurationRange, purpose: TimerPurpose = .work) {
    armDurably(.broker(timer), after: range, purpose: purpose)
  }

  @inline(__always)
  mutating func disarm(_ timer: BrokerTimer) { disarm(.broker(timer)) }
}
