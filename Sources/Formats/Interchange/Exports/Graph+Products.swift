import GraphDrawing
import ProgressGraph

/// Looks up the broker product of a channel in a diagram, whether the channel is drawn as a box or as a link.
extension Graph {
  func product(of box: Diagram.Box) -> String? {
    if case .channel(let channel) = box.id { self[channel].product } else { nil }
  }

  func product(of link: Diagram.Link) -> String? { link.channel.flatMap { self[$0].product } }
}
