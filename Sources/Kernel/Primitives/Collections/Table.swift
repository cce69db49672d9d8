/// A growable buffer with one owner. It cannot be copied, so a write needs no uniqueness check and no reference count.
///
/// Elements are read in place by position, or moved out from the front. Every access checks its bounds.
public struct Table<Element>: ~Copyable {
  /// Nil until the first element is added. Exactly the positions `start..<end` are initialized.
  private var base: UnsafeMutablePointer<Element>?
  private var start = 0
  private var end = 0
  private var capacity = 0

  public init() {}

  deinit {
    guard let base else { return }
    if start < end { (base + start).deinitialize(count: end - start) }
    base.deallocate()
  }

  public var isEmpty: Bool { start == end }

  /// An element keeps its position until it is removed. Positions start at 0 again once the table is empty.
  public var indices: Range<Int> { @inline(__always) get { Range(uncheckedBounds: (start, end)) } }

  public subscript(position: Int) -> Element {
    @inline(__always) unsafeAddress { UnsafePointer(address(at: position)) }
    @inline(__always) unsafeMutableAddress { address(at: position) }
  }

  /// - Returns: the position of the element.
  @discardableResult @inline(__always)
  public mutating func append(_ element: __owned Element) -> Int {
    if end == capacity { grow() }
    let position = end
    end &+= 1
    (base.unsafelyUnwrapped + position).initialize(to: element)
    return position
  }

  /// Precondition: the table is not empty.
  @inline(__always)
  public mutating func removeFirst() -> Element {
    let first = address(at: start)
    start &+= 1
    if start == end { removeAll() }
    return first.move()
  }

  /// Keeps the capacity.
  @inline(__always)
  public mutating func removeAll() {
    if !_isPOD(Element.self), start < end { address(at: start).deinitialize(count: end - start) }
    start = 0
    end = 0
  }

  @inline(__always)
  private func address(at position: Int) -> UnsafeMutablePointer<Element> {
    precondition(position >= start && position < end, "no such position")
    return base.unsafelyUnwrapped + position
  }

  @inline(never)
  private mutating func grow() {
    capacity = max(MemoryLayout<Element>.stride > 128 ? 4 : 8, 2 * capacity)
    let larger = UnsafeMutablePointer<Element>.allocate(capacity: capacity)
    if let base { (larger + start).moveInitialize(from: base + start, count: end - start) }
    base?.deallocate()
    base = larger
  }
}
