public import Primitives
public import Quorums

/// Which safekeepers decide: a configuration of RFC 035, with its generation.
///
/// Generations only grow: a safekeeper follows the highest that it has seen and refuses every other.
public struct MultiPaxosMembership: Equatable, Sendable {
  /// 0: of no configuration yet.
  public var generation: UInt64
  public var members: ServerSet
  /// Not nil while the set changes: then a quorum of each set is needed.
  public var newMembers: ServerSet?

  public init(generation: UInt64, members: ServerSet, newMembers: ServerSet? = nil) {
    (self.generation, self.members, self.newMembers) = (generation, members, newMembers)
  }

  static let none = Self(generation: 0, members: ServerSet())

  /// Everybody who has a say.
  public var everybody: ServerSet { newMembers.map(members.union) ?? members }

  /// Whether these safekeepers hold a quorum of each set.
  func isQuorum(_ safekeepers: ServerSet, by rules: MultiPaxosConfiguration) -> Bool {
    Self.isQuorum(safekeepers, of: members, by: rules)
      && newMembers.map { Self.isQuorum(safekeepers, of: $0, by: rules) } ?? true
  }

  static func isQuorum(_ safekeepers: ServerSet, of set: ServerSet, by rules: MultiPaxosConfiguration) -> Bool {
    set.intersection(safekeepers).count >= rules.quorum(of: set.count)
  }

  /// The position that a quorum of each set has reached: the lower of the two.
  ///
  /// - Parameters:
  ///   - reached: by position of the safekeeper; 0 for what does not count.
  ///   - end: what counts as reached where a quorum of nobody is asked for.
  func reached(by reached: [UInt64], end: UInt64, _ rules: MultiPaxosConfiguration) -> UInt64 {
    let own = Self.reached(by: reached, in: members, end: end, rules)
    return newMembers.map { min(own, Self.reached(by: reached, in: $0, end: end, rules)) } ?? own
  }

  private static func reached(
    by reached: [UInt64], in set: ServerSet, end: UInt64, _ rules: MultiPaxosConfiguration
  ) -> UInt64 {
    let quorum = rules.quorum(of: set.count)
    guard quorum > 0 else { return end }
    return quorumIndex(quorum, of: reached.indices.map { set.contains($0) ? reached[$0] : 0 })
  }
}

extension MultiPaxosMembership: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(generation)
    fingerprinter.feed(members)
    fingerprinter.feed(newMembers)
  }
}
