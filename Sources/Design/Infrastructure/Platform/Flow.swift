import Documents
import GraphFile

/// The message and call graph of a design, used to omit guessed edges that would create a cycle.
struct Flow {
  private enum Vertex: Hashable {
    case node(String)
    case channel(String)
  }

  private let design: PlatformDesign
  private var arcs: [Vertex: [Vertex]] = [:]

  /// Builds the graph from the edges that the infrastructure files state for certain.
  init(_ design: PlatformDesign) {
    self.design = design
    for (from, to) in design.forwards { arcs[.channel(from), default: []].append(.channel(to)) }
    for channel in design.channels.pairs {
      let own = Vertex.channel(channel.name)
      for topic in channel.value["from"]?.texts ?? [] { arcs[.channel(topic), default: []].append(own) }
      arcs[own, default: []] += channel.value["dlq"]?.texts.map(Vertex.channel) ?? []
    }
    for node in design.nodes.pairs {
      for read in node.value.entries("trigger") { arcs[.channel(read.name), default: []].append(.node(node.name)) }
      arcs[.node(node.name)] = Self.targets(of: node.value, messages: "send")
    }
  }

  /// Adds the step's edges and returns the step. If they would form a cycle, returns only a `tx`'s write, or else nil.
  mutating func add(_ step: Item, of node: String) -> Item? {
    let targets = Self.targets(of: step, messages: "send", "publish")
    var (open, seen) = (targets, Set<Vertex>())
    while let vertex = open.popLast() {
      if vertex == .node(node) {
        noteLoop(step, of: node)
        return step["tx"]?.children.first
      }
      if seen.insert(vertex).inserted { open += arcs[vertex] ?? [] }
    }
    arcs[.node(node), default: []] += targets
    return step
  }

  private func noteLoop(_ step: Item, of node: String) {
    guard let bucket = step["tx"]?.children.first?["write"]?.text, design.unfiltered.contains(bucket) else { return }
    design.files.caution(
      "`\(node)` may write to the bucket `\(bucket)`, whose events start it: each write can start it "
        + "again, without end",
      at: step, hint: "write to another bucket, or restrict the notification to a prefix or suffix")
  }

  /// Adds the edges of `publish` steps unless they form a cycle. Such edges are uncertain: event filters are ignored.
  mutating func addEvents(in steps: Item, of node: String) -> Item {
    guard steps["publish"]?.text != nil else { return steps.mapChildren { addEvents(in: $0, of: node) } }
    return add(steps, of: node) ?? steps.map(["compute": steps["publish"]])
  }

  private static func targets(of item: Item, messages verbs: String...) -> [Vertex] {
    item.everything(named: "call").compactMap(\.text).map(Vertex.node)
      + verbs.flatMap(item.everything).compactMap(\.text).map(Vertex.channel)
  }
}
