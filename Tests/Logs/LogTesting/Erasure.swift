public import ClusterModel
public import LogContract
public import LogViews
public import MachineContract
import Primitives

// Invariants and pictures read replicas. A test that steps a protocol's own machines converts what it shows them.

extension Cluster {
  /// The machines, their disks and whether they run. Links and messages are left out.
  public var view: ClusterView<M> { view { $0 } }

  /// The same for machines that wrap those of a protocol.
  public func view<Inner>(of inner: (M) -> Inner) -> ClusterView<Inner> where Inner.Store == M.Store {
    ClusterView(part(machineIDs) { Single(machine: inner($0), store: $1).replicas()[0] })
  }
}

extension Array {
  /// Without the events about timers, choices and messages that did not arrive, which no invariant reads.
  public func erased<M>() -> [Event<Replica>] where Element == Event<M> {
    compactMap { event in
      switch event {
      case .delivered(let sent):
        .delivered(
          Envelope(
            id: sent.id, from: sent.from, to: sent.to, message: .peer(Erased(sent.message)), purpose: sent.purpose))
      case .observed(let machine, let observation): .observed(machine, observation)
      case .writeStarted(let machine, let purpose): .writeStarted(machine, purpose)
      case .writeCompleted(let machine, let purpose): .writeCompleted(machine, purpose)
      case .writeAbandoned(let machine, let purpose): .writeAbandoned(machine, purpose)
      case .crashed(let machine, let fate, let lost): .crashed(machine, fate, lostWrites: lost)
      case .restarted(let machine): .restarted(machine)
      case .sent, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .paused,
        .resumed, .refusing, .accepting, .severed, .healed:
        nil
      }
    }
  }
}

/// One machine that is only looked at.
private struct Single<M: Machine>: ReplicaGroup {
  let machine: M
  let store: M.Store

  func machines() -> [(machine: M, store: M.Store)] { [(machine, store)] }
  static func wrap(_ message: LogMessage<Payload>) -> M.Message { preconditionFailure("it takes no step") }
  static func unwrap(_ message: M.Message) -> LogMessage<Payload>? { nil }
  static func payloads(in machine: M) -> [Payload] { [] }
  static func payloads(on disk: M.Store) -> [Payload] { [] }
  static func status(of machine: M, on disk: M.Store) -> String? { nil }
}
