public import GraphDrawing
public import Screen

/// How the graph is looked at.
public struct GraphLook: Equatable, Sendable {
  /// How much of the graph is shown.
  public struct Extent: Equatable, Sendable {
    /// Each is one box.
    public var groups: [Folding.Group] = []
    /// Nil shows everything.
    public var around: Around?
    /// Lets teams be folded where the graph would not fit otherwise. False once one of them was unfolded by hand.
    public var foldsTeamsToFit = true
  }

  /// The boxes that are at most so many links away from one, whatever the direction.
  public struct Around: Equatable, Sendable {
    /// A position in the boxes of the whole diagram.
    public var centre: Int
    public var links: Int

    package init(centre: Int, links: Int) { (self.centre, self.links) = (centre, links) }
  }

  /// Nil is fit: the highest zoom at which every node is visible.
  public var zoom: Int?
  public var pan = Point(x: 0, y: 0)
  public var isList = false
  public var dimsOthers = false
  public var hasMap = false
  public var overlay = Overlay.state
  /// Where only a story is drawn: how many links around it are shown too.
  public var linksAroundStory = 0
  public var extent = Extent()
  public init() {}
}
