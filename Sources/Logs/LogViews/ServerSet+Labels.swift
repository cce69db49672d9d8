public import Quorums

extension ServerSet {
  /// The servers in the set as numbers counted from 1: `1 3`, or `-` for the empty set.
  public var numbers: String { isEmpty ? "-" : map { String($0 + 1) }.joined(separator: " ") }

  /// The servers' names, such as `S1 S3`.
  public var serverNames: String { map { "S\($0 + 1)" }.joined(separator: " ") }
}
