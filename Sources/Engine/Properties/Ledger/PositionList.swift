/// Positions in one of the ledger's tables, in two words. The first two need no allocation.
struct PositionList: RandomAccessCollection, Sendable {
  /// Negative where there is none.
  private var head: (Int32, Int32) = (-1, -1)
  /// Nil rather than empty, which needs no reference counting.
  private var rest: [Int32]?

  var startIndex: Int { 0 }
  var endIndex: Int { head.0 < 0 ? 0 : head.1 < 0 ? 1 : 2 &+ (rest?.count ?? 0) }

  subscript(index: Int) -> Int {
    guard let position = index == 0 ? head.0 : index == 1 ? head.1 : rest?[index - 2], position >= 0 else {
      preconditionFailure("no such index")
    }
    return Int(position)
  }

  @inline(__always)
  func last(where fits: (Int) -> Bool) -> Int? {
    if let rest, let position = rest.last(where: { fits(Int($0)) }) { return Int(position) }
    if head.1 >= 0, fits(Int(head.1)) { return Int(head.1) }
    return head.0 >= 0 && fits(Int(head.0)) ? Int(head.0) : nil
  }

  /// Returns false if the list has the position already.
  @discardableResult @inline(__always)
  mutating func appendIfAbsent(_ position: Int) -> Bool {
    guard last(where: { $0 == position }) == nil else { return false }
    append(position)
    return true
  }

  @inline(__always)
  mutating func append(_ position: Int) {
    if head.0 < 0 { head.0 = Int32(position) } else if head.1 < 0 { head.1 = Int32(position) } else { spill(position) }
  }

  @inline(never)
  private mutating func spill(_ position: Int) {
    if rest == nil {
      rest = []
      rest?.reserveCapacity(6)
    }
    rest?.append(Int32(position))
  }
}
