/// The fingerprints that the cited places had when a design was last confirmed.
public struct LockFile: Equatable, Sendable {
  public enum Mistake: Error, Equatable, Sendable {
    /// The first line is no header of a lock, or the file is empty.
    case foreign
    /// The whole first line, such as `headway.lock/2`.
    case unknownVersion(String)
  }

  public static let format = "headway.lock/1"
  /// Stands for the fingerprints of a place that has several, as after a merge. It equals none.
  private static let disputed = "----------------"

  /// By place, without trailing blanks.
  private var entries: [String: String] = [:]

  /// - Parameter fingerprints: By watched place, such as `billing/fares.py#charge_fare`. No place has a line break.
  public init(fingerprints: [String: String]) {
    for (place, fingerprint) in fingerprints.sorted(by: { $0.key < $1.key }) {
      record(fingerprint, for: Self.trimmed(Array(place.utf8)[...]))
    }
  }

  /// Reads a lock, and skips its malformed lines.
  public init(bytes: [UInt8]) throws(Mistake) {
    let lines = bytes.dropFirst(bytes.byteOrderMarkLength).split(omittingEmptySubsequences: false) { $0.isBreak }
    let header = Self.trimmed(lines.first ?? [])
    guard header.utf8.starts(with: "headway.lock/".utf8) else { throw .foreign }
    guard header == Self.format else { throw .unknownVersion(header) }
    for line in lines.dropFirst() where line.dropFirst(16).first == 32 {
      let (digits, place) = (line.prefix(16), Self.trimmed(line.dropFirst(17)))
      let fingerprint = String(decoding: digits, as: UTF8.self)
      let isValid = fingerprint == Self.disputed || digits.allSatisfy { $0.isOne(of: "0123456789abcdef") }
      if isValid, !place.isEmpty { record(fingerprint, for: place) }
    }
  }

  /// The fingerprint of a place. A place that stands twice with different ones has a value that equals none.
  public subscript(place: String) -> String? { entries[Self.trimmed(Array(place.utf8)[...])] }

  /// The header, then a line `FINGERPRINT PLACE` for each place, in the order of the places' bytes.
  public var bytes: [UInt8] {
    let sorted = entries.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    return Array((Self.format + "\n" + sorted.map { "\($0.value) \($0.key)\n" }.joined()).utf8)
  }

  private mutating func record(_ fingerprint: String, for place: String) {
    entries[place] = entries[place, default: fingerprint] == fingerprint ? fingerprint : Self.disputed
  }

  private static func trimmed(_ text: ArraySlice<UInt8>) -> String {
    var text = text
    while text.last?.isBlank == true { text.removeLast() }
    return String(decoding: text, as: UTF8.self)
  }
}
