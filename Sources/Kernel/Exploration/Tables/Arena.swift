import Synchronization

/// An append-only array that threads read without a lock: an element never moves and never changes.
///
/// Reading is safe because a thread learns a position only through a `Memo`, an `Interner` or the end of a search
/// batch, each of which synchronizes with the thread that wrote the element.
struct Arena<Element>: ~Copyable, @unchecked Sendable {
  /// The storage blocks: block n holds 2^n elements, from position 2^n on. Position 0 is unused, so it can mean "none".
  private let segments = UnsafeMutablePointer<UnsafeMutablePointer<Element>>.allocate(capacity: 32)
  private let end = Mutex<UInt32>(1)

  deinit {
    let end = end.withLock { Int($0) }
    for segment in 0..<32 where 1 << segment < end {
      segments[segment].deinitialize(count: min(1 << segment, end - 1 << segment))
      segments[segment].deallocate()
    }
    segments.deallocate()
  }

  subscript(position: UInt32) -> Element { unsafeAddress { UnsafePointer(address(of: position)) } }

  /// Appends an element and returns its position.
  func append(_ element: consuming Element) -> UInt32 {
    let position = end.withLock { end in
      if end.nonzeroBitCount == 1 { segments[end.trailingZeroBitCount] = .allocate(capacity: Int(end)) }
      end += 1
      return end - 1
    }
    address(of: position).initialize(to: element)
    return position
  }

  private func address(of position: UInt32) -> UnsafeMutablePointer<Element> {
    let segment = 31 &- position.leadingZeroBitCount
    return segments[segment] + (Int(position) &- 1 &<< segment)
  }
}

/// Allocates lists that live as long as the pool. Unlike arrays they have no reference count for threads to contend on.
struct ListPool: ~Copyable, Sendable {
  private struct Allocation: @unchecked Sendable { let memory: UnsafeRawPointer? }

  private let allocations = Mutex<[Allocation]>([])

  deinit { allocations.withLock { for allocation in $0 { allocation.memory?.deallocate() } } }

  func list<Element: BitwiseCopyable>(_ elements: [Element]) -> UnsafeBufferPointer<Element> {
    guard !elements.isEmpty else { return UnsafeBufferPointer(start: nil, count: 0) }
    let list = UnsafeMutableBufferPointer<Element>.allocate(capacity: elements.count)
    _ = list.initialize(from: elements)
    let allocation = Allocation(memory: list.baseAddress)
    allocations.withLock { $0.append(allocation) }
    return UnsafeBufferPointer(list)
  }
}
