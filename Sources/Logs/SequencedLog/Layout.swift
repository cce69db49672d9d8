public import Primitives

/// One epoch of the log: where it begins, and which disks store it.
public struct Layout: Equatable, Sendable, Fingerprintable {
  /// A storage server with the disk that it had when it joined: with another disk it is not this member.
  public struct Member: Equatable, Sendable {
    public let server: Int
    public let disk: Int
  }

  /// By epoch from 1: the first position that it hands out. Never empty.
  let starts: [Int]
  /// In the order of the chain. Never empty.
  public let members: [Member]

  public var epoch: Int { starts.count }
  public var start: Int { starts[epoch - 1] }

  public func member(_ server: Int) -> Member? { members.first { $0.server == server } }

  /// Whether what an epoch wrote at a position lies at or beyond the start of a later one. It was never acknowledged
  /// then, and its writer appends it again.
  public func voids(_ position: Int, of epoch: Int) -> Bool { starts.dropFirst(epoch).contains { $0 <= position } }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: starts.count, members.count)
    for start in starts { fingerprinter.feed(start) }
    for member in members { fingerprinter.feed(numbers: member.server, member.disk) }
  }
}
