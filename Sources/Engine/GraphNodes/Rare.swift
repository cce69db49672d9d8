import Primitives

/// Stores a large optional value that is usually nil, in one word. Keeps value semantics.
@propertyWrapper
struct Rare<Wrapped> {
  private var box: Boxed<Wrapped?>?

  /// Without a copy of the value.
  var exists: Bool { box != nil }

  @inline(__always)
  init(wrappedValue: Wrapped?) { box = wrappedValue.map { Boxed(wrappedValue: $0) } }

  var wrappedValue: Wrapped? {
    @inline(__always) get { box?.wrappedValue }
    _modify {
      // Swapped out, so that its arrays stay uniquely referenced.
      var value = box?.wrappedValue.take()
      defer { store(value) }
      yield &value
    }
  }

  private mutating func store(_ value: consuming Wrapped?) {
    if value == nil || box == nil { self = Rare(wrappedValue: value) } else { box?.wrappedValue = value }
  }
}

extension Rare: Sendable where Wrapped: Sendable {}
extension Rare: Equatable where Wrapped: Equatable {}
