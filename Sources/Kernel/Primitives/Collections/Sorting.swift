// These shadow the sorts of the standard library in every file that imports this module, and give the same results.
// The optimizer compiles those anew for each element type and closure, which lengthens the build. These sort
// positions, so the algorithm is compiled once. Slices and buffers keep the standard `sort`.

extension Sequence {
  @inlinable public func sorted(by precedes: (Element, Element) throws -> Bool) rethrows -> [Element] {
    let elements = Array(self)
    guard let order = try sortedPositions(count: elements.count, by: { try precedes(elements[$0], elements[$1]) })
    else { return elements }
    return order.map { elements[$0] }
  }
}

extension Sequence where Element: Comparable {
  @inlinable public func sorted() -> [Element] { sorted(by: <) }
}

extension Array {
  @inlinable public mutating func sort(by precedes: (Element, Element) throws -> Bool) rethrows {
    self = try sorted(by: precedes)
  }
}

extension Array where Element: Comparable {
  @inlinable public mutating func sort() { self = sorted(by: <) }
}

/// Nil if the elements are already in order, which saves two allocations. Other modules must not specialize it.
@usableFromInline @inline(never) @_semantics("optimize.no.crossmodule")
func sortedPositions(count: Int, by precedes: (Int, Int) throws -> Bool) rethrows -> ArraySlice<Int>? {
  guard count > 1, try (1..<count).contains(where: { try precedes($0, $0 - 1) }) else { return nil }
  var positions = ArraySlice(0..<count)
  try positions.sort(by: precedes)
  return positions
}
