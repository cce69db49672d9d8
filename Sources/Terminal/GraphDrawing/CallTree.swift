import Primitives
public import ProgressGraph

/// A diagram as a tree of who triggers whom, in the order of the steps. A channel has an entry even without a box.
public struct CallTree {
  public struct Entry {
    public let place: Edge.End
    /// Nil for a channel that is drawn as links or as a badge.
    public let box: Int?
    /// The link that leads here, and the place that it comes from; nil for a root.
    public fileprivate(set) var link: Int?
    public fileprivate(set) var parent: Edge.End?
    /// For each level from the top down to this entry: whether a sibling follows. Empty for a root.
    public fileprivate(set) var continues: [Bool] = []
    /// True if the place is listed further up, with its children.
    public fileprivate(set) var isRepeat = false
  }

  public private(set) var entries: [Entry] = []

  /// - Parameter listsRepeats: false to list each place once, however many links lead to it.
  public init(_ diagram: Diagram, listsRepeats: Bool) {
    let children = Self.children(in: diagram)
    var isTriggered = Array(repeating: false, count: diagram.boxes.count)
    for link in diagram.links where link.from != link.to { isTriggered[link.to] = true }
    var seen: Set<Edge.End> = []
    let roots = diagram.boxes.indices.filter { !isTriggered[$0] } + diagram.boxes.indices.filter { isTriggered[$0] }
    for root in roots where !seen.contains(diagram.boxes[root].id) {
      // An explicit stack: a chain of thousands of boxes must not exhaust that of the thread.
      var stack = [Entry(place: diagram.boxes[root].id, box: root)]
      while var entry = stack.popLast() {
        entry.isRepeat = !seen.insert(entry.place).inserted
        if listsRepeats || !entry.isRepeat { entries.append(entry) }
        guard !entry.isRepeat else { continue }
        for (rank, var child) in (children[entry.place] ?? []).reversed().enumerated() {
          (child.parent, child.continues) = (entry.place, entry.continues + [rank > 0])
          stack.append(child)
        }
      }
    }
    for queue in diagram.boxes.flatMap(\.deadLetters) where seen.insert(.channel(queue)).inserted {
      entries.append(Entry(place: .channel(queue), box: nil))
    }
  }

  private static func children(in diagram: Diagram) -> [Edge.End: [Entry]] {
    var children: [Edge.End: [Entry]] = [:]
    func add(_ entry: Entry, below parent: Edge.End, once: Bool) {
      if once, children[parent, default: []].contains(where: { $0.place == entry.place }) { return }
      children[parent, default: []].append(entry)
    }
    let links = diagram.links
    for index in links.indices.sorted(by: { (links[$0].step ?? .max, $0) < (links[$1].step ?? .max, $1) })
    where links[index].kind != .schedule {
      let (link, source) = (links[index], diagram.boxes[links[index].from].id)
      let channel = link.channel.map(Edge.End.channel)
      if let channel { add(Entry(place: channel, box: nil, link: index), below: source, once: true) }
      let target = Entry(place: diagram.boxes[link.to].id, box: link.to, link: index)
      add(target, below: channel ?? source, once: channel != nil)
    }
    return children
  }
}
