/// Removes elements from a failing list while it still fails: delta debugging (A. Zeller and R. Hildebrandt,
/// Simplifying and Isolating Failure-Inducing Input, 2002).
public struct Shrinker {
  public enum Order {
    case earliestFirst
    /// Removes later elements first, for lists in which an element cannot go while a later one depends on it.
    case latestFirst
  }

  /// Tests a list. Returns nil if it no longer fails, otherwise the elements that were used.
  public typealias Trial<Element> = ([Element]) -> [Element]?

  private let order: Order

  public init(_ order: Order) { self.order = order }

  /// Tries removing each half, then each quarter, and so on down to single elements.
  public func bisect<Element>(_ list: inout [Element], trying trial: Trial<Element>) {
    var size = max(1, list.count / 2)
    while size >= 1 {
      leaveOut(size, of: &list, trial)
      size /= 2
    }
  }

  /// Repeats until no single element can be removed, since one removal can make another possible.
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
  /// A path from this state that still fails with a subset of these choices. Disabled actions are skipped.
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
