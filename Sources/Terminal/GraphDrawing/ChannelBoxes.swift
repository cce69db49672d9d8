public import Primitives
public import ProgressGraph

/// Boxes for the channels that a map has only as links or badges.
extension Diagram {
  /// The same map with these boxes of channels added behind its own, which keep their positions.
  public func adding(channels added: [Box]) -> Diagram {
    var result = Diagram(boxes: boxes + added, links: [])
    var positions: [ChannelID: Int] = [:]
    for (position, box) in zip(boxes.count..., added) {
      if case .channel(let channel) = box.id { positions[channel] = position }
    }
    for link in links {
      guard let box = link.channel.flatMap({ positions[$0] }) else {
        result.links.append(link)
        continue
      }
      var filling = Link(from: link.from, to: box, kind: link.kind)
      (filling.step, filling.isUntaken) = (link.step, link.isUntaken)
      var draining = Link(from: box, to: link.to, kind: link.kind)
      draining.source = link.channel
      result.links += [filling, draining]
      // The channel's box names the product.
      if let step = link.step { result.boxes[link.from].steps[step].isUsual = true }
    }
    for box in boxes.indices {
      for queue in boxes[box].deadLetters.compactMap({ positions[$0] }) {
        result.links.append(Link(from: box, to: queue, kind: .queue))
      }
      result.boxes[box].deadLetters.removeAll { positions[$0] != nil }
    }
    result.links = result.links.withoutRepeats
    return result
  }
}

extension Diagram.Box {
  public init(_ channel: ChannelID, in graph: Graph) {
    self.init(id: .channel(channel), title: graph[channel].name, kind: .channel(graph[channel].kind))
    partitions = graph[channel].isOrdered ? graph[channel].partitions : 1
  }
}
