/// A fixed-size array whose elements are written concurrently, each by one thread.
///
/// The compiler cannot check that threads write different elements: the caller must give each task its own index.
final class Lanes<Value: Sendable>: @unchecked Sendable {
  private let values: UnsafeMutablePointer<Value>
  let count: Int

  /// The distance between elements, in multiples of their size: two cache lines or more, to avoid false sharing.
  private static var spacing: Int { 128 / MemoryLayout<Value>.stride + 2 }

  init(count: Int, _ make: () -> Value) {
    self.count = count
    values = .allocate(capacity: count * Self.spacing)
    for position in 0..<count { (values + position * Self.spacing).initialize(to: make()) }
  }

  deinit {
    for position in 0..<count { (values + position * Self.spacing).deinitialize(count: 1) }
    values.deallocate()
  }

  subscript(position: Int) -> Value {
    unsafeAddress { UnsafePointer(values + position * Self.spacing) }
    unsafeMutableAddress { values + position * Self.spacing }
  }
}
