/// Stores a large value behind one reference, so that its holder is cheap to move and copy. Keeps value semantics.
@propertyWrapper
public struct Boxed<Value> {
  /// The value is the buffer's header. Read from a property of a class, it would be copied whole.
  private var storage: ManagedBuffer<Value, Void>

  public init(wrappedValue: Value) { storage = .create(minimumCapacity: 0) { _ in wrappedValue } }

  /// Shares the storage of another box until the first write, so a default value needs no allocation.
  public init(sharing other: Boxed) { self = other }

  /// An address, not a `_modify`: a coroutine that is not inlined allocates its frame.
  public var wrappedValue: Value {
    @inline(__always) unsafeAddress { UnsafePointer(address) }
    @inline(__always) unsafeMutableAddress {
      if !isKnownUniquelyReferenced(&storage) { unshare() }
      return address
    }
  }

  /// Valid for as long as `storage` is alive, because a buffer never moves.
  private var address: UnsafeMutablePointer<Value> { storage.withUnsafeMutablePointerToHeader { $0 } }

  @inline(never)
  private mutating func unshare() { self = Boxed(wrappedValue: wrappedValue) }
}

/// Safe because storage is written only while uniquely referenced.
extension Boxed: @unchecked Sendable where Value: Sendable {}

extension Boxed: Equatable where Value: Equatable {
  public static func == (left: Boxed, right: Boxed) -> Bool {
    left.storage === right.storage || left.wrappedValue == right.wrappedValue
  }
}
