/// A double-ended queue whose elements are read in place: a `Table` with value semantics.
public struct Deque<Element> {
  private final class Storage {
    var table: Table<Element>

    init(_ table: consuming Table<Element>) { self.table = table }
  }

  /// Nil until the deque needs room.
  private var storage: Storage?

  public init() {}

  public init(_ elements: [Element]) {
    reserveCapacity(elements.count)
    for element in elements { append(element) }
  }

  @inline(__always)
  public mutating func append(_ element: consuming Element) {
    if !isKnownUniquelyReferenced(&storage) || existing.table.isFull { makeRoomAtEnd() }
    _ = existing.table.appendWithinCapacity(consume element)
  }

  public mutating func reserveCapacity(_ capacity: Int) {
    if capacity > count { copyStorage(spare: capacity - count) }
  }

  public mutating func insert(_ element: Element, at position: Int) {
    unshare()
    existing.table.insert(element, at: position)
  }

  @discardableResult
  public mutating func remove(at position: Int) -> Element {
    unshare()
    // A draining queue frees its memory.
    if existing.table.isSparse { existing.table.shrink() }
    return existing.table.remove(at: position)
  }

  /// Equivalent to `remove(at: 0)`, but short enough to be inlined.
  @inline(__always)
  public mutating func removeFirst() -> Element {
    isKnownUniquelyReferenced(&storage) && !existing.table.isSparse ? existing.table.removeFirst() : remove(at: 0)
  }

  @inline(__always)
  private var existing: Storage {
    guard let storage else { preconditionFailure("no such position") }
    return storage
  }

  @inline(__always)
  private mutating func unshare() {
    if !isKnownUniquelyReferenced(&storage) { copyStorage(spare: count / 4 + 3) }
  }

  @inline(never)
  private mutating func makeRoomAtEnd() {
    if isKnownUniquelyReferenced(&storage) { return existing.table.makeRoomAtEnd() }
    copyStorage(spare: Swift.max(3, count + 1))
  }

  @inline(never)
  private mutating func copyStorage(spare: Int) {
    storage = storage.map { Storage(Table(copying: $0.table, spare: spare)) } ?? Storage(Table(capacity: spare))
  }
}

extension Deque: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { count }
  public var count: Int { storage?.table.count ?? 0 }

  public var isEmpty: Bool { count == 0 }

  /// Accesses an element in place, without a copy.
  public subscript(position: Int) -> Element {
    @inline(__always) unsafeAddress { UnsafePointer(existing.table.address(at: position)) }
    @inline(__always) unsafeMutableAddress {
      unshare()
      return existing.table.address(at: position)
    }
  }
}

extension Deque where Element: Comparable {
  /// Inserts an element at its place in sort order. Precondition: the elements are sorted.
  public mutating func insertInOrder(_ element: Element) { insert(element, at: rank(of: element)) }

  /// The number of elements less than this one. Precondition: the elements are sorted.
  public func rank(of element: Element) -> Int {
    var (low, high) = (0, count)
    if high == 0 || element <= self[0] { return 0 }
    if self[high - 1] < element { return high }
    while low < high {
      let middle = (low + high) / 2
      if self[middle] < element { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

/// A deque is safe to share between threads because its buffer is written only while uniquely referenced.
extension Deque: @unchecked Sendable where Element: Sendable {}

extension Deque: Equatable where Element: Equatable {
  public static func == (left: Deque, right: Deque) -> Bool {
    left.storage === right.storage || left.elementsEqual(right)
  }
}
