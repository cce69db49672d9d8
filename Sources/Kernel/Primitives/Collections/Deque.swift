/// A double-ended queue whose elements are read in place.
///
/// The deque is a copy-on-write value. An insertion or removal shifts the elements on the shorter side.
public struct Deque<Element> {
  struct Header {
    var first: UnsafeMutablePointer<Element>
    var count: Int
    let room: Range<UnsafeMutablePointer<Element>>
  }

  final class Storage: ManagedBuffer<Header, Element> {
    deinit { header.first.deinitialize(count: header.count) }
  }

  private var storage: ManagedBuffer<Header, Element>?

  public init() {}

  public init(_ elements: [Element]) {
    reserveCapacity(elements.count)
    for element in elements { append(element) }
  }

  /// A pointer to the bookkeeping fields of the deque's buffer. Precondition: `storage` is not nil.
  private var header: UnsafeMutablePointer<Header> {
    storage.unsafelyUnwrapped.withUnsafeMutablePointerToHeader { $0 }
  }

  @inline(__always)
  public mutating func append(_ element: consuming Element) {
    if !isKnownUniquelyReferenced(&storage) || header.pointee.first + count == header.pointee.room.upperBound {
      makeRoomAtEnd()
    }
    (header.pointee.first + count).initialize(to: consume element)
    header.pointee.count &+= 1
  }

  public mutating func reserveCapacity(_ capacity: Int) {
    if capacity > count { relocate(before: 0, behind: capacity - count) }
  }

  public mutating func insert(_ element: Element, at position: Int) {
    precondition(position >= 0 && position <= count, "no such position")
    if position == count { return append(element) }
    if !isKnownUniquelyReferenced(&storage) || header.pointee.first == header.pointee.room.lowerBound
      || header.pointee.first + count == header.pointee.room.upperBound
    {
      relocate(before: count / 2 + 1, behind: count / 2 + 1)
    }
    let first = header.pointee.first
    if position < count / 2 {
      (first - 1).moveInitialize(from: first, count: position)
      header.pointee.first -= 1
    } else {
      (first + position + 1).moveInitialize(from: first + position, count: count - position)
    }
    (header.pointee.first + position).initialize(to: element)
    header.pointee.count += 1
  }

  @discardableResult
  public mutating func remove(at position: Int) -> Element {
    precondition(position >= 0 && position < count, "no such position")
    // Reallocate if the buffer is shared, or if it is mostly empty, so that a draining queue frees its memory.
    if !isKnownUniquelyReferenced(&storage) || header.pointee.room.count > 8 * count + 64 {
      relocate(before: 0, behind: count)
    }
    let first = header.pointee.first
    let element = (first + position).move()
    header.pointee.count -= 1
    if count == 0 {
      header.pointee.first = header.pointee.room.lowerBound
    } else if position <= count / 2 {
      if position > 0 { (first + 1).moveInitialize(from: first, count: position) }
      header.pointee.first += 1
    } else if position < count {
      (first + position).moveInitialize(from: first + position + 1, count: count - position)
    }
    return element
  }

  /// Removes the first element. Equivalent to `remove(at: 0)`, but short enough to be inlined.
  @inline(__always)
  public mutating func removeFirst() -> Element {
    guard count > 0, isKnownUniquelyReferenced(&storage), header.pointee.room.count <= 8 &* count &+ 64 else {
      return remove(at: 0)
    }
    let first = header.pointee.first
    header.pointee.count -= 1
    header.pointee.first = header.pointee.count == 0 ? header.pointee.room.lowerBound : first + 1
    return first.move()
  }

  /// A queue of steady length slides back to the start of its buffer, and so allocates nothing.
  @inline(never)
  private mutating func makeRoomAtEnd() {
    guard isKnownUniquelyReferenced(&storage), header.pointee.room.count > 2 * count else {
      return relocate(before: 0, behind: Swift.max(3, count + 1))
    }
    header.pointee.room.lowerBound.moveInitialize(from: header.pointee.first, count: count)
    header.pointee.first = header.pointee.room.lowerBound
  }

  /// Moves the elements to new, unshared storage with this much spare capacity on each side.
  @inline(never)
  private mutating func relocate(before: Int, behind: Int) {
    let (count, capacity) = (count, before + count + behind)
    let fresh = Storage.create(minimumCapacity: capacity) { buffer in
      buffer.withUnsafeMutablePointerToElements { Header(first: $0 + before, count: count, room: $0..<$0 + capacity) }
    }
    if isKnownUniquelyReferenced(&storage) {
      fresh.header.first.moveInitialize(from: header.pointee.first, count: count)
      header.pointee.count = 0
    } else if let storage {
      withExtendedLifetime(storage) { fresh.header.first.initialize(from: storage.header.first, count: count) }
    }
    storage = fresh
  }

  @inline(__always)
  private func address(at position: Int) -> UnsafePointer<Element> {
    guard let header = storage?.header, UInt(bitPattern: position) < UInt(bitPattern: header.count) else {
      preconditionFailure("no such position")
    }
    return UnsafePointer(header.first + position)
  }

  @inline(__always)
  private mutating func mutableAddress(at position: Int) -> UnsafeMutablePointer<Element> {
    if !isKnownUniquelyReferenced(&storage) { relocate(before: 0, behind: count / 4 + 1) }
    return UnsafeMutablePointer(mutating: address(at: position))
  }
}

extension Deque: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { count }
  public var count: Int { storage?.header.count ?? 0 }

  public var isEmpty: Bool { count == 0 }

  /// Accesses an element in place, without a copy.
  public subscript(position: Int) -> Element {
    @inline(__always) unsafeAddress { address(at: position) }
    @inline(__always) unsafeMutableAddress { mutableAddress(at: position) }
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
