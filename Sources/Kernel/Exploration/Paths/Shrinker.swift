/// Removes elements from a failing list while it still fails: delta debugging (A. Zeller and R. Hildebrandt,
/// Simplifying and Isolating Failure-Inducing Input, 2002).
public struct Shrinker {
  public enum Order {
    case earliestFirst
    /// Removes later elements first, for lists in which an element cannot go while a later one depends on it.
    case latestFirst
  }

  /// Tests whether a shortened list still fails. Returns nil if not, otherwise the elements that the failing run used.
  public typealias Trial<Element> = ([Element]) -> [Element]?

  private let order: Order

  public init(_ order: Order) { self.order = order }

  /// Shortens a failing list by trying to remove each half, then each quarter, and so on down to single elements.
  public func bisect<Element>(_ list: inout [Element], trying trial: Trial<Element>) {
    var size = max(1, list.count / 2)
    while size >= 1 {
      leaveOut(size, of: &list, trial)
      size /= 2
    }
  }

  /// Shortens a failing list until no single element can be removed. One removal can allow another, so passes repeat.
  public func minimize<Element>(_ list: inout [Element], trying trial: Trial<Element>) {
    var before: Int
    repeat {
      before = list.count
      leaveOut(1, of: &list, trial)
    } while list.count < before
  }

  private func leaveOut<Element>(_ size: Int, of list: inout [Element], _ trial: Trial<Element>) {
    var needed = 0
    while needed < list.count {
      let length = min(size, list.count - needed)
      let start = order == .earliestFirst ? needed : list.count - needed - length
      var shorter = list
      shorter.removeSubrange(start..<start + length)
      if let used = trial(shorter) { list = used } else { needed += length }
    }
  }
}

extension Path {
  /// Shortens the failing sequence of actions `numbers`, which continues this path, and returns a path that still
  /// fails. An action that a removal makes impossible is skipped.
  public func shrinking(_ numbers: [Int], while fails: (Rules.History) -> Bool) -> Path {
    var (best, actions) = (self, [PortableAction<M>]())
    best.replay(numbers) { choice, before, _ in actions.append(PortableAction(choice.action, in: before)) }
    Shrinker(.earliestFirst).bisect(&actions) { fewer in
      var path = self
      let used = fewer.filter { $0.resolved(in: path.cluster).map { path.take($0) } ?? false }
      guard fails(path.history) else { return nil }
      best = path
      return used
    }
    return best
  }
}
