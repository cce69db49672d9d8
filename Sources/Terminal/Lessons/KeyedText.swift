/// A text of a lesson that names keys by what they do: `Press <faultMenu> on pay.`
public struct KeyedText: Sendable {
  public enum Part: Equatable, Sendable {
    case plain(String)
    /// The name of an action.
    case key(String)
  }
  public let parts: [Part]

  public init(_ text: String) {
    var parts: [Part] = []
    var rest = text[...]
    while let open = rest.firstIndex(of: "<"), let close = rest[open...].firstIndex(of: ">") {
      let name = rest[rest.index(after: open)..<close]
      // `a < b` and `x <= 3 > 2` are no keys.
      guard !name.isEmpty, name.allSatisfy({ $0.isASCII && $0.isLetter }) else {
        let next = rest.index(after: open)
        parts.append(.plain(String(rest[..<next])))
        rest = rest[next...]
        continue
      }
      if open > rest.startIndex { parts.append(.plain(String(rest[..<open]))) }
      parts.append(.key(String(name)))
      rest = rest[rest.index(after: close)...]
    }
    if !rest.isEmpty { parts.append(.plain(String(rest))) }
    self.parts = parts
  }

  /// The text for a learner.
  ///
  /// - Parameter key: what an action is done by; nil for one that does not exist, which stays as it was written.
  public func text(_ key: (String) -> String?) -> String {
    parts.map { part in
      switch part {
      case .plain(let text): text
      case .key(let name): key(name) ?? "<\(name)>"
      }
    }.joined()
  }

  /// In the order in which they stand in the text.
  var keys: [String] {
    parts.compactMap { part in
      if case .key(let name) = part { name } else { nil }
    }
  }
}
