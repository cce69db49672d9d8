/// A fixed number of values, of which several threads write one each.
///
/// The compiler cannot prove that: whoever hands the lanes to a crew gives each piece of work its own position.
final class Lanes<Value: Sendable>: @unchecked Sendable {
  private let values: UnsafeMutablePointer<Value>
  let count: Int

  /// Neighbours lie two cache lines apart, or the threads would take them from each other with every write.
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
