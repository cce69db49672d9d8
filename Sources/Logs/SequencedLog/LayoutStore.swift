import MachineContract
import Primitives

/// A compare-and-set register for the log's configuration (layout). This one machine stands for a replicated service.
public struct LayoutStore: Equatable, Sendable {
  public let group: SequencedGroup
  public internal(set) var layout: Layout

  mutating func onMessage(
    _ message: SequencedMessage, from sender: MachineID, into out: inout Outbox<SequencedMachine>
  ) {
    if case .getLayout(let request) = message { return out.send(.layout(request, layout), to: sender) }
    guard case .putLayout(let next) = message else { return }
    if next.epoch == layout.epoch + 1 || !group.rules.layoutCAS {
      layout = next
      out.persist(.layout(next))
    }
    out.send(.layout(nil, layout), to: sender)
  }
}
