import ProgressGraph

/// A diagram in which groups of boxes are one box each and some boxes are left out, and what became of every box and
/// link. What was declared stays in `whole`.
public struct Folding: Sendable {
  /// Boxes that are shown as one, with the number of its members behind its name.
  public struct Group: Hashable, Sendable {
    public var name: String
    /// Positions in the boxes of the whole diagram, ascending; at least two. No box is in two groups.
    public var members: [Int]

    public init(name: String, members: [Int]) {
      self.name = name
      self.members = members
    }
  }

  public let whole: Diagram
  public let shown: Diagram
  /// By box of the whole diagram: the one that stands for it, nil where it is left out.
  public let boxes: [Int?]
  /// By link of the whole diagram: the one that stands for it, nil inside of a group and where an end is left out.
  public let links: [Int?]
  /// By box shown: what it stands for.
  public let members: [[Int]]

  /// - Parameter isKept: false for a box that is left out; a group is shown if any of its members is kept.
  public init(_ whole: Diagram, groups: [Group] = [], keeping isKept: (Int) -> Bool = { _ in true }) {
    var groupOf = Array(repeating: Int?.none, count: whole.boxes.count)
    for (position, group) in groups.enumerated() {
      for member in group.members { groupOf[member] = position }
    }
    var boxes = Array(repeating: Int?.none, count: whole.boxes.count)
    var members: [[Int]] = []
    var shown: [Diagram.Box] = []
    for (index, box) in whole.boxes.enumerated() where boxes[index] == nil {
      let group = groupOf[index].map { groups[$0] }
      let own = group?.members ?? [index]
      guard own.contains(where: isKept) else { continue }
      for member in own { boxes[member] = shown.count }
      members.append(own)
      shown.append(
        group.map { Diagram.Box(id: box.id, title: "[+] \($0.name) (\(own.count))", kind: .group) } ?? box)
    }
    for link in whole.links where link.kind == .rpc && boxes[link.to] == nil {
      guard let from = boxes[link.from], let step = link.step, members[from].count == 1 else { continue }
      shown[from].steps[step].callsHiddenBox = true
    }
    let bundles = Bundles(whole, boxes: boxes, members: members)
    self.whole = whole
    self.shown = Diagram(boxes: shown, links: bundles.shown)
    self.boxes = boxes
    self.members = members
    links = bundles.links
  }

  /// True for a box that stands for several.
  public func isGroup(_ box: Int) -> Bool { members[box].count > 1 }
}

/// Links at a group that say the same are one; those of other boxes stay as they are.
private struct Bundles {
  private(set) var shown: [Diagram.Link] = []
  private(set) var links: [Int?]

  private struct Key: Hashable {
    var from: Int
    var to: Int
    var kind: Edge.Kind
    var isOneWay: Bool
  }

  init(_ whole: Diagram, boxes: [Int?], members: [[Int]]) {
    links = Array(repeating: nil, count: whole.links.count)
    var known: [Key: Int] = [:]
    for (index, link) in whole.links.enumerated() {
      guard let from = boxes[link.from], let to = boxes[link.to] else { continue }
      var moved = link
      (moved.from, moved.to) = (from, to)
      if members[from].count > 1 { moved.step = nil }
      let isBundled = members[from].count > 1 || members[to].count > 1
      // What a group does with itself is its own affair.
      if isBundled, from == to { continue }
      let key = Key(from: from, to: to, kind: link.kind, isOneWay: link.isOneWay)
      guard isBundled, let bundle = known[key] else {
        if isBundled { known[key] = shown.count }
        links[index] = shown.count
        shown.append(moved)
        continue
      }
      links[index] = bundle
      if shown[bundle].channel != link.channel {
        shown[bundle].channel = nil
        shown[bundle].label = ""
      }
    }
  }
}
