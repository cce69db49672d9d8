import Synchronization

/// The results of a pure function of a text, for texts that recur in every draft of a design.
final class TextCache<Value: Sendable>: Sendable {
  private let values = Mutex<[String: Value]>([:])

  private static var mostEntries: Int { 1_024 }
  private static var mostBytesOfText: Int { 512 }

  func value(for text: String, make: () -> Value) -> Value {
    // Outside ASCII, strings can be equal although their bytes differ.
    guard text.utf8.count <= Self.mostBytesOfText, text.utf8Span.isKnownASCII else { return make() }
    if let known = values.withLock({ $0[text] }) { return known }
    let value = make()
    values.withLock { values in
      if values.count == Self.mostEntries { values = [:] }
      values[text] = value
    }
    return value
  }
}
