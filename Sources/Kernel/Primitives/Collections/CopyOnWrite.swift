/// Mutable state in a final class. Unlike those of a large struct, its methods call each other without copying it.
public protocol Cloneable: AnyObject, Sendable {
  /// Makes an equal object that shares no mutable state with `other`.
  init(copying other: Self)
}

/// Gives an object value semantics, at the cost of one uniqueness check for any number of writes.
public struct CopyOnWrite<Object: Cloneable>: Sendable {
  /// For reading only: copies of this value, also on other threads, refer to the same object.
  public private(set) var shared: Object

  public init(_ object: Object) { shared = object }

  /// Changes the object, after cloning it if it is shared.
  @inline(__always)
  public mutating func update(_ change: (inout Object) -> Void) {
    if !isKnownUniquelyReferenced(&shared) { shared = Object(copying: shared) }
    change(&shared)
  }
}

extension CopyOnWrite: Equatable where Object: Equatable {
  public static func == (left: Self, right: Self) -> Bool {
    left.shared === right.shared || left.shared == right.shared
  }
}
