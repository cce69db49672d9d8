/// A JSON document as it was read, with where each value stands, so that an error can point at it.
package struct JSONValue: Equatable, Sendable {
  package enum Content: Equatable, Sendable {
    case null
    case bool(Bool)
    /// The digits as written: whoever wants a number says which kind.
    case number(String)
    case string(String)
    case list([JSONValue])
    /// In the order of the document; no key twice.
    case object([Member])
  }
  package struct Member: Equatable, Sendable {
    package var key: String
    package var value: JSONValue
  }
  package var content: Content
  /// Of its first byte.
  package var place: JSONPlace

  /// The value under a key; nil where there is none, or this is no object.
  package subscript(key: String) -> JSONValue? {
    guard case .object(let members) = content else { return nil }
    return members.first { $0.key == key }?.value
  }

  /// Of a list; nil for everything else.
  package var elements: [JSONValue]? {
    if case .list(let elements) = content { return elements }
    return nil
  }

  /// Of a string, or the digits of a number.
  package var text: String? {
    switch content {
    case .string(let text), .number(let text): text
    case .null, .bool, .list, .object: nil
    }
  }
}

/// A place in a JSON document; both count from 1, columns count bytes.
package struct JSONPlace: Equatable, Sendable {
  package var line: Int
  package var column: Int
}

/// Why a document was refused.
package struct JSONError: Error, Equatable {
  package var place: JSONPlace
  package var message: String
}
