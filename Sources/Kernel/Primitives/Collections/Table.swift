/// A growable buffer with one owner. It cannot be copied, so a write needs no uniqueness check and no reference count.
///
/// Elements are read in place by position. An insertion or removal shifts those on the shorter side. Every access
/// checks its bounds.
public struct Table<Element>: ~Copyable {
  /// Nil until the table has a buffer. Exactly `count` elements from here on are initialized.
  private var first: UnsafeMutablePointer<Element>?
  public private(set) var count = 0
  /// The buffer has room for `capacity` elements from `first` on, and for `vacated` before it.
  private var capacity = 0
  private var vacated = 0

  public init() {}

  public init(capacity: Int) {
    precondition(capacity >= 0, "a capacity is not negative")
    (first, self.capacity) = (.allocate(capacity: capacity), capacity)
  }

  /// - Parameter spare: how many more elements fit before the buffer grows.
  public init(copying other: borrowing Table, spare: Int) {
    self.init(capacity: other.count + max(0, spare))
    if let elements = other.first { first?.initialize(from: elements, count: other.count) }
    count = other.count
  }

  deinit {
    guard let first else { return }
    if count > 0 { first.deinitialize(count: count) }
    (first - vacated).deallocate()
  }

  public var isEmpty: Bool { count == 0 }
  public var indices: Range<Int> { @inline(__always) get { Range(uncheckedBounds: (0, count)) } }
  public var isFull: Bool { count == capacity }
  /// True if most of the buffer is unused.
  public var isSparse: Bool { @inline(__always) get { vacated &+ capacity > 8 &* count &+ 64 } }

  public subscript(position: Int) -> Element {
    @inline(__always) unsafeAddress { UnsafePointer(address(at: position)) }
    @inline(__always) unsafeMutableAddress { address(at: position) }
  }

  /// - Returns: the position of the element.
  @discardableResult @inline(__always)
  public mutating func append(_ element: __owned Element) -> Int {
    if isFull { makeRoomAtEnd() }
    return appendWithinCapacity(element)
  }

  @inline(__always)
  public mutating func appendWithinCapacity(_ element: __owned Element) -> Int {
    precondition(!isFull, "the table has room")
    let position = count
    count &+= 1
    (first.unsafelyUnwrapped + position).initialize(to: element)
    return position
  }

  public mutating func insert(_ element: __owned Element, at position: Int) {
    precondition(position >= 0 && position <= count, "no such position")
    if position < count / 2 {
      if vacated == 0 { relocate(before: count / 2 + 1, behind: count / 2 + 1) }
      let start = address(at: 0)
      (start - 1).moveInitialize(from: start, count: position)
      moveStart(by: -1)
    } else {
      if isFull { makeRoomAtEnd() }
      let gap = first.unsafelyUnwrapped + position
      (gap + 1).moveInitialize(from: gap, count: count - position)
    }
    count += 1
    address(at: position).initialize(to: element)
  }

  /// The other elements move down by one position. Precondition: the table is not empty.
  @inline(__always)
  public mutating func removeFirst() -> Element {
    let removed = address(at: 0)
    count &-= 1
    // An empty table starts again at the beginning of its buffer.
    moveStart(by: count == 0 ? 0 &- vacated : 1)
    return removed.move()
  }

  public mutating func remove(at position: Int) -> Element {
    if position == 0 { return removeFirst() }
    let gap = address(at: position)
    let element = gap.move()
    count -= 1
    if position <= count / 2 {
      (gap - position + 1).moveInitialize(from: gap - position, count: position)
      moveStart(by: 1)
    } else {
      gap.moveInitialize(from: gap + 1, count: count - position)
    }
    return element
  }

  /// Keeps the capacity.
  @inline(__always)
  public mutating func removeAll() {
    if !_isPOD(Element.self), count > 0 { address(at: 0).deinitialize(count: count) }
    count = 0
  }

  /// Frees all room but that for as many elements again.
  public mutating func shrink() { relocate(before: 0, behind: count) }

  /// Valid until the table changes. For the subscript of a type that keeps its table in an object: `_read` and
  /// `_modify` would retain that object on every access.
  @inline(__always)
  public func address(at position: Int) -> UnsafeMutablePointer<Element> {
    precondition(UInt(bitPattern: position) < UInt(bitPattern: count), "no such position")
    return first.unsafelyUnwrapped + position
  }

  @inline(__always)
  private mutating func moveStart(by shift: Int) {
    (first, capacity, vacated) = (first.unsafelyUnwrapped + shift, capacity &- shift, vacated &+ shift)
  }

  /// A queue of steady length slides back to the start of its buffer, and so allocates nothing.
  @inline(never)
  public mutating func makeRoomAtEnd() {
    guard let first, vacated > count else {
      return relocate(before: 0, behind: count > 0 ? count + 1 : MemoryLayout<Element>.stride > 128 ? 3 : 7)
    }
    (first - vacated).moveInitialize(from: first, count: count)
    moveStart(by: -vacated)
  }

  /// Moves the elements to a new buffer with this much room on each side.
  @inline(never)
  private mutating func relocate(before: Int, behind: Int) {
    let start = UnsafeMutablePointer<Element>.allocate(capacity: before + count + behind) + before
    if let first {
      start.moveInitialize(from: first, count: count)
      (first - vacated).deallocate()
    }
    (first, capacity, vacated) = (start, count + behind, before)
  }
}
