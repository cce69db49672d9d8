import LabEngine
public import ProgressGraph
public import Tracing

/// Where a person has looked, to go back to after a jump. Steps one after the other are no jump.
public struct ViewHistory: Equatable, Sendable {
  public struct View: Equatable, Sendable {
    public var point: LabPoint
    public var selection: Edge.End
  }
  /// The last one is the next to go back to.
  private(set) var earlier: [View] = []
  private(set) var later: [View] = []
  /// The branch that was looked at before the present one.
  private(set) var lastBranch: Int?
  /// True while a view of this history is on its way to the screen: it must not be remembered as a jump.
  private var isReturning = false

  /// More than anybody goes back by a key.
  private static let limit = 100

  /// Remembers what is left when the session moves elsewhere.
  ///
  /// - Parameter isPlaying: time passes by itself; nobody jumped.
  mutating func leave(_ view: View, for next: LabPoint, isPlaying: Bool) {
    if view.point.branch != next.branch { lastBranch = view.point.branch }
    defer { isReturning = false }
    let isStep = view.point.branch == next.branch && abs(view.point.step - next.step) <= 1
    guard !isStep, !isPlaying, !isReturning else { return }
    earlier.append(view)
    if earlier.count > Self.limit { earlier.removeFirst() }
    later.removeAll()
  }

  mutating func back(from view: View) -> View? {
    guard let last = earlier.popLast() else { return nil }
    later.append(view)
    isReturning = true
    return last
  }

  mutating func forward(from view: View) -> View? {
    guard let next = later.popLast() else { return nil }
    earlier.append(view)
    isReturning = true
    return next
  }
}
