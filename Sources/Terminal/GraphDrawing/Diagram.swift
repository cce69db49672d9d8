public import Primitives
public import ProgressGraph

/// What is drawn: boxes and the links between them, without any position.
///
/// Equal diagrams are drawn equally, byte for byte; the order of boxes and links is the order of the file and takes
/// part in the layout.
public struct Diagram: Hashable, Sendable {
  public struct Box: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
      case node(NodeKind)
      case channel(ChannelKind)
      /// Several boxes, folded into one.
      case group
    }
    public var id: Edge.End
    public var title: String
    public var kind: Kind
    /// A line that the box has room for below its title: `temporal`, `service x3`.
    public var caption: String?
    /// Empty unless the diagram is a map of a design.
    public internal(set) var steps: [Step] = []
    var instances = 1
    /// Where the node parks records, if no link shows it.
    public internal(set) var deadLetters: [ChannelID] = []
    /// Of a channel in a map, which has rows for what they hold.
    var partitions = 1
    /// The cells that the top border keeps free behind the name, for the numbers of a story.
    public var numbersWidth = 0
    /// True if even a small box shows the keys of its steps.
    public var showsKeys = false
    /// True if the rows above and below it must stay free for an outline.
    public var isOutlined = false
    /// True if `steps` has only those that a story needs. All of them are then shown at every zoom.
    public internal(set) var isNarrowed = false
    /// How many handlers that leaves out.
    public internal(set) var hiddenHandlers = 0

    public init(id: Edge.End, title: String, kind: Kind) {
      self.id = id
      self.title = title
      self.kind = kind
    }

    /// The title with the number of instances: `gateway[3]`.
    public var heading: String {
      instances > 1 ? "\(title)[\(instances)]" : title
    }
  }

  /// One way in which a box triggers another, or itself. `from` and `to` are positions in `boxes`.
  public struct Link: Hashable, Sendable {
    public var from: Int
    public var to: Int
    public var kind: Edge.Kind
    /// Empty where there is nothing to say.
    public var label: String
    /// True for a call that nobody waits for.
    public var isOneWay: Bool
    /// The channel this link goes through. Links with the same `from` and channel share a trunk.
    public var channel: ChannelID?
    /// The first step that causes it, as a position in the steps of `from`.
    public internal(set) var step: Int?
    /// Of a link from a channel's box to a consumer in a map: that channel. Such links share a trunk too.
    public internal(set) var source: ChannelID?
    /// True if it stands for a path through boxes that are left out.
    public internal(set) var isShortcut = false
    /// True if it joins two nodes that use one row, which is its label. Neither triggers the other.
    public internal(set) var isSharedRow = false

    /// True if it starts in a narrowed box, at a step that the story's requests never reach.
    var isUntaken = false

    /// False for a link on which nothing travels.
    public var isEdge: Bool { !isShortcut && !isSharedRow }

    public init(
      from: Int, to: Int, kind: Edge.Kind, label: String = "", isOneWay: Bool = false, channel: ChannelID? = nil
    ) {
      self.from = from
      self.to = to
      self.kind = kind
      self.label = label
      self.isOneWay = isOneWay
      self.channel = channel
    }
  }

  public var boxes: [Box]
  /// Every `from` and `to` is a position in `boxes`.
  public var links: [Link]

  public init(boxes: [Box], links: [Link]) {
    for link in links {
      precondition(boxes.indices.contains(link.from) && boxes.indices.contains(link.to), "a link without its box")
    }
    self.boxes = boxes
    self.links = links
  }

  /// The diagram as text, one link a line (`orders -topic:paid-> payments`), then the boxes without links: everything
  /// the drawing says, for those who cannot see it.
  public func adjacencyList() -> [String] {
    var isLinked = Array(repeating: false, count: boxes.count)
    var lines: [String] = []
    for link in links.sorted(by: { $0.from < $1.from }) {
      isLinked[link.from] = true
      isLinked[link.to] = true
      lines.append("\(boxes[link.from].title) \(way(of: link)) \(boxes[link.to].title)")
    }
    for (index, box) in boxes.enumerated() where !isLinked[index] { lines.append(box.title) }
    return lines
  }

  /// `-topic:paid->`, between the names of its ends.
  public func way(of link: Link) -> String {
    "-\(link.kind.rawValue)\(link.isOneWay ? " one-way" : "")\(link.label.isEmpty ? "" : ":" + link.label)->"
  }
}
