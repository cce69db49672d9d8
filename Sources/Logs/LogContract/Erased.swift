public import Primitives

/// A type-erased, copy-on-write box. It compares, fingerprints and prints like its value.
///
/// This box replaces an existential (`any`), which would run unspecialised code and need a dynamic cast to unwrap.
public struct Erased: LogPayload, CustomStringConvertible {
  /// The box is safe to share between threads because it is written only while uniquely referenced.
  @usableFromInline class AnyBox: @unchecked Sendable {
    // Hashing and equality are closures, which the compiler specialises per type, unlike a generic class's methods.
    final let feed: (Erased, inout Fingerprinter) -> Void
    final let isEqual: (Erased, Erased) -> Bool

    init(feed: @escaping (Erased, inout Fingerprinter) -> Void, isEqual: @escaping (Erased, Erased) -> Bool) {
      self.feed = feed
      self.isEqual = isEqual
    }

    var description: String { preconditionFailure("overridden") }
  }

  /// Holds the value. `Value` has no constraints, as each would cost a run-time search of all conformances per type.
  @usableFromInline final class Box<Value>: AnyBox, @unchecked Sendable {
    var value: Value

    init(_ value: Value) where Value: Erasable {
      self.value = value
      super.init(
        feed: { Erased.feed(&$0.box(of: Value.self).value, into: &$1) },
        isEqual: {
          $1.holds(Value.self) && Erased.areEqual(&$0.box(of: Value.self).value, &$1.box(of: Value.self).value)
        })
    }

    override var description: String { "\(value)" }
  }

  @usableFromInline var box: AnyBox

  public init(_ value: some Erasable) { box = Box(value) }

  @inlinable
  public func holds<Value: Erasable>(_: Value.Type) -> Bool {
    ObjectIdentifier(type(of: box)) == ObjectIdentifier(Box<Value>.self)
  }

  /// Accesses the boxed value in place. Precondition: the value has the type `Value`.
  public subscript<Value: Erasable>(as type: Value.Type) -> Value {
    _read { yield box(of: type).value }
    _modify {
      if !isKnownUniquelyReferenced(&box) { box = Box(box(of: type).value) }
      yield &box(of: type).value
    }
  }

  public var description: String { box.description }

  public func feed(into fingerprinter: inout Fingerprinter) { box.feed(self, &fingerprinter) }

  public static func == (left: Erased, right: Erased) -> Bool {
    left.box === right.box || left.box.isEqual(left, right)
  }

  // A pointer keeps the compiler from copying the value out of its box. So would `inout`, but that is an exclusive
  // access, and threads share the box.

  @inline(never)
  private static func feed(_ value: UnsafePointer<some Erasable>, into fingerprinter: inout Fingerprinter) {
    value.pointee.feed(into: &fingerprinter)
  }

  @inline(never)
  private static func areEqual<Value: Erasable>(_ left: UnsafePointer<Value>, _ right: UnsafePointer<Value>) -> Bool {
    left.pointee == right.pointee
  }

  private func box<Value: Erasable>(of type: Value.Type) -> Box<Value> {
    precondition(holds(type), "a value is read as the type that was erased")
    return unsafeDowncast(box, to: Box<Value>.self)
  }
}

public typealias Erasable = Equatable & Fingerprintable & Sendable
