import LabEngine

/// The actions of a saved run, as `ActionCode` writes them. They are packed, because a run has millions and a `String`
/// for each would take three times the memory.
public struct ActionList: Equatable, Sendable {
  public private(set) var count = 0
  private var bytes: [UInt8] = []

  /// The byte that separates the actions in `bytes`. It never occurs in UTF-8 text.
  private static let terminator: UInt8 = 0xFF

  public init(_ actions: [String] = []) {
    for action in actions { append(action) }
  }

  package mutating func append(_ action: String) {
    bytes += action.utf8
    bytes.append(Self.terminator)
    count += 1
  }
}

extension ActionList: Sequence {
  public func makeIterator() -> AnyIterator<String> {
    var rest = bytes[...]
    return AnyIterator {
      guard let end = rest.firstIndex(of: Self.terminator) else { return nil }
      defer { rest = rest[(end + 1)...] }
      return String(decoding: rest[..<end], as: UTF8.self)
    }
  }
}
