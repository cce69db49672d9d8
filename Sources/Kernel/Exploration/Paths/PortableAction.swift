public import ClusterModel
public import MachineContract
import Primitives

/// An action that can be replayed in an edited run. It identifies a message by content, because the id depends on all
/// earlier sends.
public struct PortableAction<M: Machine>: Sendable {
  private let action: Action<M>
  private let envelope: Envelope<M>?

  /// Records an action together with its message, which is looked up in `cluster`, the state before the action.
  public init(_ action: Action<M>, in cluster: Cluster<M>) {
    self.action = action
    envelope = Self.parts(of: action).flatMap { cluster[$0.id] }
  }

  /// The equivalent of the recorded action in `cluster`; nil if the action's message is not in flight there.
  public func resolved(in cluster: Cluster<M>) -> Action<M>? {
    guard let verb = Self.parts(of: action)?.verb else { return action }
    guard let envelope else { return nil }
    let same = cluster.inFlight.first { ($0.from, $0.to, $0.message) == (envelope.from, envelope.to, envelope.message) }
    return same.map { verb($0.id) }
  }

  private static func parts(of action: Action<M>) -> (verb: (EnvelopeID) -> Action<M>, id: EnvelopeID)? {
    switch action {
    case .deliver(let id): (Action.deliver, id)
    case .drop(let id): (Action.drop, id)
    case .duplicate(let id): (Action.duplicate, id)
    case .fire, .choose, .completeWrite, .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke:
      nil
    }
  }
}
