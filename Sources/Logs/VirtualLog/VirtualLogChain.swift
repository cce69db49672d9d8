public import Primitives
public import Quorums

/// Which loglet: the chain version that it was made for and who made it, so that two clients that reconfigure at once
/// make two.
public struct LogletID: Hashable, Sendable, Fingerprintable {
  public let version: UInt64
  public let creator: MachineID
  /// Nil for a loglet as a whole.
  public let stripe: Stripe?

  public init(version: UInt64, creator: MachineID, stripe: Stripe? = nil) {
    (self.version, self.creator, self.stripe) = (version, creator, stripe)
  }

  /// As it stands in the chain.
  public var whole: LogletID { LogletID(version: version, creator: creator) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(version)
    fingerprinter.feed(creator)
    if let stripe { fingerprinter.feed(stripe) }
  }
}

/// The configuration of one loglet, constant over its life.
public struct Loglet: Equatable, Sendable, Fingerprintable {
  /// Where its entries are.
  public enum Home: UInt8, Sendable {
    /// A NativeLoglet.
    case logServers
    /// Records in the log of another protocol.
    case sharedLog
    /// A BackupLoglet: entries of a closed segment, which takes no appends.
    case backupStore
    /// A StripedLoglet: several NativeLoglets in turn.
    case striped
  }

  public let id: LogletID
  public let home: Home
  /// The virtual position of its position 0. The loglet itself has no use for it; it is what observers are told.
  public let start: UInt64
  /// By position in the group's LogServers.
  public let servers: ServerSet
  /// Who assigns positions; of a striped loglet, who deals. One of the servers.
  public let sequencer: MachineID
  /// Who assigns positions in each stripe; empty unless it is striped.
  public let stripes: [MachineID]
  /// For each LogServer of the group, which of its disks is meant. A server that lost its disk is another server: it
  /// must not answer for what it has forgotten.
  public let disks: [UInt32]

  public init(
    id: LogletID, home: Home = .logServers, start: UInt64, servers: ServerSet, sequencer: MachineID,
    stripes: [MachineID] = [], disks: [UInt32]
  ) {
    (self.id, self.home, self.start, self.servers) = (id, home, start, servers)
    (self.sequencer, self.stripes, self.disks) = (sequencer, stripes, disks)
  }

  /// On the group's LogServers, in one piece or striped.
  var isOnLogServers: Bool {
    switch home {
    case .logServers, .striped: true
    case .sharedLog, .backupStore: false
    }
  }

  /// The loglet that takes this one's place once it is closed.
  func backup(_ id: LogletID) -> Loglet {
    Loglet(id: id, home: .backupStore, start: start, servers: servers, sequencer: sequencer, disks: disks)
  }

  /// How a message names this loglet to the backup store, which loses no disk.
  public var backupAddress: LogletAddress { LogletAddress(id: id, start: start, disk: 0) }

  /// How a message names this loglet to the LogServer at a position.
  public func address(at position: Int) -> LogletAddress {
    LogletAddress(id: id, start: start, disk: disks[position])
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(UInt64(home.rawValue))
    fingerprinter.feed(start)
    fingerprinter.feed(servers)
    fingerprinter.feed(sequencer)
    for sequencer in stripes { fingerprinter.feed(sequencer) }
    fingerprinter.feed(byMachine: disks.map(UInt64.init))
  }
}

/// A loglet on one disk.
public struct LogletAddress: Equatable, Sendable, Fingerprintable {
  public let id: LogletID
  public let start: UInt64
  public let disk: UInt32

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(start)
    fingerprinter.feed(UInt64(disk))
  }
}

/// A stretch of virtual positions and the loglet that holds them.
public struct VirtualLogSegment: Equatable, Sendable, Fingerprintable {
  public var loglet: Loglet
  /// The first virtual position behind it; nil while it is the last.
  public var stop: UInt64?

  public init(_ loglet: Loglet, stop: UInt64? = nil) { (self.loglet, self.stop) = (loglet, stop) }

  public var start: UInt64 { loglet.start }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(loglet)
    fingerprinter.feed(stop)
  }
}

/// What the MetaStore holds: which loglet has which virtual positions.
///
/// Invariants: at least one segment; each begins where the one before stops; only the last has no stop. A weakened
/// MetaStore takes what it is given, so laws check them and nothing here does.
public struct VirtualLogChain: Equatable, Sendable, Fingerprintable {
  public var version: UInt64
  public var segments: [VirtualLogSegment]

  public init(version: UInt64, segments: [VirtualLogSegment]) {
    precondition(!segments.isEmpty, "a chain has a loglet to append to")
    (self.version, self.segments) = (version, segments)
  }

  /// The loglet that takes appends.
  public var last: Loglet { segments[segments.count - 1].loglet }

  /// The segment of a virtual position; nil where it was trimmed away.
  public func segment(holding position: UInt64) -> VirtualLogSegment? {
    segments.last { $0.start <= position && $0.stop.map { position < $0 } ?? true }
  }

  public func segment(of loglet: LogletID) -> VirtualLogSegment? { segments.first { $0.loglet.id == loglet } }

  /// Positions below it were trimmed away.
  public var start: UInt64 { segments[0].start }

  /// The chain with its last segment closed and another behind it.
  public func extended(with loglet: Loglet) -> VirtualLogChain {
    var chain = self
    chain.segments[segments.count - 1].stop = loglet.start
    chain.segments.append(VirtualLogSegment(loglet))
    return chain
  }

  /// The chain without the closed segments that lie below a position (reconfigTruncate).
  func truncated(before position: UInt64) -> VirtualLogChain {
    VirtualLogChain(version: version, segments: segments.filter { $0.stop.map { $0 > position } ?? true })
  }

  /// The chain with a closed segment in another loglet (reconfigModify).
  func moving(_ segment: LogletID, to loglet: Loglet) -> VirtualLogChain {
    var chain = self
    for index in segments.indices where segments[index].loglet.id == segment { chain.segments[index].loglet = loglet }
    return chain
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(version)
    fingerprinter.feed(segments)
  }
}
