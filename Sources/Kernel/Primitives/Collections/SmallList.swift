/// A list that allocates no memory for its first element. For fields that usually have none or one.
public struct SmallList<Element> {
  /// Nil rather than empty, which needs no reference counting.
  private var rest: [Element]?
  public private(set) var first: Element?

  public init(_ only: Element? = nil) { first = only }

  @inline(__always)
  public mutating func append(_ element: Element) {
    if first == nil { first = element } else { appendToRest(element) }
  }

  @inline(__always)
  public mutating func remove(at position: Int) {
    precondition(position >= 0 && position < count, "no such position")
    if rest == nil { first = nil } else { removeOneOfSeveral(at: position) }
  }

  /// Removes the first element that fits, if any does.
  @inline(__always)
  public mutating func removeFirst(where fits: (Element) -> Bool) {
    guard let only = first else { return }
    if rest != nil {
      if let position = firstIndex(where: fits) { removeOneOfSeveral(at: position) }
    } else if fits(only) {
      first = nil
    }
  }

  @inline(never)
  private mutating func appendToRest(_ element: Element) {
    if rest == nil {
      rest = []
      rest?.reserveCapacity(4)
    }
    rest?.append(element)
  }

  @inline(never)
  private mutating func removeOneOfSeveral(at position: Int) {
    if position == 0 { first = rest?.removeFirst() } else { rest?.remove(at: position - 1) }
    if count == 1 { rest = nil }
  }
}

extension SmallList: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { count }
  public var isEmpty: Bool { first == nil }
  public var count: Int { @inline(__always) get { first == nil ? 0 : 1 &+ (rest?.count ?? 0) } }

  public subscript(position: Int) -> Element {
    @inline(__always) get {
      guard let element = position == 0 ? first : rest?[position - 1] else { preconditionFailure("no such position") }
      return element
    }
  }
}

extension SmallList: ExpressibleByArrayLiteral {
  @inline(__always)
  public init(arrayLiteral elements: Element...) {
    for element in elements { append(element) }
  }
}

extension SmallList: Sendable where Element: Sendable {}
extension SmallList: Equatable where Element: Equatable {}
