/// Stores a count, a position or a step number in 32 bits, for the rows of large tables. A larger value traps.
@propertyWrapper
public struct Narrow: Equatable, Sendable {
  private var raw: Int32

  @inline(__always)
  public init(wrappedValue: Int) { raw = Int32(wrappedValue) }

  public var wrappedValue: Int {
    @inline(__always) get { Int(raw) }
    @inline(__always) set { raw = Int32(newValue) }
  }
}

/// The same for an optional position, which is never negative.
@propertyWrapper
public struct NarrowPosition: Sendable {
  private var raw: Int32

  @inline(__always)
  public init(wrappedValue: Int?) { raw = Int32(wrappedValue ?? -1) }

  public var wrappedValue: Int? {
    @inline(__always) get { raw < 0 ? nil : Int(raw) }
    @inline(__always) set { self = Self(wrappedValue: newValue) }
  }
}
