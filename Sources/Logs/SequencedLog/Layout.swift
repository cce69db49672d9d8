public import Primitives

/// The configuration of one epoch of the log: its first position, and the disks that store it.
public struct Layout: Equatable, Sendable, Fingerprintable {
  /// A storage server with the disk that it had when it joined. With a new disk it counts as a different member.
  public struct Member: Equatable, Sendable {
    public let server: Int
    public let disk: Int
  }

  /// The first log position of each epoch, from epoch 1. Never empty.
  public let starts: [Int]
  /// The storage servers, in chain order. Never empty.
  public let members: [Member]

  public var epoch: Int { starts.count }
  public var start: Int { starts[epoch - 1] }

  public func member(_ server: Int) -> Member? { members.first { $0.server == server } }

  /// Whether a write of `epoch` at this position is invalid, because a later epoch starts at or before the position.
  /// Such a write was never acknowledged, and its writer appends the entry again.
  public func voids(_ position: Int, of epoch: Int) -> Bool { starts.dropFirst(epoch).contains { $0 <= position } }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: starts.count, members.count)
    for start in starts { fingerprinter.feed(start) }
    for member in members { fingerprinter.feed(numbers: member.server, member.disk) }
  }
}
