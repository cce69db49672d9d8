package import GraphDrawing
import LabEngine
package import Primitives
import ProgressGraph
import Screen
import Stepping
import Tracing

/// Texts that the drawing and the tree share.
extension GraphState {
  /// The unfinished records of a channel, `▮▮▯ 4`, with a bar each from 1, 3 and 10; nil while it has none.
  /// A last mark says that the request of the map is among them.
  package func gauge(of channel: ChannelID) -> String? {
    let count = moment[.channel(channel)].inHand
    guard count > 0 else { return nil }
    let bars = [1, 3, 10].map { count >= $0 ? glyphs.pick("▮", "#") as String : glyphs.pick("▯", ".") }
    let hasRequest = request?.stores.contains(.channel(channel)) ?? false
    return "\(bars.joined()) \(count)" + (hasRequest ? " \(glyphs.stored)" : "")
  }

  /// What sets a box apart from a plain service, the most important first.
  package func traits(of box: Diagram.Box) -> [String] {
    let guessed = moment[box.id].isGuessed ? "guessed" : nil
    switch box.id {
    case .channel(let channel):
      return [graph[channel].product ?? graph[channel].kind.rawValue, guessed].compactMap { $0 }
    case .node(let id):
      let node = graph[id]
      return [
        guessed, node.work == .none ? nil : node.work.rawValue, node.acknowledgement == .before ? "acks first" : nil,
        node.engine ?? (node.kind == .service ? nil : node.kind.rawValue), box.deadLetters.isEmpty ? nil : "dlq",
        node.acceptsKeys ? "takes keys" : nil,
      ].compactMap { $0 }
    }
  }
}
