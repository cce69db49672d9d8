/// A growable buffer with one owner. It cannot be copied, so a write needs no uniqueness check and no reference count.
///
/// Elements are read in place by position, or moved out from the front. Every access checks its bounds.
public struct Table<Element>: ~Copyable {
  /// Nil until the first element is added. Exactly `count` elements from here on are initialized.
  private var first: UnsafeMutablePointer<Element>?
  public private(set) var count = 0
  /// The buffer has room for `capacity` elements from `first` on, and for `vacated` before it.
  private var capacity = 0
  private var vacated = 0

  public init() {}

  deinit {
    guard let first else { return }
    if count > 0 { first.deinitialize(count: count) }
    (first - vacated).deallocate()
  }

  public var isEmpty: Bool { count == 0 }
  public var indices: Range<Int> { @inline(__always) get { Range(uncheckedBounds: (0, count)) } }

  public subscript(position: Int) -> Element {
    @inline(__always) unsafeAddress { UnsafePointer(address(at: position)) }
    @inline(__always) unsafeMutableAddress { address(at: position) }
  }

  /// - Returns: the position of the element.
  @discardableResult @inline(__always)
  public mutating func append(_ element: __owned Element) -> Int {
    if count == capacity { grow() }
    let position = count
    count &+= 1
    (first.unsafelyUnwrapped + position).initialize(to: element)
    return position
  }

  /// The other elements move down by one position. Precondition: the table is not empty.
  @inline(__always)
  public mutating func removeFirst() -> Element {
    let removed = address(at: 0)
    count &-= 1
    // An empty table starts again at the beginning of its buffer.
    let shift = count == 0 ? 0 &- vacated : 1
    (first, capacity, vacated) = (removed + shift, capacity &- shift, vacated &+ shift)
    return removed.move()
  }

  /// Keeps the capacity.
  @inline(__always)
  public mutating func removeAll() {
    if !_isPOD(Element.self), count > 0 { address(at: 0).deinitialize(count: count) }
    count = 0
  }

  @inline(__always)
  private func address(at position: Int) -> UnsafeMutablePointer<Element> {
    precondition(UInt(bitPattern: position) < UInt(bitPattern: count), "no such position")
    return first.unsafelyUnwrapped + position
  }

  @inline(never)
  private mutating func grow() {
    capacity = max(MemoryLayout<Element>.stride > 128 ? 4 : 8, 2 * count)
    let larger = UnsafeMutablePointer<Element>.allocate(capacity: capacity)
    if let first {
      larger.moveInitialize(from: first, count: count)
      (first - vacated).deallocate()
    }
    (first, vacated) = (larger, 0)
  }
}
