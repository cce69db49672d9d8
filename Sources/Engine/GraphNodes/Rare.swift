import Primitives

/// Stores a large optional value that is usually nil, in one word. Keeps value semantics.
@propertyWrapper
struct Rare<Wrapped> {
  private var box: Boxed<Wrapped?>?

  init(wrappedValue: Wrapped?) { box = wrappedValue.map { Boxed(wrappedValue: $0) } }

  var wrappedValue: Wrapped? {
    get { box?.wrappedValue }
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
