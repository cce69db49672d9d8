public import Primitives
public import Quorums

/// Who decides: a set of servers, or, on the way from one set to another, both (§6; thesis §4).
///
/// The membership in force at a server is that of the last such entry of its log, committed or not.
public struct RaftMembership: Equatable, Sendable, Fingerprintable {
  /// By position in the group: of a joint membership, those of before.
  public var members: ServerSet
  /// Those of after, where the membership is joint: whatever is decided then needs a quorum of both.
  public var joining: ServerSet?

  public init(_ members: ServerSet, joining: ServerSet? = nil) {
    self.members = members
    self.joining = joining
  }

  /// Everybody who takes part.
  public var all: ServerSet { joining.map(members.union) ?? members }

  /// Whether these servers are a quorum.
  ///
  /// - Parameter size: nil for a majority.
  public func isQuorum(_ servers: ServerSet, size: Int?) -> Bool {
    Self.isQuorum(servers, of: members, size) && (joining.map { Self.isQuorum(servers, of: $0, size) } ?? true)
  }

  private static func isQuorum(_ servers: ServerSet, of members: ServerSet, _ size: Int?) -> Bool {
    servers.intersection(members).count >= size ?? majority(of: members.count)
  }

  /// The highest index that a quorum has reached.
  ///
  /// - Parameters:
  ///   - reached: the last index that each server holds, by position.
  ///   - size: nil for a majority.
  func quorumIndex(of reached: [UInt64], size: Int?) -> UInt64 {
    let old = Self.quorumIndex(of: reached, among: members, size)
    return joining.map { min(old, Self.quorumIndex(of: reached, among: $0, size)) } ?? old
  }

  /// Nothing is sorted, so nothing is allocated.
  private static func quorumIndex(of reached: [UInt64], among members: ServerSet, _ size: Int?) -> UInt64 {
    let needed = size ?? majority(of: members.count)
    var best: UInt64 = 0
    for position in reached.indices where members.contains(position) && reached[position] > best {
      var holders = 0
      for other in reached.indices where members.contains(other) && reached[other] >= reached[position] {
        holders += 1
      }
      if holders >= needed { best = reached[position] }
    }
    return best
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(members)
    fingerprinter.feed(joining)
  }
}
