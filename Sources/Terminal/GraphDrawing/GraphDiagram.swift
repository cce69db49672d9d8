import Primitives
public import ProgressGraph

extension Diagram {
  /// The drawing of a graph: its nodes as boxes, its calls as links, and its channels as links from each producer to
  /// each consumer.
  ///
  /// A channel is a box of its own where it has no producer or no consumer, where a box takes fewer lines than links
  /// between all of them would, and where it is a table or a queue that a topic feeds. What a channel parks comes
  /// from its consumers. A timer is a link from a node to itself.
  public init(_ graph: Graph) { self.init(graph, drawsParking: true) }

  init(_ graph: Graph, drawsParking: Bool) {
    var builder = DiagramBuilder(graph, drawsParking: drawsParking)
    builder.findProducersAndConsumers()
    builder.addBoxes()
    builder.addLinks()
    self.init(boxes: builder.boxes, links: builder.links)
  }

  /// The same with what its parts run on: products, engines and the number of instances.
  public init(deploymentOf graph: Graph) {
    self.init(graph)
    for position in boxes.indices {
      switch boxes[position].id {
      case .channel(let id): boxes[position].caption = graph[id].product
      case .node(let id):
        let node = graph[id]
        boxes[position].caption =
          node.instances > 1 ? "\(node.engine ?? node.kind.rawValue) x\(node.instances)" : node.engine
      }
    }
    for position in links.indices {
      if let product = links[position].channel.flatMap({ graph[$0].product }) {
        links[position].label += " (\(product))"
      }
    }
  }
}

/// Turns channels into links or boxes. Arrays over channels are indexed by `ChannelID`.
private struct DiagramBuilder {
  let graph: Graph
  let edges: [Edge]
  let drawsParking: Bool
  var producers: [[Edge.End]]
  var consumers: [[Edge.End]]
  /// The position of a channel's box, nil for one drawn as links.
  var channelBoxes: [Int?]
  /// By dead-letter channel: who parks records in it.
  var parkers: [[Edge.End]]
  var boxes: [Diagram.Box] = []
  var links: [Diagram.Link] = []
  var seen: Set<Diagram.Link> = []

  init(_ graph: Graph, drawsParking: Bool) {
    (self.graph, self.drawsParking) = (graph, drawsParking)
    edges = graph.edges()
    producers = Array(repeating: [], count: graph.channels.count)
    (consumers, parkers) = (producers, producers)
    channelBoxes = Array(repeating: nil, count: graph.channels.count)
  }

  mutating func findProducersAndConsumers() {
    for edge in edges where !isParking(edge) {
      if case .channel(let channel) = edge.from { consumers[channel.index].append(edge.to) }
      if case .channel(let channel) = edge.to { producers[channel.index].append(edge.from) }
    }
    for edge in edges where isParking(edge) {
      guard case (.channel(let source), .channel(let dead)) = (edge.from, edge.to) else { continue }
      // A record is parked by whoever failed on it; without consumers the channel itself is all there is to name.
      let readers = consumers[source.index]
      let parking = readers.isEmpty ? [edge.from] : readers.filter { deadLetters(of: $0, behind: source) == dead }
      parkers[dead.index] += parking
      if drawsParking { producers[dead.index] += parking }
    }
  }

  private func deadLetters(of reader: Edge.End, behind channel: ChannelID) -> ChannelID? {
    switch reader {
    case .node(let node): graph.reader(node, of: channel).deadLetters
    case .channel: graph[channel].deadLetters
    }
  }

  mutating func addBoxes() {
    for id in graph.nodeIDs {
      boxes.append(Diagram.Box(id: .node(id), title: graph[id].name, kind: .node(graph[id].kind)))
    }
    for id in graph.channelIDs where needsBox(id) {
      channelBoxes[id.index] = boxes.count
      boxes.append(Diagram.Box(id: .channel(id), title: graph[id].name, kind: .channel(graph[id].kind)))
    }
  }

  mutating func addLinks() {
    for edge in edges where !isParking(edge) { addLinks(of: edge) }
    for id in graph.channelIDs {
      for producer in parkers[id.index] {
        guard drawsParking else {
          if let box = box(of: producer), !boxes[box].deadLetters.contains(id) { boxes[box].deadLetters.append(id) }
          continue
        }
        addLinks(of: Edge(from: producer, to: .channel(id), kind: graph[id].kind == .topic ? .topic : .queue))
      }
    }
    for id in graph.handlerIDs {
      let node = graph[id].node.index
      for trigger in graph[id].triggers {
        switch trigger {
        case .every(let period):
          add(Diagram.Link(from: node, to: node, kind: .schedule, label: "every \(period.rounded)"))
        case .cron(let period):
          add(Diagram.Link(from: node, to: node, kind: .schedule, label: "cron \(period.rounded)"))
        case .rpc, .channel, .start, .boot, .scan:
          break
        }
      }
    }
  }

  private mutating func addLinks(of edge: Edge) {
    guard let from = box(of: edge.from) else { return }
    if let to = box(of: edge.to) {
      add(Diagram.Link(from: from, to: to, kind: edge.kind, isOneWay: edge.isOneWay))
    } else if case .channel(let channel) = edge.to {
      for consumer in consumers[channel.index] {
        guard let to = box(of: consumer) else { continue }
        add(
          Diagram.Link(from: from, to: to, kind: edge.kind, label: graph[channel].name, channel: channel))
      }
    }
  }

  private mutating func add(_ link: Diagram.Link) {
    if seen.insert(link).inserted { links.append(link) }
  }

  private func needsBox(_ channel: ChannelID) -> Bool {
    guard graph[channel].subscriptions.isEmpty else { return true }
    let count = (producers[channel.index].count, consumers[channel.index].count)
    if !drawsParking, count == (0, 0), !parkers[channel.index].isEmpty { return false }
    return graph[channel].kind == .table || count.0 == 0 || count.1 == 0 || count.0 * count.1 > count.0 + count.1
  }

  private func isParking(_ edge: Edge) -> Bool {
    if case (.channel, .channel, .queue) = (edge.from, edge.to, edge.kind) { true } else { false }
  }

  private func box(of end: Edge.End) -> Int? {
    switch end {
    case .node(let node): node.index
    case .channel(let channel): channelBoxes[channel.index]
    }
  }
}
